/** Invariants of reads: they are not stale, and they are snapshots. Each value must be written only once for a key. */
import type { Finding, Invariant, Monitor, OperationView, WorldView } from '../../../kernel/api/model';
import { findLastPosition } from '../../parts/log';
import { parsePairs } from '../../parts/pairs';
import type { ClientOperation } from './client';
import type { Timestamp, Values } from './messages';
import type { Intent, NodeState } from './state';

const nodeStates = (view: WorldView): NodeState[] => view.byRole('node').map(({ state }) => state as NodeState);

function commitTimestampOf(view: WorldView, { gateway, tx }: Intent): Timestamp | undefined {
  return (view.byRole('node').find(({ id }) => id === gateway)!.state as NodeState).committedUs[tx];
}

/** Returns the timestamps of all versions of a key, including a committed intent. */
function timestampsOf(view: WorldView, key: string): readonly Timestamp[] {
  return nodeStates(view).flatMap(({ versions, intents }) => {
    const timestamps = (versions[key] ?? []).map(({ atUs }) => atUs);
    const committedUs = intents[key] && commitTimestampOf(view, intents[key]);
    return committedUs === undefined ? timestamps : [...timestamps, committedUs];
  });
}

/** Returns the timestamp at which a value was committed, or -1 if it never was. */
function timestampOfValue(view: WorldView, key: string, value: string | null): Timestamp {
  for (const { intents, versions } of nodeStates(view).reverse()) {
    const intent = intents[key];
    const committedUs = intent?.value === value ? commitTimestampOf(view, intent) : undefined;
    if (committedUs !== undefined) return committedUs;
    const history = versions[key] ?? [];
    const position = findLastPosition(history, (version) => version.value === value);
    if (position > 0) return history[position - 1]!.atUs;
  }
  return -1;
}

/** Returns the values that an operation wrote, if it returned ok. */
function acknowledgedValues(operation: OperationView): readonly (readonly [key: string, value: string])[] {
  if (operation.status !== 'ok') return [];
  const { name, args } = operation as OperationView & ClientOperation;
  if (name === 'write') return [[args.key, args.value]];
  return name === 'write-together' ? [...parsePairs(args.values)] : [];
}

/** The last successful read, together with all that returned at the same time. */
const latestReads: Monitor<{ reads: readonly OperationView[] }> = {
  init: () => ({ reads: [] }),
  onReturn(state, { operation }) {
    if (operation.name === 'read' && operation.status === 'ok')
      state.reads = [...state.reads.filter(({ returnedUs }) => returnedUs === operation.returnedUs), operation];
  },
};

/** Builds a check that tests each successful read at the time when it returns. */
function checkReads(
  check: (view: WorldView, read: OperationView, values: Values) => Finding | undefined,
): Invariant['check'] {
  return (view) => {
    for (const read of view.observe(latestReads).reads) {
      if (read.returnedUs !== view.nowUs) continue;
      const finding = check(view, read, read.result as Values);
      if (finding !== undefined) return finding;
    }
    return undefined;
  };
}

interface AcknowledgedWrite {
  readonly returnedUs: number;
  /** Highest timestamp of this write and all writes of the key that returned before it. */
  readonly maxTimestamp: Timestamp;
}

const writesByKey: Monitor<Map<string, AcknowledgedWrite[]>> = {
  init: () => new Map(),
  onReturn(byKey, { operation }, view) {
    for (const [key, value] of acknowledgedValues(operation)) {
      const writes = byKey.get(key) ?? [];
      const maxTimestamp = Math.max(timestampOfValue(view, key, value), writes.at(-1)?.maxTimestamp ?? -1);
      writes.push({ returnedUs: operation.returnedUs!, maxTimestamp });
      byKey.set(key, writes);
    }
  },
};

function isStale(view: WorldView, read: OperationView, key: string, value: string | null): boolean {
  const writes = view.observe(writesByKey).get(key) ?? [];
  const position = findLastPosition(writes, ({ returnedUs }) => returnedUs <= read.invokedUs);
  return position > 0 && writes[position - 1]!.maxTimestamp > timestampOfValue(view, key, value);
}

/** The checks identify a write by its value, so they do not cover a run that writes the same value to a key twice. */
function repeatedValue(view: WorldView): string | undefined {
  const written = new Set<string>();
  for (const [key, value] of view.operations.flatMap((operation) => acknowledgedValues(operation))) {
    const pair = JSON.stringify([key, value]);
    if (written.has(pair)) return `“${value}” was written to ${key} more than once`;
    written.add(pair);
  }
  return undefined;
}

const noStaleRead: Invariant = {
  id: 'no-stale-read',
  summary: 'A read sees every write that was acknowledged before the read began.',
  held: 'no read is stale',
  failure: 'stale read',
  see: 'ch7/distributed-sql#clock-skew-and-stale-reads',
  when: 'always',
  check: checkReads((view, read, values) => {
    // The search below scans all operations, so it runs only for a read that is known to be stale.
    if (!Object.entries(values).some(([key, value]) => isStale(view, read, key, value))) return undefined;
    const isNewerThanRead = (key: string, value: string): boolean =>
      Object.hasOwn(values, key) && timestampOfValue(view, key, value) > timestampOfValue(view, key, values[key]!);
    for (const write of view.operations) {
      for (const [key, value] of acknowledgedValues(write)) {
        if (write.returnedUs! <= read.invokedUs && isNewerThanRead(key, value))
          return {
            detail: `${read.client} misses “${value}”, which was there before`,
            text: `${read.client} misses “${value}”, an earlier write`,
            events: [write.invoke, read.invoke],
          };
      }
    }
    return undefined;
  }),
  skipped: repeatedValue,
};

/** Each value is valid from its own timestamp until the next version. These intervals must intersect. */
const readsAreSnapshots: Invariant = {
  id: 'one-moment',
  summary: 'All values that a read returns were current at the same timestamp.',
  failure: 'a read mixes values from different times',
  see: 'ch7/distributed-sql#write-intents',
  when: 'always',
  check: checkReads((view, read, values) => {
    let [from, until] = [-1, Infinity];
    for (const [key, value] of Object.entries(values)) {
      const atUs = timestampOfValue(view, key, value);
      from = Math.max(from, atUs);
      until = Math.min(until, timestampsOf(view, key).find((timestamp) => timestamp > atUs) ?? Infinity);
    }
    if (from < until) return undefined;
    return {
      detail: `${read.client} reads values that were never there together`,
      text: `${read.client} reads values that never existed at the same time`,
      events: [read.invoke],
    };
  }),
  skipped: repeatedValue,
};

export const invariants: readonly Invariant[] = [noStaleRead, readsAreSnapshots];
