/** A transfer between two keys of etcd, with single-key requests only. A client that crashes sends no more requests. */
import type { StoreState } from '../../../src/models/ch7/transfer/state';
import { responses, stateOf } from '../experiment';
import type { Experiment } from '../experiment';
import { ETCD, startEtcd } from '../servers/etcd';
import type { Etcd } from '../servers/etcd';

const ACCOUNTS = ['checking', 'savings'] as const;

/** A write of alice: a put, or a compare-and-set if it has a version. An account's value is `BALANCE [INTENT]`. */
type Write = readonly [key: string, value: string, version?: number];

const NAIVE: readonly Write[] = [
  ['checking', '70'],
  ['savings', '80'],
];
const SAGA: readonly Write[] = [['log', JSON.stringify(NAIVE)], ...NAIVE];
const INTENTS: readonly Write[] = [
  ['record', 'pending'],
  ['checking', '100 70', 1],
  ['savings', '50 80', 1],
  ['record', 'committed', 1],
  ['checking', '70', 2],
  ['savings', '80', 2],
];

async function write(store: Etcd, writes: readonly Write[]): Promise<void> {
  for (const [key, value, version] of writes)
    await (version === undefined ? store.put(key, value) : store.compareAndSet(key, version, value));
}

/** Reads an account. Its intent counts if the transaction record is committed. */
async function read(store: Etcd, account: string): Promise<{ readonly balance: number; readonly version: number }> {
  const { value, version } = (await store.get(account))!;
  const [balance, intent] = value.split(' ').map(Number);
  const isCommitted = intent !== undefined && (await store.get('record'))!.value === 'committed';
  return { balance: isCommitted ? intent : balance!, version };
}

/** Reads both accounts. `between` runs after the first read. */
async function collect(store: Etcd, between?: () => Promise<void>): Promise<{ total: number; seen: string }> {
  const checking = await read(store, 'checking');
  await between?.();
  const savings = await read(store, 'savings');
  return { total: checking.balance + savings.balance, seen: JSON.stringify([checking, savings]) };
}

/** Repeats the reads until two consecutive rounds agree. */
async function doubleCollect(store: Etcd, between?: () => Promise<void>): Promise<number> {
  let previous = await collect(store, between);
  for (;;) {
    const current = await collect(store);
    if (current.seen === previous.seen) return current.total;
    previous = current;
  }
}

/** alice crashes after some requests. bob reads, aborts her transfer unless it is committed, and resolves her intents. */
async function cleanUpAfter(store: Etcd, requests: number): Promise<number> {
  await write(store, INTENTS.slice(0, requests));
  const { total } = await collect(store);
  await store.compareAndSet('record', 1, 'aborted');
  for (const account of ACCOUNTS) {
    const { balance, version } = await read(store, account);
    await store.compareAndSet(account, version, String(balance));
  }
  return total;
}

/** `steps` returns the total that bob reads. */
const transfer = (scenario: string, steps: (store: Etcd) => Promise<number>): Experiment => ({
  system: ETCD,
  scenario,
  model: (run) => [
    ...responses(run, 'total'),
    ...ACCOUNTS.map((account) => [account, String(stateOf<StoreState>(run, 'store')[account].value)] as const),
  ],
  async real(lab, observe) {
    const [store] = await startEtcd(lab, 1);
    await store.put('checking', '100');
    await store.put('savings', '50');
    observe('bob total', await steps(store));
    for (const account of ACCOUNTS) observe(account, (await store.get(account))!.value);
  },
});

export const TRANSFER: readonly Experiment[] = [
  transfer('transfer-naive', async (store) => {
    await write(store, NAIVE.slice(0, 1));
    const { total } = await collect(store);
    await write(store, NAIVE.slice(1));
    return total;
  }),
  transfer('transfer-crash', async (store) => {
    await write(store, NAIVE.slice(0, 1));
    return (await collect(store)).total;
  }),
  transfer('transfer-saga', async (store) => {
    await write(store, SAGA.slice(0, 2));
    const { total } = await collect(store);
    await write(store, JSON.parse((await store.get('log'))!.value) as Write[]);
    return total;
  }),
  transfer('transfer-record-only', async (store) => {
    await write(store, INTENTS.slice(0, 1));
    const { total } = await collect(store, () => write(store, INTENTS.slice(1, 4)));
    await write(store, INTENTS.slice(4));
    return total;
  }),
  transfer('transfer-intents', async (store) => {
    await write(store, INTENTS.slice(0, 1));
    return doubleCollect(store, () => write(store, INTENTS.slice(1)));
  }),
  transfer('transfer-abandoned', (store) => cleanUpAfter(store, 3)),
  transfer('transfer-finished', (store) => cleanUpAfter(store, 4)),
];
