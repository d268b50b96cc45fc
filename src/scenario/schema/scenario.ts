/**
 * The schema of the scenario language: every key, with its allowed values and its description.
 *
 * The parser and the JSON Schema are both derived from it, so they always accept the same keys.
 */
import { MAX_RESULT_CHARS } from '../../trace/sentence';
import { LEVEL_IDS } from '../../check/isolation/isolation';
import { hasTransactions } from '../../check/isolation/transactions';
import { SPECIFICATION_IDS, SPECIFICATIONS, objectFor, objectsOf } from '../../check/specification';
import { vary } from './vary';
import type { VaryValue } from './vary';
import { GUARANTEE_IDS, hasSessions } from '../../check/sessions';
import { NODE_ICONS } from '../../base/node-icon';
import type { Plain } from '../../base/plain';
import { MAX_NODES, MAX_UNTIL_US } from '../../kernel/api/spec';
import { clocks, disks, latency, network, anyTime } from './network';
import { checkReadCondition, readCondition } from './reads';
import { faults } from './faults';
import { EXTEND_PATTERN } from '../parse/base-path';
import { CODE_PATH_PATTERN } from '../parse/extend';
import { exploration } from './explore';
import {
  MAX_ABOUT_CHARS,
  MAX_EXPECTATIONS,
  MAX_NAME_CHARS,
  MAX_NOTES,
  MAX_NOTE_CHARS,
  MAX_REPEAT,
  MAX_RUNS,
  MAX_SEED,
  MAX_TABLE_RUNS,
  MAX_TITLE_CHARS,
  MAX_VERDICT_CHARS,
  MAX_BACKGROUND_RULES,
  MAX_WORKLOAD,
} from './limits';
import { checkPhrase, highlight } from './highlight';
import type { HighlightValue } from './highlight';
import { labels } from './labels';
import { panels } from './panels';
import { checkEventRule, eventFields, eventRule, triggerRule, withoutSent } from './rules';
import {
  boolean,
  args,
  choice,
  dictionary,
  display,
  duration,
  either,
  fields,
  integer,
  list,
  name,
  optional,
  params,
  plain,
  probability,
  record,
  required,
  text,
} from './shape';
import type { CheckContext, ValueOf } from './shape';
import type { Quantiles } from '../run/quantiles';
import { durationLiteral, parseDuration } from './units';
import { valueAt } from '../parse/yaml-tree';
import type { NodeStatus } from '../../trace/state/state-index';
import { controls } from './controls';

/** A letter, then letters, digits, `_`, `-` and `.`. */
export const NODE_NAME = `^\\p{L}[\\p{L}\\p{N}_.-]{0,${MAX_NAME_CHARS - 1}}$`;
const ROW = '^[A-Z][1-9][0-9]?$';
const SEE = '^[a-z0-9][a-z0-9-]*/[a-z0-9][a-z0-9-]*(#[\\p{L}\\p{N}_-]+)?$';
const DATE = '^[0-9]{4}-[0-9]{2}-[0-9]{2}$';
const SCENARIO_ID = '^[A-Za-z0-9][A-Za-z0-9_-]*$';

const nodeName = text(
  MAX_NAME_CHARS,
  NODE_NAME,
  `a name of letters, digits, "_", "-" and ".", beginning with a letter`,
);

/** A loose upper bound. Each model sets its own limit per role. */
const MAX_NODE_COUNT = 1_000_000;
const MAX_GROUP_CHARS = 40;
/** For each role, a list of node names or a count. */
export const nodes = dictionary(
  'role',
  either(integer(0, MAX_NODE_COUNT), { list: list(nodeName, 'the name of a node', 0, MAX_NODES) }),
);
export const regions = dictionary('region', list(name('node'), 'a node', 1, MAX_NODES));
const model = name('model');
export const until = duration(1, MAX_UNTIL_US);

const repeat = record(
  '"repeat"',
  {
    count: required(integer(1, MAX_REPEAT), 'How many operations.'),
    every: optional(
      latency,
      'Time between two operations: a duration or a distribution. With "whenDone", it starts when an operation returns.',
    ),
    whenDone: optional(
      integer(1, 10_000),
      'How many operations run at the same time. The next one starts when one has returned.',
    ),
  },
  { atLeastOne: ['every', 'whenDone'] },
);

