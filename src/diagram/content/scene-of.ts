/**
 * Builds the scene of a fully loaded trace, for exports, tests and the command line. Runs in slices, because a trace
 * may be long.
 */
import { createDeliveryIndex } from '../../trace/delivery';
import { createCrossingIndex } from '../scene/crossing-index';
import { createChangeLists, createChangeReader } from '../../trace/state/track-changes';
import type { ChangesChunk } from '../../trace/state/track-changes';
import type { Columns, Trace } from '../../trace/trace';
import { captionPhraseOf, phraseTextOf } from '../../trace/labels/phrases';
import { sentenceOf, effectOrderOf } from '../../trace/lesson';
import { CHANGES } from './tracks/all';
import { createIndices } from '../scene/indices';
import { placingsOf } from '../scene/placings';
import type { Placings, Scene, SceneColumns, ScenePins } from '../scene/scene';
import { drawnDetail } from '../../trace/labels/drawn-detail';
import { explainedOf } from '../../trace/span-report/explained';
import { authoredLinesOf } from '../../trace/authored';
import { diagramOriginOf } from '../../trace/authored-diagram';

const EVENTS_PER_SLICE = 2_000;
/** Indexing the columns takes only nanoseconds per event, so its slices are larger. */
const COLUMN_EVENTS_PER_SLICE = 20_000;

/** Additional data that is drawn over a trace's events. */
export interface SceneOverlays {
  readonly pins?: ScenePins;
  readonly placings?: Placings | undefined;
  /**
   * For two merged runs: each event's index in `ORIGINS`, the first differing event, and the track changes of both
   * runs.
   */
  readonly compared?:
    | { readonly origins: ArrayLike<number>; readonly first: number; readonly changes: ChangesChunk }
    | undefined;
}

/** Builds the scene. Events from `to` on are used only to find the ends of earlier spans. */
export function* sceneOf(
  trace: Trace,
  to = trace.length,
  { pins = { fields: [], segments: () => [] }, placings, compared }: SceneOverlays = {},
): Generator<undefined, Scene> {
  const { header } = trace;
  const tracks = createChangeLists((event) => trace.node[event]!);
  if (compared === undefined) {
    const changes = createChangeReader(trace, CHANGES);
    while (changes.length < to) {
      tracks.ingest(changes.read(to, EVENTS_PER_SLICE));
      yield;
    }
  } else tracks.ingest(compared.changes);
  const [crossings, fates, indices] = [createCrossingIndex(), createDeliveryIndex(), createIndices()];
  for (let indexed = 0; indexed < trace.length; yield) {
    indexed = Math.min(trace.length, indexed + COLUMN_EVENTS_PER_SLICE);
    const prefix = prefixOf(trace, indexed);
    crossings.update(prefix);
    fates.update(prefix);
    indices.extend(trace, indexed);
  }
  const indexOf = new Map(header.nodes.map(({ id }, node) => [id, node]));
  const columns: SceneColumns = {
    nodes: header.nodes,
    crossings,
    fates,
    origins: { of: (event) => compared?.origins[event] ?? 0 },
    firstEffect: () => -1,
    nextEffect: () => -1,
    nodeIndex: (id) => indexOf.get(id) ?? -1,
    // Keep the spreads last: functions after a spread give the object its own hidden class, which keeps it alive for
    // long.
    ...prefixOf(trace, trace.length),
    ...indices.indices,
  };
  // A story is drawn several times, and matching a phrase is slow.
  const descriptions = new Map<number, string | undefined>(
    trace.origin.kind === 'story' ? trace.origin.labels : undefined,
  );
  const description = (i: number): string | undefined =>
    descriptions.has(i) ? descriptions.get(i) : descriptions.set(i, phraseTextOf(trace, i)).get(i);
  const order = effectOrderOf(trace);
  return {
    info: { header, ...(compared === undefined ? {} : { comparison: { first: compared.first } }) },
    columns,
    details: {
      get: (i) => drawnDetail(trace, i),
      description,
      phrase: (i) => captionPhraseOf(trace, i),
      want() {},
    },
    tracks: { of: tracks.of, length: tracks.length, want() {} },
    holes: trace.holes,
    pins,
    placings: placings ?? (order && placingsOf(order)),
    sentence: sentenceOf(trace),
    authoredLines: authoredLinesOf(trace),
    authoredParticipants: diagramOriginOf(trace)?.participants,
    explanation: explainedOf(trace)?.explanation,
  };
}

/** Returns the columns of the first `length` events. */
function prefixOf({ t, node, kind, cause, partner, label, labels }: Trace, length: number): Columns {
  return { length, t, node, kind, cause, partner, label, labels };
}
