/** Saves a trace that has no file of its own, so that a note can refer to it. */
import { Uri, window, workspace } from 'vscode';
import { ruleFor } from '../../notes/user/event-rule';
import { sameSpanEvent } from '../../notes/user/span-location';
import { explainedOf } from '../../trace/span-report/explained';
import { find } from '../../trace/match';
import { openNoteForm } from '../documents/open-note-form';
import { ensureIgnored, privateVariantFolder } from '../documents/private-folder';
import { exists, nameOf } from '../files';
import { saveFolder, unusedFile } from '../save-location';
import { isSameUri } from '../uris';
import { writeVerified } from '../write-file';
import type { Trace } from '../../trace/trace';
import type { Host } from '../host';
import type { View } from '../view/views';

export interface Copy {
  readonly name: string;
  readonly content: string | Uint8Array;
}

/** Resolves to whether the form opened. */
export async function annotateFetched(host: Host, { uri, feed }: View, event: number): Promise<boolean> {
  const trace = feed.run?.trace;
  if (trace === undefined) return false;
  return annotateCopy(host, { name: nameOf(uri), content: await workspace.fs.readFile(uri) }, trace, event);
}

/** Prompts for a file, writes `content` to it, and opens its note form at the same event. */
export async function annotateCopy(host: Host, copy: Copy, trace: Trace, event: number): Promise<boolean> {
  const target = await saveCopy(host, copy);
  if (target === undefined) return false;
  const part = explainedOf(trace)?.explanation.together?.reference;
  const view = await openNoteForm(host, target, (saved) => sameEvent(trace, event, saved), part);
  return view !== undefined;
}

function sameEvent(trace: Trace, event: number, saved: Trace): number {
  if (event < 0 || event >= trace.length) return -1;
  const ofSpan = explainedOf(saved) === undefined ? undefined : sameSpanEvent(trace, event, saved);
  return ofSpan ?? find(saved, ruleFor(trace, event));
}

/**
 * Proposes a folder that Git ignores, because the file has all recorded values. Proposes an unused name, because a
 * trace that replaces another one would get its notes.
 */
async function saveCopy(host: Host, { name, content }: Copy): Promise<Uri | undefined> {
  const usual = saveFolder(host);
  const privateFolder = usual && (await privateVariantFolder(host, usual));
  const folder = privateFolder ?? usual;
  // A native dialog ignores a proposed folder that does not exist.
  const isNew = privateFolder !== undefined && !(await exists(privateFolder));
  if (isNew) await workspace.fs.createDirectory(privateFolder).then(undefined, () => {});
  const target = await window.showSaveDialog({
    title: 'Save the trace to add a note',
    saveLabel: 'Save and Add Note',
    filters: { Trace: [name.split('.').at(-1)!] },
    ...(folder && { defaultUri: await unusedFile(folder, name) }),
  });
  const isPrivate = target && privateFolder && isSameUri(Uri.joinPath(target, '..'), privateFolder);
  if (isPrivate) await ensureIgnored(host, target);
  else if (isNew) await workspace.fs.delete(privateFolder, { recursive: false }).then(undefined, () => {});
  if (target !== undefined) await writeVerified(target, content);
  return target;
}
