/** Shows the problems of user code in its own file. A problem that several scenarios report is shown once. */
import { Diagnostic, DiagnosticSeverity, Range, Uri, languages } from 'vscode';
import type { DiagnosticCollection, Disposable } from 'vscode';
import type { Files } from '../../scenario/parse/extend';
import { DIAGNOSTIC_SOURCE } from '../documents/diagnostics';
import { addressOf } from '../documents/extended-files';
import type { CodeError } from '../view/run-code';

interface CodeProblems {
  readonly errors?: readonly CodeError[];
  readonly warnings?: readonly CodeError[];
}

export interface CodeDiagnostics extends Disposable {
  /** Replaces the problems that `owner` has reported. Their paths are those of the `files` of a scenario. */
  set(owner: object, scenario: Uri, files: Files | undefined, problems: CodeProblems): void;
}

export function createCodeDiagnostics(): CodeDiagnostics {
  let collection: DiagnosticCollection | undefined;
  const byOwner = new Map<object, readonly { readonly uri: string; readonly diagnostic: Diagnostic }[]>();
  return {
    set(owner, scenario, files, { errors = [], warnings = [] }) {
      const reported = [...errors, ...warnings].map((problem, i) => {
        const severity = i < errors.length ? DiagnosticSeverity.Error : DiagnosticSeverity.Warning;
        const diagnostic = new Diagnostic(rangeOf(problem, files?.read(problem.file) ?? ''), problem.message, severity);
        diagnostic.source = DIAGNOSTIC_SOURCE;
        return { uri: String(addressOf(scenario, problem.file)), diagnostic };
      });
      const affected = new Set([...(byOwner.get(owner) ?? []), ...reported].map(({ uri }) => uri));
      if (reported.length === 0) byOwner.delete(owner);
      else byOwner.set(owner, reported);
      const all = [...byOwner.values()].flat();
      for (const uri of affected) {
        const inFile = all.flatMap((each) => (each.uri === uri ? [each.diagnostic] : []));
        const distinct = new Map(inFile.map((each) => [`${each.range.start.line} ${each.message}`, each]));
        collection ??= languages.createDiagnosticCollection(`${DIAGNOSTIC_SOURCE}-code`);
        collection.set(Uri.parse(uri, true), [...distinct.values()]);
      }
    },
    dispose: () => collection?.dispose(),
  };
}

/** A location without a width is extended to its whole line, so that its squiggle is visible. */
function rangeOf({ line, column, endColumn }: CodeError, text: string): Range {
  if (endColumn > column) return new Range(line - 1, column - 1, line - 1, endColumn - 1);
  const source = text.split(/\r\n|[\r\n]/)[line - 1] ?? '';
  return new Range(line - 1, source.length - source.trimStart().length, line - 1, source.trimEnd().length);
}
