/**
 * Runs the receiver in a worker thread. This file holds both sides: the extension host loads it, and the worker runs
 * it.
 */
import { Worker, isMainThread, parentPort } from 'node:worker_threads';
import { createLiveTraces } from './received';
import { startReceiver } from './receiver';
import type { Receiver } from './receiver';
import type { ReceiverThread, ReceiverEvent, ReceiverRequest } from './receiving';

export function openReceiver(onEvent: (message: ReceiverEvent) => void): ReceiverThread {
  const worker = new Worker(__filename, { name: 'Faultline: Receive Traces' });
  worker.on('message', onEvent);
  worker.on('error', (error) => onEvent({ type: 'crashed', message: stackOf(error) }));
  return { send: (request) => worker.postMessage(request), end: () => void worker.terminate() };
}

function run(port: NonNullable<typeof parentPort>): void {
  const emit = (message: ReceiverEvent): void => port.postMessage(message, buffersOf(message));
  const onDefect = (error: unknown): void => emit({ type: 'defect', message: stackOf(error) });
  // An uncaught exception would end the thread, and with it the ports and all received traces.
  process.on('uncaughtException', onDefect).on('unhandledRejection', onDefect);
  const onTls = (on: number): void => emit({ type: 'tls', port: on });
  const liveTraces = createLiveTraces(emit);
  let receiver: Receiver | undefined;

  async function start(ports: readonly [number, ...number[]]): Promise<void> {
    try {
      receiver ??= await startReceiver({ port: ports[0], ingest: liveTraces.ingest, onDefect, onTls });
    } catch (error) {
      return emit({ type: 'start-failed', message: error instanceof Error ? error.message : String(error) });
    }
    for (const each of ports) if (each !== 0) await receiver.listenIfFree(each).catch(onDefect);
    emit({ type: 'started', ports: receiver.ports });
  }

  async function handle(request: ReceiverRequest): Promise<void> {
    if (request.type === 'start') await start(request.ports);
    else if (request.type === 'stop') {
      await receiver?.stop();
      receiver = undefined;
    } else liveTraces.handle(request);
  }
  // Requests are handled in sequence, because a stop must finish before the next start.
  let queue = Promise.resolve();
  port.on('message', (request: ReceiverRequest) => {
    queue = queue.then(() => handle(request)).catch(onDefect);
  });
}

/** Returns the buffers of a message that can be transferred instead of copied. */
function buffersOf(message: ReceiverEvent): ArrayBuffer[] {
  const payload = message.type === 'update' ? message.picture : message.type === 'response' ? message.result : {};
  return Object.values(payload ?? {}).flatMap((value) =>
    ArrayBuffer.isView(value) ? [value.buffer as ArrayBuffer] : [],
  );
}

function stackOf(error: unknown): string {
  return error instanceof Error ? (error.stack ?? error.message) : String(error);
}

if (!isMainThread && parentPort !== null) run(parentPort);
