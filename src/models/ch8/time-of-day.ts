/**
 * Time-of-day timestamps across a leap second.
 *
 * UTC occasionally has a day of 86,401 seconds, whose last second is 23:59:60 (ITU-R TF.460-6, annex 1 §2.2). POSIX
 * time has 86,400 seconds in every day (POSIX.1-2017, base definitions §4.16), so it cannot represent that second. Most
 * kernels step back at midnight and repeat the last second (Mills, RFC 5905 §4 and "The NTP Timescale and Leap
 * Seconds"). The alternative is a leap smear: from noon to noon the clock runs 11.57 ppm slower, so that it counts
 * 86,400 seconds while 86,401 pass and no second repeats (Google Public NTP, "Leap Smear").
 *
 * In the simulation, true time counts every second. The step and the smear are clock faults in the scenario.
 */
import type { Finding, Invariant, Model, Monitor, ParamValues, WorldView } from '../../kernel/api/model';
import type { Message, Process } from '../../kernel/api/process';

const DAY_US = 86_400_000_000;

const params = {
  zero: {
    type: 'duration',
    default: 0,
    min: 0,
    max: DAY_US,
    summary: 'The time of day at the start of the run, counted from midnight.',
  },
  tolerance: {
    type: 'duration',
    default: 10_000,
    min: 0,
    max: DAY_US,
    summary: 'The maximum difference between timestamps that two servers assign at the same moment.',
  },
} as const;
type Params = ParamValues<typeof params>;

type Messages = {
  Order: { readonly order: number };
  Confirm: { readonly stamp: string; readonly order: number };
};

type ClientState = {
  /** The timestamps received so far for each pending order, by server. */
  readonly waiting: { readonly [order: string]: { readonly [server: string]: string } };
};

const client: Process<ClientState, Params, Messages> = {
  init: () => ({ waiting: {} }),

  onInvoke(ctx, { id }) {
    for (const server of ctx.nodes('server')) ctx.send(server, 'Order', { order: id });
    ctx.set({ waiting: { ...ctx.state.waiting, [id]: {} } });
  },

  onMessage(ctx, { from, body: { order, stamp } }: Message<Messages, 'Confirm'>) {
    const { [order]: before, ...others } = ctx.state.waiting;
    if (before === undefined) return ctx.ignore('no longer waiting');
    const stamps = { ...before, [from]: stamp };
    const complete = ctx.nodes('server').every((server) => stamps[server] !== undefined);
    ctx.set({ waiting: complete ? others : { ...others, [order]: stamps } });
    if (complete) ctx.return(order, 'ok', stamps);
  },
};

interface Entry {
  /** The clock reading, formatted as a time of day. */
  readonly stamp: string;
  readonly order: number;
  /** The clock reading in microseconds. */
  readonly clockUs: number;
}
type ServerState = {
  readonly latestStamp: string;
  /** Entries, newest first. */
  readonly journal: readonly Entry[];
};

const server: Process<ServerState, Params, Messages> = {
  init: () => ({ latestStamp: '', journal: [] }),
  stable: ['latestStamp', 'journal'],

  onMessage(ctx, { from, body }) {
    const clockUs = ctx.clock('wall').readingUs;
    const entry: Entry = { stamp: timeOfDay(ctx.params.zero + clockUs), order: body.order, clockUs };
    ctx.set({ latestStamp: entry.stamp, journal: [entry, ...ctx.state.journal] });
    ctx.send(from, 'Confirm', { stamp: entry.stamp, order: entry.order });
  },
};

/** Formats a time like `23:59:59.500`. */
function timeOfDay(us: number): string {
  const msOfDay = Math.floor((((us % DAY_US) + DAY_US) % DAY_US) / 1_000);
  const pad = (n: number): string => String(Math.floor(n)).padStart(2, '0');
  const fields = [msOfDay / 3_600_000, (msOfDay / 60_000) % 60, (msOfDay / 1_000) % 60];
  return `${fields.map(pad).join(':')}.${String(msOfDay % 1_000).padStart(3, '0')}`;
}

