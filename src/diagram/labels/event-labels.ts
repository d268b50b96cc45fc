/** Describes an event in a sentence for the view, using the protocol's own wording if it has any. */
import { mapKinds } from '../../trace/kinds';
import { KIND } from '../../trace/trace';
import type { EventDetail, EventKind } from '../../trace/trace';
import { mainClause } from '../../trace/labels/caption';
import type { CaptionSource } from '../../trace/labels/caption';
import type { EventSummary } from '../../trace/labels/transcript';
import { isolateRtl } from '../../base/wording/bidi';
import { oneLine } from '../../base/wording/text';

/** The data that the view has about an event without loading its details. */
export interface EventRef extends EventSummary {
  readonly index: number;
  /** Returns the event in the words of the diagram. Absent for an event of another run. */
  readonly caption?: () => string;
  /** Returns the label of a node whose id is in the event's details. */
  readonly labelOfNode?: (id: string) => string | undefined;
  /** For a dequeued message: the number of others still in flight on the link, or queued with it at the paused node. */
  readonly behind?: number;
  /** For an operation checked against one object: its linearization point, or that it has none. */
  readonly placing?: string;
  /** In a comparison: which run contains the event, unless it is identical in both. */
  readonly origin?: string;
  /** The node whose perspective is shown, if it cannot know of this event. The sentence then reveals nothing else. */
  readonly unknownTo?: string;
  /** True for the cross of a Mermaid or PlantUML arrow, which proves no loss. */
  readonly isCross?: boolean;
}

/** Returns the caption of an event, followed by what the view knows beyond it: `alice sends Charge to the shop`. */
export function eventSentence(event: EventRef, detail?: EventDetail): string {
  if (event.unknownTo !== undefined) return isolateRtl(`${oneLine(event.unknownTo)} cannot know of this event`);
  return withContext(event, detail, `${event.caption?.() ?? summaryCaption(event, detail)}${fateText(event.fate)}`);
}

/** Returns the caption of an event without its run. The second row of the columns is the other end of a message. */
function summaryCaption({ t, node, kind, label, other }: EventRef, detail: EventDetail | undefined): string {
  const columns = {
    length: 2,
    t: Float64Array.of(t, t),
    node: Uint16Array.of(0, 1),
    kind: Uint8Array.of(KIND[kind], KIND.note),
    cause: Int32Array.of(-1, -1),
    partner: Int32Array.of(other === undefined ? -1 : 1, -1),
    label: new Uint16Array(2),
    labels: [label],
  };
  const source: CaptionSource = {
    columns,
    header: {},
    nodeName: (row) => (row === 0 ? node : other!),
    detail: (row) => (row === 0 ? detail : undefined),
    label: () => undefined,
    phrase: () => undefined,
  };
  return mainClause(source, [0]);
}

/** Whether an event belongs to the network rather than to a node. */
export function isNetwork(kind: EventKind): boolean {
  return kind === 'partition' || kind === 'heal';
}

function fateText(fate: EventRef['fate']): string {
  return `${fate?.overtakenBy === undefined ? '' : ', overtaken by a later one'}${fate?.lateAfter === undefined ? '' : ', after the timeout'}`;
}

/** Appends what the view knows beyond the event itself: its queue, its linearization and its origin. */
function withContext(event: EventRef, detail: EventDetail | undefined, text: string): string {
  const behind =
    event.behind === undefined
      ? ''
      : detail !== undefined && 'arrived' in detail
        ? `; ${event.behind} waited there when it came`
        : `; ${event.behind} more in flight on this link`;
  const context = `${behind}${event.placing === undefined ? '' : `; ${event.placing}`}`;
  return text + isolateRtl(oneLine(event.origin === undefined ? context : `${context} (${event.origin})`));
}

/** Returns a title of two or three words for an event kind. */
export function kindTitle(kind: EventKind): string {
  return KIND_TITLES[kind];
}

const KIND_TITLES = mapKinds(({ title }) => title);
