/** What the picture of a recording stores, so that *Refresh* draws the same part in the same view. */
import { fingerprintOf } from '../../../base/hash';
import type { Lanes, Times } from '../../../formats/format';
import { spansWithKey, subtreeKeyOf } from '../../../notes/user/subtree-key';
import { inCountedOrder } from '../../../old-forms/span-position/find';
import { spansWithOldKey } from '../../../old-forms/subtree-key';
import type { PictureScene } from '../../../rpc/picture';
import { diagramOriginOf } from '../../../trace/authored-diagram';
import { filePartOf, traceReference } from '../../../trace/file-parts';
import { explainedOf } from '../../../trace/span-report/explained';
import type { Trace } from '../../../trace/trace';
import type { LiveRun } from '../../view/feed';

/** Identifies the events of a picture within its source. */
export interface RecordingPart {
  /** The selected files of a folder. */
  readonly files?: readonly string[] | undefined;
  /** The trace or the diagram (src/trace/file-parts.ts). */
  readonly reference?: string | undefined;
  /** The fingerprint of the branches of an author's diagram. Undefined for all branches. */
  readonly branches?: string | undefined;
  readonly subtree?: Subtree | undefined;
  readonly times?: Times | undefined;
  readonly lanes?: Lanes | undefined;
}

/** A span, as the fingerprint of its name and duration and its ordinal among equal ones. Appended spans do not change it. */
type Subtree = readonly [key: string, ordinal: number];

/** The names of lanes are fingerprints, because a hidden lane must not be in the file. */
export interface RecordingSettings extends Pick<
  PictureScene,
  'spacing' | 'timeDirection' | 'clocks' | 'tree' | 'laneOrder' | 'hiddenLanes' | 'incidentChoice'
> {
  readonly part: RecordingPart;
  /** The keys of the selected quotations. A masked picture has none (src/old-forms/masked-picture.ts). */
  readonly quoted?: readonly string[] | undefined;
  /** The unit that the author selected for rows of spans, so that other readers can refresh the picture. */
  readonly durationUnit?: string | undefined;
}

/** A tree with more unfolded rows is stored with its first folds, so that the picture's size is bounded. */
const MAX_STORED_FOLDS = 2_000;

export function settingsOf(
  { trace, info }: LiveRun,
  scene: PictureScene,
  files: readonly string[] | undefined,
): RecordingSettings {
  const { spacing, timeDirection, clocks, tree, focusSpan } = scene;
  const explanation = explainedOf(trace)?.explanation;
  const origin = diagramOriginOf(trace);
  const branches = origin?.diagram.executions.length === 1 ? undefined : origin?.execution;
  const reference = explanation
    ? (explanation.together?.reference ?? traceReference(explanation.summary.trace))
    : filePartOf(trace)?.reference;
  const part: RecordingPart = {
    files,
    reference,
    branches: branches && fingerprintOf(branches.name),
    subtree: explanation && focusSpan !== undefined ? subtreeOf(trace, focusSpan, reference) : undefined,
    times: info.times === 'recorded' ? info.times : undefined,
    lanes: info.lanes === 'services' ? info.lanes : undefined,
  };
  return {
    part,
    spacing,
    timeDirection,
    // A logical clock would count through alternatives that exclude each other.
    clocks: info.executions?.isWhole === true ? 'none' : clocks,
    tree: (tree?.folds?.unfolded.length ?? 0) > MAX_STORED_FOLDS ? { folds: undefined } : tree,
    incidentChoice: scene.view === 'sequence' ? scene.incidentChoice : undefined,
    laneOrder: scene.laneOrder.map(fingerprintOf),
    hiddenLanes: scene.hiddenLanes.map(fingerprintOf),
  };
}

/** Returns undefined if the stored text is damaged. */
export function parseSettings(json: string): RecordingSettings | undefined {
  try {
    const settings = JSON.parse(json) as RecordingSettings;
    const { laneOrder, hiddenLanes, quoted = [], part } = settings;
    const lists = [
      laneOrder,
      hiddenLanes,
      quoted,
      part.files ?? [],
      part.subtree ?? [],
      settings.incidentChoice?.opened ?? [],
    ];
    return lists.every(Array.isArray) ? settings : undefined;
  } catch {
    return undefined;
  }
}

/** Throws a message for the user if the trace no longer has the span. `reference` is that of the picture. */
export function spanOf(trace: Trace, [key, ordinal]: Subtree, reference?: string): number {
  const candidates = [spansWithKey(explainedOf(trace)!.explanation, key), ...spansWithOldKey(trace, key)];
  const spans = candidates.find(({ length }) => ordinal < length) ?? [];
  const span = inCountedOrder(trace, reference, spans)[ordinal];
  if (span === undefined) throw new Error('the trace no longer has its span');
  return span;
}

function subtreeOf(trace: Trace, span: number, reference: string | undefined): Subtree {
  const { explanation } = explainedOf(trace)!;
  const key = subtreeKeyOf(explanation, span);
  return [key, inCountedOrder(trace, reference, spansWithKey(explanation, key)).indexOf(span)];
}