const journalOf = (state: unknown): readonly Entry[] => (state as ServerState).journal;

const timestampsIncrease: Invariant = {
  id: 'stamps-rise',
  summary: 'The timestamps in a server’s journal never decrease.',
  failure: 'a timestamp goes backwards',
  see: 'ch8/clocks#clock-steps',
  when: 'always',
  check(view): Finding | undefined {
    for (const { id, state } of view.byRole('server')) {
      const [later, earlier] = journalOf(state);
      if (later === undefined || earlier === undefined || later.clockUs >= earlier.clockUs) continue;
      return {
        detail: `${id} stamps order ${later.order} ${later.stamp}, after order ${earlier.order} ${earlier.stamp}`,
        text: `${id} gives order ${later.order} the timestamp ${later.stamp}, although the earlier order ${earlier.order} has ${earlier.stamp}`,
        transcript: `${id} timestamps order ${later.order} ${later.stamp}, after order ${earlier.order} ${earlier.stamp}`,
        events: view.changes(id, 'journal').slice(-2),
      };
    }
    return undefined;
  },
};

interface LatestEntry extends Entry {
  readonly server: string;
  readonly event: number;
}

/** Returns the pairs of servers' latest entries that were written at the same true time. */
function simultaneousEntries(view: WorldView): [LatestEntry, LatestEntry][] {
  const latest: LatestEntry[] = [];
  for (const { id, state } of view.byRole('server')) {
    const entry = journalOf(state)[0];
    const event = view.changes(id, 'journal').at(-1);
    if (entry !== undefined && event !== undefined) latest.push({ ...entry, server: id, event });
  }
  return latest.flatMap((a, i) =>
    latest
      .slice(i + 1)
      .filter((b) => view.log.t[a.event] === view.log.t[b.event])
      .map((b): [LatestEntry, LatestEntry] => [a, b]),
  );
}

/** The latest write to a journal, and whether two servers have ever written at the same true time. */
const journalWrites: Monitor<{ last?: { readonly node: string; readonly timeUs: number }; hasCoincided: boolean }> = {
  init: () => ({ hasCoincided: false }),
  onState(state, { node, set, role, timeUs }) {
    if (role !== undefined || !('journal' in set)) return;
    state.hasCoincided ||= state.last?.timeUs === timeUs && state.last.node !== node;
    state.last = { node, timeUs };
  },
};

const serversAgree: Invariant = {
  id: 'servers-agree',
  summary: 'Timestamps that two servers assign at the same moment differ by at most the tolerance.',
  failure: 'the servers’ clocks disagree',
  see: 'ch8/clocks#leap-smearing',
  when: 'always',
  check(view): Finding | undefined {
    const skewed = simultaneousEntries(view).find(
      ([a, b]) => Math.abs(a.clockUs - b.clockUs) > (view.params as Params).tolerance,
    );
    if (skewed === undefined) return undefined;
    return {
      detail: skewed.map(({ server, stamp }) => `${server} stamps ${stamp}`).join(', ') + ' at the same moment',
      text: skewed.map(({ server, stamp }) => `${server} shows ${stamp}`).join(', ') + ' at the same moment',
      events: skewed.map(({ event }) => event),
    };
  },
  skipped(view) {
    const writers = view.byRole('server').filter(({ state }) => journalOf(state).length > 0);
    if (writers.length < 2 || view.observe(journalWrites).hasCoincided) return undefined;
    return 'no two servers assigned a timestamp at the same true time';
  },
};

/** Counts the entries whose timestamp is earlier than that of the previous entry. */
function countStepsBack(journal: readonly Entry[]): number {
  return journal.filter(({ clockUs }, i) => i + 1 < journal.length && clockUs < journal[i + 1]!.clockUs).length;
}

