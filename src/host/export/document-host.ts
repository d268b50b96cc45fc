/** What the extension supplies to write a page of the player. */
import { CancellationError, Uri, workspace } from 'vscode';
import type { CancellationToken } from 'vscode';
import type { DocumentHost } from '../../player/html/document';
import type { Host } from '../host';
import { resultOf } from '../slices';

export function documentHost(host: Host, token: CancellationToken): DocumentHost {
  return {
    async complete(job) {
      const result = await resultOf(job, token);
      if (token.isCancellationRequested) throw new CancellationError();
      return result!;
    },
    readBuilt: async (name) =>
      new TextDecoder().decode(await workspace.fs.readFile(Uri.joinPath(host.extensionUri, 'dist', name))),
    sha256: (bytes) => crypto.subtle.digest('SHA-256', new Uint8Array(bytes)),
    async gzip(text) {
      const stream = new Response(text).body!.pipeThrough(new CompressionStream('gzip'));
      return new Uint8Array(await new Response(stream).arrayBuffer());
    },
  };
}
