/** The life cycle of a message, from `send` to its delivery or loss. */
import { firstAttempt } from './attempts';
import { expectLoss, isCutWithResend, planResend, replaceAttempt, scheduleResend, settle } from './backlog';
import { KIND } from './event';
import type { PlainObject } from '../base/plain';
import type { EventDetails, LoseReason } from './event';
import { copyLatencyUs, isPartitioned, linkSlot, planDelivery, waitingOn } from './network';
import type { DeliveryPlan } from './network';
import { DELIVER, filterQueue, kindOf, LOSE_CUT, LOSE_DROPPED, LOSE_FULL, RANK_ORDINARY, refOf } from './queue';
import { RETRANSMIT_US } from './api/spec';
import type { MessageRule } from './api/spec';
import { checkStep, DELIVERED, emitCaused, indexOf, isPaused, recordApplied, schedule } from './state';
import type { NodeState, WorldState } from './state';

/**
 * Sends a message and decides its fate immediately, except for partitions and crashes while it is in flight.
 *
 * A message that is lost by a rule, at random or by a partition is lost half-way; a full queue drops it at once. A
 * message that is lost later still occupies the queue, so a loss does not speed up other messages. A message to oneself
 * bypasses the network.
 */
export function sendMessage(world: WorldState, sender: NodeState, to: string, type: string, body: PlainObject): void {
  const { log } = world;
  const from = sender.index;
  const receiver = indexOf(world, to);
  const now = world.nowUs;
  checkStep(world, from);
  if (type !== sender.sentType) {
    sender.sentType = type;
    sender.sentLabel = log.labelOf(type);
  }
  const sent = log.appendSend(now, from, world.current, world.nextMessage++, receiver, sender.sentLabel, type, body);
  if (receiver === from) {
    schedule(world, RANK_ORDINARY, now, DELIVER, sent);
    return;
  }
  const { network } = world;
  const slot = linkSlot(network, from, receiver);
  const fixedUs = network.fixedUs[slot]!;
  if (fixedUs < 0 || world.networkFaults) {
    scheduleWithFaults(world, sent, receiver, slot);
  } else {
    network.sent[slot]!++;
    schedule(world, RANK_ORDINARY, now + fixedUs, DELIVER, sent);
  }
}

/** Schedules a message on a link with randomness, a queue or faults. */
function scheduleWithFaults(world: WorldState, sent: number, receiver: number, slot: number): void {
  const now = world.nowUs;
  const from = world.log.node[sent]!;
  const plan = planDelivery(world.network, slot, now);
  const factor = Math.max(world.nodes[from]!.slowFactor, world.nodes[receiver]!.slowFactor);
  const latencyUs = Math.round(plan.latencyUs * factor);
  const departsUs = now + plan.queuedUs;
  const effects = world.rules.length === 0 ? NO_EFFECTS : applyRules(world, from, receiver, sent);
  const { ordered, retransmitUs = RETRANSMIT_US } = world.network.properties[slot]!;
  const lost = effects.lost || (ordered === true ? plan.losses === Infinity : plan.lost);
  const cut = isPartitioned(world.network, from, receiver);
  if (lost || cut) {
    schedule(world, RANK_ORDINARY, departsUs + Math.floor(latencyUs / 2), lost ? LOSE_DROPPED : LOSE_CUT, sent);
    if (world.hasResend && (effects.isResent || (cut && isCutWithResend(world, sent)))) expectLoss(world, sent);
  } else if (plan.queueFull) {
    schedule(world, RANK_ORDINARY, now, LOSE_FULL, sent);
  } else {
    const dueUs = departsUs + latencyUs + effects.delayUs;
    schedule(
      world,
      RANK_ORDINARY,
      ordered === true ? inOrderUs(world, slot, sent, dueUs, plan.losses * retransmitUs) : dueUs,
      DELIVER,
      sent,
    );
  }
  // Random duplication excludes lost messages and ordered links. A `duplicate` rule always applies.
  const duplicated = plan.duplicated && !lost && ordered !== true;
  if ((duplicated || effects.copies.length > 0) && !cut && !plan.queueFull) {
    sendCopies(world, sent, plan, effects, departsUs, latencyUs, factor, duplicated);
  }
}

/**
 * Sends a lost message again, unless its sender is paused or its link is partitioned. Only the `lose` and `delay` rules
 * without `nth` apply to the retransmission.
 */
