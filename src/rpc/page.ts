/** The messages of a page as a whole. */
import type { HostMessage } from './messages';

export type PageMessage = HostMessage;

/** The content of one `postMessage` to a page. */
export type Packet = PageMessage | { readonly type: 'batch'; readonly messages: readonly PageMessage[] };

export function messagesIn(packet: Packet): readonly PageMessage[] {
  return packet.type === 'batch' ? packet.messages : [packet];
}
