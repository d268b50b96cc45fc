/** Writes the sequence diagram of a view. Independent of VS Code. */
import { hiddenFutureAfter } from '../../diagram/scene/viewpoint';
import { prefixOf } from '../../diagram/structure/part';
import type { Scene } from '../../diagram/scene/scene';
import { sceneOf } from '../../diagram/content/scene-of';
import { sequenceOf } from '../../formats/mermaid/write';
import type { Requests } from '../../rpc/messages';
import { sentenceOf } from '../../trace/lesson';
import { explainedOf } from '../../trace/span-report/explained';
import type { ChangesChunk } from '../../trace/state/track-changes';
import { NEVER, runToCompletion } from '../slices';
import type { LiveRun } from './feed';
import { changesOf } from './queries';

/** A scene reads the whole trace, so all windows of a run share one. */
const scenes = new WeakMap<LiveRun, Scene>();

export async function sequenceIn(
  run: LiveRun,
  { hiddenFrom, showsResult, wholeEvents, clocks = 'recorded', ...part }: Requests['sequence']['args'],
): Promise<Requests['sequence']['result']> {
  const options = { ...part, clock: { kind: clocks, trace: run.trace } };
  const { number, trace } = run;
  if (scenes.get(run)?.columns.length !== trace.length)
    scenes.set(run, await sceneOfRun(run, () => changesOf(run, { run: number, from: 0, to: trace.length })));
  const scene = { ...scenes.get(run)!, sentence: sentenceOf(trace), explanation: explainedOf(trace)?.explanation };
  if (hiddenFrom === undefined) return sequenceOf(scene, options);
  const past = { ...(await sceneBefore(run, hiddenFrom)), sentence: showsResult === true ? scene.sentence : undefined };
  const folds = part.folds.filter(({ to }) => to <= hiddenFrom);
  return sequenceOf(past, { ...options, folds, whole: { scene, events: wholeEvents ?? [], folds: part.folds } });
}

/** `changes` returns the track changes of two compared runs. */
export async function sceneOfRun(
  { compared, info, trace }: LiveRun,
  changes: () => Promise<ChangesChunk>,
): Promise<Scene> {
  const both = compared && { origins: compared.origins, first: info.comparison?.first ?? -1, changes: await changes() };
  return (await runToCompletion(sceneOf(trace, trace.length, { compared: both }), NEVER))!;
}

/** An open question is drawn from a trace without the hidden events, so that no fate or duration can reveal them. */
async function sceneBefore({ trace }: LiveRun, hiddenFrom: number): Promise<Scene> {
  const scene = (await runToCompletion(sceneOf(prefixOf(trace, hiddenFrom)), NEVER))!;
  return { ...scene, seenBy: hiddenFutureAfter(hiddenFrom - 1) };
}
