/** The client, the router, the servers (each running the old or the new version) and the database. */
import type { Message, Process } from '../../../kernel/api/process';
import { acceptResponse, expireRequest, sendRequest } from '../../parts/calls';
import type { OperationOf } from '../../parts/handler-types';
import { hashOf } from '../../parts/hash';
import { FIELDS } from './state';
import type {
  ClientState,
  Fields,
  Messages,
  Operations,
  Params,
  RouterState,
  ServerContext,
  ServerState,
  StoreState,
} from './state';

export const client: Process<ClientState, Params, Messages> = {
  init: () => ({ waiting: {} }),
  onInvoke(ctx, { id, name, args }: OperationOf<Operations>) {
    sendRequest(ctx, id, ctx.nodes('router')[0]!, name === 'save' ? 'Save' : 'Visit', args);
  },
  onMessage(ctx, response: Message<Messages, 'Saved' | 'Served' | 'Failed'>) {
    const call = acceptResponse(ctx, response);
    if (call !== undefined) ctx.return(call.operation, response.type === 'Failed' ? 'fail' : 'ok');
  },
  onTimer(ctx, timer) {
    ctx.return(expireRequest(ctx, timer).operation, 'unknown');
  },
};

/** Whether a request goes to the new version. The hash is stable, so no user switches back as the share grows. */
export function isInCanaryGroup(client: string, user: string, share: number): boolean {
  return hashOf(`${client}/${user}`) % 100 < share;
}

export const router: Process<RouterState, Params, Messages> = {
  init: () => ({ share: 0, upgraded: [] }),
  stable: ['share', 'upgraded'],
  setUp(ctx) {
    const servers = ctx.nodes('server');
    const upgraded = servers.slice(0, ctx.params.upgraded);
    ctx.set({ upgraded, share: Math.round((100 * upgraded.length) / servers.length) });
  },
  onMessage(ctx, { from, type, body, isDuplicate }: Message<Messages, 'Route' | 'Save' | 'Visit'>) {
    // A late duplicate would restore the routes of an earlier step.
    if (type === 'Route') return isDuplicate ? undefined : ctx.set({ share: body.share, upgraded: body.upgraded });
    const { share, upgraded } = ctx.state;
    const others = ctx.nodes('server').filter((server) => !upgraded.includes(server));
    const isNew = others.length === 0 || (upgraded.length > 0 && isInCanaryGroup(from, body.user, share));
    const pool = isNew ? upgraded : others;
    ctx.send(pool[body.id % pool.length]!, type, { ...body, client: from });
  },
};

export const server: Process<ServerState, Params, Messages> = {
  init: () => ({ version: 'old', open: {}, requests: 0, errors: 0 }),
  stable: ['version'],
  setUp(ctx) {
    if (ctx.nodes('server').indexOf(ctx.self) < ctx.params.upgraded) ctx.set({ version: 'new' });
  },
  onMessage(ctx, message: Message<Messages, 'Install' | 'Save' | 'Visit' | 'Record' | 'Stored'>) {
    const { from, type, body } = message;
    switch (type) {
      case 'Install':
        // A late duplicate would reset the sample, or install the new version again after a rollback.
        if (message.isDuplicate !== true) ctx.set({ version: body.version, requests: 0, errors: 0 });
        return ctx.send(from, 'Installed', { version: body.version });
      case 'Save':
      case 'Visit':
        return onRequest(ctx, message);
      case 'Record':
        return onRecord(ctx, from, body);
      case 'Stored':
        return onStored(ctx, body);
    }
  },
};

/** Returns the record after a save. Fields that this version does not know are dropped, unless `keepUnknown` is set. */
export function updatedRecord(
  record: Fields,
  { field, value }: { readonly field: string; readonly value: string },
  known: readonly string[],
  keepUnknown: boolean,
): Fields {
  const kept = Object.entries(record).filter(([name]) => keepUnknown || known.includes(name));
  return { ...Object.fromEntries(kept), ...(known.includes(field) ? { [field]: value } : {}) };
}

function onRequest(ctx: ServerContext, { type, body }: Message<Messages, 'Save' | 'Visit'>): void {
  const { id, user } = body;
  const client = body.client!;
  const isNew = ctx.state.version === 'new';
  const hitsBug = isNew && ctx.random(10_000) < ctx.params.bugPer10000;
  const fails = hitsBug || (type === 'Save' && !FIELDS[ctx.state.version].includes(body.field));
  ctx.set({ requests: ctx.state.requests + 1, errors: ctx.state.errors + (fails ? 1 : 0) });
  if (isNew) reportIfDue(ctx);
  if (fails) return ctx.send(client, 'Failed', { id });
  if (type === 'Visit') return ctx.send(client, 'Served', { id });
  ctx.set({ open: { ...ctx.state.open, [id]: { client, user, field: body.field, value: body.value } } });
  ctx.send(ctx.nodes('store')[0]!, 'Load', { id, user });
}

function onRecord(ctx: ServerContext, store: string, { id, record, version }: Messages['Record']): void {
  const save = ctx.state.open[id];
  if (save === undefined) return ctx.ignore('no longer waiting');
  const updated = updatedRecord(record, save, FIELDS[ctx.state.version], ctx.params.keepUnknown);
  ctx.send(store, 'Store', { id, user: save.user, record: updated, version });
}

function onStored(ctx: ServerContext, { id }: Messages['Stored']): void {
  const { [id]: save, ...open } = ctx.state.open;
  if (save === undefined) return ctx.ignore('no longer waiting');
  ctx.set({ open });
  ctx.send(save.client, 'Saved', { id });
}

function reportIfDue(ctx: ServerContext): void {
  const { requests, errors } = ctx.state;
  const [manager] = ctx.nodes('release');
  if (manager === undefined || requests < ctx.params.window) return;
  ctx.send(manager, 'Report', { requests, errors });
  ctx.set({ requests: 0, errors: 0 });
}

/** The database uses compare-and-set: it answers a `Store` based on a stale version with the current record. */
export const store: Process<StoreState, Params, Messages> = {
  init: () => ({ records: {}, versions: {} }),
  stable: ['records', 'versions'],
  onMessage(ctx, { from, type, body }: Message<Messages, 'Load' | 'Store'>) {
    const { id, user } = body;
    const version = ctx.state.versions[user] ?? 0;
    if (type === 'Load' || body.version !== version)
      return ctx.send(from, 'Record', { id, record: ctx.state.records[user] ?? {}, version });
    ctx.set({
      records: { ...ctx.state.records, [user]: body.record },
      versions: { ...ctx.state.versions, [user]: version + 1 },
    });
    ctx.send(from, 'Stored', { id });
  },
};
