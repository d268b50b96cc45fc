/**
 * Measuring elapsed time: a client reads a clock before and after each round trip.
 *
 * A machine has at least two clocks (POSIX.1-2017, `clock_gettime`). CLOCK_REALTIME is the time of day. It can be set,
 * and a time daemon steps it when the offset is large (from 128 ms, RFC 5905 §11.3). CLOCK_MONOTONIC has no meaning as
 * a date and cannot be set. When the offset is small the daemon slews instead, which changes the rate of both clocks
 * (adjtime(3); by at most 500 ppm in ntpd, and by default up to 83,333 ppm in chronyd).
 *
 * The difference of two readings is a duration only if the clock was not stepped in between.
 */
import type { Finding, Invariant, Model, OperationView, ParamValues, WorldView } from '../../kernel/api/model';
import type { Process, Timer } from '../../kernel/api/process';
import { checkOnReturn } from '../parts/returns';
import { changed } from '../parts/evidence';

const params = {
  clock: {
    type: 'choice',
    default: 'wall',
    choices: ['wall', 'monotonic'],
    summary: 'The clock that the client reads before and after each request.',
  },
  work: {
    type: 'duration',
    default: 60_000,
    min: 0,
    max: 3_600_000_000,
    summary: 'The processing time of a request.',
  },
  tolerance: {
    type: 'number',
    default: 0.1,
    min: 0,
    max: 1,
    summary: 'The maximum relative error of a measurement that counts as accurate.',
  },
} as const;
type Params = ParamValues<typeof params>;

type Messages = { Query: { readonly operation: number }; Answer: { readonly operation: number } };

type ClientState = {
  /** The send time of each pending request, on the chosen clock. */
  readonly sentUs: { readonly [operation: string]: number };
  /** The last duration measured. */
  readonly elapsedUs: number | null;
};

const client: Process<ClientState, Params, Messages> = {
  init: () => ({ sentUs: {}, elapsedUs: null }),

  onInvoke(ctx, { id }) {
    const { readingUs } = ctx.clock(ctx.params.clock);
    ctx.set({ sentUs: { ...ctx.state.sentUs, [id]: readingUs } });
    ctx.send(ctx.nodes('server')[0]!, 'Query', { operation: id });
  },

  onMessage(ctx, { body: { operation } }) {
    const { [operation]: sentUs, ...others } = ctx.state.sentUs;
    if (sentUs === undefined) return ctx.ignore('no longer waiting');
    const elapsedUs = ctx.clock(ctx.params.clock).readingUs - sentUs;
    ctx.set({ sentUs: others, elapsedUs });
    ctx.return(operation, 'ok', elapsedUs);
  },
};

const server: Process<object, Params, Messages> = {
  init: () => ({}),
  onMessage: (ctx, { from, body }) => {
    ctx.work('work', ctx.params.work, { client: from, operation: body.operation });
  },
  onTimer(ctx, { data }: Timer<{ client: string; operation: number }>) {
    ctx.send(data.client, 'Answer', { operation: data.operation });
  },
};

interface Measurement {
  readonly operation: OperationView;
  readonly trueUs: number;
  readonly elapsedUs: number;
}

/** Pairs the measured duration with the true one. The operation starts and ends with the two clock readings. */
function measurementOf(operation: OperationView): Measurement {
  return { operation, trueUs: operation.returnedUs! - operation.invokedUs, elapsedUs: Number(operation.result) };
}

function violation(view: WorldView, { operation, trueUs, elapsedUs }: Measurement): Finding {
  return {
    detail: `${operation.client} measured ${elapsedUs / 1_000} ms for what took ${trueUs / 1_000} ms`,
    text: `${operation.client} measured ${elapsedUs / 1_000} ms for a lookup that took ${trueUs / 1_000} ms`,
    events: [operation.invoke, ...view.changes(operation.client, 'sentUs').slice(-1)],
  };
}

