/** Remembers the line of study notes from which the reader opened a scenario, until its diagram closes. */
import { Uri, workspace } from 'vscode';
import type { TextDocument } from 'vscode';
import { newSignal } from '../../signal';

/** An argument of the commands that open a scenario from study notes. */
export interface StudyOrigin {
  /** The URI of the document. */
  readonly document: string;
  /** Zero-based. */
  readonly line: number;
}

/** The origins by the URI of their scenario, each with the text that its line had. */
const origins = new Map<string, StudyOrigin & { readonly text: string }>();

export const originChanged = newSignal<void>();

/** Call before the scenario is opened. `origin` is the argument of a command, so it may be anything. */
export function rememberOrigin(scenario: Uri, origin: unknown): void {
  const { document, line } = (origin ?? {}) as Partial<StudyOrigin>;
  const source = workspace.textDocuments.find(({ uri }) => uri.toString() === document);
  if (source === undefined || typeof line !== 'number' || line >= source.lineCount) return;
  origins.set(scenario.toString(), { document: document!, line, text: source.lineAt(line).text });
  originChanged.fire();
}

export function forgetOrigin(scenario: Uri): void {
  origins.delete(scenario.toString());
}

/** Resolves to the origin at its current line, or to undefined if there is none or its file is deleted. */
export async function originOf(scenario: Uri): Promise<{ document: TextDocument; line: number } | undefined> {
  const origin = origins.get(scenario.toString());
  if (origin === undefined) return undefined;
  const document = await workspace.openTextDocument(Uri.parse(origin.document)).then(undefined, () => undefined);
  if (document === undefined) return undefined;
  // An edit above the line has moved it. If no line has its text, the line itself was edited.
  const lines = document.getText().split(/\r?\n/);
  const distanceOf = (line: number): number => Math.abs(line - origin.line);
  const [moved] = lines
    .flatMap((text, line) => (text === origin.text ? line : []))
    .sort((a, b) => distanceOf(a) - distanceOf(b));
  const line = moved ?? origin.line;
  Object.assign(origin, { line, text: lines[line] ?? '' });
  return { document, line };
}
