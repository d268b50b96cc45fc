/** What the picture of a recording stores, so that *Refresh* draws the same part in the same view. */
import { fingerprintOf } from '../../../base/hash';
import type { Lanes, Times } from '../../../formats/format';
import type { PictureScene } from '../../../rpc/picture';
import { diagramOriginOf } from '../../../trace/authored-diagram';
import { filePartOf, traceReference } from '../../../trace/file-parts';
import { sourceFormat } from '../../../trace/origin';
import { explainedOf } from '../../../trace/span-report/explained';
import type { Explanation } from '../../../trace/span-report/explanation';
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
  /** The keys of the selected quotations. Releases up to 0.15.0 stored none. */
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
  const part: RecordingPart = {
    files,
    reference: explanation
      ? (explanation.together?.reference ?? traceReference(explanation.summary.trace))
      : filePartOf(trace)?.reference,
    branches: branches && fingerprintOf(branches.name),
    subtree: explanation && focusSpan !== undefined ? subtreeOf(explanation, focusSpan) : undefined,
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

/** Throws a message for the user if the trace no longer has the span. */
export function spanOf(trace: Trace, [key, ordinal]: Subtree): number {
  const { explanation } = explainedOf(trace)!;
  // Releases up to 0.14.0 hashed a name with its values, which its first event still has.
  const recordedName = (span: number): string | undefined => {
    const event = explanation.spans.firstEvent[span]!;
    const { type, name } = (event < 0 ? {} : trace.detail(event)) as { type?: string; name?: string };
    return type ?? name;
  };
  const span =
    spansWith(explanation, key)[ordinal] ??
    spansWith(explanation, key, recordedName)[ordinal] ??
    (sourceFormat(trace.header) === 'rows' ? spansInOtherUnit(explanation, key, recordedName)[ordinal] : undefined);
  if (span === undefined) throw new Error('the trace no longer has its span');
  return span;
}

function subtreeOf(explanation: Explanation, span: number): Subtree {
  const key = spanKeyOf(explanation, span);
  return [key, spansWith(explanation, key).indexOf(span)];
}

function spansWith(explanation: Explanation, key: string, nameOf?: (span: number) => string | undefined): number[] {
  const durationUs = Number.parseInt(key, 10);
  const spans = Array.from({ length: explanation.spans.length }, (_, span) => span);
  return spans.filter(
    (span) => durationOf(explanation, span) === durationUs && spanKeyOf(explanation, span, nameOf?.(span)) === key,
  );
}

/** The key can be from another unit of durations: the user has changed it, or release 0.15.0 guessed it. */
function spansInOtherUnit(
  explanation: Explanation,
  key: string,
  nameOf: (span: number) => string | undefined,
): number[] {
  const [storedUs, name] = key.split('-');
  const hasName = (span: number): boolean =>
    [undefined, nameOf(span)].some((each) => spanKeyOf(explanation, span, each).endsWith(`-${name}`));
  const isScaled = (span: number): boolean => {
    const [short, long] = [Number(storedUs), durationOf(explanation, span)].sort((a, b) => a - b);
    return [1e3, 1e6, 1e9].some((factor) => Math.abs(long! / factor - short!) <= 1);
  };
  return Array.from({ length: explanation.spans.length }, (_, span) => span).filter(
    (span) => isScaled(span) && hasName(span),
  );
}

function spanKeyOf(explanation: Explanation, span: number, recordedName?: string): string {
  const { texts, service, name } = explanation.spans;
  return `${durationOf(explanation, span)}-${fingerprintOf(`${texts[service[span]!]} ${recordedName ?? texts[name[span]!]}`)}`;
}

function durationOf({ spans: { start, end } }: Explanation, span: number): number {
  return Math.round(end[span]! - start[span]!);
}
