/** The saga execution component. It derives each next action from the saga log, so it can resume after a crash. */
import { indexBy } from '../../../base/structures/list-index';
import { appended, withEntry } from '../../../base/structures/persistent';
import type { Context, Message, Process, Timer } from '../../../kernel/api/process';
import type { CoordinatorState, Entry, Messages, Params } from './state';

type CoordinatorContext = Context<CoordinatorState, Params, Messages>;

/** A request to a service: its step, or the compensating transaction. */
type Action = { readonly type: 'Do' | 'Compensate'; readonly step: string };

export const coordinator: Process<CoordinatorState, Params, Messages> = {
  init: () => ({ log: [], doing: '', asked: {} }),
  stable: ['log'],

  onMessage(ctx, { from, type, body }: Message<Messages, 'Book' | 'Done' | 'Refused' | 'Compensated'>) {
    if (type === 'Book') return onBook(ctx, from, body.id);
    const pending = nextAction(ctx, body.saga);
    const requestType = type === 'Compensated' ? 'Compensate' : 'Do';
    if (pending?.step !== from || pending.type !== requestType) return ctx.ignore('has heard that');
    switch (type) {
      case 'Done':
        return onStepFinished(ctx, body.saga, 'end', from);
      case 'Compensated':
        return onStepFinished(ctx, body.saga, 'undone', from);
      case 'Refused':
        return onRefused(ctx, body.saga, from);
    }
  },

  onTimer(ctx, { data: saga }: Timer<number>) {
    const action = nextAction(ctx, saga)!;
    const attempts = ctx.state.asked[saga]!.times;
    // A timeout is not a refusal: the step may have been executed.
    if (attempts > ctx.params.retries && canAbort(ctx, saga, action)) abort(ctx, saga, action.step, { unsure: true });
    else sendAction(ctx, saga, action, attempts + 1);
  },

  onRestart(ctx) {
    for (const { saga, what } of ctx.state.log) {
      if (what !== 'begin' || isFinished(ctx, saga)) continue;
      const action = nextAction(ctx, saga);
      if (ctx.params.recovery === 'backward' && action !== undefined && canAbort(ctx, saga, action))
        abort(ctx, saga, action.step, { unsure: true });
      else advance(ctx, saga);
    }
  },
};

function onBook(ctx: CoordinatorContext, client: string, saga: number): void {
  if (bySaga.has(ctx.state.log, saga)) return ctx.ignore('has begun already');
  appendEntry(ctx, { saga, client, what: 'begin' });
  advance(ctx, saga);
}

function onStepFinished(ctx: CoordinatorContext, saga: number, what: 'end' | 'undone', step: string): void {
  appendEntry(ctx, { saga, client: clientOf(ctx, saga), what, step });
  advance(ctx, saga);
}

function onRefused(ctx: CoordinatorContext, saga: number, step: string): void {
  if (isPastPivot(ctx, saga)) return ctx.ignore('cannot turn back, and will ask again');
  abort(ctx, saga, step, { unsure: false });
}

/** Starts backward recovery. If the outcome of `step` is unknown, that step is compensated too. */
function abort(ctx: CoordinatorContext, saga: number, step: string, { unsure }: { readonly unsure: boolean }): void {
  appendEntry(ctx, { saga, client: clientOf(ctx, saga), what: 'turn', step, unsure });
  advance(ctx, saga);
}

/** Sends the next request of a saga, or finishes the saga and responds to its client. */
function advance(ctx: CoordinatorContext, saga: number): void {
  const previous = ctx.state.asked[saga];
  if (previous !== undefined) ctx.cancelTimer(previous.timer);
  const action = nextAction(ctx, saga);
  if (action !== undefined) return sendAction(ctx, saga, action, 1);
  const client = clientOf(ctx, saga);
  const isAborted = entriesOf(ctx, saga).some(({ what }) => what === 'turn');
  appendEntry(ctx, { saga, client, what: 'over' });
  ctx.set({ doing: '' });
  ctx.send(client, isAborted ? 'Cancelled' : 'Booked', { id: saga });
}

function sendAction(ctx: CoordinatorContext, saga: number, { type, step }: Action, attempt: number): void {
  const booking = { saga, client: clientOf(ctx, saga) };
  if (type === 'Do' && isPastPivot(ctx, saga)) ctx.send(step, type, { ...booking, certain: true });
  else ctx.send(step, type, booking);
  const timer = ctx.setTimer('ask again', ctx.params.retryAfter, saga);
  ctx.set({
    doing: type === 'Do' ? 'books' : 'gives back',
    asked: withEntry(ctx.state.asked, saga, { times: attempt, timer }),
  });
}

/** Returns the next step of a saga or, after an abort, the next compensation in reverse order. */
function nextAction(ctx: CoordinatorContext, saga: number): Action | undefined {
  const entries = entriesOf(ctx, saga);
  if (entries.length === 0) return undefined;
  const stepsWith = (what: 'end' | 'undone'): string[] =>
    entries.flatMap((entry) => (entry.what === what ? [entry.step] : []));
  const completed = stepsWith('end');
  const abortEntry = entries.find((entry) => entry.what === 'turn');
  if (abortEntry === undefined) {
    const step = ctx.nodes('service').find((service) => !completed.includes(service));
    return step === undefined ? undefined : { type: 'Do', step };
  }
  const possiblyExecuted = abortEntry.unsure ? [...completed, abortEntry.step] : completed;
  const compensated = stepsWith('undone');
  const step = possiblyExecuted.filter((each) => !compensated.includes(each)).at(-1);
  return step === undefined ? undefined : { type: 'Compensate', step };
}

/** A pending pivot may have committed and can't be compensated, so only its refusal aborts the saga. */
function canAbort(ctx: CoordinatorContext, saga: number, next: Action): boolean {
  return next.type === 'Do' && next.step !== ctx.params.pivot && !isPastPivot(ctx, saga);
}

/** The pivot has no compensating transaction, so once it has completed, the saga can only go forward. */
function isPastPivot(ctx: CoordinatorContext, saga: number): boolean {
  return entriesOf(ctx, saga).some((entry) => entry.what === 'end' && entry.step === ctx.params.pivot);
}

function isFinished(ctx: CoordinatorContext, saga: number): boolean {
  return bySaga.last(ctx.state.log, saga)!.what === 'over';
}

const bySaga = indexBy((entry: Entry) => entry.saga);
const entriesOf = (ctx: CoordinatorContext, saga: number): readonly Entry[] => bySaga.all(ctx.state.log, saga);
const clientOf = (ctx: CoordinatorContext, saga: number): string => bySaga.first(ctx.state.log, saga)!.client;

function appendEntry(ctx: CoordinatorContext, entry: Entry): void {
  ctx.set({ log: appended(ctx.state.log, entry) });
}