const notNegative: Invariant = {
  id: 'elapsed-not-negative',
  summary: 'No measured duration is negative.',
  held: 'no measured duration is negative',
  failure: 'a measured duration is negative',
  see: 'ch8/clocks#measuring-elapsed-time',
  when: 'always',
  check: checkOnReturn((operation, view) => {
    const measurement = measurementOf(operation);
    return operation.status === 'ok' && measurement.elapsedUs < 0 ? violation(view, measurement) : undefined;
  }),
};

const accurate: Invariant = {
  id: 'elapsed-accurate',
  summary: 'Every measured duration is accurate within the tolerance.',
  failure: 'a measured duration is wrong',
  see: 'ch8/clocks#measuring-elapsed-time',
  when: 'always',
  check: checkOnReturn((operation, view) => {
    const measurement = measurementOf(operation);
    const { elapsedUs, trueUs } = measurement;
    return operation.status === 'ok' && Math.abs(elapsedUs - trueUs) > trueUs * (view.params as Params).tolerance
      ? violation(view, measurement)
      : undefined;
  }),
};

export const model: Model = {
  id: 'elapsed-time',
  title: 'Measuring elapsed time',
  chapter: 'ch8',
  source: 'POSIX.1-2017, clock_gettime; RFC 5905 (NTP) §11.3; adjtime(3)',
  see: 'ch8/clocks',
  summary:
    'A client measures round-trip times with its time-of-day or monotonic clock, while NTP steps or slews the clock.',
  simplifications: [
    'There is no NTP daemon. The scenario steps or slews the clock with clock faults.',
    'Reading a clock takes no time, and the resolution is one microsecond.',
    'The server processes any number of requests concurrently, each in a fixed time.',
  ],
  params,
  roles: {
    client: {
      summary: 'Reads its clock before and after each round trip.',
      icon: 'person',
      names: ['alice'],
      min: 1,
      max: 16,
      process: client,
    },
    server: {
      summary: 'Responds after a fixed processing time.',
      icon: 'server',
      names: ['dns'],
      min: 1,
      max: 1,
      process: server,
    },
  },
  messages: {
    Query: { noun: 'query', summary: 'A lookup request.', from: ['client'], to: ['server'], reliable: true },
    Answer: {
      noun: 'response',
      summary: 'The response to a lookup.',
      from: ['server'],
      to: ['client'],
      reliable: true,
    },
  },
  ifLost: 'A real client would time out and retry.',
  operations: {
    lookup: { summary: 'Send one request and measure its round-trip time.', role: 'client', args: {} },
  },
  show: {
    figures: [
      {
        is: 'bars',
        title: 'Measured durations',
        role: 'client',
        value: 'elapsedUs',
        history: true,
        unit: 'us',
        lane: false,
      },
    ],
    says: [
      { field: 'elapsedUs', say: 'measures {elapsedUs:time}' },
      { sends: 'Query', say: 'Query {operation}' },
      { sends: 'Answer', say: 'Answer {operation}' },
      { event: 'clock', story: true },
      { event: 'return', say: 'measures {result:time}' },
    ],
    captions: [
      { event: 'invoke', where: { f: 'lookup' }, say: 'starts a lookup' },
      { sends: 'Answer', say: 'responds to lookup {operation}' },
    ],
  },
  designChoices: [
    {
      name: 'the monotonic clock',
      params: { clock: 'monotonic' },
      opposite: { name: 'the time-of-day clock', params: { clock: 'wall' } },
      protects: ['elapsed-not-negative', 'elapsed-accurate'],
      hasActed: changed('elapsedUs'),
      effect: 'A clock step doesn’t affect it.',
      condition: 'Drift and slewing still change its rate.',
      cost: 'Its readings have no meaning on another machine.',
      see: 'ch8/clocks#measuring-elapsed-time',
      scenario: 'ch8/clock-step-monotonic',
    },
  ],
  invariants: [notNegative, accurate],
  stats(view) {
    const all = view.operations.filter(({ status }) => status === 'ok').map(measurementOf);
    return {
      measurements: all.length,
      negative: all.filter(({ elapsedUs }) => elapsedUs < 0).length,
      errorMaxUs: Math.max(0, ...all.map(({ elapsedUs, trueUs }) => Math.abs(elapsedUs - trueUs))),
    };
  },
};
