/** The server orders the changes of all devices and merges them. Devices adopt its result. */
import { indexBy } from '../../../base/structures/list-index';
import { appended } from '../../../base/structures/persistent';
import type { Context, Message, Process } from '../../../kernel/api/process';
import { applyChange, conflictsIn, conflictsOf } from './merge';
import type { Change, Notes } from './merge';
import { byChangeId, MAX_BATCH_SIZE } from './state';
import type { Messages, Params, ServerState } from './state';

type ServerContext = Context<ServerState, Params, Messages>;

const byNote = indexBy((change: Change) => change.note);

export const server: Process<ServerState, Params, Messages> = {
  init: () => ({ log: [], notes: {}, conflicts: [], discarded: [] }),
  stable: ['log', 'notes', 'conflicts', 'discarded'],

  onMessage(ctx, { from, type, body }: Message<Messages, 'Push' | 'Pull'>) {
    const changes = type === 'Push' ? body.changes : [];
    for (const change of changes) ctx.atomically(() => acceptChange(ctx, change));
    const { log, notes } = ctx.state;
    const upTo = Math.min(log.length, body.since + MAX_BATCH_SIZE);
    const names = new Set(log.slice(body.since, upTo).map(({ note }) => note));
    ctx.send(from, type === 'Push' ? 'Pushed' : 'Changes', {
      accepted: [...new Set([...changes, ...overtakenChanges(log, from, body.since)].map(({ id }) => id))],
      notes: Object.fromEntries([...names].flatMap((name) => (notes[name] === undefined ? [] : [[name, notes[name]]]))),
      upTo,
      ...(upTo < log.length ? { more: true } : {}),
    });
  },
};

/**
 * Returns the device's changes after `since` that a later change to the same note follows. The response to a delayed
 * request must confirm them, or the device would apply them again on top of that later change.
 */
function overtakenChanges(log: readonly Change[], device: string, since: number): readonly Change[] {
  return log
    .slice(since)
    .filter((change) => change.id.startsWith(`${device}:`) && byNote.last(log, change.note) !== change);
}

/** An edit that follows a deletion starts a new note, even if another device has deleted the note too. */
function withLatestDeletion({ state: { log, notes }, params }: ServerContext, change: Change): Change {
  const deletedBy = notes[change.note]?.deletedBy ?? '';
  const followsDeletion = change.base.some((id) => byChangeId.last(log, id)?.value === null);
  return followsDeletion && deletedBy !== '' && params.merge !== 'last-write'
    ? { ...change, base: [deletedBy] }
    : change;
}

function acceptChange(ctx: ServerContext, change: Change): void {
  const { conflicts, discarded, log, notes: before } = ctx.state;
  // A device sends a change again if the response was lost.
  if (byChangeId.has(log, change.id)) return;
  const after = applyChange(before, withLatestDeletion(ctx, change), ctx.params.merge);
  ctx.set({ log: appended(log, change), notes: after });
  const lostTexts = [...new Set(lostVersions(before, after, change))].map(
    (id) => byChangeId.last(ctx.state.log, id)!.text,
  );
  if (lostTexts.length > 0) ctx.set({ discarded: appended(discarded, ...lostTexts) });
  const hasConflict = (notes: Notes): boolean => conflictsOf(change.note, notes[change.note]).length > 0;
  if (!hasConflict(before) && !hasConflict(after)) return;
  const unresolved = conflictsIn(after);
  if (unresolved.join() !== conflicts.join()) ctx.set({ conflicts: unresolved });
}

/** Returns the versions that were dropped or rejected although no author had seen and replaced them. */
function lostVersions(before: Notes, after: Notes, { id, note, part, value, base }: Change): readonly string[] {
  if (after[note]?.deletedBy === id)
    return Object.values(after[note].parts)
      .flat()
      .map((version) => version.id)
      .filter((each) => before[note]?.deletedBy === '' && !base.includes(each));
  const versions = (notes: Notes): readonly string[] => (notes[note]?.parts[part] ?? []).map((version) => version.id);
  const kept = versions(after);
  return [...versions(before), ...(value === null ? [] : [id])].filter(
    (each) => !kept.includes(each) && !base.includes(each),
  );
}
