/** Adds, edits or deletes a note. The page opens the form itself, because the user types before the host responds. */
import { findNote } from '../../src/rpc/named-note';
import type { NamedNote } from '../../src/rpc/named-note';
import type { NoteOffer } from '../../src/rpc/note-draft';
import { isComparison } from '../store/run/one-run';
import { eventToAnnotate } from '../store/steps/lesson';
import type { Run } from '../store/store';
import type { PanelEvents } from '../ui/emit';
import type { Services } from './services';
import type { SideArea } from './side/side';

type NoteAction = PanelEvents['write-note'];

export function runNoteAction(
  { transport, store }: Services,
  side: SideArea,
  { attaches, ...action }: NoteAction,
): void {
  const { run } = store;
  if (run === undefined) return;
  if (isComparison(run)) return store.refuse('A comparison has no notes. Add the note to one of its runs');
  const step = eventToAnnotate(store);
  const offer = offerFor(run, step, { ...action, attaches });
  if (offer !== undefined) side.writeNote(offer);
  transport.send({ type: 'note', ...action, run: run.number, event: step, ...(offer && { isFormOpen: true }) });
}

/** Saves a note at its likely step, which gives it the identity of that line. */
export async function confirmNote({ transport, store }: Services, named: NamedNote): Promise<void> {
  const { run } = store;
  const { likely, text = '', author = '', date = '' } = run?.notes[findNote(run.notes, named)] ?? {};
  if (run === undefined || likely === undefined) return;
  const { event, until = event } = likely;
  const note = { note: named, text, author, date, place: { on: 'stretch', event, until } } as const;
  const problem = await transport.request('writeNote', { run: run.number, note }).then(
    (written) => written.problem,
    (error: Error) => error.message,
  );
  if (problem === '') store.announce('The step of the note is confirmed');
  else store.refuse(`Not confirmed: ${problem}`);
}

/** Returns undefined if the host handles the action: it first saves a received or a fetched trace. */
function offerFor(run: Run, step: number, { what, note: named, attaches }: NoteAction): NoteOffer | undefined {
  const { executions, isFetched } = run.info;
  const needsFile = executions?.received !== undefined || (isFetched === true && named === undefined);
  const acceptsNotes = !needsFile && run.columns.length > 0;
  if (what === 'deleteNote' || !acceptsNotes) return undefined;
  if (named === undefined) return offerAt(run, step);
  const note = run.notes[findNote(run.notes, named)];
  if (note === undefined) return undefined;
  const { event, author = '', date = '' } = note;
  return { ...offerAt(run, event < 0 ? step : event), note: named, author, date, ...(attaches && { attaches }) };
}

function offerAt({ number, columns }: Run, event: number): NoteOffer {
  const until = Math.min(columns.length - 1, event + 1);
  const lane = columns.nodes[columns.node[event]!]?.id ?? '';
  return { run: number, on: 'event', event, until, lane, author: '', date: '' };
}
