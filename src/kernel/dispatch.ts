/**
 * Dispatches messages, timers, operations, starts and restarts to a node's handlers.
 *
 * Input for a paused node is held in order; input for a crashed node is lost. An exception in a handler is a bug in the
 * model, and is rethrown with the names of the node and the handler.
 */
import { firstAttempt } from './attempts';
import { KIND } from './event';
import type { Plain, PlainObject } from '../base/plain';
import type { EventDetails } from './event';
import type { Timer } from './api/process';
import { holdsBack } from './backlog';
import { continuesInterrupted, trackItem, trackMissedItem } from './client-transactions';
import { decide } from './dependent-operations';
import { drawArguments, planNext, wouldOvertake } from './workload';
import { isPartitioned } from './network';
import { finishSync } from './disk/node-disk';
import { freezePlain } from '../base/plain';
import { RANK_RESUMED, refOf, TIMER, packEntry } from './queue';
import { recordDelivery, recordLoss } from './sending';
import type { WorldSpec } from './api/spec';
import { emitCaused, emitNote, indexOf, isPaused, LimitReached, ModelError, recordApplied, release } from './state';
import type { NodeState, Triggers, WorldState } from './state';
import { triggeringEvent, isPrevented, NodeCrashed, matchNewEvents, runAtomically } from './triggers';

const DELIVER_EVENT = KIND.deliver;
const TIMER_EVENT = KIND.timer;
const DISK_EVENT = KIND.disk;
const INVOKE_EVENT = KIND.invoke;

/** Handles the arrival of a message. `arrivedUs` is -1 unless the message was held until now. */
export function arriveMessage(world: WorldState, entry: number, arrivedUs: number): void {
  const send = refOf(entry);
  const { log } = world;
  const to = log.receiverOf(send);
  const node = world.nodes[to]!;
  if (world.networkFaults && arrivedUs < 0 && isPartitioned(world.network, log.node[send]!, to))
    recordLoss(world, send, 'partition');
  else if (!node.up) recordLoss(world, send, 'receiver-down');
  else if (world.backlogs !== undefined && arrivedUs < 0 && holdsBack(world, send)) return;
  else if (
    node.pausedAt >= 0 ||
    (world.triggers !== undefined && crashesBeforeDelivery(world, world.triggers, node, send))
  )
    hold(world, node, entry, arrivedUs);
  else handleMessage(world, node, send, arrivedUs);
}

/** Handles a due timer or a completed sync. A sync completes while the process is paused; only its handler waits. */
export function fireTimer(world: WorldState, entry: number, arrivedUs: number): void {
  const set = refOf(entry);
  const node = world.nodes[world.log.node[set]!]!;
  const isSync = world.log.kind[set] === DISK_EVENT;
  const due = isSync && arrivedUs < 0 ? packEntry(TIMER, finishSync(world, node, set)) : entry;
  if (
    isPaused(node) ||
    (world.triggers !== undefined && !isSync && crashesBeforeTimer(world, world.triggers, node, set))
  )
    hold(world, node, due, arrivedUs);
  else if (isSync) handleSynced(world, node, refOf(due));
  else handleTimer(world, node, set);
}

/** An operation of the workload is due. */
export function invokeOperation(world: WorldState, entry: number, arrivedUs: number): void {
  const at = refOf(entry);
  const item = world.spec.workload[at]!;
  const node = world.nodes[indexOf(world, item.client)]!;
  const load = world.loads?.get(at);
  if (load !== undefined && arrivedUs < 0) planNext(world, at, load);
  if (arrivedUs < 0 && wouldOvertake(world, at)) return release(world, RANK_RESUMED, entry, world.nowUs);
  if (!node.up) {
    trackMissedItem(world, node, entry);
    return noteNotInvoked(world, node, entry);
  }
  if (isPaused(node)) return hold(world, node, entry, arrivedUs);
  const decision = decide(item, node.lastRead);
  if (decision.do === 'wait' || node.deferred.length > 0)
    return void node.deferred.push({ entry, arrivedUs: world.nowUs });
  if (decision.do === 'skip') return recordApplied(world, 'workload', at, -1);
  if (decision.do === 'refuse') {
    trackItem(world, node, entry);
    return noteNotInvoked(world, node, entry, decision.reason);
  }
  if (continuesInterrupted(world, node, entry))
    return noteNotInvoked(world, node, entry, `the crash of ${node.id} has ended its transaction`);
  if (world.triggers !== undefined && crashesBeforeInvoke(world, world.triggers, node, item.op, decision.args))
    return hold(world, node, entry, arrivedUs);
  const args = load === undefined ? decision.args : drawArguments(world, at, load, world.operations.length + 1);
  const isFirst = load === undefined || load.begun === 1;
  trackItem(world, node, entry);
  recordApplied(world, 'workload', at, world.log.length);
  handleInvoke(world, node, item.op, args, isFirst ? triggeringEvent(world.triggers, at) : -1);
}