export function resendMessage(world: WorldState, lost: number): void {
  const { log, network, nodes, nowUs } = world;
  const [sender, receiver] = [nodes[log.node[lost]!]!, nodes[log.receiverOf(lost)]!];
  if (isPaused(sender)) return scheduleResend(world, lost, sender.pausedUntilUs);
  if (isPartitioned(network, sender.index, receiver.index)) return scheduleResend(world, lost);
  const { attempt = 1, type, body } = log.detail(lost) as EventDetails['send'];
  const msg = world.nextMessage++;
  const copy = log.appendSend(
    nowUs,
    sender.index,
    firstAttempt(log, lost),
    msg,
    receiver.index,
    log.label[lost]!,
    type,
    body,
  );
  log.amend(copy, { msg, to: receiver.id, type, body, attempt: attempt + 1 });
  replaceAttempt(world, lost, copy);
  const slot = linkSlot(network, sender.index, receiver.index);
  const factor = Math.max(sender.slowFactor, receiver.slowFactor);
  const latencyUs = Math.round(copyLatencyUs(network, slot, log.num[lost]!, -attempt) * factor);
  const rules = world.rules.filter((rule) => rule.nth === undefined && ruleMatches(rule, sender.id, receiver.id, type));
  for (const rule of rules)
    if (rule.kind !== 'duplicate') recordApplied(world, 'faults', world.spec.faults.indexOf(rule), copy);
  const delayUs = rules.reduce((sum, rule) => sum + (rule.kind === 'delay' ? rule.byUs : 0), 0);
  if (rules.some(({ kind }) => kind === 'lose'))
    schedule(world, RANK_ORDINARY, nowUs + Math.floor(latencyUs / 2), LOSE_DROPPED, copy);
  else schedule(world, RANK_ORDINARY, nowUs + latencyUs + delayUs, DELIVER, copy);
}

/** Returns the arrival time on an ordered link: after all retransmissions, and not before the previous message. */
function inOrderUs(world: WorldState, slot: number, sent: number, dueUs: number, lateUs: number): number {
  const order = (world.order ??= { lastUs: new Map(), waited: new Map() });
  const us = Math.max(dueUs + lateUs, order.lastUs.get(slot) ?? 0);
  order.lastUs.set(slot, us);
  if (us > dueUs) order.waited.set(sent, us - dueUs);
  return us;
}

/**
 * Breaks the connections of ordered links. Their messages in flight are lost with the reason that `broken` returns, and
 * the next message starts a new sequence.
 */
export function breakLinks(world: WorldState, broken: (from: number, to: number) => LoseReason | undefined): void {
  const { log, network, order, arrived } = world;
  const lost: [send: number, reason: LoseReason][] = [];
  filterQueue(world.queue, (entry, id) => {
    if (kindOf(entry) !== DELIVER || arrived.has(id)) return true;
    const send = refOf(entry);
    const [from, to] = [log.node[send]!, log.receiverOf(send)];
    const reason = from === to ? undefined : broken(from, to);
    if (reason === undefined || network.properties[linkSlot(network, from, to)]!.ordered !== true) return true;
    lost.push([send, reason]);
    return false;
  });
  const n = network.ids.length;
  network.slots.forEach((slot, pair) => {
    if (slot >= 0 && broken(Math.floor(pair / n), pair % n) !== undefined) order?.lastUs.delete(slot);
  });
  for (const [send, reason] of lost.sort((a, b) => a[0] - b[0])) {
    order?.waited.delete(send);
    recordLoss(world, send, reason);
  }
}

/** Schedules the duplicates of a message. Duplicates are not lost at random or by rules. */
function sendCopies(
  world: WorldState,
  sent: number,
  plan: Readonly<DeliveryPlan>,
  effects: RuleEffects,
  departsUs: number,
  latencyUs: number,
  factor: number,
  duplicated: boolean,
): void {
  const { copies, delayUs } = effects;
  world.copies.set(world.log.num[sent]!, 1 + copies.length + (duplicated ? 1 : 0));
  for (let copy = duplicated ? 0 : 1; copy <= copies.length; copy++) {
    const afterUs = copy === 0 ? -1 : copies[copy - 1]!;
    const ownUs =
      afterUs < 0 ? Math.round(copyLatencyUs(world.network, plan.slot, plan.nth, copy) * factor) : latencyUs + afterUs;
    schedule(world, RANK_ORDINARY, departsUs + ownUs + delayUs, DELIVER, sent);
  }
}

/** The combined effect of the fault rules on one message. */
interface RuleEffects {
  readonly lost: boolean;
  /** Whether a rule that loses it has `resend`. */
  readonly isResent: boolean;
  readonly delayUs: number;
  /** For each duplicate: its delay after the original, or -1 if it has its own latency. */
  readonly copies: readonly number[];
}
const NO_EFFECTS: RuleEffects = { lost: false, isResent: false, delayUs: 0, copies: [] };

