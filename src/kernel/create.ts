/** Creation of a world. */
import { createClock, PERFECT_CLOCK } from './clock';
import { NodeContext } from './context';
import { KIND } from './event';
import { messageRules, scheduleFaults } from './faults';
import { initialState, startNode } from './dispatch';
import { createLoads, planOperation } from './workload';
import { GrowingLog } from './log';
import type { RoleSpec } from './api/model';
import { createNetwork } from './network';
import { freezePlain } from '../base/plain';
import { createPosixFiles } from './disk/posix-files';
import type { Context } from './api/process';
import { createQueue, FAULT, kindOf } from './queue';
import { seedStream, STREAM_WORDS } from './rng';
import type { WorldSpec } from './api/spec';
import { emitCaused, indexOf, isPaused } from './state';
import type { NodeState, WorldState } from './state';
import { runAsStep, runEntry } from './stepping';
import { createTriggers } from './triggers';

/**
 * Creates the nodes, applies the faults of time 0, and then starts every node that is up and not paused. Faults come
 * first so that a node can be slow or down from the start.
 */
export function createState(
  spec: WorldSpec,
  { freeze = false, events }: { readonly freeze?: boolean; readonly events?: number },
): WorldState {
  const ids = spec.nodes.map((node) => node.id);
  const rules = messageRules(spec.faults);
  const world: WorldState = {
    spec,
    log: new GrowingLog(events, ids),
    freeze,
    nowUs: 0,
    over: undefined,
    locatedEvents: undefined,
    applied: undefined,
    warnings: [],
    nodes: [],
    indexById: new Map(ids.map((id, index) => [id, index])),
    idsByRole: namesByRole(spec),
    streams: new Int32Array(ids.length * STREAM_WORDS),
    network: createNetwork(spec.network, spec.seed, ids),
    networkFaults: rules.length > 0,
    rules,
    matches: new Int32Array(rules.length),
    begun: new Int32Array(spec.faults.length).fill(-1),
    triggers: undefined,
    order: undefined,
    hasResend: spec.faults.some((fault) => 'resend' in fault),
    backlogs: undefined,
    recurring: new Map(),
    loads: undefined,
    queue: createQueue(),
    staleTimers: 0,
    held: 0,
    arrived: new Map(),
    nextId: 1,
    nextMessage: 1,
    operations: [],
    copies: new Map(),
    current: -1,
    stepStart: 0,
    touched: false,
    violated: new Uint8Array(spec.model.invariants.length),
    restored: [],
    view: undefined,
  };
  if (freeze) freezePlain(spec.params);
  world.triggers = createTriggers(world, spec);
  world.loads = createLoads(world);
  runAsStep(world, () => createNodes(world));
  if (world.over !== undefined) return world;
  scheduleFaults(world);
  spec.workload.forEach((item, at) => {
    indexOf(world, item.client);
    if (item.after === undefined) planOperation(world, at, item.atUs);
  });
  applyInitialFaults(world);
  for (const node of world.nodes) {
    if (world.over !== undefined) break;
    if (node.up && !node.started && !isPaused(node)) runAsStep(world, () => startNode(world, node));
  }
  return world;
}

function createNodes(world: WorldState): void {
  for (let index = 0; index < world.spec.nodes.length; index++) world.nodes.push(createNode(world, index));
  world.touched = true;
}

function createNode(world: WorldState, index: number): NodeState {
  const { spec } = world;
  const { id, role } = spec.nodes[index]!;
  const { process } = roleOf(spec, role);
  const state = initialState(world, { id, role }, process);
  if (world.freeze) freezePlain(state);
  seedStream(world.streams, index * STREAM_WORDS, [spec.seed, 'node', id]);
  const startsUs = spec.starts !== undefined && Object.hasOwn(spec.starts, id) ? spec.starts[id]! : 0;
  const bornAt = startsUs > 0 ? -1 : emitCaused(world, index, KIND.state, -1, -1, role, { set: state, role });
  const node: NodeState = {
    index,
    id,
    role,
    process,
    state,
    bornAt,
    // Placeholder: the node and its context refer to each other.
    context: undefined as unknown as Context,
    memory: undefined,
    up: startsUs === 0,
    off: false,
    started: false,
    crashedAt: -1,
    pausedAt: -1,
    pausedUntilUs: 0,
    backlogHandled: 0,
    waiting: [],
    transaction: 'none',
    lastReadId: 0,
    lastRead: undefined,
    deferred: [],
    sentType: '',
    sentLabel: 0,
    timersSet: 0,
    timers: new Map(),
    clock: createClock(Object.hasOwn(spec.clocks, id) ? spec.clocks[id]! : PERFECT_CLOCK),
    files: undefined,
    posix: spec.model.files === 'posix' ? createPosixFiles(process.files?.(id, spec.params) ?? {}) : undefined,
    diskFreeUs: 0,
    diskStream: undefined,
    powerCut: undefined,
    slows: [],
    slowFactor: 1,
    lies: [],
  };
  node.context = new NodeContext(world, node);
  return node;
}

/** Applies the faults of time 0, and ends those with zero duration. */
function applyInitialFaults(world: WorldState): void {
  const { queue } = world;
  while (world.over === undefined && queue.size > 0 && queue.due[0]! <= 0 && kindOf(queue.entry[0]!) >= FAULT) {
    runEntry(world, 0);
  }
}

function namesByRole(spec: WorldSpec): Map<string, readonly string[]> {
  const names = new Map<string, string[]>([['', []]]);
  for (const { id, role } of spec.nodes) {
    names.get('')!.push(id);
    const ofRole = names.get(role);
    if (ofRole === undefined) names.set(role, [id]);
    else ofRole.push(id);
  }
  for (const list of names.values()) Object.freeze(list);
  return names;
}

function roleOf(spec: WorldSpec, role: string): RoleSpec {
  const found = spec.model.roles[role];
  if (found === undefined) throw new Error(`model ${spec.model.id} has no role ${JSON.stringify(role)}`);
  return found;
}
