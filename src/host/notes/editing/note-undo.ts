import { window } from 'vscode';

/** Resolves to the reason for a failure, or to undefined. */
type Undo = () => Promise<string | undefined>;

/** Reports a deletion, and offers to undo it. It does not wait for the user. */
export function offerUndo(undo: Undo): void {
  const action = 'Undo';
  void window.showInformationMessage('The note was deleted.', action).then(async (choice) => {
    if (choice !== action) return;
    const problem = await undo().catch((error: unknown) => (error instanceof Error ? error.message : String(error)));
    if (problem !== undefined) void window.showWarningMessage(`The note was not restored: ${problem}.`);
  });
}
