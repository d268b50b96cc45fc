/** Lists what the limits of a search include and exclude. */
import { formatTime } from '../../base/wording/time';
import type { Scenario } from '../../scenario/scenario';
import { listText } from '../../trace/labels/wording';
import type { Bounds } from '../faults/candidate';
import type { SeedSample } from '../exhaustive/follow-ups';
import type { Goal } from '../goal';

export interface SearchScope {
  readonly tried: readonly string[];
  readonly notTried: readonly string[];
}

const MESSAGE_FAULTS = [
  ['lose', 'lost'],
  ['delay', 'delayed'],
  ['duplicate', 'duplicated'],
] as const;
const NODE_FAULTS = [
  ['crash', 'crashes'],
  ['power-cut', 'power cuts'],
  ['pause', 'pauses'],
  ['partition', 'partitions'],
] as const;
const MAX_NAMED_NODES = 8;

/** Without `hasMessages`, the search has found no message within its limits. */
export function searchScope(
  scenario: Scenario,
  goals: readonly Goal[],
  bounds: Bounds,
  hasMessages: boolean,
  seeds: SeedSample | undefined,
): SearchScope {
  const parts = [
    messageScope(bounds, hasMessages),
    nodeScope(scenario, bounds),
    timeScope(scenario, goals, bounds),
    seedScope(seeds),
  ];
  const more = `${bounds.faults + 1} or more faults${bounds.isDeep ? ', except at random' : ''}`;
  return {
    tried: parts.flatMap(({ tried }) => tried),
    notTried: [...parts.flatMap(({ notTried }) => notTried), more, 'clock faults'],
  };
}

/** Whether the exhaustive search keeps the start times of operations that could race. */
export function hasFixedStarts({ world }: Scenario, { variesStarts }: Bounds): boolean {
  return variesStarts !== true && world.workload.length > 1;
}

function messageScope({ only }: Bounds, hasMessages: boolean): SearchScope {
  if (!hasMessages && MESSAGE_FAULTS.some(([kind]) => only.includes(kind)))
    return { tried: [], notTried: ['message faults, because no message is delivered within the limits'] };
  const list = (isTried: boolean): string[] => {
    const words = MESSAGE_FAULTS.filter(([kind]) => only.includes(kind) === isTried).map(([, word]) => word);
    return words.length === 0 ? [] : [`${listText(words)} messages`];
  };
  return { tried: list(true), notTried: list(false) };
}

function nodeScope({ world }: Scenario, { only, nodes, clients }: Bounds): SearchScope {
  const names = world.nodes.map(({ id }) => id);
  const tried: string[] = [];
  const notTried: string[] = [];
  for (const [kind, noun] of NODE_FAULTS) {
    if (kind === 'power-cut' && world.model.files === undefined && !only.includes(kind)) continue;
    const sparesClients = kind === 'crash' || kind === 'power-cut';
    const targets = nodes.filter((node) => !sparesClients || !clients.includes(node));
    const spared = names.filter((node) => !targets.includes(node));
    if (!only.includes(kind)) notTried.push(noun);
    else if (spared.length === 0) tried.push(kind === 'crash' ? 'crashes of every node' : noun);
    else {
      if (targets.length > 0) tried.push(`${noun} of ${listText(targets, MAX_NAMED_NODES)}`);
      notTried.push(`${noun} of ${listText(spared, MAX_NAMED_NODES)}`);
    }
  }
  return { tried, notTried };
}

function timeScope(scenario: Scenario, goals: readonly Goal[], bounds: Bounds): SearchScope {
  const { untilUs, workload } = scenario.world;
  const notTried: string[] = [];
  const movesAtRandom = bounds.varies === true && scenario.world.faults.length === 0 && !scenario.explore?.startTimes;
  if (hasFixedStarts(scenario, bounds)) notTried.push(`other start times${movesAtRandom ? ', except at random' : ''}`);
  const variesStarts = bounds.variesStarts === true && workload.length > 1;
  if (variesStarts) notTried.push(`other start times after ${formatTime(untilUs / 2)}`);
  if (bounds.untilUs < untilUs) notTried.push(`faults that start after ${formatTime(bounds.untilUs)}`);
  const endGoals = goals.filter(({ needsEnd }) => needsEnd).map(({ id }) => id);
  const lasting = `faults that last beyond ${formatTime(untilUs / 2)}`;
  if (endGoals.length === goals.length) notTried.push(lasting);
  else if (endGoals.length > 0) notTried.push(`${lasting}, for ${listText(endGoals)}`);
  notTried.push(`a run longer than ${formatTime(untilUs)}`);
  return { tried: variesStarts ? ['other start times'] : [], notTried };
}

function seedScope(seeds: SeedSample | undefined): SearchScope {
  if (seeds === undefined) return { tried: [], notTried: [] };
  const tried = `random values from ${seeds.count} seeds, ${seeds.selected.length + 1} of them with each single fault`;
  return { tried: [tried], notTried: ['other random values'] };
}

/** Names the changes of `explore` that shorten a search, or returns nothing if it is already minimal. */
export function shorteningAdvice({ world }: Scenario, bounds: Bounds): string[] {
  const changes = [
    ...(bounds.faults > 1 ? [`set \`faults: ${bounds.faults - 1}\``] : []),
    ...(bounds.only.length > 1 ? ['list fewer kinds of fault in `only`'] : []),
    ...(bounds.nodes.length > 1 ? ['list fewer `nodes`'] : []),
    ...(bounds.variesStarts === true && world.workload.length > 0 ? ['remove `startTimes`'] : []),
  ];
  if (changes.length === 0) return [];
  const alternatives = changes.length === 1 ? changes[0]! : `${changes.slice(0, -1).join(', ')}, or ${changes.at(-1)!}`;
  return [`For a shorter search that covers less, change \`explore\`: ${alternatives}.`];
}

export function uncheckedRules({ world: { model } }: Scenario, goals: readonly Goal[]): string[] {
  if (model.sources === undefined) return [];
  return model.invariants
    .filter(({ id }) => goals.every((goal) => goal.id !== id))
    .map(({ id }) => `the invariant ${id}`);
}