const workloadItem = record(
  'a workload item',
  {
    at: optional(anyTime, 'When the operation is invoked.'),
    after: optional(triggerRule, 'The event after which it is invoked. Use it instead of a time.'),
    wait: optional(anyTime, 'How long after that event. Default: immediately.'),
    client: required(name('node'), 'The node that carries it out.'),
    op: required(name('operation'), 'One of the operations of the model.'),
    args: optional(args, 'The arguments. Missing ones have the defaults of the model.'),
    ifRead: optional(
      readCondition,
      'A condition on the last read of this client. The operation waits for that read, and is skipped if the condition is false.',
    ),
    repeat: optional(
      repeat,
      'Many such operations, one after the other. Arguments may then be drawn for each: `{ uniform: [1, 1000] }`.',
    ),
  },
  { exactlyOne: ['at', 'after'], check: checkWorkloadItem },
);

const counted = {
  ...eventFields,
  count: optional(integer(0, 1_000_000_000), 'How many events must match. Default: at least one.'),
};
const countedRule = record('an event selector', counted, {
  check: checkEventRule,
  misplaced: withoutSent('remove it, because an expectation counts all matching events'),
});

const specification = choice('specification', SPECIFICATION_IDS);

const guarantee = choice('guarantee', GUARANTEE_IDS);
const level = choice('isolation level', LEVEL_IDS);

const STATUSES: readonly NodeStatus[] = ['up', 'paused', 'crashed'];
const atEnd = record(
  '"atEnd"',
  {
    node: required(name('node'), 'The node.'),
    state: optional(fields, 'Fields of its state and their values.'),
    role: optional(text(100), 'Its role, such as leader.'),
    status: optional(choice('status', STATUSES), 'Whether it is running.'),
  },
  { atLeastOne: ['state', 'role', 'status'] },
);

const MEASURES: readonly (keyof Quantiles)[] = ['mean', 'min', 'p50', 'p90', 'p95', 'p99', 'p999', 'max'];
const overRuns = { runs: required(integer(1, MAX_RUNS), 'The number of runs.') };
const rate = record(
  '"rate"',
  {
    holds: optional(name('invariant'), 'Runs in which this invariant is never violated.'),
    violated: optional(name('invariant'), 'Runs in which this invariant is violated.'),
    ...overRuns,
    from: optional(probability, 'The minimum share of the runs.'),
    to: optional(probability, 'The maximum share of the runs.'),
  },
  { exactlyOne: ['holds', 'violated'], check: checkBounds },
);
const stat = record(
  '"stat"',
  {
    name: required(text(100), 'The name of the number in the model. Names that end in "Us" are times.'),
    of: optional(choice('measure', MEASURES), 'The measure over all runs. Default: the mean.'),
    ...overRuns,
    from: optional(plain, 'The minimum: a number, or a duration such as 35.7ms.'),
    to: optional(plain, 'The maximum.'),
  },
  { check: checkBounds },
);

const overTable = either(name('invariant'), {
  map: record(
    'what the runs show',
    {
      holds: optional(name('invariant'), 'This invariant is never violated.'),
      violated: optional(name('invariant'), 'It is violated at some time.'),
    },
    { exactlyOne: ['holds', 'violated'] },
  ),
});

