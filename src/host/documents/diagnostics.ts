/** Converts problems to VS Code diagnostics, and provides quick fixes for problems with a suggestion. */
import {
  CodeAction,
  CodeActionKind,
  Diagnostic,
  DiagnosticRelatedInformation,
  DiagnosticSeverity,
  Location,
  Range,
  WorkspaceEdit,
} from 'vscode';
import type { CodeActionProvider, TextDocument, Uri } from 'vscode';
import type { Problem } from '../../base/problem';

export const DIAGNOSTIC_SOURCE = 'faultline';

export function toDiagnostic(problem: Problem): Diagnostic {
  return diagnosticOf(problem, () => undefined);
}

/** A problem in an extended file also links to that file, whose URI `resolveUri` returns. */
export function diagnosticOf(problem: Problem, resolveUri: (path: string) => Uri | undefined): Diagnostic {
  const { inFile } = problem;
  const message = inFile === undefined ? problem.message : `In ${inFile.file}, line ${inFile.line}: ${problem.message}`;
  const diagnostic = new Diagnostic(rangeOf(problem), message, severityOf(problem));
  const uri = inFile && resolveUri(inFile.file);
  if (uri)
    diagnostic.relatedInformation = [
      new DiagnosticRelatedInformation(new Location(uri, rangeOf(inFile)), problem.message),
    ];
  diagnostic.source = DIAGNOSTIC_SOURCE;
  diagnostic.code = problem.code;
  return diagnostic;
}

/**
 * Offers “Did you mean …” for each problem with a suggestion. VS Code passes back a copy of the diagnostic without the
 * suggestion, so the problem is looked up by range and code.
 */
export function quickFixes(problemsOf: (document: TextDocument) => readonly Problem[]): CodeActionProvider {
  return {
    provideCodeActions(document, _range, context) {
      const problems = problemsOf(document);
      return context.diagnostics.flatMap((diagnostic) => {
        if (diagnostic.source !== DIAGNOSTIC_SOURCE) return [];
        const problem = problems.find(
          (each) => each.code === diagnostic.code && rangeOf(each).isEqual(diagnostic.range),
        );
        return problem?.suggestion === undefined ? [] : [fix(document, diagnostic, problem.suggestion)];
      });
    },
  };
}

export const QUICK_FIX_KINDS = [CodeActionKind.QuickFix];

/** The Problems view omits `DiagnosticSeverity.Hint`, so a hint is reported as information. */
function severityOf({ severity }: Problem): DiagnosticSeverity {
  if (severity === 'hint') return DiagnosticSeverity.Information;
  return severity === 'error' ? DiagnosticSeverity.Error : DiagnosticSeverity.Warning;
}

function fix(document: TextDocument, diagnostic: Diagnostic, suggestion: string): CodeAction {
  const action = new CodeAction(`Did you mean “${suggestion}”?`, CodeActionKind.QuickFix);
  action.edit = new WorkspaceEdit();
  action.edit.replace(document.uri, diagnostic.range, suggestion);
  action.diagnostics = [diagnostic];
  action.isPreferred = true;
  return action;
}

function rangeOf(problem: Pick<Problem, 'line' | 'column' | 'endLine' | 'endColumn'>): Range {
  return new Range(problem.line - 1, problem.column - 1, problem.endLine - 1, problem.endColumn - 1);
}
