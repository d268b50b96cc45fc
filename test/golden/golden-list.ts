/** Golden lists of known offenders. Each list is a CSV table, with a row per offender and a column per kind of defect. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { expect } from 'vitest';
import { root } from '../bundled';

/** The number of defects of one kind in one story. */
export interface Count {
  readonly id: string;
  readonly column: string;
  readonly count: number;
  /** The descriptions that a failure prints. */
  readonly defects?: readonly string[];
}

interface Measurement {
  /** All ids to which the rule applies. */
  readonly ids: readonly string[];
  /** The counts that this run measured, including the zeros. All other cells are neither compared nor changed. */
  readonly counts: readonly Count[];
}

interface Table {
  readonly columns: readonly string[];
  /** By id: the count of each column. */
  readonly rows: ReadonlyMap<string, readonly number[]>;
}

/**
 * Compares the counts with `offenders/NAME.csv`. Test files that share a list must renew it in one worker.
 * `npm run golden` runs the tests that have “golden list” in their title.
 */
export function expectGoldenList(name: string, measurement: Measurement, advice: string): void {
  const file = fileOf(name);
  if (process.env['UPDATE_GOLDEN'] === '1') lowerCounts(file, measurement);
  expectCounts(file, measurement, advice);
}

/** False if `npm run golden -- FILE PATTERN` excludes a story from the measurement. */
export function isSelected(id: string): boolean {
  return new RegExp(process.env['GOLDEN_IDS'] ?? '').test(id);
}

export function listedIds(name: string, column: string): string[] {
  const table = readTable(fileOf(name));
  return [...table.rows.keys()].filter((id) => countIn(table, id, column) > 0);
}

/** Records the counts that fell, and removes the ids that no longer exist. A count that rose keeps its listed value. */
export function lowerCounts(file: string, { ids, counts }: Measurement): void {
  const listed = readTable(file);
  const fallen = counts.filter(({ id, column, count }) => count < countIn(listed, id, column));
  const table = withCounts(listed, fallen);
  const offenders = [...new Set(ids)].filter((id) => table.rows.get(id)?.some((count) => count > 0));
  const lines = [['id', ...table.columns].join(), ...offenders.toSorted().map((id) => rowText(table, id))];
  writeFileSync(file, `${lines.join('\n')}\n`);
}

/** A count that fell also fails, because the list would otherwise let the defect return. */
export function expectCounts(file: string, { ids, counts }: Measurement, advice: string): void {
  const listed = readTable(file);
  const listedCount = ({ id, column }: Count): number => countIn(listed, id, column);
  const changeText = (each: Count): string =>
    [`${each.id}, ${each.column}: ${listedCount(each)} → ${each.count}`, ...(each.defects ?? [])].join(' ');

  const risen = counts.filter((each) => each.count > listedCount(each));
  const measured = withCounts(listed, counts);
  const rows = new Set(risen.map(({ id }) => rowText(measured, id)));
  const howToAccept = `If a defect is unavoidable, put its row into ${pathOf(file)}, and give the reason in the commit:`;
  expect(risen.map(changeText), [advice, howToAccept, ...rows, 'New defects'].join('\n')).toEqual([]);

  const fallen = counts.filter((each) => each.count < listedCount(each));
  const removedIds = [...listed.rows.keys()].filter((id) => !ids.includes(id));
  const howToRenew = `There are fewer defects. Run \`npm run golden -- ${pathOf(expect.getState().testPath!)}\``;
  expect([...fallen.map(changeText), ...removedIds], howToRenew).toEqual([]);
}

function fileOf(name: string): string {
  return join(root, 'test', 'golden', 'offenders', `${name}.csv`);
}

function pathOf(file: string): string {
  return relative(root, file).replaceAll('\\', '/');
}

function countIn({ columns, rows }: Table, id: string, column: string): number {
  if (!columns.includes(column)) throw new Error(`Add the column ${column} to the header of the golden list.`);
  return rows.get(id)?.[columns.indexOf(column)] ?? 0;
}

function withCounts({ columns, rows: listedRows }: Table, counts: readonly Count[]): Table {
  const rows = new Map(listedRows);
  for (const { id, column, count } of counts) {
    const row = rows.get(id) ?? columns.map(() => 0);
    rows.set(id, row.with(columns.indexOf(column), count));
  }
  return { columns, rows };
}

function rowText({ rows }: Table, id: string): string {
  return [id, ...rows.get(id)!.map((count) => count || '')].join();
}

function readTable(file: string): Table {
  const [header, ...lines] = readFileSync(file, 'utf8').trimEnd().split(/\r?\n/);
  const columns = header!.split(',').slice(1);
  const rows = new Map<string, number[]>();
  for (const line of lines) {
    const [id, ...cells] = line.split(',');
    const counts = columns.map((_, n) => Number(cells[n] ?? 0));
    if (!counts.every(Number.isInteger)) throw new Error(`${pathOf(file)} has a cell that is no count: ${line}`);
    rows.set(id!, counts);
  }
  return { columns, rows };
}
