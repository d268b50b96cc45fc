/**
 * The messages of a page as a whole. The page of a course tab shows several views in turn, each in a numbered *slot*.
 * The view that the HTML describes has no number.
 */
import type { HostMessage, ViewMessage } from './messages';
import type { DraftOwner } from './note-draft';

/** The `data-` attributes of a view's root. `left` is the file's stored view state, as JSON. */
export interface ViewData extends DraftOwner {
  readonly left?: string;
}

interface InSlot {
  readonly slot?: number | undefined;
}

export type PageMessage =
  | (HostMessage & InSlot)
  /** Starts a view off screen. It replaces any other view that is not revealed. */
  | { readonly type: 'mount'; readonly slot: number; readonly data: ViewData }
  /** Ends the current view. Its picture stays until the mounted view is drawn, unless the tab is hidden. */
  | { readonly type: 'reveal'; readonly slot: number; readonly isVisible: boolean };

export type SlotMessage = ViewMessage & InSlot;

/** The content of one `postMessage` to a page. */
export type Packet = PageMessage | { readonly type: 'batch'; readonly messages: readonly PageMessage[] };

export function messagesIn(packet: Packet): readonly PageMessage[] {
  return packet.type === 'batch' ? packet.messages : [packet];
}

/** Returns the URI of a view's file if that is bundled. Only such a view can be in a course tab. */
export function lessonOf({ file }: { readonly file?: string | undefined }): string | undefined {
  return file?.startsWith('faultline:') === true ? file : undefined;
}
