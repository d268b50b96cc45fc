/** Sends the messages of one task together, because each costs a few milliseconds regardless of its size. */
import type { Packet, PageMessage } from '../../rpc/page';
import { MAX_PREFETCHED_EVENTS } from '../../rpc/prefetch';
import { yieldToEventLoop } from '../slices';
import type { Transport } from './channel';

interface Queued {
  readonly message: PageMessage;
  readonly resolve: (isDelivered: PromiseLike<boolean>) => void;
}

export function withBatching(transport: Transport): Transport {
  const queue: Queued[] = [];
  return {
    onDidReceiveMessage: (listener) => transport.onDidReceiveMessage(listener),
    postMessage: (message: PageMessage) =>
      new Promise<boolean>((resolve) => {
        queue.push({ message, resolve });
        if (endsBatch(message)) flush();
        else if (queue.length === 1) void yieldToEventLoop().then(flush);
      }),
  };

  function flush(): void {
    const batch = queue.splice(0);
    if (batch.length === 0) return;
    const messages = batch.map(({ message }) => message);
    const isDelivered = send(messages.length === 1 ? messages[0]! : { type: 'batch', messages });
    for (const { resolve } of batch) resolve(isDelivered);
  }

  async function send(packet: Packet): Promise<boolean> {
    return transport.postMessage(packet);
  }
}

/** The reader waits for `reveal`, and a chunk of a long run is already near the size limit of a message. */
function endsBatch(message: PageMessage): boolean {
  if (message.type === 'reveal') return true;
  return message.type === 'columns' && message.chunk.count > MAX_PREFETCHED_EVENTS;
}