/** Records that an operation was not invoked; by default, because its node is down. */
export function noteNotInvoked(world: WorldState, node: NodeState, entry: number, reason = `${node.id} is down`): void {
  const index = refOf(entry);
  emitNote(world, node.index, -1, `${world.spec.workload[index]!.op} is not invoked: ${reason}`, { notInvoked: index });
}

/** Returns the initial state of a node's process. */
export function initialState(
  world: WorldState,
  { id, role }: WorldSpec['nodes'][number],
  process: NodeState['process'],
): PlainObject {
  try {
    return process.init(id, world.spec.params, world.idsByRole) as PlainObject;
  } catch (error) {
    throw withHandlerContext(world, { id, role }, 'init', error);
  }
}

/** Runs `onStart` of a node that has not run yet. */
export function startNode(world: WorldState, node: NodeState): void {
  const before = world.current;
  world.current = node.bornAt;
  try {
    if (world.triggers !== undefined) matchNewEvents(world, world.triggers);
    setUp(world, node);
    node.process.onStart?.(node.context);
  } catch (error) {
    endHandler(world, node, 'onStart', error);
  }
  world.current = before;
}

/** Runs `onRestart`, or `onStart` where there is none; `cause` is the restart. */
export function runRestart(world: WorldState, node: NodeState, cause: number): void {
  const { process } = node;
  // The current event is restored afterwards, because the handler that powered this node on continues.
  const before = world.current;
  world.current = cause;
  try {
    if (world.triggers !== undefined) matchNewEvents(world, world.triggers);
    if (!node.started) setUp(world, node);
    if (process.onRestart !== undefined) process.onRestart(node.context);
    else process.onStart?.(node.context);
  } catch (error) {
    endHandler(world, node, process.onRestart === undefined ? 'onStart' : 'onRestart', error);
  }
  world.current = before;
}

/** Loads a node's initial data completely. After a crash before that, the restart loads it. */
function setUp(world: WorldState, node: NodeState): void {
  runAtomically(world, () => {
    node.process.setUp?.(node.context);
    node.started = true;
  });
}

/** Builds the detail of an `invoke` event: `key` is a separate field, and a lone `value` argument is unwrapped. */
function invokeDetail(op: number, f: string, args: PlainObject): EventDetails['invoke'] {
  const { key, ...rest } = args;
  const names = Object.keys(rest);
  const value: Plain | undefined =
    names.length === 0 ? undefined : names.length === 1 && names[0] === 'value' ? rest['value'] : rest;
  return { op, f, ...(key === undefined ? {} : { key }), ...(value === undefined ? {} : { value }) };
}

// If a crash is due just before an input, the input is held so that the crash loses it.

function crashesBeforeDelivery(
  { log, network }: WorldState,
  triggers: Triggers,
  node: NodeState,
  send: number,
): boolean {
  const from = network.ids[log.node[send]!]!;
  const type = log.typeOf(send);
  return isPrevented(triggers, node, DELIVER_EVENT, { label: type, from, to: node.id, detail: { type } }, -1);
}

function crashesBeforeTimer(world: WorldState, triggers: Triggers, node: NodeState, set: number): boolean {
  const { name } = node.timers.get(world.log.num[set]!)!;
  return isPrevented(triggers, node, TIMER_EVENT, { label: name, detail: {} }, -1);
}

function crashesBeforeInvoke(
  world: WorldState,
  triggers: Triggers,
  node: NodeState,
  op: string,
  args: PlainObject,
): boolean {
  return isPrevented(
    triggers,
    node,
    INVOKE_EVENT,
    { label: op, detail: invokeDetail(world.operations.length + 1, op, args) },
    -1,
  );
}