function applyRules(world: WorldState, from: number, to: number, sent: number): RuleEffects {
  const type = world.log.typeOf(sent);
  let lost = false;
  let isResent = false;
  let delayUs = 0;
  const copies: number[] = [];
  for (let i = 0; i < world.rules.length; i++) {
    const fault = world.rules[i]!;
    if (!ruleMatches(fault, world.nodes[from]!.id, world.nodes[to]!.id, type)) continue;
    const nth = ++world.matches[i]!;
    if (fault.nth !== undefined && fault.nth !== nth) continue;
    recordApplied(world, 'faults', world.spec.faults.indexOf(fault), sent);
    if (fault.kind === 'lose') {
      lost = true;
      isResent ||= fault.resend === true;
    } else if (fault.kind === 'delay') delayUs += fault.byUs;
    else copies.push(fault.afterUs ?? -1);
  }
  return { lost, isResent, delayUs, copies };
}

export function ruleMatches(rule: MessageRule, from: string, to: string, type: string): boolean {
  return (
    (rule.type === undefined || rule.type === type) &&
    (rule.from === undefined || rule.from === from) &&
    (rule.to === undefined || rule.to === to)
  );
}

/** Records a delivery and returns its event index. `arrivedUs` is -1 unless the message was held. */
export function recordDelivery(world: WorldState, send: number, receiver: number, arrivedUs: number): number {
  const delivered = world.log.appendDeliver(world.nowUs, receiver, send);
  if (world.copies.size > 0 || arrivedUs >= 0 || world.network.queued || world.order !== undefined)
    amendDelivery(world, send, delivered, arrivedUs);
  return delivered;
}

function amendDelivery(world: WorldState, send: number, delivered: number, arrivedUs: number): void {
  const { log } = world;
  const duplicate = settleCopy(world, log.num[send]!, true);
  const behind =
    arrivedUs >= 0
      ? nextBacklogPosition(world.nodes[log.node[delivered]!]!)
      : waitingOn(world.network, log.node[send]!, log.node[delivered]!, world.nowUs);
  const waited = world.order?.waited.get(send);
  if (!duplicate && arrivedUs < 0 && behind === 0 && waited === undefined) return;
  world.order?.waited.delete(send);
  log.amend(delivered, {
    ...(log.detail(delivered) as EventDetails['deliver']),
    ...(duplicate ? { duplicate: true as const } : {}),
    ...(arrivedUs >= 0 ? { arrived: arrivedUs } : {}),
    ...(waited === undefined ? {} : { waited }),
    ...(behind > 0 ? { facts: { behind } } : {}),
  });
}

/** Returns the position of a message in the backlog of a resumed node. The first one counts as no backlog. */
function nextBacklogPosition(node: NodeState): number {
  node.backlogHandled++;
  return node.backlogHandled > 1 ? node.backlogHandled : 0;
}

/** Records the loss of a message, unless another copy is in flight or was delivered. */
export function recordLoss(world: WorldState, send: number, reason: LoseReason): void {
  const { log } = world;
  const msg = log.num[send]!;
  if (world.copies.size > 0 && settleCopy(world, msg, false)) return;
  const receiver = log.receiverOf(send);
  const type = log.typeOf(send);
  const behind = world.network.queued ? waitingOn(world.network, log.node[send]!, receiver, world.nowUs) : 0;
  const detail = { msg, reason, to: world.nodes[receiver]!.id, type };
  const isResent = world.hasResend && (reason === 'dropped' || reason === 'partition') && planResend(world, send);
  if (world.backlogs !== undefined && !isResent) settle(world, send);
  const facts =
    behind > 0 || isResent ? { ...(behind > 0 && { behind }), ...(isResent && { resend: isResent }) } : undefined;
  emitCaused(world, receiver, KIND.lose, send, send, type, facts === undefined ? detail : { ...detail, facts });
}

/**
 * Decrements the number of copies in flight. Returns whether another copy was delivered or, for a lost copy, is still
 * in flight.
 */
function settleCopy(world: WorldState, msg: number, handled: boolean): boolean {
  const count = world.copies.get(msg);
  if (count === undefined) return false;
  const before = count >= DELIVERED;
  const remaining = (before ? count - DELIVERED : count) - 1;
  if (remaining === 0) world.copies.delete(msg);
  else world.copies.set(msg, remaining + (before || handled ? DELIVERED : 0));
  return handled ? before : before || remaining > 0;
}
