/** Registers the commands for user-written protocols and puzzles. Their implementations are loaded on first use. */
import { Disposable, Uri, commands, workspace } from 'vscode';
import type { Host } from '../host';
import { PENDING_PROJECT, SOLUTION_SCHEME } from '../code/project-names';
import type { PendingProject } from '../code/project-names';

export function registerProtocolCommands(host: Host): Disposable {
  openPendingProject(host).catch(host.onError);
  return Disposable.from(
    commands.registerCommand('faultline.newProtocol', async (argument: unknown) =>
      (await import('../code/new-project')).newProtocol(host, argument),
    ),
    commands.registerCommand('faultline.solvePuzzle', async (argument: unknown) =>
      (await import('../puzzles/solve-puzzle')).solvePuzzle(host, argument),
    ),
    commands.registerCommand('faultline.copySolution', async (argument: unknown) =>
      (await import('../puzzles/solve-puzzle')).copySolution(host, argument),
    ),
    workspace.registerTextDocumentContentProvider(SOLUTION_SCHEME, {
      provideTextDocumentContent: async (uri) => (await import('../puzzles/solve-puzzle')).solutionText(uri),
    }),
  );
}

async function openPendingProject({ memory }: Host): Promise<void> {
  const [codeUri, scenarioUri, codeShare] = memory.get<PendingProject>(PENDING_PROJECT) ?? [];
  if (codeUri === undefined || scenarioUri === undefined) return;
  const [code, scenario] = [Uri.parse(codeUri, true), Uri.parse(scenarioUri, true)];
  if (workspace.getWorkspaceFolder(code) === undefined) return;
  await memory.update(PENDING_PROJECT, undefined);
  // The stored state is JSON, which turns an undefined item into null.
  await (await import('../code/project-files')).openProject(code, scenario, codeShare ?? undefined);
}
