/** Links each `faultline notes PAGE#HEADING` in code, as in the header of a starter, to that chapter note. */
import { DocumentLink, Range, Uri, languages } from 'vscode';
import type { Disposable } from 'vscode';
import { bundledUri } from '../bundled-files';
import type { Host } from '../host';

const REFERENCE = /(?<=faultline notes )([\w-]+\/[\w-]+)(?:#([\w-]+))?/g;

export function registerNoteLinks(host: Host): Disposable {
  return languages.registerDocumentLinkProvider(['typescript', 'javascript'], {
    async provideDocumentLinks(document) {
      const { notes } = await host.gallery();
      return [...document.getText().matchAll(REFERENCE)].flatMap(({ 0: text, 1: page, 2: fragment = '', index }) => {
        if (!notes.some((note) => note.page === page)) return [];
        const item = { uri: bundledUri(`notes/${page}.md`).with({ fragment }), kind: 'note' };
        const link = new DocumentLink(
          new Range(document.positionAt(index), document.positionAt(index + text.length)),
          Uri.from({ scheme: 'command', path: 'faultline.openItem', query: JSON.stringify([item]) }),
        );
        link.tooltip = 'Open the note';
        return [link];
      });
    },
  });
}
