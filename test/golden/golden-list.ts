/** Golden lists of known offenders. Each list is a column of a CSV table, which has one row per offender. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { root } from '../bundled';

const IS_UPDATE = process.env['UPDATE_GOLDEN'] === '1';

/** The values by column and id. No value contains a comma. */
type Table = Map<string, Map<string, string>>;

interface Measurement {
  /** All ids to which the rule applies. */
  readonly ids: readonly string[];
  /** The ids that this run measured: `ids`, or a sample of them. */
  readonly measuredIds: readonly string[];
  readonly offenders: ReadonlyMap<string, string | number>;
}

/**
 * Compares the offenders with a column of `offenders/TABLE.csv`, or updates it. `name` is `TABLE/COLUMN`.
 * Test files run concurrently, so each needs its own table. The rows of ids outside the sample are
 * neither compared nor changed. `npm run golden` runs the tests that have “golden list” in their title.
 */
export function expectGoldenList(
  name: string,
  { ids, measuredIds, offenders }: Measurement,
  advice: string,
  updateCommand = 'npm run golden',
): void {
  const [tableName, column] = name.split(/\/(.*)/) as [string, string];
  const file = join(root, 'test', 'golden', 'offenders', `${tableName}.csv`);
  const table = readTable(file);
  const unmeasuredIds = new Set(ids.filter((id) => !measuredIds.includes(id)));
  const kept = [...(table.get(column) ?? [])].filter(([id]) => unmeasuredIds.has(id));
  const actual = new Map(kept);
  for (const [id, value] of offenders) actual.set(id, String(value));
  if (IS_UPDATE) writeTable(file, table.set(column, actual));
  expect(table.has(column), `${file} has no column ${column}: run \`${updateCommand}\` and read it`).toBe(true);
  const message = `${advice} If this change is intended, run \`${updateCommand}\` and review the diff`;
  expect(Object.fromEntries(actual), message).toEqual(Object.fromEntries(table.get(column)!));
}

function readTable(file: string): Table {
  const lines = existsSync(file) ? readFileSync(file, 'utf8').trimEnd().split(/\r?\n/) : [];
  const [header = [], ...rows] = lines.map((line) => line.split(','));
  const columnAt = (n: number): Map<string, string> =>
    new Map(rows.filter((row) => row[n]).map((row) => [row[0]!, row[n]!]));
  return new Map(header.slice(1).map((column, n) => [column, columnAt(n + 1)]));
}

function writeTable(file: string, table: Table): void {
  const columns = [...table.keys()].toSorted();
  const ids = new Set([...table.values()].flatMap((values) => [...values.keys()]));
  const rows = [...ids].toSorted().map((id) => [id, ...columns.map((column) => table.get(column)!.get(id) ?? '')]);
  writeFileSync(file, [['id', ...columns], ...rows].map((row) => `${row.join(',')}\n`).join(''));
}
