/**
 * Readers and writers. An operation has two phases, and each sends a request to all replicas. The query phase reads
 * their tagged values. The store phase writes the new value or, for a read, writes back the newest one.
 */
import type { Context, Message, Operation, Process, Timer } from '../../../kernel/api/process';
import { highestCount, quorumSize, selectNewest } from './register';
import type { Messages, Params, Tagged } from './register';

type Call = { readonly operation: number; readonly op: string; readonly value: number | null };
export type ClientState = {
  /** Number of the current phase, used to ignore late responses to earlier ones. */
  readonly request: number;
  readonly phase: 'idle' | 'query' | 'store';
  /** Pending operations; the first one is running. */
  readonly calls: readonly Call[];
  /** The response of each replica in the current phase; `true` is an acknowledgement. */
  readonly answers: { readonly [replica: string]: Tagged | true };
  /** The value of the current store phase. */
  readonly storing: Tagged | null;
  /** The highest count that it has used in a write that a query may miss. The next write must exceed it. */
  readonly given?: number;
};
type ClientContext = Context<ClientState, Params, Messages>;

export const client: Process<ClientState, Params, Messages> = {
  init: () => ({ request: 0, phase: 'idle', calls: [], answers: {}, storing: null }),
  stable: ['request', 'storing', 'given'],

  onInvoke(ctx, { id, name, args }: Operation<{ value: number }>) {
    const call = { operation: id, op: name, value: name === 'write' ? args.value : null };
    ctx.set({ calls: [...ctx.state.calls, call] });
    if (ctx.state.phase === 'idle') startQuery(ctx);
  },

  onMessage(ctx, { from, type, body }: Message<Messages, 'Answer' | 'Ack'>) {
    const { request, phase, answers } = ctx.state;
    if (phase === 'idle' || body.request !== request) return ctx.ignore('no longer waiting');
    if (answers[from] !== undefined) return ctx.ignore('already counted');
    ctx.set({ answers: { ...answers, [from]: type === 'Answer' ? { value: body.value, tag: body.tag } : true } });
    const replicas = ctx.nodes('replica');
    const [votes, need] = [Object.keys(ctx.state.answers), quorumSize(replicas.length, ctx.params)];
    ctx.quorum(`${phase} ${request}`, votes, need, replicas);
    if (votes.length >= need) completePhase(ctx);
  },

  onTimer(ctx, { name, data: attempts }: Timer<number>) {
    if (name === 'bound' && Object.keys(ctx.state.answers).length > 0) {
      ctx.note('takes those who have not answered for dead');
      return completePhase(ctx);
    }
    const hasQuorum = Object.keys(ctx.state.answers).length >= quorumSize(ctx.nodes('replica').length, ctx.params);
    // A quorum has responded, but its responses were inconclusive, so the query restarts. The backoff continues, so
    // that a slow replica eventually responds in time.
    if (hasQuorum) startPhase(ctx, 'query', null, attempts + 1);
    else sendRequests(ctx, attempts + 1);
  },

  /** The interrupted operation stays open. Its tag may have reached replicas, so it must not be reused. */
  onRestart(ctx) {
    const { storing } = ctx.state;
    if (storing !== null) ctx.set({ storing: null, ...reserveTag(ctx, storing) });
  },
};

function startQuery(ctx: ClientContext): void {
  startPhase(ctx, 'query', null);
}

/** Starts a phase with a new request number. */
function startPhase(ctx: ClientContext, phase: 'query' | 'store', storing: Tagged | null, attempts = 0): void {
  ctx.cancelTimer('bound');
  ctx.cancelTimer('retry');
  ctx.set({ request: ctx.state.request + 1, phase, storing, answers: {} });
  sendRequests(ctx, attempts);
}

/** Sends the request to the replicas that have not responded. Retries back off up to 1,024 times the first delay. */
function sendRequests(ctx: ClientContext, attempts: number): void {
  const { request, phase, storing, answers } = ctx.state;
  for (const replica of ctx.nodes('replica')) {
    if (answers[replica] !== undefined) continue;
    if (phase === 'store') ctx.send(replica, 'Store', { ...storing!, request });
    else ctx.send(replica, 'Query', { request });
  }
  if (ctx.params.rule === 'all-alive') ctx.setTimer('bound', ctx.params.bound, attempts);
  else ctx.setTimer('retry', ctx.params.retry * (1 << Math.min(attempts, 10)), attempts);
}

/** Continues the operation once enough replicas have responded. */
function completePhase(ctx: ClientContext): void {
  const { phase, calls, answers, storing } = ctx.state;
  const call = calls[0]!;
  if (phase === 'store') return finish(ctx, call, storing!);
  const responses = Object.values(answers).filter((answer) => answer !== true);
  if (call.op === 'write')
    return startPhase(ctx, 'store', {
      value: call.value,
      tag: { count: Math.max(highestCount(responses, ctx.params), ctx.state.given ?? 0) + 1, by: ctx.self },
    });
  const newest = selectNewest(responses, ctx.nodes('replica').length, ctx.params);
  // No value is confirmed yet, so wait for more responses.
  if (newest === undefined) return;
  if (ctx.params.writeBack) return startPhase(ctx, 'store', newest);
  finish(ctx, call, newest);
}

function finish(ctx: ClientContext, { operation, op }: Call, stored: Tagged): void {
  const { value } = stored;
  ctx.cancelTimer('bound');
  ctx.cancelTimer('retry');
  const calls = ctx.state.calls.slice(1);
  // A value that a majority has on disk is seen by the next query, so its tag needs no reservation.
  const isDurable =
    ctx.params.storage === 'synced' && 2 * Object.keys(ctx.state.answers).length > ctx.nodes('replica').length;
  ctx.set({ phase: 'idle', calls, answers: {}, storing: null, ...(isDurable ? {} : reserveTag(ctx, stored)) });
  if (op === 'read') ctx.return(operation, 'ok', value);
  else ctx.return(operation, 'ok');
  if (calls.length > 0) startQuery(ctx);
}

/** Returns the state change that prevents the reuse of a tag, if the tag is this client's own. */
function reserveTag(ctx: ClientContext, { tag }: Tagged): Pick<ClientState, 'given'> {
  return tag.by === ctx.self && tag.count > (ctx.state.given ?? 0) ? { given: tag.count } : {};
}
