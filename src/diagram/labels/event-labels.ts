/** Describes an event in a sentence for the view, using the protocol's own wording if it has any. */
import { mapKinds } from '../../trace/kinds';
import type { EventDetail, EventDetails, EventKind } from '../../trace/trace';
import { sentenceOf } from '../../trace/labels/sentence';
import type { EventSummary } from '../../trace/labels/sentence';
import { isolateRtl } from '../../base/bidi';
import { oneLine } from '../../trace/labels/text';

/** The data that the view has about an event without loading its details. */
export interface EventRef extends EventSummary {
  readonly index: number;
  /** Returns the event in the words of the diagram. Absent for an event of another run. */
  readonly caption?: () => string;
  /** The protocol's description of the event. */
  readonly description?: string;
  /** For a dequeued message: the number of others still in flight on the link, or queued with it at the paused node. */
  readonly behind?: number;
  /** For an operation checked against one object: its linearization point, or that it has none. */
  readonly placing?: string;
  /** In a comparison: which run contains the event, unless it is identical in both. */
  readonly origin?: string;
  /** The node whose perspective is shown, if it cannot know of this event. The sentence then reveals nothing else. */
  readonly unknownTo?: string;
}

/** Maximum length of one value in a sentence. */
const VALUE_CHARS = 60;

/** `alice sends Charge to shop`, `alice: timer timeout fires` */
export function eventSentence(event: EventRef, detail?: EventDetail): string {
  if (event.unknownTo !== undefined) return isolateRtl(`${oneLine(event.unknownTo)} cannot know of this event`);
  if (event.caption !== undefined) return withContext(event, detail, `${event.caption()}${fateText(event.fate)}`);
  const phrase = eventPhrase(event, detail);
  if (isNetwork(event.kind)) return phrase;
  const colon = usesDescription(event) || !hasVerb(event.kind, detail);
  return `${isolateRtl(oneLine(event.node))}${colon ? ':' : ''} ${phrase}`;
}

// Whether the phrase starts with a verb that continues the node's name, rather than with a noun.
function hasVerb(kind: EventKind, detail: EventDetail | undefined): boolean {
  if (kind === 'vote' || kind === 'disk') return detail !== undefined;
  return (
    kind !== 'timer' &&
    kind !== 'clock-set' &&
    (kind !== 'note' || (detail as EventDetails['note'] | undefined)?.facts?.slow !== undefined)
  );
}

/** Whether an event belongs to the network rather than to a node. Its phrase is a complete sentence. */
export function isNetwork(kind: EventKind): boolean {
  return kind === 'partition' || kind === 'heal';
}

/** Returns a one-line phrase such as `sends Charge to shop`. With details, it includes amounts, reasons and results. */
export function eventPhrase(event: EventRef, detail?: EventDetail): string {
  if (event.unknownTo !== undefined) return isolateRtl(`${oneLine(event.unknownTo)} cannot know`);
  const base = usesDescription(event) ? event.description! : sentenceOf(event, detail, VALUE_CHARS);
  const phrase = `${base}${event.description && !usesDescription(event) ? `: ${event.description}` : ''}`;
  return withContext(event, detail, isolateRtl(oneLine(phrase)));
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

/**
 * Whether the protocol's description replaces the phrase. For a message, it follows the sender and receiver instead.
 */
function usesDescription({ description, kind }: EventRef): boolean {
  return description !== undefined && description !== '' && kind !== 'send' && kind !== 'deliver' && kind !== 'lose';
}

/** Returns a title of two or three words for an event kind. */
export function kindTitle(kind: EventKind): string {
  return KIND_TITLES[kind];
}

const KIND_TITLES = mapKinds(({ title }) => title);
