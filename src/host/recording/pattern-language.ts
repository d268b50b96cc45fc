/** Problems and completion in pattern files. The parser is loaded when the first of them opens. */
import { CompletionItem, CompletionItemKind, Disposable, Range, languages, workspace } from 'vscode';
import type { TextDocument } from 'vscode';
import { DIAGNOSTIC_SOURCE, toDiagnostic } from '../documents/diagnostics';
import type { Host } from '../host';
import { PATTERN_FILES } from './joined-logs';

const SELECTOR = { pattern: `**/${PATTERN_FILES}` };

export function registerPatternLanguage(host: Host): Disposable {
  const diagnostics = languages.createDiagnosticCollection(DIAGNOSTIC_SOURCE);
  const validate = (document: TextDocument): void => {
    if (languages.match(SELECTOR, document) === 0) return;
    import('../../log-patterns/parse')
      .then(({ parsePatterns }) => {
        if (document.isClosed) return;
        diagnostics.set(document.uri, parsePatterns(document.uri.path, document.getText()).problems.map(toDiagnostic));
      })
      .catch(host.onError);
  };
  workspace.textDocuments.forEach(validate);
  return Disposable.from(
    diagnostics,
    workspace.onDidOpenTextDocument(validate),
    workspace.onDidChangeTextDocument(({ document }) => validate(document)),
    workspace.onDidCloseTextDocument(({ uri }) => diagnostics.delete(uri)),
    languages.registerCompletionItemProvider(
      SELECTOR,
      {
        async provideCompletionItems(document, position) {
          const { completePatterns } = await import('../../log-patterns/complete');
          return completePatterns(document.getText(), document.offsetAt(position)).map(
            ({ label, insert, summary, start }, n) => {
              const item = new CompletionItem(
                label,
                label.startsWith('$') ? CompletionItemKind.Variable : CompletionItemKind.Property,
              );
              item.insertText = insert;
              item.documentation = summary;
              item.range = new Range(document.positionAt(start), position);
              item.sortText = String(n).padStart(3, '0');
              return item;
            },
          );
        },
      },
      '$',
    ),
  );
}