export const model: Model = {
  id: 'time-of-day',
  title: 'Time-of-day timestamps and leap seconds',
  chapter: 'ch8',
  source:
    'ITU-R TF.460-6, annex 1 §2.2; POSIX.1-2017, base definitions §4.16; Mills, The NTP Timescale and Leap ' +
    'Seconds; Google Public NTP, Leap Smear',
  see: 'ch8/clocks#leap-seconds',
  summary:
    'Servers timestamp orders with the time of day. They handle a leap second by repeating a second, or ' +
    'by smearing it over a day.',
  simplifications: [
    'There is no NTP daemon. The scenario applies the leap second or the smear with clock faults.',
    'A timestamp is a time of day without a date or a time zone.',
    'The clocks of two servers are compared only if both assign a timestamp at the same true time.',
  ],
  params,
  roles: {
    client: {
      summary: 'Sends each order to every server.',
      icon: 'person',
      names: ['alice', 'bob'],
      min: 1,
      max: 16,
      process: client,
    },
    server: {
      summary: 'Timestamps each order with the time of day, and stores it in a journal.',
      icon: 'server',
      names: ['shop'],
      min: 1,
      max: 16,
      process: server,
    },
  },
  messages: {
    Order: {
      noun: 'order',
      summary: 'An order that needs a timestamp.',
      from: ['client'],
      to: ['server'],
      reliable: true,
    },
    Confirm: {
      noun: 'confirmation',
      summary: 'Confirms an order, with its timestamp.',
      from: ['server'],
      to: ['client'],
      reliable: true,
    },
  },
  ifLost: 'A real client would time out and retry.',
  operations: {
    order: { summary: 'Send one order to every server.', role: 'client', args: {} },
  },
  show: {
    figures: [{ is: 'cells', title: 'Latest timestamp', role: 'server', fields: { timestamp: '{latestStamp}' } }],
    says: [
      { event: 'return', where: { status: 'ok' }, say: 'timestamp {result.shop}' },
      { event: 'return', where: { status: 'ok' }, say: '{result}' },
      { field: 'latestStamp', say: 'timestamps order {journal.0.order}' },
      // The figure shows each reading as a time of day.
      { event: 'clock', say: '' },
      { event: 'invoke', story: false },
      { sends: 'Order', say: 'Order {order}' },
      { sends: 'Confirm', say: 'Confirm {stamp}' },
    ],
    captions: [
      { event: 'return', where: { status: 'ok' }, say: 'gets the timestamp {result.shop}' },
      {
        event: 'return',
        where: { status: 'ok' },
        say: 'gets {result.stepping} from “stepping” and {result.smearing} from “smearing”',
      },
      { sends: 'Order', say: 'places order {order}' },
      { sends: 'Confirm', say: 'gives order {order} the timestamp {stamp}' },
      { field: 'latestStamp', say: '' },
    ],
  },
  invariants: [timestampsIncrease, serversAgree],
  designChoices: [
    {
      name: 'leap smearing',
      protects: ['stamps-rise'],
      effect: 'The clock runs slightly slower for a day instead of repeating a second.',
      condition: 'All machines that compare timestamps must smear in the same way. Other clock steps remain.',
      cost: 'A timestamp differs from UTC by up to half a second.',
      see: 'ch8/clocks#leap-smearing',
      scenario: 'ch8/leap-second-smeared',
    },
    {
      name: 'one leap second method on all servers',
      protects: ['servers-agree'],
      effect: 'Servers that all smear, or all step, change their clocks by the same amount.',
      condition: 'Their clocks must also be synchronized.',
      see: 'ch8/clocks#leap-smearing',
    },
  ],
  stats(view) {
    const journals = view.byRole('server').map(({ state }) => journalOf(state));
    return {
      orders: journals.reduce((sum, journal) => sum + journal.length, 0),
      stampsGoingBack: journals.reduce((sum, journal) => sum + countStepsBack(journal), 0),
    };
  },
};
