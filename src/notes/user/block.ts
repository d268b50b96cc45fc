/**
 * Parses a `faultline` code block in Markdown, which embeds part of a run:
 *
 *     ```faultline
 *     scenario: lost-reply.scenario.yaml
 *     from: 12
 *     to: 30
 *     step: lose:1
 *     caption: The retry after the lost reply
 *     ```
 *
 * `scenario` is a path (relative to the Markdown file, or to the workspace with a leading slash), an id as in `extend`,
 * or inline scenario text. `from`, `to` and the highlighted `step` identify an event by index, by time (1.5s) or as the
 * n-th of a kind (lose:2).
 *
 * A block that is itself a scenario (with `faultline: 1`) shows its whole run.
 */
import { isScenarioFile } from '../../base/files/scenario-file';
import { isBaseName, withExtension } from '../../scenario/parse/base-path';
import { createReport } from '../../scenario/parse/report';
import type { Report } from '../../scenario/parse/report';
import type { Problem } from '../../base/problem';
import { parseDestination } from '../../trace/find/go-to';
import { nearest } from '../../base/wording/suggest';
import type { Trace } from '../../trace/trace';
import { entryAt, readYaml } from '../../scenario/parse/yaml-tree';
import type { MapTree } from '../../scenario/parse/yaml-tree';
import { parseMarkdown } from '../markdown/markdown';
import { runLinkOf } from './run-link';
import { parseDiagramView } from '../../base/diagram-view';

export interface Block {
  /** The scenario's path or inline text. An id becomes the name of its file. */
  readonly scenario: { readonly path: string } | { readonly text: string };
  /** Unparsed event references; they are resolved against the run. */
  readonly from?: string;
  readonly to?: string;
  readonly step?: string;
  readonly caption?: string;
  /** `story`, which is the default, or `everything`. */
  readonly show?: string;
  /** `space-time`, which is the default, or `sequence`. */
  readonly view?: string;
}

/** `block` is present if and only if there are no errors. Line numbers are 1-based and relative to the block. */
export interface ParsedBlock {
  readonly block?: Block;
  readonly problems: readonly Problem[];
}

/** A block and its location in a Markdown text. */
export interface FoundBlock {
  readonly text: string;
  /** Zero-based line of the opening fence, and the line after the closing fence. */
  readonly line: number;
  readonly end: number;
}

export const BLOCK_LANGUAGE = 'faultline';
export const BLOCK_KEYS: { readonly [key: string]: string } = {
  scenario: 'The scenario: its path, the id of a bundled scenario, or its text.',
  from: 'The first event that is shown: its number, a time (1.5s), or the n-th of a kind (lose:2).',
  to: 'The last event that is shown.',
  step: 'The event that is marked.',
  caption: 'The text below the picture.',
  show: 'The events that are shown: `story` for the key events (the default), or `everything` for all events.',
  view: 'The diagram: space-time (the default) or sequence.',
};
const MAX_BLOCK_CHARS = 100_000;
const MAX_CAPTION_CHARS = 500;

/** Returns all `faultline` blocks of a Markdown text, including nested ones. */
export function blocksIn(markdown: string): FoundBlock[] {
  if (!markdown.includes(BLOCK_LANGUAGE)) return [];
  return parseMarkdown(markdown).flatMap(({ type, info, content, map }) =>
    type === 'fence' && isBlockInfo(info) && map !== null ? [{ text: content, line: map[0], end: map[1] }] : [],
  );
}

/** Whether the info string of a fence marks a `faultline` block. */
export function isBlockInfo(info: string): boolean {
  return info.trim().split(/\s/, 1)[0] === BLOCK_LANGUAGE;
}

