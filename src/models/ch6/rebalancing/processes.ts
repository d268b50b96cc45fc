/**
 * The planner announces the new placement. Each node computes which of its keys now belong to others, and sends them.
 */
import type { Message, Operation, Process } from '../../../kernel/api/process';
import { assignRoundRobin, keyDestinations, reassigned } from './placement';
import type { Placement } from './placement';
import type { Messages, NodeContext, NodeState, Params, PlannerState } from './state';

export const planner: Process<PlannerState, Params, Messages> = {
  init: () => ({ nodes: [], version: 1, moved: 0, movedPercent: 0, resize: null }),
  stable: ['nodes', 'owners', 'version', 'moved', 'movedPercent'],

  setUp: (ctx) => ctx.set(initialPlacement(ctx.nodes('node'), ctx.params)),

  onInvoke(ctx, { id, args }: Operation<{ nodes: number }>) {
    if (ctx.state.resize !== null) return ctx.return(id, 'fail', 'still moving keys');
    const { nodes: before, owners, version } = ctx.state;
    const nodes = ctx.nodes('node').slice(0, args.nodes);
    const now = placement(nodes, owners && reassigned(owners, nodes));
    ctx.set({ ...now, version: version + 1, moved: 0, movedPercent: 0, resize: { operation: id, waits: before } });
    // A node needs both placements to compute which of its keys move.
    for (const node of before) ctx.send(node, 'Map', { version: version + 1, before: placement(before, owners), now });
  },

  onMessage(ctx, { from, body }: Message<Messages, 'Sent'>) {
    const { resize, version } = ctx.state;
    if (resize === null || body.version !== version || !resize.waits.includes(from))
      return ctx.ignore('knows that already');
    const moved = ctx.state.moved + body.keys;
    const waits = resize.waits.filter((node) => node !== from);
    ctx.set({
      moved,
      movedPercent: Math.round((1000 * moved) / ctx.params.keys) / 10,
      resize: waits.length === 0 ? null : { ...resize, waits },
    });
    if (waits.length === 0) ctx.return(resize.operation, 'ok', `${ctx.state.movedPercent} % moved`);
  },
};

export const node: Process<NodeState, Params, Messages> = {
  init: () => ({ keys: 0, version: 1, got: {} }),
  stable: ['keys', 'version', 'got'],

  setUp(ctx) {
    const initial = initialPlacement(ctx.nodes('node'), ctx.params);
    ctx.set({ keys: keyDestinations(ctx.self, initial, initial, ctx.params).get(ctx.self) ?? 0 });
  },

  onMessage(ctx, { from, type, body, isDuplicate }: Message<Messages, 'Map' | 'Keys'>) {
    if (type === 'Map') onMap(ctx, from, body);
    else if (isDuplicate) ctx.ignore('has them already');
    else onKeys(ctx, from, body);
  },
};

function onMap(ctx: NodeContext, planner: string, { version, before, now }: Messages['Map']): void {
  if (version <= ctx.state.version) return ctx.ignore('knows that already');
  const moves = [...keyDestinations(ctx.self, before, now, ctx.params)]
    .filter(([to]) => to !== ctx.self)
    .sort(([a], [b]) => (a < b ? -1 : 1));
  const keys = moves.reduce((sum, [, count]) => sum + count, 0);
  ctx.set({ version, keys: ctx.state.keys - keys });
  for (const [to, count] of moves) ctx.send(to, 'Keys', { version, keys: count });
  ctx.send(planner, 'Sent', { version, keys });
}

function onKeys(ctx: NodeContext, from: string, { version, keys }: Messages['Keys']): void {
  // The keys of a later resize can overtake those of an earlier one.
  const latest = Math.max(version, ctx.state.got[from] ?? 0);
  ctx.set({ keys: ctx.state.keys + keys, got: { ...ctx.state.got, [from]: latest } });
}

function initialPlacement(all: readonly string[], { members, strategy, partitions }: Params): Placement {
  const nodes = all.slice(0, members);
  return placement(nodes, strategy === 'partitions' ? assignRoundRobin(partitions, nodes) : undefined);
}

function placement(nodes: readonly string[], owners: readonly string[] | undefined): Placement {
  return { nodes, ...(owners === undefined ? {} : { owners }) };
}