function hold(world: WorldState, node: NodeState, entry: number, arrivedUs: number): void {
  world.held++;
  node.waiting.push({ entry, arrivedUs: arrivedUs < 0 ? world.nowUs : arrivedUs });
}

function handleMessage(world: WorldState, node: NodeState, send: number, arrivedUs: number): void {
  const { log } = world;
  const { process } = node;
  const hasCopies = world.copies.size > 0;
  world.current = recordDelivery(world, send, node.index, arrivedUs);
  const isDuplicate = hasCopies && (log.detail(world.current) as EventDetails['deliver']).duplicate === true;
  if (process.onMessage !== undefined) {
    try {
      if (world.triggers !== undefined) matchNewEvents(world, world.triggers);
      process.onMessage(node.context, {
        from: world.network.ids[log.node[send]!]!,
        type: log.typeOf(send),
        body: log.bodyOf(send),
        isDuplicate,
        isRetransmission: isRetransmission(world, send),
      });
    } catch (error) {
      endHandler(world, node, `onMessage(${log.typeOf(send)})`, error);
    }
  }
  world.current = -1;
}

function isRetransmission({ log, nodes }: WorldState, send: number): boolean {
  const timer = nodes[log.node[send]!]!.process.retransmissionTimer;
  if (timer === undefined) return false;
  const cause = log.cause[firstAttempt(log, send)]!;
  return log.kind[cause] === KIND.timer && log.labels[log.label[cause]!] === timer;
}

/** Calls the handler of a completed sync; `synced` is the completion event. */
function handleSynced(world: WorldState, node: NodeState, synced: number): void {
  const id = world.log.num[synced]!;
  const { name, data } = node.timers.get(id)!;
  node.timers.delete(id);
  world.current = synced;
  try {
    if (world.triggers !== undefined) matchNewEvents(world, world.triggers);
    node.process.onTimer?.(node.context, { id, name, data });
  } catch (error) {
    endHandler(world, node, `onTimer(${name})`, error);
  }
  world.current = -1;
}

function handleTimer(world: WorldState, node: NodeState, set: number): void {
  const id = world.log.num[set]!;
  const { name, data } = node.timers.get(id)!;
  node.timers.delete(id);
  world.current = emitCaused(world, node.index, TIMER_EVENT, set, set, name, { timer: id, name });
  if (node.process.onTimer !== undefined) {
    const timer: Timer = { id, name, data };
    try {
      if (world.triggers !== undefined) matchNewEvents(world, world.triggers);
      node.process.onTimer(node.context, timer);
    } catch (error) {
      endHandler(world, node, `onTimer(${name})`, error);
    }
  }
  world.current = -1;
}

/** Invokes an operation; `cause` is its triggering event, or -1. */
function handleInvoke(world: WorldState, node: NodeState, name: string, args: PlainObject, cause: number): void {
  if (world.freeze) freezePlain(args);
  const id = world.operations.length + 1;
  const invoke = emitCaused(world, node.index, INVOKE_EVENT, cause, -1, name, invokeDetail(id, name, args));
  world.operations.push({ id, client: node.id, name, args, invokedUs: world.nowUs, invoke });
  if (world.spec.model.operations[name]?.returnsRows === true) {
    node.lastReadId = id;
    node.lastRead = 'pending';
  }
  world.current = invoke;
  try {
    if (world.triggers !== undefined) matchNewEvents(world, world.triggers);
    node.process.onInvoke?.(node.context, { id, name, args });
  } catch (error) {
    endHandler(world, node, `onInvoke(${name})`, error);
  }
  world.current = -1;
}

/** Handles an exception from a handler: either its node crashed during it, or the model has a bug. */
function endHandler(world: WorldState, node: NodeState, handler: string, error: unknown): void {
  if (!(error instanceof NodeCrashed)) throw withHandlerContext(world, node, handler, error);
}

function withHandlerContext(
  world: WorldState,
  node: WorldSpec['nodes'][number],
  handler: string,
  error: unknown,
): unknown {
  if (error instanceof LimitReached) return error;
  const message = error instanceof Error ? error.message : String(error);
  const where = `${world.spec.model.id}: ${handler} of ${node.id} (${node.role}) at ${world.nowUs}us`;
  return new ModelError(`${where}: ${message}`, { cause: error });
}
