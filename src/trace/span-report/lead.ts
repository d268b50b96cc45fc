/** The one result that the sequence diagram of a span trace marks. */
import type { BackgroundNote } from './overlaps';

/** A finding is a `problem`, which is red. A `statement` of the recorded order is amber, and `neutral` is no fault. */
type Tone = 'problem' | 'statement' | 'neutral';

/** What a picture is about: a finding, or a statement about several requests. */
export interface Lead {
  /** The spans that prove it, most important first. Each is drawn with the calls that lead to it. */
  readonly spans: readonly number[];
  /** The span that gets the ring, and whether its start or its end is the result. */
  readonly marked: { readonly span: number; readonly at: 'start' | 'end' };
  /** A few words beside the ring. */
  readonly label: string;
  /** The text of the bar. */
  readonly sentence: string;
  readonly tone: Tone;
  /** The runs of one write, in order. They are numbered “1st” and “2nd”. */
  readonly numbered?: readonly number[] | undefined;
  /** The attempts, deliveries or requests to compare, in order. Each colours the calls inside it. */
  readonly executions?: readonly number[] | undefined;
  /** The section of the chapter notes that explains it. */
  readonly note?: BackgroundNote | undefined;
  /** True if `sentence` quotes the error of the marked span. */
  readonly quotesError?: boolean | undefined;
}
