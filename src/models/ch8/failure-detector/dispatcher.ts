/**
 * The dispatcher assigns e-mails to the nodes round-robin, monitors their heartbeats, and reassigns the jobs of a
 * suspected node to the next node in the ring.
 */
import { withoutEntry } from '../../../base/structures/persistent';
import { ln } from '../../../kernel/exact-math';
import type { Context, Message, Process, Timer } from '../../../kernel/api/process';
import type { DispatcherState, Messages, Params } from './state';

type Ctx = Context<DispatcherState, Params, Messages>;

export const dispatcher: Process<DispatcherState, Params, Messages> = {
  init: () => ({ suspected: [], jobs: {}, operations: {}, asked: 0 }),
  // Nodes deduplicate by e-mail number, so a number must never be reused.
  stable: ['asked'],

  onStart(ctx) {
    for (const node of ctx.nodes('node')) startTimeout(ctx, node);
    if (ctx.params.background > 0) scheduleBackgroundJob(ctx);
  },

  onInvoke(ctx, operation) {
    assignJob(ctx, ctx.state.asked + 1, { ...ctx.state.operations, [ctx.state.asked + 1]: operation.id });
  },

  onTimer(ctx, { name, data: node }: Timer<string>) {
    if (name !== 'background') return suspect(ctx, node);
    assignJob(ctx, ctx.state.asked + 1, ctx.state.operations);
    scheduleBackgroundJob(ctx);
  },

  onMessage(ctx, { from, type, body }: Message<Messages, 'Heartbeat' | 'Done' | 'Refused'>) {
    if (type === 'Heartbeat') onHeartbeat(ctx, from, body.restarted === true);
    else onResult(ctx, from, type, body.email);
  },
};

function onResult(ctx: Ctx, node: string, result: 'Done' | 'Refused', email: number): void {
  const { jobs, operations } = ctx.state;
  if (jobs[email] === undefined) return ctx.ignore('no longer waiting');
  // After a failover, a refusal from the previous node says nothing about its successor.
  if (result === 'Refused' && jobs[email] !== node) return ctx.ignore('no longer its job');
  const operation = operations[email];
  ctx.set({ jobs: withoutEntry(jobs, email), operations: withoutEntry(operations, email) });
  if (operation === undefined) return;
  if (result === 'Done') ctx.return(operation, 'ok', `sent by ${node}`);
  else ctx.return(operation, 'fail', 'refused: too much to do');
}

/** Starts the timer that each heartbeat of the node resets. */
function startTimeout(ctx: Ctx, node: string): void {
  ctx.setTimer(timerName(node), ctx.params.timeout, node);
}

const timerName = (node: string) => `timeout ${node}`;

function onHeartbeat(ctx: Ctx, node: string, restarted: boolean): void {
  ctx.cancelTimer(timerName(node));
  startTimeout(ctx, node);
  const before = ctx.state.jobs;
  if (ctx.state.suspected.includes(node)) {
    // The node is trusted again. Its old jobs stay with its successor, and it gets the unassigned ones.
    const unassigned = jobsOf(before, '').map((email) => [email, node]);
    ctx.set({
      suspected: ctx.state.suspected.filter((name) => name !== node),
      jobs: { ...before, ...Object.fromEntries(unassigned) },
    });
  }
  for (const email of jobsOf(ctx.state.jobs, node))
    if (restarted || before[email] === '') ctx.send(node, 'Job', { email: Number(email) });
}

/** Returns the numbers of the e-mails assigned to a node. */
function jobsOf(jobs: DispatcherState['jobs'], node: string): readonly string[] {
  return Object.keys(jobs).filter((email) => jobs[email] === node);
}

/** Suspects a node after a timeout, and reassigns its jobs to the next node. */
function suspect(ctx: Ctx, node: string): void {
  if (ctx.state.suspected.includes(node)) return;
  const suspected = [...ctx.state.suspected, node];
  const successor = nextTrusted(ctx, ctx.nodes('node').indexOf(node), suspected);
  const reassigned = jobsOf(ctx.state.jobs, node);
  ctx.set({
    suspected,
    jobs: { ...ctx.state.jobs, ...Object.fromEntries(reassigned.map((email) => [email, successor])) },
  });
  if (successor !== '') for (const email of reassigned) ctx.send(successor, 'Job', { email: Number(email) });
}

function assignJob(ctx: Ctx, email: number, operations: DispatcherState['operations']): void {
  const node = nextTrusted(ctx, (email - 1) % ctx.nodes('node').length, ctx.state.suspected);
  ctx.set({ jobs: { ...ctx.state.jobs, [email]: node }, operations, asked: email });
  if (node !== '') ctx.send(node, 'Job', { email });
}

/** Returns the first trusted node in the ring from index `start` on, or '' if all are suspected. */
function nextTrusted(ctx: Ctx, start: number, suspected: readonly string[]): string {
  const nodes = ctx.nodes('node');
  const ring = [...nodes.slice(start), ...nodes.slice(0, start)];
  return ring.find((node) => !suspected.includes(node)) ?? '';
}

/** Schedules the next background request. Independent customers give exponentially distributed intervals. */
function scheduleBackgroundJob(ctx: Ctx): void {
  const uniform = (ctx.random(1_000_000) + 1) / 1_000_000;
  ctx.setTimer('background', Math.round(-ctx.params.background * ln(uniform)));
}
