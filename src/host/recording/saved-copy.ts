/** Saves a trace that has no file of its own, so that a note can refer to it. */
import { workspace } from 'vscode';
import { ruleFor } from '../../notes/user/event-rule';
import { sameSpanEvent } from '../../notes/user/span-location';
import { explainedOf } from '../../trace/span-report/explained';
import { find } from '../../trace/match';
import { openNoteForm } from '../documents/open-note-form';
import { nameOf } from '../files';
import { writeVerified } from '../write-file';
import type { Trace } from '../../trace/trace';
import type { Host } from '../host';
import type { View } from '../view/views';
import { promptRecordingFile } from './recording-dialog';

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
  const target = await promptRecordingFile(host, copy.name, {
    title: 'Save the trace to add a note',
    saveLabel: 'Save and Add Note',
    filters: { Trace: [copy.name.split('.').at(-1)!] },
  });
  if (target === undefined) return false;
  await writeVerified(target, copy.content);
  const part = explainedOf(trace)?.explanation.together?.reference;
  const view = await openNoteForm(host, target, (saved) => sameEvent(trace, event, saved), part);
  return view !== undefined;
}

function sameEvent(trace: Trace, event: number, saved: Trace): number {
  if (event < 0 || event >= trace.length) return -1;
  const ofSpan = explainedOf(saved) === undefined ? undefined : sameSpanEvent(trace, event, saved);
  return ofSpan ?? find(saved, ruleFor(trace, event));
}
