/** Writes a counterexample as an ordinary scenario file, which can be edited, shared and run without the search. */
import type { Model } from '../kernel/api/model';
import { runScenario } from '../scenario/run/run';
import type { Files } from '../scenario/parse/extend';
import { MAX_ABOUT_CHARS, MAX_TITLE_CHARS } from '../scenario/schema/limits';
import { parseScenario } from '../scenario/parse/parse';
import { includedAt } from '../scenario/parse/locations';
import type { Expectation, Scenario, Span } from '../scenario/scenario';
import { standaloneText, withoutSections } from '../scenario/parse/standalone';
import { entryAt, readYaml } from '../scenario/parse/yaml-tree';
import { formatDuration } from '../scenario/schema/units';
import { countText } from '../base/count';
import { faultLines, quoteIfNeeded } from './describe-fault';
import { findViolation } from './goal';
import type { Goal } from './goal';
import type { ShrinkResult } from './shrink';
import { faultSentences } from './summary';

export interface SourceScenario {
  readonly text: string;
  readonly scenario: Scenario;
  readonly models: readonly Model[];
  readonly files?: Files | undefined;
  /** Whether the search ignored the faults in the file. */
  readonly withoutFaults: boolean;
  /** Keeps all nodes and the latencies, which are otherwise simplified where the failure allows it. */
  readonly keepsNodes?: boolean;
}

/**
 * Returns the text of a scenario that reproduces the failure. With `extend`, the file extends the source file and
 * contains only the differences. Otherwise, or if that form does not reproduce the failure, it is a full copy. Returns
 * undefined if neither reproduces it.
 */
export function counterexampleText(
  source: SourceScenario,
  shrunk: ShrinkResult,
  goal: Goal,
  extend?: ExtendPaths,
): string | undefined {
  const { seed = source.scenario.world.seed } = shrunk.variation ?? {};
  let simplifications: Simplifications = seed === source.scenario.world.seed ? {} : { seed: String(seed) };
  let best = buildFile(source, shrunk, goal, simplifications, extend);
  // Without a node, user code can fail for another reason.
  if (best === undefined || source.keepsNodes === true || shrunk.error !== undefined) return best;
  const { nodes } = source.scenario.world;
  const attempt = (extra: Simplifications): boolean => {
    const text = buildFile(source, shrunk, goal, { ...simplifications, ...extra }, extend);
    if (text !== undefined) [best, simplifications] = [text, { ...simplifications, ...extra }];
    return text !== undefined;
  };
  if (source.scenario.world.network.latency.kind !== 'constant')
    attempt({ network: '{ latency: 10ms }', ...(seed === 1 ? {} : { seed: '1' }) });
  let needed = nodes;
  for (const node of [...nodes].reverse()) {
    const fewer = needed.filter((each) => each !== node);
    if (attempt({ nodes: nodesText(source, fewer) })) needed = fewer;
  }
  return best;
}

export interface ExtendPaths {
  readonly path: string;
  readonly at: string;
  readonly old: string;
}

/** Top-level keys with simplified values: a constant latency, and only the required nodes. */
type Simplifications = { readonly [key in 'network' | 'seed' | 'nodes']?: string };

function nodesText({ scenario: { world } }: SourceScenario, needed: Scenario['world']['nodes']): string {
  const roles = [...new Set(world.nodes.map(({ role }) => role))];
  return `{ ${roles.map((role) => `${role}: [${needed.flatMap((node) => (node.role === role ? [quoteIfNeeded(node.id)] : [])).join(', ')}]`).join(', ')} }`;
}

function buildFile(
  source: SourceScenario,
  shrunk: ShrinkResult,
  goal: Goal,
  simplifications: Simplifications,
  extend: ExtendPaths | undefined,
): string | undefined {
  const { text, models, files } = source;
  const keys = Object.entries(simplifications).map(([key, value]) => `${key}: ${value}`);
  if (extend !== undefined) {
    const extension = [
      `faultline: 1`,
      `extend: ${JSON.stringify(extend.path).replace(/^"([\w./-]+)"$/, '$1')}`,
      ...keys,
      ...changedLines(source, shrunk, goal, true),
      '',
    ].join('\n');
    const withSource: Files = {
      ...files,
      at: extend.at,
      read: (path) => (path === extend.old ? text : files?.read(path)),
    };
    if (reproduces(extension, models, withSource, goal)) return extension;
  }
  const standalone = (source.scenario.extended ?? []).length === 0 ? text : standaloneText(text, files);
  const kept =
    standalone &&
    withoutSections(standalone, [
      'title',
      'about',
      'verdict',
      'faults',
      'also',
      'expect',
      'notes',
      'compare',
      'vary',
      'explore',
      ...Object.keys(simplifications),
      ...(keepsWholeWorkload(source, shrunk) ? [] : ['workload']),
    ]);
  if (kept === undefined) return undefined;
  const fullCopy = `${kept.trimEnd()}\n${[...keys, ...changedLines(source, shrunk, goal, false)].join('\n')}\n`;
  return reproduces(fullCopy, models, files, goal) ? fullCopy : undefined;
}

