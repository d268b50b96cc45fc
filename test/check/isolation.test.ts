/** Tests isolation anomalies on examples from Elle and from Adya's definitions. */
import { readFileSync } from 'node:fs';
import { describe, expect, it, test } from 'vitest';
import { publicData } from '../public-data';
import { checkIsolation } from '../../src/check/isolation/isolation';
import type { IsolationResult } from '../../src/check/isolation/isolation';
import type { TransactionModel } from '../../src/check/isolation/dependencies';
import type { History } from '../../src/check/history';
import type { Plain } from '../../src/base/plain';

/**
 * Checks transactions that run sequentially. Each is written as unquoted JSON that includes its read results; a leading
 * `!` marks a failed transaction.
 */
function checkTransactions(model: TransactionModel, ...transactions: readonly string[]): IsolationResult {
  const history: History = transactions.map((text, i) => {
    const result = JSON.parse(
      text
        .replace(/^!/, '')
        .replace(/([a-z]+)/g, '"$1"')
        .replaceAll('"null"', 'null'),
    ) as readonly Plain[];
    return {
      client: `c${i}`,
      f: 'txn',
      value: result,
      result,
      status: text.startsWith('!') ? 'fail' : 'ok',
      invoke: 2 * i,
      returned: 2 * i + 1,
    };
  });
  return checkIsolation(history, model);
}
const idsOf = ({ anomalies }: IsolationResult): readonly string[] => anomalies.map(({ id }) => id);

describe('list-append', () => {
  test('finds the three-transaction G-single cycle from the Elle paper', () => {
    const result = checkTransactions(
      'list-append',
      '[[append,253,1],[append,253,3],[append,253,4],[append,255,2],[append,255,3],[append,255,4],[append,255,5],[append,256,1],[append,256,2]]',
      '[[append,255,8],[r,253,[1,3,4]]]',
      '[[append,256,4],[r,255,[2,3,4,5,8]],[r,256,[1,2,4]],[r,253,[1,3,4]]]',
      '[[append,250,10],[r,253,[1,3,4]],[r,255,[2,3,4,5]],[append,256,3]]',
    );
    expect(result.keeps).toBe('read-committed');
    expect(result.anomalies[0]).toMatchObject({ id: 'G-single', level: 'snapshot' });
    expect(result.anomalies[0]!.steps).toHaveLength(3);
    expect(result.anomalies[0]!.steps[0]!.why).toBe('rw 255: read before 8 was there');
  });

  it.each([
    ['write skew', ['[[r,x,[]],[append,y,1]]', '[[r,y,[]],[append,x,1]]'], ['G2'], 'snapshot'],
    [
      'intermediate read',
      ['[[append,x,1],[append,x,2]]', '[[r,x,[1]]]', '[[r,x,[1,2]]]'],
      ['G1b', 'G-single'],
      'read-uncommitted',
    ],
    ['aborted read', ['![[append,x,1]]', '[[r,x,[1]]]'], ['G1a'], 'read-uncommitted'],
    [
      'write cycle',
      ['[[append,x,1],[append,y,1]]', '[[append,x,2],[append,y,2]]', '[[r,x,[1,2]],[r,y,[2,1]]]'],
      ['G0'],
      undefined,
    ],
    [
      'incompatible version orders',
      ['[[append,x,1]]', '[[append,x,2]]', '[[r,x,[1,2]]]', '[[r,x,[2]]]'],
      ['incompatible-order'],
      undefined,
    ],
    ['serial execution', ['[[append,x,1]]', '[[r,x,[1]],[append,x,2]]', '[[r,x,[1,2]]]'], [], 'serializable'],
  ] as const)('%s', (_what, transactions, anomalies, keeps) => {
    const result = checkTransactions('list-append', ...transactions);
    expect(idsOf(result).filter((id) => (anomalies as readonly string[]).includes(id))).toEqual(anomalies);
    if (anomalies.length === 0) expect(result.anomalies).toEqual([]);
    expect(result.keeps).toBe(keeps);
  });
});

describe('rw-register', () => {
  test('detects a lost update when two transactions overwrite the same version', () => {
    expect(checkTransactions('rw-register', '[[w,x,1]]', '[[r,x,1],[w,x,2]]', '[[r,x,1],[w,x,3]]')).toMatchObject({
      keeps: 'read-committed',
      anomalies: [{ id: 'lost-update' }, { id: 'G2' }],
    });
    expect(checkTransactions('rw-register', '[[w,x,1]]', '[[r,x,1],[w,x,2]]', '[[r,x,2],[w,x,3]]')).toMatchObject({
      keeps: 'serializable',
    });
  });
});

const ELLE_HISTORY = publicData('linearizability/elle/si-without-g-single.edn');
if (ELLE_HISTORY !== undefined)
  test('reports only G2 for a history that is snapshot-isolated but not serializable', () => {
    const text = readFileSync(ELLE_HISTORY, 'utf8');
    const lines = [...text.matchAll(/:type :ok.*:value (\[.*\])\}/g)].map(([, value]) =>
      value!
        .replaceAll(':', '')
        .replaceAll('nil', '[]')
        .replace(/(?<=[\w\]]) (?=[\w[])/g, ','),
    );
    expect(lines.length).toBe(4);
    expect(idsOf(checkTransactions('list-append', ...lines))).toEqual(['G2']);
  });
