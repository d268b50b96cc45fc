/** Completion in the notes of a Mermaid or PlantUML diagram. */
import { CompletionItem, CompletionItemKind, Range, SnippetString, languages } from 'vscode';
import type { Disposable, Position, TextDocument } from 'vscode';

export const DIAGRAM_FILES = [{ pattern: '**/*.{mmd,mermaid,puml,plantuml}' }, { language: 'markdown' }];
/** Spares other lines the loading of the readers. */
const NOTE_START = /^[\s>]*note /i;

export function registerStoryCompletion(): Disposable {
  return languages.registerCompletionItemProvider(DIAGRAM_FILES, { provideCompletionItems }, ':');
}

async function provideCompletionItems(document: TextDocument, position: Position): Promise<CompletionItem[]> {
  const before = document.lineAt(position.line).text.slice(0, position.character);
  if (!NOTE_START.test(before)) return [];
  const { completeNote } = await import('../../formats/sequences/completion');
  const { replaced = 0, items = [] } = completeNote(document.getText(), position.line + 1, before) ?? {};
  const range = new Range(position.line, position.character - replaced, position.line, position.character);
  return items.map(({ label, snippet, detail, isParticipant }, index) => {
    const item = new CompletionItem(label, isParticipant ? CompletionItemKind.Variable : CompletionItemKind.Keyword);
    const insertText = new SnippetString(before.endsWith(':') ? ` ${snippet}` : snippet);
    return Object.assign(item, { insertText, detail, range, sortText: String(index).padStart(3, '0') });
  });
}