function changedLines(
  source: SourceScenario,
  shrunk: ShrinkResult,
  { id, expectation }: Goal,
  isExtension: boolean,
): string[] {
  const { scenario, withoutFaults } = source;
  const added = faultLines(shrunk.faults).map((line) => `- ${line}`);
  const existing = withoutFaults ? [] : scenario.faultSpans.map((span) => `- ${itemSource(source, span)}`);
  const description = faultSentences(shrunk).join('; ');
  const cause = shrunk.faults.length === 0 ? '' : ` by ${countText(shrunk.faults.length, 'fault')}`;
  const title = `${scenario.title} · ${shrunk.error === undefined ? `${id} is broken${cause}` : 'the code fails'}`;
  return [
    `title: ${JSON.stringify(title.length <= MAX_TITLE_CHARS ? title : scenario.title)}`,
    ...(description === ''
      ? []
      : [
          `about: ${JSON.stringify(`${description[0]!.toUpperCase()}${description.slice(1)}.`.slice(0, MAX_ABOUT_CHARS))}`,
        ]),
    ...(keepsWholeWorkload(source, shrunk)
      ? []
      : shrunk.operations.length === 0
        ? ['workload: []']
        : [
            'workload:',
            ...shrunk.operations.map(
              (index) => `  - ${operationSource(source, index, shrunk.variation?.timesUs?.[index])}`,
            ),
          ]),
    ...(added.length + existing.length === 0
      ? ['faults: []']
      : ['faults:', ...[...existing, ...added].map((line) => `  ${line}`)]),
    ...(expectation === undefined ? [] : ['expect:', `  - ${expectation}`]),
    // The inherited notes describe a different run.
    ...(isExtension && scenario.notes.length > 0 ? ['notes: []'] : []),
  ];
}

function keepsWholeWorkload({ scenario }: SourceScenario, { operations, moved = [] }: ShrinkResult): boolean {
  return operations.length === scenario.world.workload.length && moved.length === 0;
}

/** Returns the source text of a workload item, with another time if `atUs` is set. */
function operationSource(source: SourceScenario, index: number, atUs: number | undefined): string {
  const text = itemSource(source, source.scenario.workloadSpans[index]!);
  if (atUs === undefined) return text;
  // A moved operation has a time after 0, so it has the key `at`. The indentation is that of its further lines.
  const indented = `    ${text}`;
  const span = entryAt(readYaml(indented, { error: () => {} }).root, 'at')?.value.span;
  if (span === undefined) return text;
  return `${indented.slice(0, span.start)}${formatDuration(atUs)}${indented.slice(span.end)}`.trimStart();
}

/** Returns the source text of a list item, re-indented for the generated file. */
function itemSource({ text, scenario: { extended = [] } }: SourceScenario, { start, end }: Span): string {
  const included = includedAt(extended, start);
  const from = included === undefined ? text : included.text;
  const at = start - (included?.start ?? 0);
  const column = at - (from.lastIndexOf('\n', at - 1) + 1);
  const [first, ...more] = from
    .slice(at, end - (included?.start ?? 0))
    .trimEnd()
    .split(/\r?\n/);
  return [
    first,
    ...more.map((line) => `    ${line.slice(Math.min(column, line.length - line.trimStart().length))}`),
  ].join('\n');
}

/** Parses and runs the text, to verify that it reproduces the failure. */
function reproduces(text: string, models: readonly Model[], files: Files | undefined, goal: Goal): boolean {
  const { scenario } = parseScenario(text, models, files);
  if (scenario === undefined) return false;
  const { trace, expectations, end } = runScenario(scenario);
  if (end.error !== undefined && goal.property.kind !== 'error') return false;
  // An expectation about a node cannot be judged once that node has been removed.
  const { property } = goal;
  if (
    property.kind === 'expectation' &&
    !nodesNamedIn(property.expectation).every((id) => trace.header.nodes.some((node) => node.id === id))
  )
    return false;
  return findViolation(goal, trace) >= 0 && expectations.every(({ ok }) => ok);
}

function nodesNamedIn(expectation: Expectation): readonly string[] {
  if (expectation.kind === 'atEnd') return [expectation.node];
  if (expectation.kind !== 'event') return [];
  const { node, from, to, voter } = expectation.rule;
  return [node, from, to, voter].filter((id) => id !== undefined);
}
