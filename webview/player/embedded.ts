/** Unpacks the deck and the simulator that the exported file embeds. */
import type { Deck, WhatIfRequest, WhatIfResponse } from '../../src/player/deck';

/** The budget of a what-if in time. The worker itself limits the events. */
const TIMEOUT_S = 20;

let workerUrl: Promise<string> | undefined;

export async function loadDeck(): Promise<Deck> {
  return (await unpack('deck').json()) as Deck;
}

/** Runs a what-if in a worker of its own. Never rejects. */
export async function simulate(request: WhatIfRequest): Promise<WhatIfResponse> {
  try {
    const worker = new Worker(await (workerUrl ??= unpackWorker()));
    return await new Promise<WhatIfResponse>((resolve) => {
      const finish = (response: WhatIfResponse): void => {
        clearTimeout(timer);
        worker.terminate();
        resolve(response);
      };
      const timer = setTimeout(() => finish({ refusal: `it takes more than ${TIMEOUT_S} s` }), TIMEOUT_S * 1000);
      worker.onmessage = ({ data }: MessageEvent<WhatIfResponse>) => finish(data);
      worker.onerror = (error) => {
        error.preventDefault();
        finish({ refusal: error.message || 'the simulator did not start' });
      };
      worker.postMessage(request);
    });
  } catch {
    return { refusal: 'this browser does not allow a worker' };
  }
}

async function unpackWorker(): Promise<string> {
  // The worker is at the end of the file.
  if (document.readyState === 'loading') await new Promise((resolve) => addEventListener('DOMContentLoaded', resolve));
  return URL.createObjectURL(new Blob([await unpack('worker').text()], { type: 'text/javascript' }));
}

function unpack(id: string): Response {
  const binary = atob(document.getElementById(id)!.textContent);
  const bytes = new Uint8Array(binary.length);
  for (let i = 0; i < bytes.length; i++) bytes[i] = binary.charCodeAt(i);
  return new Response(new Response(bytes).body!.pipeThrough(new DecompressionStream('gzip')));
}