const expectation = record(
  'an expectation',
  {
    violated: optional(name('invariant'), 'This invariant is violated at some time.'),
    holds: optional(name('invariant'), 'This invariant is never violated.'),
    event: optional(countedRule, 'Events like this happen.'),
    atEnd: optional(atEnd, 'The state of a node at the end of the run.'),
    linearizable: optional(
      specification,
      'The clients could have got these results from a single object of this kind.',
    ),
    notLinearizable: optional(
      specification,
      'The clients could not have got these results from a single object of this kind.',
    ),
    session: optional(guarantee, 'Every user got this guarantee.'),
    notSession: optional(guarantee, 'A user did not get this guarantee.'),
    isolation: optional(level, 'The transactions of the clients keep this isolation level.'),
    notIsolation: optional(level, 'The transactions of the clients violate this isolation level.'),
    rate: optional(rate, 'The share of runs in which an invariant holds or is violated. It needs many runs.'),
    everywhere: optional(
      overTable,
      'This invariant holds in every run of the table that `vary` makes. With `violated`, it is violated in every run.',
    ),
    somewhere: optional(
      overTable,
      'This invariant holds in at least one run of the table. With `violated`, it is violated in at least one.',
    ),
    stat: optional(stat, 'A number that the model reports, measured over many runs.'),
  },
  {
    exactlyOne: [
      'violated',
      'holds',
      'event',
      'atEnd',
      'linearizable',
      'notLinearizable',
      'session',
      'notSession',
      'isolation',
      'notIsolation',
      'rate',
      'everywhere',
      'somewhere',
      'stat',
    ],
    check: checkExpectation,
  },
);

const note = record(
  'a note',
  {
    at: optional(eventRule, 'The event that the note is pinned to. Without it, the note belongs to the run.'),
    until: optional(eventRule, 'The last event, if the note is about several. "at" is the first one.'),
    lane: optional(name('node'), 'The node, if the note is about a lifeline instead of an event.'),
    see: optional(
      text(200, SEE, 'a page of the chapter notes, as chapter/page#heading'),
      'A page of the chapter notes and a heading on it: chapter/page#heading.',
    ),
    text: optional(text(MAX_NOTE_CHARS), 'The text of the note, in Markdown.'),
    highlight: display(highlight, 'What the diagram marks while the note is shown. Default: the event "at".'),
    author: optional(text(MAX_NAME_CHARS), 'Who wrote it.'),
    date: optional(text(10, DATE, 'a date such as 2026-11-23'), 'When it was written, such as 2026-11-23.'),
  },
  { atLeastOne: ['see', 'text'], check: checkNote },
);

const compare = record('"compare"', {
  node: required(name('node'), 'Whose view is compared.'),
  with: required(
    list(text(100, SCENARIO_ID, 'the id of a scenario: its file name without .scenario.yaml'), 'a scenario', 1, 5),
    'Scenarios in the same folder, by file name without .scenario.yaml.',
  ),
});

const sessions = dictionary('session', list(name('node'), 'a node', 1, MAX_NODES));

const workload = list(workloadItem, 'a workload item', 0, MAX_WORKLOAD);
const expectations = list(expectation, 'an expectation', 0, MAX_EXPECTATIONS);
const notes = list(note, 'a note', 0, MAX_NOTES);

const verdict = record(
  '"verdict"',
  {
    text: required(text(MAX_VERDICT_CHARS), 'The cause and its effect, in one sentence.'),
    result: optional(
      text(MAX_RESULT_CHARS),
      'The effect in a few words, which label the result in the diagram. Default: the end of "text", after ", so".',
    ),
    at: optional(
      eventRule,
      'The decisive event. The sentence is then green, unless you set "remedy: false" or "neutral". Default: the violation, in red.',
    ),
    background: optional(
      list(eventRule, 'an event', 0, MAX_BACKGROUND_RULES),
      'The events to gray out at the last step. A send stands for its arrow. Default: derived from the notes.',
    ),
    highlight: display(highlight, 'The cause, which the diagram marks at the last step.'),
    remedy: optional(boolean, 'Set to false if the event "at" is a failure or a cost. The sentence is then red.'),
    neutral: optional(
      boolean,
      'Set to true if the event "at" is neither a failure nor a remedy. The sentence is then gray.',
    ),
    setup: optional(
      text(MAX_VERDICT_CHARS),
      'In a kept variant, the hash of the setup that the sentence describes. Another setup omits the sentence.',
    ),
  },
  { ignored: ['params', 'expect'], check: checkPhrase },
);

/** The searched scenario can have other nodes, so the parser checks the plain values in a second pass. */
const foundBy = record('"foundBy"', {
  explore: required(exploration, 'The faults that the search may use.'),
  seed: optional(integer(0, MAX_SEED), 'The seed of the searched scenario.'),
  nodes: optional(plain, 'The nodes of the searched scenario.'),
  network: optional(plain, 'The network of the searched scenario.'),
  workload: optional(plain, 'The operations of the searched scenario.'),
  faults: optional(plain, 'The faults to which the search adds its own.'),
  until: optional(until, 'The end of the searched scenario. Default: 60s.'),
  expect: optional(expectations, 'More expectations, which only the search checks.'),
});