/** Parses a block. Never throws. */
export function parseBlock(text: string): ParsedBlock {
  const report = createReport(text);
  if (text.length > MAX_BLOCK_CHARS) {
    report.error('too-large', { start: 0, end: 0 }, `a block has at most ${MAX_BLOCK_CHARS} characters`);
    return { problems: report.problems() };
  }
  const { root } = readYaml(text, report);
  if (root?.kind !== 'map') {
    if (!report.hasErrors)
      report.error(
        'wrong-type',
        { start: 0, end: text.length },
        'a block needs a scenario: “scenario: name.scenario.yaml”',
      );
    return { problems: report.problems() };
  }
  if (entryAt(root, 'faultline') !== undefined) return { block: { scenario: { text } }, problems: [] };
  const fields = readFields(root, report);
  const { scenario, ...others } = fields;
  const scenarioSpan = entryAt(root, 'scenario')?.value.span ?? root.entries[0]?.keySpan ?? { start: 0, end: 0 };
  if (scenario === undefined && entryAt(root, 'scenario') === undefined)
    report.error('missing-key', scenarioSpan, 'the block needs a scenario: “scenario: name.scenario.yaml”');
  const inline = scenario !== undefined && /[\r\n]/.test(scenario.trim());
  const path = scenario === undefined || inline ? undefined : pathOf(scenario);
  if (scenario !== undefined && !inline && (path === undefined || !isScenarioFile(path)))
    report.error(
      'unknown-file',
      scenarioSpan,
      `"${scenario.slice(0, 80)}" is not the path of a scenario (*.scenario.yaml), or the id of a bundled one`,
    );
  if ((fields['caption'] ?? '').length > MAX_CAPTION_CHARS)
    report.error(
      'out-of-range',
      entryAt(root, 'caption')!.value.span,
      `a caption has at most ${MAX_CAPTION_CHARS} characters`,
    );
  if (!['story', 'everything'].includes(fields['show'] ?? 'story'))
    report.error('wrong-type', entryAt(root, 'show')!.value.span, '"show" is story or everything');
  if (parseDiagramView(fields['view'] ?? 'space-time') === undefined)
    report.error('wrong-type', entryAt(root, 'view')!.value.span, '"view" is space-time or sequence');
  if (report.hasErrors || scenario === undefined) return { problems: report.problems() };
  return { block: { scenario: inline ? { text: scenario } : { path: path! }, ...others }, problems: report.problems() };
}

function readFields(root: MapTree, report: Report): { readonly [key: string]: string } {
  const fields: { [key: string]: string } = {};
  for (const { key, keySpan, value } of root.entries) {
    if (!Object.hasOwn(BLOCK_KEYS, key)) {
      const suggestion = nearest(key, Object.keys(BLOCK_KEYS));
      report.error(
        'unknown-key',
        keySpan,
        `unknown key "${key.slice(0, 40)}" in a block; valid: ${Object.keys(BLOCK_KEYS).join(', ')}`,
        suggestion,
      );
    } else if (value.kind !== 'scalar' || value.value === null || typeof value.value === 'boolean')
      report.error('wrong-type', value.span, `"${key}" is one line of text${key === 'caption' ? '' : ' or a number'}`);
    else fields[key] = String(value.value);
  }
  return fields;
}

function pathOf(name: string): string | undefined {
  return runLinkOf(encodeURI(isBaseName(name) ? withExtension(name) : name))?.path;
}

export type BlockRange =
  /** `to` is inclusive. `step` is -1 if no event is highlighted. */
  | { readonly ok: true; readonly from: number; readonly to: number; readonly step: number }
  | { readonly ok: false; readonly key: 'from' | 'to' | 'step'; readonly message: string };

/** Resolves the range of events that a block shows. */
export function resolveBlockRange({ from, to, step }: Block, trace: Trace): BlockRange {
  const range = { from: 0, to: trace.length - 1, step: -1 };
  for (const [key, reference] of Object.entries({ from, to, step }) as ['from' | 'to' | 'step', string | undefined][]) {
    if (reference === undefined) continue;
    const destination = parseDestination(reference, trace, trace.header.timed !== false);
    // `to` may be past the last event, because editing the scenario can shorten the run.
    const number = /^#?\d{1,9}$/.exec(reference.trim()) === null ? undefined : Number(reference.replace('#', ''));
    if (!destination.ok && key === 'to' && number !== undefined) continue;
    if (!destination.ok) return { ok: false, key, message: destination.message };
    range[key] = destination.event;
  }
  if (range.to < range.from) return { ok: false, key: 'to', message: 'The part ends before it begins.' };
  return { ok: true, ...range };
}

/** Returns the link fragment for the highlighted event of a block, or else for its first event. */
export function fragmentOf({ from, step }: Block): string {
  const reference = (step ?? from ?? '').trim();
  if (/^#?\d+$/.test(reference)) return `step=${reference.replace('#', '')}`;
  if (/^[\d.]+[a-z]+$/.test(reference)) return `time=${reference}`;
  return reference === '' ? '' : `event=${reference}`;
}
