/** Benchmarks the linearizability checker on those of Porcupine's test histories that are available. */
import { readFileSync, readdirSync } from 'node:fs';
import { publicData } from '../public-data';
import { check } from '../../src/check/check';
import type { CheckOptions } from '../../src/check/check';
import { historyOf } from '../../src/check/history';
import type { History } from '../../src/check/history';
import { open } from '../formats/drawn';
import { median } from './figure';
import type { Figure } from './figure';

const RUNS = 7;
const MAX_STATES = 3_000_000;

export function bench(): Promise<Figure[]> {
  const folder = publicData('linearizability/porcupine-etcd');
  if (folder === undefined) {
    process.stderr.write('check: skipped, because FAULTLINE_TEST_DATA does not have the histories of Porcupine.\n');
    return Promise.resolve([]);
  }
  const etcd = readdirSync(folder)
    .filter((name) => name.endsWith('.log'))
    .map((name) => read(`porcupine-etcd/${name}`));
  const store = (name: string): History[] => [read(`porcupine-kv/${name}.txt`)];
  const register: CheckOptions = { specification: 'cas-register', maxStates: MAX_STATES };
  const kv: CheckOptions = { specification: 'kv', maxStates: MAX_STATES, initial: '' };
  const keyValue = ['c10-bad', 'c50-ok', 'c50-bad'].filter((name) =>
    publicData(`linearizability/porcupine-kv/${name}.txt`),
  );
  return Promise.resolve([
    measure(`${etcd.length} logs of etcd`, etcd, { ...register, verdictOnly: true }),
    ...keyValue.flatMap((name) => [
      measure(`${name}, the verdict`, store(name), { ...kv, verdictOnly: true }),
      ...(name.endsWith('bad') ? [measure(`${name}, with what has no place`, store(name), kv)] : []),
    ]),
  ]);
}

/** Reads a history with the product's reader. As in Porcupine, a failed compare-and-set counts as a response. */
function read(name: string): History {
  return historyOf(open(readFileSync(publicData(`linearizability/${name}`)!)).trace);
}

function measure(name: string, histories: readonly History[], options: CheckOptions): Figure {
  const times = Array.from({ length: RUNS }, () => {
    const start = process.cpuUsage();
    for (const history of histories)
      if (check(history, options).verdict === 'undecided') throw new Error(`${name} stays undecided`);
    const { user, system } = process.cpuUsage(start);
    return (user + system) / 1_000;
  });
  return { name: `check ${name}`, value: Math.round(median(times) * 10) / 10, unit: 'ms' };
}