export const scenario = record(
  'a scenario',
  {
    faultline: required(choice('format version', [1]), 'Version of the format; always 1.'),
    extend: optional(
      text(
        300,
        EXTEND_PATTERN,
        'the id of a scenario, or a path to a file that ends in .scenario.yaml, as seen from this one, with "/"',
      ),
      'The scenario that this one changes: a file, or the id of a bundled scenario. Each key replaces the same key of the other file. In "params" and "network", only the given values are replaced.',
    ),
    title: optional(text(MAX_TITLE_CHARS), 'What happens, in one sentence. Default: the name of the file.'),
    about: optional(
      text(MAX_ABOUT_CHARS),
      'One or two sentences below the title, for someone who sees the run for the first time.',
    ),
    model: required(model, 'The protocol that runs: a bundled one, or the path of your own .ts or .js file.'),
    answer: optional(
      text(300, CODE_PATH_PATTERN, 'a path to a file that ends in .ts or .js'),
      'Your solution of a puzzle. Its default export replaces the class of the model that it extends.',
    ),
    topics: optional(
      list(text(60), 'an item of "topics"', 0, 30),
      'The terms that the scenario shows, such as "write skew", main term first. The search uses them.',
    ),
    covers: optional(
      list(text(3, ROW, 'a row of the study notes such as U1'), 'an item of "covers"', 0, 100),
      'Rows of the study notes.',
    ),
    params: optional(params, 'Parameters of the model. Missing ones have their default.'),
    seed: optional(integer(0, MAX_SEED), 'The start value for random numbers. The same seed gives the same run.'),
    nodes: optional(nodes, 'The nodes of each role: their names, or how many.'),
    regions: optional(
      regions,
      'Groups of nodes that are close to each other. You can use the name of a region in "links" and "partition".',
    ),
    starts: optional(dictionary('node', duration(1, MAX_UNTIL_US)), 'When a node joins. Default: at the start.'),
    network: optional(network, 'How messages travel. Default: each takes 10ms, and none is lost.'),
    clocks: optional(clocks, 'Clocks that are wrong, by node.'),
    disks: optional(disks, 'Disks that are slow, by node.'),
    workload: optional(workload, 'What the clients do, and when.'),
    sessions: optional(
      sessions,
      'Clients that belong to one user, such as a phone and a laptop. Every other client is its own user.',
    ),
    faults: optional(faults, 'The faults to inject.'),
    until: optional(until, 'The virtual time at which the run stops. Default: 60s.'),
    limits: optional(
      record('the limits', {
        events: optional(integer(100, 10_000_000), 'Events in the trace.'),
        pending: optional(integer(100, 1_000_000), 'Messages, timers and operations that wait at one time.'),
        messageChars: optional(integer(100, 1_000_000), 'Size of a message body, in characters of JSON.'),
        runs: optional(integer(1, MAX_TABLE_RUNS), 'Maximum number of runs for `vary`. The rest is left out.'),
      }),
      'Limits that stop a run that grows too large.',
    ),
    vary: optional(
      vary,
      'Runs the scenario for each value of a parameter, or for each moment of a crash, and shows the results in a table.',
    ),
    expect: optional(expectations, 'What the run must show. Faultline checks it after each run.'),
    explore: optional(exploration, 'The faults that *Find a Failure* may use.'),
    foundBy: optional(foundBy, 'The search that found this run. A test repeats it if the run meets its expectations.'),
    controls: optional(
      controls,
      'Up to two sliders or switches. Each changes one value of the scenario, as a what-if.',
    ),
    notes: optional(notes, 'Notes pinned to events.'),
    verdict: display(
      verdict,
      'One sentence about the failure or the remedy. Only this run shows it, if it meets the expectations.',
    ),
    labels: display(labels, 'Your own words for messages, events and stored entries. The first match applies.'),
    panels: display(panels, 'A picture above the diagram: key frames of a panel, runs side by side, or a chart.'),
    linearization: display(
      boolean,
      'Set to true to number the operations where they take effect, and to mark the one that fits no order.',
    ),
    story: optional(
      record('"story"', {
        without: optional(
          list(name('message'), 'a message type', 1, 100),
          'Message types that the key events omit, unless a note or a key event needs them. *All events* still shows them.',
        ),
        toScale: optional(
          boolean,
          'Set to true to space the rows of the key events by their time, if a duration is the lesson.',
        ),
      }),
      'How the key events are drawn: the messages to omit, and the spacing of the rows.',
    ),
    lanes: display(
      list(name('node'), 'a node', 0, MAX_NODES),
      'The order of the lifelines, from left to right. The other nodes follow in their default order.',
    ),
    icons: display(
      dictionary('node', choice('icon', NODE_ICONS)),
      'The icon above the lifeline, by node. Default: the icon of its role.',
    ),
    groups: optional(
      dictionary('group', list(name('node'), 'a node', 1, MAX_NODES)),
      'Named boxes around nodes in the picture of the system, such as "home replicas". They do not change the run.',
    ),
    also: optional(
      record('"also"', {
        workload: optional(workload, 'More operations.'),
        faults: optional(faults, 'More faults.'),
        expect: optional(expectations, 'More expectations.'),
        notes: optional(notes, 'More notes.'),
      }),
      'Items to add to the lists of the other file.',
    ),
    compare: optional(compare, 'Other scenarios to compare with, as one node sees them.'),
  },
  { check: checkScenario },
);
export type ScenarioValue = ValueOf<typeof scenario>;

