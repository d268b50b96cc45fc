/** A message with its two ends, and the line that draws it. */
import type { Fold } from '../../../structure/folds';
import type { MessageRef } from '../../labels/arrow-text';
import type { Arrow, Note } from '../statements';

export interface Peer {
  readonly id: string;
  readonly lane: number;
}

export interface Message extends MessageRef {
  /** The event at which it is drawn: its end, its send if the end is hidden, or the representative of its fold. */
  readonly event: number;
  readonly sender: Peer;
  readonly receiver: Peer;
  readonly isDelayed: boolean;
  /** The reading of the sender's logical clock, or ''. */
  readonly sentAt: string;
  readonly fold: Fold | undefined;
  /** True for the arrow from a producer to its broker. */
  readonly isPublish?: boolean;
}

/** A message whose other end has no lane is a note. `name` is its label without the remarks. */
export type MessageLine = (Arrow | Note) & { readonly name: string; readonly message: Message };
