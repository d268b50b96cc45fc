/** Reports why a command cannot run a scenario: an error in its text or its code, or a lack of trust. */
import { Range, ViewColumn, commands, window } from 'vscode';
import type { Uri } from 'vscode';
import type { Problem } from '../../base/problem';
import { openSource, showProblem } from '../open';
import { addressOf } from '../documents/extended-files';
import { isInCode, isNotTrusted } from '../documents/code-problems';
import { blockedReason } from './trust';

export async function reportCannotRun(uri: Uri, problem: Problem): Promise<void> {
  if (isNotTrusted(problem)) {
    const actions = blockedReason(uri) === 'restricted-mode' ? ['Manage Workspace Trust'] : [];
    if (await window.showWarningMessage(`${problem.message}.`, ...actions))
      await commands.executeCommand('workbench.trust.manage');
    return;
  }
  const message = `The scenario can’t run because its ${isInCode(problem) ? 'code' : 'text'} has errors.`;
  if (!(await window.showWarningMessage(message, 'Go to First Error'))) return;
  if (!isInCode(problem)) return showProblem(uri, problem);
  const { file, line, column } = problem.inFile;
  await openSource(addressOf(uri, file), ViewColumn.Beside, new Range(line - 1, column - 1, line - 1, column - 1));
}