function checkScenario(
  value: {
    readonly vary?: VaryValue;
    readonly faults?: readonly { readonly crash?: object }[];
    readonly verdict?: ValueOf<typeof verdict>;
  },
  context: CheckContext,
): void {
  checkRegions(value, context);
  checkGroups(context);
  checkSessions(value, context);
  checkVerdict(value, context);
  const { vary: table } = value;
  const expected = context.tree('expect');
  for (const item of expected?.kind === 'list' ? expected.items : []) {
    const tableExpectation = valueAt(item, 'everywhere') ?? valueAt(item, 'somewhere');
    if (tableExpectation !== undefined && context.tree('vary') === undefined)
      context.errorAt(
        tableExpectation,
        'missing-key',
        'this is about the runs of a table, and "vary" says of which; the scenario has none',
      );
  }
  if (table === undefined) return;
  const keeps = table.rows.keep !== undefined || table.columns?.keep !== undefined;
  const crashes = table.rows.crash !== undefined || value.faults?.some(({ crash }) => crash !== undefined) === true;
  if (keeps && !crashes)
    context.error(
      'vary',
      'missing-key',
      '"keep" is about what survives a crash: let the rows have one, `{ crash: NODE }`, or the faults',
    );
}

function checkVerdict(value: Parameters<typeof checkScenario>[0], context: CheckContext): void {
  if (value.verdict?.remedy === true && value.verdict.at === undefined)
    context.warn('verdict', 'missing-key', 'a remedy needs the key "at"; for a failure, remove "remedy: true"');
}

/** Checks that each listed node is a client and belongs to at most one user. */
function checkSessions(_: object, context: CheckContext): void {
  const users = context.tree('sessions');
  const { model: protocol, nodes: roles } = context.scope;
  const clientRoles = new Set(Object.values(protocol?.operations ?? {}).map(({ role }) => role));
  const seen = new Map<string, string>();
  for (const { key, value } of users?.kind === 'map' ? users.entries : []) {
    for (const item of value.kind === 'list' ? value.items : []) {
      const client = item.kind === 'scalar' ? String(item.value) : '';
      const role = roles?.get(client);
      if (role && !clientRoles.has(role))
        context.warnAt(item, 'wrong-role', `"${client}" is a ${role} and has no operations; a session lists clients`);
      const other = seen.get(client);
      if (other !== undefined)
        context.errorAt(
          item,
          'overlap',
          other === key ? `"${client}" is listed twice` : `"${client}" belongs to the user "${other}" already`,
        );
      else seen.set(client, key);
    }
  }
}

