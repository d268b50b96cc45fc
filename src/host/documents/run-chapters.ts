/** The chapters of the workspace's runs, by the rule of workspace/runs/run-chapter.ts. */
import { workspace } from 'vscode';
import type { Gallery } from '../../notes/course/gallery';
import { chapterOfRun } from '../../workspace/runs/run-chapter';
import { nameOf } from '../files';
import { uriAt } from './notes-index';
import type { WorkspaceVariants } from './variants';

export function chapterAt(gallery: Gallery, { files, originalOf }: WorkspaceVariants, address: string): string {
  return chapterOfRun(
    gallery,
    { pathOf: workspacePathOf, textOf: (each) => files.get(each)?.text, originalOf },
    address,
  );
}

export function workspacePathOf(address: string): string {
  const uri = uriAt(address);
  return workspace.getWorkspaceFolder(uri) === undefined ? nameOf(uri) : workspace.asRelativePath(uri, false);
}
