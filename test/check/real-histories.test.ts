// @module-tag slow
/** Checks histories of real systems against the published verdicts of Knossos, Jepsen and Porcupine. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { check } from '../../src/check/check';
import { historyOf } from '../../src/check/history';
import { open } from '../formats/drawn';
import { publicData } from '../public-data';
import { ednLines, logLines, operations } from './jepsen-lines';

interface KnownVerdict {
  readonly verdict: string;
  readonly specification: 'cas-register' | 'lock' | 'kv';
  readonly initial?: number | string;
  readonly firstBadIndex?: number;
}

const CASES = JSON.parse(readFileSync(new URL('real-histories.json', import.meta.url), 'utf8')) as {
  [file: string]: KnownVerdict;
};

for (const [file, { verdict, specification, initial = null, firstBadIndex }] of Object.entries(CASES)) {
  const path = publicData(file);
  if (path === undefined) continue;
  it(`${file}: ${verdict}`, () => {
    const text = readFileSync(path, 'utf8');
    const lines = file.endsWith('.log') ? logLines(text) : ednLines(text);
    // The .edn verdicts come from Knossos, which treats a read of nil as unconstrained.
    const history = operations(lines).filter(
      ({ f, status, result }) => !(file.endsWith('.edn') && f === 'read' && status === 'ok' && result === null),
    );
    expect(history.length).toBeGreaterThan(0);
    const result = check(history, { specification, maxStates: 1_000_000, initial });
    expect(result.verdict).toBe(verdict);
    if (firstBadIndex !== undefined && result.verdict === 'not-linearizable')
      expect(result.unplaced.returned).toBe(firstBadIndex);
  });
}

/** A compare-and-set times out. One read then returns its value, so a later read must return it too. */
const registerLog = (lastRead: number): string =>
  [
    '0 :invoke :write 1',
    '0 :ok :write 1',
    '1 :invoke :cas [1 2]',
    '1 :info :cas :timed-out',
    '2 :invoke :read nil',
    '2 :ok :read 2',
    '0 :invoke :read nil',
    `0 :ok :read ${lastRead}`,
  ]
    .map((line) => `INFO  jepsen.util - ${line.replaceAll(' :', '\t:')}\n`)
    .join('');

/** Two appends overlap, so a later read has both, in either order. */
const storeHistory = (lastRead: string): string =>
  [
    [0, 'invoke', 'append', '"x"'],
    [1, 'invoke', 'append', '"y"'],
    [0, 'ok', 'append', '"x"'],
    [1, 'ok', 'append', '"y"'],
    [0, 'invoke', 'get', 'nil'],
    [0, 'ok', 'get', `"${lastRead}"`],
  ]
    .map(([process, type, f, value]) => `{:process ${process}, :type :${type}, :f :${f}, :key "k", :value ${value}}\n`)
    .join('');

it.each([
  ['cas-register', 'linearizable', null, registerLog(2)],
  ['cas-register', 'not-linearizable', null, registerLog(1)],
  ['kv', 'linearizable', '', storeHistory('yx')],
  ['kv', 'not-linearizable', '', storeHistory('y')],
] as const)('reads our own history of a %s, which is %s', (specification, verdict, initial, text) => {
  expect(check(historyOf(open(text).trace), { specification, initial, maxStates: 1000 }).verdict).toBe(verdict);
});
