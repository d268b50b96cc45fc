/** The data of a run that captions need. In the view, an event's data is undefined until it is loaded. */
import type { Sentence } from '../lesson';
import type { Columns, EventDetail, TraceHeader } from '../trace';
import type { CaptionPhrase } from './phrases';

export interface CaptionSource {
  readonly columns: Columns;
  readonly header: Pick<TraceHeader, 'model' | 'facts' | 'show' | 'timed' | 'source'>;
  nodeName(event: number): string;
  /** The displayed name of a node, if it is not its id. */
  labelOfNode?(id: string): string | undefined;
  detail(event: number): EventDetail | undefined;
  /** The event's words on the diagram, from `show.says`. */
  label(event: number): string | undefined;
  /** The event's words in a caption, from `show.captions`. */
  phrase(event: number): CaptionPhrase | undefined;
  /** The short form of the event's label, if that is a recorded query or URL. */
  shortLabel?(event: number): string | undefined;
  /** Whether a note is pinned to the event. */
  isNoted?(event: number): boolean;
  /** Whether an arrival quotes the label of its message, even if the model has a noun for it. */
  readonly quotesLabels?: true;
  /** Whether the events come from a Mermaid or PlantUML diagram, whose notes are no log lines. */
  readonly isAuthored?: boolean;
  sentence?(): Sentence | undefined;
}
