/** Prepares two scenario runs for display as two stories. Independent of VS Code. */
import { separatedNodes } from '../../diagram/pair/lanes';
import { areRelated } from '../../diagram/pair/relation';
import { laneOwners } from '../../diagram/structure/shared-lanes';
import { MAX_MOMENT_EVENTS } from '../../diagram/structure/moments';
import { MAX_PAIRED_EVENTS } from '../../rpc/story-pair';
import type { PairedRun, StoryPair } from '../../rpc/story-pair';
import { mapPair } from '../../base/pair';
import type { Pair } from '../../base/pair';
import { CHANGE } from '../../trace/compare/compare';
import type { RunComparison } from '../../trace/compare/compare';
import { sentenceOf } from '../../trace/lesson';
import { KIND } from '../../trace/trace';
import type { Trace } from '../../trace/trace';
import { writtenVerdict } from '../../why/property';
import { outcomeWithTrace } from '../scenario/run/outcomes';
import type { Cancellation } from '../slices';
import { newRun } from '../view/feed';
import type { LiveRun } from '../view/feed';
import { storyOf } from '../view/story';

export interface PreparedPair {
  readonly runs: Pair<LiveRun>;
  readonly info: StoryPair;
}

/** Resolves to undefined if a run is a recording, has no story, or is too long for a story. */
export async function prepareStoryPair(
  runs: Pair<LiveRun>,
  originals: Pair<LiveRun | undefined>,
  names: Pair<string>,
  comparison: RunComparison,
  cancellation: Cancellation,
): Promise<PreparedPair | undefined> {
  if (!runs.every(({ scenario, trace }) => scenario !== undefined && trace.length <= MAX_PAIRED_EVENTS))
    return undefined;
  const [left, right] = [readOnlyCopy(runs[0]), readOnlyCopy(runs[1])];
  const judgedAgainst = originals[1] ?? (isVariantOf(right, left) ? runs[0] : undefined);
  if (needsVerdict(left, originals[0])) left.trace = await pairedTrace(left, originals[0], cancellation);
  if (needsVerdict(right, originals[1])) right.trace = await pairedTrace(right, judgedAgainst, cancellation);
  left.keptEvents = counterpartsOf(right, comparison.rowOfRight, comparison.ofLeft, comparison);
  right.keptEvents = counterpartsOf(left, comparison.rowOfLeft, comparison.ofRight, comparison);
  if (!(await hasShortStory(left)) || !(await hasShortStory(right))) return undefined;

  const describe = ({ number, code }: LiveRun, title: string, mergedEvents: Int32Array): PairedRun => ({
    run: number,
    title,
    mergedEvents,
    ...(code?.error && { error: code.error.message }),
  });
  const sides = [
    describe(left, names[0], comparison.rowOfLeft),
    describe(right, names[1], comparison.rowOfRight),
  ] as const;
  return { runs: await withSharedLanes([left, right]), info: { sides, isRelated: isRelated(left, right) } };
}

/** An unchanged run with a result keeps the sentence and the colour of its single view. */
function needsVerdict({ trace }: LiveRun, original: LiveRun | undefined): boolean {
  const hasResult = sentenceOf(trace) !== undefined || trace.kind.subarray(0, trace.length).includes(KIND.violation);
  return original !== undefined || !hasResult;
}

/** A view offers no what-if for a run of the kind `trace`. */
export function asReadOnly({ info }: LiveRun): LiveRun['info'] {
  return { ...info, kind: 'trace', readOnly: true };
}

function readOnlyCopy(run: LiveRun): LiveRun {
  const { number, info } = newRun({ ...asReadOnly(run), isPaired: true }, run.trace);
  return { ...run, number, info, ghost: undefined };
}

/** Returns the trace of one side. Its sentence is its verdict. */
async function pairedTrace(run: LiveRun, original: LiveRun | undefined, cancellation: Cancellation): Promise<Trace> {
  const { scenario, trace } = run;
  if (writtenVerdict(scenario!, trace) !== undefined) return trace;
  return (await outcomeWithTrace(run, original, cancellation))?.trace ?? trace;
}

/** An outcome can refer to the other run only if both have the same protocol and the same operations. */
function isVariantOf(run: LiveRun, original: LiveRun): boolean {
  const workloadOf = ({ scenario }: LiveRun): string => JSON.stringify(scenario!.world.workload);
  return isRelated(run, original) && workloadOf(run) === workloadOf(original);
}

function isRelated(one: LiveRun, other: LiveRun): boolean {
  return areRelated([one.trace.header, other.trace.header]);
}

async function withSharedLanes(runs: Pair<LiveRun>): Promise<Pair<LiveRun>> {
  if (!isRelated(...runs)) return runs;
  const stories = [await storyOf(runs[0]), await storyOf(runs[1])];
  const separated = separatedNodes(
    mapPair(runs, ({ trace }, side) => ({
      nodes: trace.header.nodes,
      owners: laneOwners(stories[side]?.likeness ?? []),
    })),
  );
  return mapPair(runs, (run, side) => ({ ...run, info: { ...run.info, separatedNodes: separated[side] } }));
}

/**
 * A story includes the events of its notes and its sentence. Returns the equal events of the other run, whose story
 * must include them too, or they would appear as a difference.
 */
function counterpartsOf(
  { notes, trace }: LiveRun,
  rowOf: Int32Array,
  ofOther: Int32Array,
  { change }: RunComparison,
): number[] {
  const events = [...notes.map(({ event }) => event), sentenceOf(trace)?.event ?? -1];
  const rows = events.filter((event) => event >= 0).map((event) => rowOf[event]!);
  return rows.filter((row) => change[row] !== CHANGE.changed && ofOther[row]! >= 0).map((row) => ofOther[row]!);
}

async function hasShortStory(run: LiveRun): Promise<boolean> {
  const story = await storyOf(run);
  return story !== undefined && story.omitted.filter((isOmitted) => isOmitted === 0).length <= MAX_MOMENT_EVENTS;
}