/** Boxes cannot overlap, so each node is in at most one group. */
function checkGroups(context: CheckContext): void {
  const groupsTree = context.tree('groups');
  if (groupsTree?.kind !== 'map') return;
  const seen = new Map<string, string>();
  for (const { key, value } of groupsTree.entries) {
    if (key.trim() === '' || key.length > MAX_GROUP_CHARS)
      context.errorAt(value, 'wrong-form', `the name of a group must have 1 to ${MAX_GROUP_CHARS} characters`);
    for (const item of value.kind === 'list' ? value.items : []) {
      const id = item.kind === 'scalar' ? String(item.value) : '';
      if (seen.has(id)) context.errorAt(item, 'overlap', `"${id}" is in the group "${seen.get(id)}" already`);
      seen.set(id, key);
    }
  }
}

/** Checks that region names are valid and differ from node names, and that each node is in at most one region. */
function checkRegions(_: object, context: CheckContext): void {
  const regionsTree = context.tree('regions');
  if (regionsTree?.kind !== 'map') return;
  const seen = new Map<string, string>();
  for (const { key, value } of regionsTree.entries) {
    if (context.scope.nodes?.has(key) === true)
      context.errorAt(value, 'overlap', `"${key}" is a node; a region needs another name`);
    else if (!new RegExp(NODE_NAME, 'u').test(key) || key in Object.prototype)
      context.errorAt(
        value,
        'wrong-form',
        `"${key}" is no name of letters, digits, "_", "-" and ".", beginning with a letter`,
      );
    for (const item of value.kind === 'list' ? value.items : []) {
      const id = item.kind === 'scalar' ? String(item.value) : '';
      if (seen.has(id)) context.errorAt(item, 'overlap', `"${id}" is in the region "${seen.get(id)}" already`);
      seen.set(id, key);
    }
  }
}

/** Checks that the bounds are ordered numbers, or durations if the statistic is a time. */
function checkBounds(
  value: { readonly name?: string; readonly from?: Plain; readonly to?: Plain },
  context: CheckContext,
): void {
  const [from, to] = [boundOf(value.name, value.from), boundOf(value.name, value.to)];
  const isTime = value.name?.endsWith('Us') === true;
  if (value.from === undefined && value.to === undefined)
    context.error('', 'missing-key', 'a bound is missing: "from" or "to"');
  for (const [key, given, parsed] of [
    ['from', value.from, from],
    ['to', value.to, to],
  ] as const) {
    if (given !== undefined && parsed === undefined)
      context.error(key, 'wrong-type', `"${key}" must be ${isTime ? 'a duration such as 10ms' : 'a number'}`);
  }
  if (from !== undefined && to !== undefined && from > to)
    context.error('to', 'wrong-order', '"to" must not be less than "from"');
}

/** Converts a bound to the unit of the statistic: microseconds for a time. */
export function boundOf(stat: string | undefined, given: Plain | undefined): number | undefined {
  if (stat?.endsWith('Us') !== true) return typeof given === 'number' ? given : undefined;
  const parsed = parseDuration(String(given));
  return parsed.ok ? parsed.value : undefined;
}

function checkNote(
  item: {
    readonly at?: object;
    readonly until?: object;
    readonly lane?: string;
    readonly text?: string;
    readonly highlight?: HighlightValue;
  },
  context: CheckContext,
): void {
  const { error, warn } = context;
  checkPhrase(item, context);
  if (item.highlight !== undefined && item.at === undefined)
    warn('highlight', 'missing-key', 'a highlight is shown at the event of its note, so the note needs "at"');
  if (item.until !== undefined && item.at === undefined)
    error('until', 'missing-key', 'a stretch has a beginning too: "at"');
  if (item.lane !== undefined && item.at !== undefined)
    error('lane', 'exclusive-keys', 'a note is about a lifeline or about an event: leave out "lane" or "at"');
}

