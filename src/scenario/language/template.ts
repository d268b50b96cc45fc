/** Writes a new scenario with the setup of a bundled one. It states nothing about the run, so any edit keeps it true. */
import { parseScenario } from '../parse/parse';
import { runScenario } from '../run/run';
import { templateTitle } from '../changed-run';
import type { Draft } from '../edit/draft';
import { COPIED_SECTION_COMMENT } from '../parse/copied-sections';
import { entryLines, flowText, mergedRoot } from '../parse/standalone';
import { entryAt, valueAt } from '../parse/yaml-tree';
import type { Entry, MapTree } from '../parse/yaml-tree';
import type { Scenario } from '../scenario';
import { MAX_TITLE_CHARS } from '../schema/limits';
import { templateChecks } from './template-checks';
import { suggestedFaults } from './template-faults';

/** The keys that determine the run or its layout, apart from `params`, `nodes`, `workload` and `faults`. */
const SETUP_KEYS = [
  'seed',
  'regions',
  'starts',
  'network',
  'clocks',
  'disks',
  'sessions',
  'until',
  'limits',
  'story',
  'linearization',
];
const LINEARIZATION_LINE = 'linearization: true # Checks linearizability, and draws when each operation takes effect.';
const NOTES_LINE = `notes: ${COPIED_SECTION_COMMENT} Delete these two lines to let it follow your run.`;
const MAX_EXPECTATIONS = 3;
const MAX_INLINE_CHARS = 90;

interface TemplateOptions {
  /** The chapter note. Without one, the note follows the run. */
  readonly see?: string | undefined;
  /** The template of a protocol has the faults of its original only as comments. */
  readonly isOfModel?: boolean;
}

/** Returns the text, with LF line endings. The search `query` becomes the title if it is a question. */
export function newScenarioText(original: Draft, { see, isOfModel = false }: TemplateOptions, query = ''): string {
  const { scenario, models } = original;
  const { model } = scenario.world;
  const root = mergedRoot(original.text, original.files)!;
  const faults = itemTexts(root, 'faults');
  const checks = templateChecks(scenario);
  const setup = [
    'faultline: 1',
    `title: ${JSON.stringify(questionIn(query) ?? templateTitle(model))}`,
    `model: ${model.id} # “Show Protocol…” lists its parameters, operations and invariants.`,
    ...paramLines(root, scenario),
    ...nodeLines(root, scenario),
    ...SETUP_KEYS.flatMap((key) => entryAt(root, key) ?? []).flatMap(wrappedLines),
    ...(checks.addsLinearization ? [LINEARIZATION_LINE] : []),
    ...[entryAt(root, 'workload') ?? []].flat().flatMap(wrappedLines),
    'faults:',
    ...(isOfModel ? [] : faults.map((fault) => `  - ${fault}`)),
  ];
  const invariants = itemTexts(root, 'expect').filter((_, i) =>
    ['violated', 'holds'].includes(scenario.expect[i]!.kind),
  );
  const omitted = isOfModel ? faults : [];
  const expectations = omitted.length === 0 ? invariants : metExpectations(setup.join('\n'), invariants, models);
  const suggested = suggestedFaults(setup.join('\n'), models).filter((fault) => !omitted.includes(fault));
  return [
    ...setup,
    ...suggestionLines('Uncomment a fault to see how the protocol reacts.', suggested),
    ...suggestionLines(`Or uncomment the faults of “${scenario.title}”.`, omitted),
    ...(expectations.length + checks.items.length === 0 ? [] : ['expect:']),
    ...checks.items.map((item) => `  - ${item} # Faultline checks this property only if the file names it.`),
    ...suggestionLines('Uncomment a line to check it after each run.', expectations.slice(0, MAX_EXPECTATIONS)),
    ...(see === undefined ? [] : [NOTES_LINE, `  - see: ${see}`]),
    '',
  ].join('\n');
}

/** Returns the expectations that the setup meets. Without its faults, a violated invariant may hold instead. */
function metExpectations(setup: string, items: readonly string[], models: Draft['models']): string[] {
  const candidates = [...new Set(items.flatMap((item) => [item, item.replace(/^violated:/, 'holds:')]))];
  return candidates.filter((item) => {
    const { scenario } = parseScenario(`${setup}\nexpect:\n  - ${item}`, models);
    return scenario !== undefined && runScenario(scenario).expectations.every(({ ok }) => ok);
  });
}

function questionIn(query: string): string | undefined {
  const text = query.replace(/\s+/g, ' ').trim();
  return text.endsWith('?') && text.length <= MAX_TITLE_CHARS ? text : undefined;
}

function paramLines(root: MapTree, { world: { model } }: Scenario): string[] {
  const params = valueAt(root, 'params');
  if (params?.kind !== 'map' || params.entries.length === 0) return [];
  return [
    'params:',
    ...params.entries.map(({ key, value }) => `  ${key}: ${flowText(value)} # ${model.params[key]!.summary}`),
  ];
}

/** Default nodes are written too, because a fault needs their names. */
function nodeLines(root: MapTree, { world: { model, nodes } }: Scenario): string[] {
  const written = entryAt(root, 'nodes');
  if (written !== undefined) return wrappedLines(written);
  const namesOf = (role: string): string[] => nodes.filter((node) => node.role === role).map(({ id }) => id);
  const roles = Object.keys(model.roles).map((role) => `${role}: [${namesOf(role).join(', ')}]`);
  return [`nodes: { ${roles.join(', ')} }`];
}

/** Writes a long map with one entry per line, and a list of maps with one item per line. */
function wrappedLines(entry: Entry): string[] {
  const { key, value } = entry;
  const inline = flowText(value);
  if (value.kind === 'map' && inline.length > MAX_INLINE_CHARS)
    return [`${key}:`, ...value.entries.flatMap(wrappedLines).map((line) => `  ${line}`)];
  return value.kind === 'list' && value.items[0]?.kind === 'map' ? entryLines(entry) : [`${key}: ${inline}`];
}

/** Each fault and each expectation is a map with one entry, which needs no braces. */
function itemTexts(root: MapTree, section: 'faults' | 'expect'): string[] {
  const list = valueAt(root, section);
  const items = list?.kind === 'list' ? list.items : [];
  return items.flatMap((item) => (item.kind === 'map' ? item.entries : [])).flatMap(entryLines);
}

function suggestionLines(heading: string, items: readonly string[]): string[] {
  return items.length === 0 ? [] : [`  # ${heading}`, ...items.map((item) => `  # - ${item}`)];
}
