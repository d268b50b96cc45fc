/** A device applies edits to its local copy immediately, even when offline, and syncs with the server when it can. */
import { appended, withEntries } from '../../../base/structures/persistent';
import type { Message, Process } from '../../../kernel/api/process';
import type { OperationOf } from '../../parts/handler-types';
import { applyChange, partOf, visibleFields } from './merge';
import type { Change } from './merge';
import { MAX_BATCH_SIZE } from './state';
import type { DeviceContext, DeviceState, Messages, Operations, Params } from './state';

export const device: Process<DeviceState, Params, Messages> = {
  init: () => ({ notes: {}, unsent: [], since: 0, made: 0, waits: false, offline: false }),
  stable: ['notes', 'unsent', 'since', 'made'],

  onStart: sync,
  onRestart: sync,

  onInvoke(ctx, operation: OperationOf<Operations>) {
    const { notes, unsent, made } = ctx.state;
    if (operation.name === 'read') return ctx.return(operation.id, 'ok', visibleFields(notes[operation.args.note]));
    const change = changeOf(ctx, operation);
    ctx.set({ notes: applyChange(notes, change, ctx.params.merge), unsent: appended(unsent, change), made: made + 1 });
    ctx.return(operation.id, 'ok');
    // An edit made during a push is sent with the next push.
    if (unsent.length === 0 || ctx.state.offline) sync(ctx);
  },

  onMessage(ctx, { body }: Message<Messages, 'Pushed' | 'Changes'>) {
    const { accepted, notes: remote, upTo, more } = body;
    const { notes, since, offline } = ctx.state;
    const unsent = ctx.state.unsent.filter(({ id }) => !accepted.includes(id));
    const isConfirmed = unsent.length < ctx.state.unsent.length;
    ctx.atomically(() => {
      if (isConfirmed) ctx.set({ unsent });
      if (upTo <= since) return;
      // Unconfirmed local changes are rebased onto the server's notes.
      const rebased = unsent
        .filter(({ note }) => note in remote)
        .reduce((all, change) => applyChange(all, change, ctx.params.merge), remote);
      ctx.set({ notes: withEntries(notes, rebased), since: upTo });
    });
    ctx.set(offline ? { waits: false, offline: false } : { waits: false });
    if ((isConfirmed && unsent.length > 0) || (more && upTo > since)) return sync(ctx);
    ctx.cancelTimer('sync');
    ctx.setTimer('sync', ctx.params.syncEvery);
  },

  onTimer(ctx) {
    if (ctx.state.waits && !ctx.state.offline) ctx.set({ offline: true });
    sync(ctx);
  },
};

function sync(ctx: DeviceContext): void {
  const { unsent, since } = ctx.state;
  const [server] = ctx.nodes('server');
  if (unsent.length > 0) ctx.send(server!, 'Push', { changes: unsent.slice(0, MAX_BATCH_SIZE), since });
  else ctx.send(server!, 'Pull', { since });
  if (!ctx.state.waits) ctx.set({ waits: true });
  ctx.cancelTimer('sync');
  ctx.setTimer('sync', ctx.params.retry);
}

function changeOf(ctx: DeviceContext, { name, args }: OperationOf<Operations, 'edit' | 'resolve' | 'delete'>): Change {
  const { merge } = ctx.params;
  const { note } = args;
  const before = ctx.state.notes[note];
  const header = {
    id: `${ctx.self}:${ctx.state.made + 1}`,
    note,
    atUs: merge === 'last-write' ? ctx.clock('wall').readingUs : 0,
  };
  if (name === 'delete')
    return {
      ...header,
      part: '',
      value: null,
      text: '',
      base: Object.values(before?.parts ?? {})
        .flat()
        .map(({ id }) => id),
    };
  const { field, value: text } = args;
  const part = partOf(merge, field);
  const versions =
    before !== undefined && before.deletedBy !== ''
      ? [before.deletedBy]
      : (before?.parts[part] ?? []).map(({ id }) => id);
  // A resolution is based on all conflicting versions; an edit only on the first, which is the visible one.
  const base = name === 'resolve' ? versions : versions.slice(0, 1);
  return {
    ...header,
    part,
    text,
    base,
    value: merge === 'three-way' ? text : { ...visibleFields(before), [field]: text },
  };
}
