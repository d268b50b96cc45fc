/** Builds the sequence diagram of a view. Independent of VS Code. */
import type { Scene } from '../../diagram/scene/scene';
import { sceneOf } from '../../diagram/content/scene-of';
import type { SceneOverlays } from '../../diagram/content/scene-of';
import { sequenceDiagramOf } from '../../diagram/content/sequence/diagram';
import { sequenceBefore } from '../../diagram/content/sequence/event-diagram';
import { sequenceOf } from '../../formats/mermaid/write';
import type { Requests } from '../../rpc/messages';
import { isDrawnByMermaid } from '../../trace/authored';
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
  { hiddenFrom, clocks = 'recorded', ...part }: Requests['sequence']['args'],
): Promise<Requests['sequence']['result']> {
  const options = { ...part, clock: { kind: clocks, trace: run.trace } };
  const { trace } = run;
  if (scenes.get(run)?.columns.length !== trace.length) scenes.set(run, await sceneOfRun(run));
  const scene = { ...scenes.get(run)!, sentence: sentenceOf(trace), explanation: explainedOf(trace)?.explanation };
  if (hiddenFrom !== undefined)
    return { diagram: (await runToCompletion(sequenceBefore(trace, scene, { ...options, hiddenFrom }), NEVER))! };
  if (isDrawnByMermaid(run.info)) return { authored: sequenceOf(scene, options) };
  return { diagram: sequenceDiagramOf(scene, options) };
}

/** `changes` returns the track changes of two compared runs. */
export async function comparedOf(
  { compared, info }: LiveRun,
  changes: () => Promise<ChangesChunk>,
): Promise<SceneOverlays['compared']> {
  return compared && { origins: compared.origins, first: info.comparison?.first ?? -1, changes: await changes() };
}

async function sceneOfRun(run: LiveRun): Promise<Scene> {
  const { number, trace } = run;
  const compared = await comparedOf(run, () => changesOf(run, { run: number, from: 0, to: trace.length }));
  return (await runToCompletion(sceneOf(trace, trace.length, { compared }), NEVER))!;
}
