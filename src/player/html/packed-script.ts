/** Embeds a compressed text in a page. The runtime's gzip is several times as fast as one in JavaScript. */
import { base64Of } from './html';

interface ByteStream {
  getReader(): { read(): Promise<{ readonly value?: Uint8Array }> };
}

/** Globals of every runtime, which the types of the core do not declare. */
declare const CompressionStream: new (format: 'gzip') => object;
declare const Blob: new (parts: readonly string[]) => { stream(): { pipeThrough(transform: object): ByteStream } };

export async function packedScript(id: string, text: string): Promise<string> {
  const reader = new Blob([text]).stream().pipeThrough(new CompressionStream('gzip')).getReader();
  // A `Response` could collect the chunks, but Node.js would load its whole HTTP client for it.
  const chunks: Uint8Array[] = [];
  for (let chunk = await reader.read(); chunk.value !== undefined; chunk = await reader.read())
    chunks.push(chunk.value);
  return `<script type="text/plain" id="${id}">${base64Of(...chunks)}</script>`;
}