function checkExpectation(
  item: {
    readonly linearizable?: keyof typeof SPECIFICATIONS;
    readonly notLinearizable?: keyof typeof SPECIFICATIONS;
    readonly session?: string;
    readonly notSession?: string;
    readonly isolation?: string;
    readonly notIsolation?: string;
  },
  context: CheckContext,
): void {
  checkSpecification(item, context);
  const { model: protocol } = context.scope;
  if ((item.isolation ?? item.notIsolation) !== undefined && protocol !== undefined && !hasTransactions(protocol)) {
    context.error(
      item.isolation === undefined ? 'notIsolation' : 'isolation',
      'wrong-specification',
      `an isolation level is about transactions (\`txn\`), and the clients of ${protocol.id} run none`,
    );
  }
  if ((item.session ?? item.notSession) === undefined || protocol === undefined || hasSessions(protocol)) return;
  context.error(
    item.session === undefined ? 'notSession' : 'session',
    'wrong-specification',
    `a session reads and writes a register or a store; the clients of ${protocol.id} have neither`,
  );
}

/**
 * Rejects a specification that shares no operation with the model, because the history would be trivially linearizable.
 * Warns if the model does not implement it, because there can be no verdict.
 */
function checkSpecification(
  item: { readonly linearizable?: keyof typeof SPECIFICATIONS; readonly notLinearizable?: keyof typeof SPECIFICATIONS },
  { scope, error, warn }: CheckContext,
): void {
  const requested = item.linearizable ?? item.notLinearizable;
  if (requested === undefined || scope.model === undefined) return;
  const offered = Object.keys(scope.model.operations);
  const known = Object.keys(SPECIFICATIONS[requested].operations);
  const field = item.linearizable === undefined ? 'notLinearizable' : 'linearizable';
  if (offered.some((op) => known.includes(op))) {
    if (objectFor(scope.model, requested) === undefined)
      warn(
        field,
        'wrong-specification',
        `the operations of ${scope.model.id} are not those of ${SPECIFICATIONS[requested].title}, so this stays undecided`,
      );
    return;
  }
  const operations = offered.length === 0 ? 'no operations' : `the operations ${offered.join(', ')}`;
  error(
    field,
    'wrong-specification',
    `${SPECIFICATIONS[requested].title} has ${known.join(', ')}; ${scope.model.id} has ${operations}`,
    objectsOf(scope.model)[0],
  );
}

function checkWorkloadItem(
  item: {
    readonly at?: number;
    readonly wait?: number;
    readonly client?: string;
    readonly op?: string;
    readonly repeat?: ValueOf<typeof repeat>;
  },
  context: CheckContext,
): void {
  checkReadCondition(context);
  if (item.wait !== undefined && context.tree('after') === undefined)
    context.error('wait', 'missing-key', '"wait" counts from an event, which "after" names');
  const { model: protocol, nodes: scopeNodes, untilUs } = context.scope;
  if (item.at !== undefined && untilUs !== undefined && item.at > untilUs) {
    context.warn('at', 'after-until', `the run stops at ${durationLiteral(untilUs)}, before this time`);
  } else if (item.at !== undefined && item.repeat !== undefined) checkRepeatFits(item.at, item.repeat, context);
  const role = item.client === undefined ? undefined : scopeNodes?.get(item.client);
  const operation = item.op === undefined || protocol === undefined ? undefined : protocol.operations[item.op];
  if (role && operation !== undefined && role !== operation.role && operation.otherRoles?.includes(role) !== true) {
    const capableNodes = [...scopeNodes!].filter(([, each]) => each === operation.role).map(([id]) => id);
    context.error(
      'client',
      'wrong-role',
      `"${item.op}" is carried out by a ${operation.role} (${capableNodes.join(', ')}); "${item.client}" is a ${role}`,
      capableNodes.length === 1 ? capableNodes[0] : undefined,
    );
  }
}

/** Warns if the run stops before a repeated item with a fixed interval has invoked all its operations. */
function checkRepeatFits(
  atUs: number,
  { count, every, whenDone }: ValueOf<typeof repeat>,
  context: CheckContext,
): void {
  const { untilUs } = context.scope;
  if (untilUs === undefined || typeof every !== 'number' || whenDone !== undefined) return;
  const invoked = Math.floor((untilUs - atUs) / every) + 1;
  if (invoked < count)
    context.warn(
      'repeat',
      'after-until',
      `the run stops at ${durationLiteral(untilUs)}, after ${invoked} of these ${count} operations`,
    );
}
