/** What the sequence diagram of a span trace shows: some calls, the folds that count the others, and one result. */
import type { Lead } from '../span-report/lead';

export type { Lead };

export interface IncidentOptions {
  /** Without a lead, all services and messages are drawn, and nothing is marked. */
  readonly lead?: Lead | undefined;
  /** The `id` of each fold that the reader has opened. */
  readonly opened?: readonly number[] | undefined;
  /** Events that are drawn in any case, such as those with a note. */
  readonly pinned?: readonly number[] | undefined;
  /** The indices of the lanes that the reader has hidden. Their calls count as folded. */
  readonly hiddenLanes?: readonly number[] | undefined;
}

/** One recorded arrow, with its reply. A message through a broker is one publish, and one delivery for each consumer. */
export interface Call {
  readonly kind: 'call' | 'publish' | 'delivery';
  /** The client or producer span. It is the span of the receiver for a delivery, and if the sender recorded none. */
  readonly span: number;
  /** The server or consumer span, or -1. */
  readonly handler: number;
  /** The send events of the request and of its reply, which is -1 if there is none. A publish shares the send of its first delivery. */
  readonly request: number;
  readonly response: number;
  /** The lanes. `from` is -1 for an unknown sender, and `request` is then the arrival. For a message, the broker's end is the lane of the other party, or an inferred one. */
  readonly from: number;
  readonly to: number;
}

export interface DrawnCall extends Call {
  /** Among several requests, whose colours leave none for the attempts: such as `attempt 2`. */
  readonly attempt?: string | undefined;
  /** True if another request's call to the same lane starts within the precision of the recorded times. */
  readonly isUnordered?: boolean | undefined;
  /** True if it is long, and a call of another request to the same lane overlaps it. Its reply then needs its own row. */
  readonly isOverlapped?: boolean | undefined;
  /** 1 for the “1st” run of a repeated write. */
  readonly ordinal?: number | undefined;
  /** The index of the lead's execution that the call starts, or belongs to. */
  readonly execution?: number | undefined;
  /** True if the call is only drawn as context. */
  readonly isContext: boolean;
  /** The short error to print at this row. Each error is printed once, so a further failure has none. */
  readonly reason?: string | undefined;
  /** For such a failure: the words that replace a bare “failed”, such as “same error”. */
  readonly furtherReason?: string | undefined;
}

/** A span without an arrow that gets a row on its lane, such as a job, a failed function or a wait for a pool. */
export interface DrawnWork extends Pick<DrawnCall, 'reason' | 'furtherReason'> {
  readonly span: number;
}

/** Each call that is not drawn is in exactly one fold. */
export type Fold = InnerFold | RepeatFold;

interface FoldBase {
  /** Pass it in `opened` to draw the calls of the fold. */
  readonly id: number;
  /** The number of calls that are not drawn. */
  readonly calls: number;
}

/** The other calls of a drawn handler: “+ 4 calls”. */
interface InnerFold extends FoldBase {
  readonly kind: 'inner';
  /** The drawn handler or job, or -1 for the calls that are inside none. Those are counted only in the footer. */
  readonly span: number;
}

/** Equal rounds of calls, of which only the first is drawn: “12 ×”. */
export interface RepeatFold extends FoldBase {
  readonly kind: 'repeat';
  /** The `span` of the outermost calls of each round, including the first. */
  readonly rounds: readonly (readonly number[])[];
  /** The drawn events of the first round. They may include those of an inner repeat. */
  readonly events: readonly number[];
  /** True if other calls ran between the rounds. */
  readonly isInterleaved: boolean;
}

export interface IncidentResult extends Pick<Lead, 'label' | 'sentence' | 'tone'> {
  /** The drawn event that gets the ring. It is -1 if the reader has hidden its lane, or if its span has no events. */
  readonly event: number;
  readonly span: number;
}

/** Something that happens. The result is the last step. */
export interface IncidentStep {
  readonly span: number;
  /** The drawn events to highlight. The view stands at the first. */
  readonly events: readonly number[];
  readonly caption: string;
}

export interface Incident {
  /** All events to draw, in ascending order: both ends of each drawn message, the drawn work, and the pinned events. */
  readonly events: readonly number[];
  /** In the order of their start. */
  readonly calls: readonly DrawnCall[];
  readonly work: readonly DrawnWork[];
  readonly folds: readonly Fold[];
  /** The number of all calls: the drawn ones, and those of all folds. */
  readonly callCount: number;
  /** The lanes that have only folded calls. */
  readonly foldedLanes: readonly number[];
  readonly result: IncidentResult | undefined;
  readonly steps: readonly IncidentStep[];
}
