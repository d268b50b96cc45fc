/** Answers a view's questions about why an event happened. Independent of VS Code. */
import type { Subject } from '../../../jobs/jobs';
import type { Causes, Remedies, WhyAnswer, WhyOverview, WhyRequest } from '../../../rpc/why';
import { sideOf } from '../../../trace/compare/of-side';
import { matchPhrase } from '../../../trace/labels/phrases';
import { statesOf } from '../../../trace/state/state-index';
import { STORY_KINDS } from '../../../trace/story/story';
import { KIND } from '../../../trace/trace';
import type { Trace } from '../../../trace/trace';
import { firstViolation, violationAt } from '../../../why/property';
import type { Violation } from '../../../why/property';
import { NO_REMEDIES } from '../../../why/remedies';
import { answerWhy } from '../../../why/why';
import { runJob } from '../../code/run-job';
import { inSlices } from '../../slices';
import type { Cancellation } from '../../slices';
import { RequestError } from '../../view/channel';
import type { Feed, LiveRun } from '../../view/feed';
import { untilReplaced } from '../../view/feed';
import { readStory } from '../../view/story';
import { outcomeOfRun, scenarioAsRun } from './outcomes';

/** A longer run is explained without its story, and without the checkers, which would take too long. */
const MAX_STORY_EVENTS = 50_000;
const EVENTS_PER_SLICE = 5_000;

/** The experiments of a run. A violation's results depend only on its invariant. */
interface Results {
  readonly subject: Subject;
  readonly causes: Map<string, Promise<Causes>>;
  readonly remedies: Map<string, Promise<Remedies>>;
}

const results = new WeakMap<LiveRun, Results>();

export async function whyOf(run: LiveRun, feed: Pick<Feed, 'run'>, request: WhyRequest): Promise<WhyAnswer> {
  const { event, onlyKnown } = request;
  if (!(event >= 0 && event < run.trace.length)) throw new RangeError(`no event ${event}`);
  if (run.compared !== undefined) return whyInComparison(run.compared, feed, run, request);
  const violation = onlyKnown ? undefined : violationOf(run, event);
  const found = resultsOf(run);
  const causes =
    found &&
    violation &&
    (await cached(found.causes, violation, () => runJob('causes', found.subject, violation, untilReplaced(feed, run))));
  const noted = run.notes.map((note) => note.event);
  const isShown = await storyOf(run.trace, noted, untilReplaced(feed, run));
  return answerWhy(run.trace, event, isShown, violation && causes && { violation, causes }, onlyKnown);
}

export async function remediesOf(run: LiveRun, feed: Pick<Feed, 'run'>, event: number): Promise<Remedies> {
  const [violation, found] = [violationOf(run, event), resultsOf(run)];
  if (violation === undefined || found === undefined) return NO_REMEDIES;
  return cached(found.remedies, violation, () =>
    runJob('remedies', found.subject, violation, untilReplaced(feed, run)),
  );
}

/** For a run without a violation event. */
export async function whyOverviewOf(run: LiveRun, feed: Pick<Feed, 'run'>): Promise<WhyOverview> {
  const found = run.trace.length > MAX_STORY_EVENTS ? undefined : resultsOf(run);
  if (found === undefined || run.code?.error !== undefined) return { safeguards: [] };
  const violation = firstViolation(found.subject.scenario, run.trace);
  if (violation !== undefined) return { violation: violation.event, safeguards: [] };
  const cancellation = untilReplaced(feed, run);
  const safeguards = await finished(runJob('safeguards', found.subject, undefined, cancellation));
  // The bar of a what-if already has its outcome.
  const outcome = run.info.isWhatIf ? undefined : await outcomeOfRun(run, undefined, cancellation);
  return { safeguards, ...(outcome && { outcome: [outcome.text, ...outcome.assumptions] }) };
}

function resultsOf(run: LiveRun): Results | undefined {
  const scenario = scenarioAsRun(run);
  if (scenario === undefined || !run.over || run.compared !== undefined) return undefined;
  if (!results.has(run))
    results.set(run, { subject: { scenario, trace: run.trace }, causes: new Map(), remedies: new Map() });
  return results.get(run);
}

function violationOf({ scenario, trace }: LiveRun, event: number): Violation | undefined {
  if (scenario === undefined) return undefined;
  if (trace.kind[event] === KIND.violation) return violationAt(scenario, trace, event);
  const first = trace.length > MAX_STORY_EVENTS ? undefined : firstViolation(scenario, trace);
  return first?.event === event ? first : undefined;
}

function cached<T>(cache: Map<string, Promise<T>>, { id }: Violation, start: () => Promise<T | undefined>): Promise<T> {
  const known = cache.get(id);
  if (known !== undefined) return known;
  const result = finished(start());
  cache.set(id, result);
  // A failing run can be shown again after it was replaced.
  result.catch(() => cache.delete(id));
  return result;
}

async function finished<T>(job: Promise<T | undefined>): Promise<T> {
  const result = await job;
  if (result === undefined) throw new RequestError('The document has a newer run.');
  return result;
}

async function storyOf(
  trace: Trace,
  noted: readonly number[],
  cancellation: Cancellation,
): Promise<(event: number) => boolean> {
  if (trace.length <= MAX_STORY_EVENTS) {
    const hidden = await readStory(trace, noted);
    return (event) => hidden[event] === 0;
  }
  // A phrase may depend on state that was set much earlier.
  if (trace.header.show?.says !== undefined)
    await inSlices(() => statesOf(trace).update(EVENTS_PER_SLICE), cancellation);
  return (event) => matchPhrase(trace, event)?.phrase.story ?? STORY_KINDS[trace.kind[event]!] === 1;
}

/** Explains a row in the run that it belongs to. */
async function whyInComparison(
  { comparison }: NonNullable<LiveRun['compared']>,
  feed: Pick<Feed, 'run'>,
  run: LiveRun,
  { event, onlyKnown }: WhyRequest,
): Promise<WhyAnswer> {
  const [trace, events, rows] =
    sideOf(comparison, event) === 'left'
      ? [comparison.left, comparison.ofLeft, comparison.rowOfLeft]
      : [comparison.right, comparison.ofRight, comparison.rowOfRight];
  const isShown = await storyOf(trace, [], untilReplaced(feed, run));
  const answer = answerWhy(trace, events[event]!, isShown, undefined, onlyKnown);
  const inRows = <T extends { readonly event: number }>(each: T): T => ({ ...each, event: rows[each.event]! });
  return {
    ...inRows(answer),
    sentences: answer.sentences.map(inRows),
    paths: answer.paths.map((path) => ({ ...path, to: rows[path.to]!, steps: path.steps.map(inRows) })),
  };
}
