/** What readers see of the records: the line in each scenario's summary, and the table in the docs. */
import { isDeepStrictEqual } from 'node:util';
import { setupHash } from '../../src/scenario/same-outcome';
import { modelOutcome, nameOf, worldOf } from './experiment';
import type { Experiment } from './experiment';
import { EXPERIMENTS, SYSTEMS } from './lessons/all';
import { readRecord } from './records';
import type { System } from './system';

/** Returns the experiments on unchanged scenarios whose recorded outcome is that of the model. */
export function checkedLessons(): Experiment[] {
  return EXPERIMENTS.filter(
    (each) =>
      each.variant === undefined &&
      isDeepStrictEqual(readRecord(each.system).outcomes[nameOf(each)], modelOutcome(each)),
  );
}

function groupBy(
  experiments: readonly Experiment[],
  keyOf: (experiment: Experiment) => string,
): [string, Experiment[]][] {
  const keys = new Set(experiments.map(keyOf));
  return [...keys].map((key) => [key, experiments.filter((each) => keyOf(each) === key)]);
}

/** Example: `PostgreSQL 15`. */
function releaseOf(system: System): string {
  return `${system.name} ${readRecord(system).version.split('.').slice(0, system.releaseParts).join('.')}`;
}

function lineOf(experiments: readonly Experiment[]): string {
  const parts = groupBy(experiments, ({ condition = '' }) => condition).map(([condition, group]) => {
    const systems = group.map(({ system }) => releaseOf(system)).join(' and ');
    return condition === '' ? systems : `${systems}, ${condition}`;
  });
  return `Same outcome on ${parts.join(', and on ')}.`;
}

/** Returns the text of src/scenario/checked-lessons.json. */
export function summaryLines(lessons: readonly Experiment[]): string {
  const entries = groupBy(lessons, ({ scenario }) => scenario).map(([id, experiments]) => [
    id,
    { setup: setupHash(worldOf(id)), line: lineOf(experiments) },
  ]);
  return `${JSON.stringify(Object.fromEntries(entries), undefined, 2)}\n`;
}

export const TABLE_HEAD = '| system | scenarios with the same outcome |\n| --- | --- |\n';

/** Returns the table of docs/protocols.md, with one row per system and condition. */
export function docsTable(lessons: readonly Experiment[]): string {
  const rows = SYSTEMS.toSorted((one, other) => one.name.localeCompare(other.name, 'en')).flatMap((system) => {
    const ofSystem = lessons.filter((each) => each.system === system);
    const groups = groupBy(ofSystem, ({ condition }) => (condition === undefined ? '' : `, ${condition}`));
    return groups
      .sort(([one], [other]) => one.length - other.length)
      .map(([condition, group]) => {
        const ids = group.map(({ scenario }) => `\`${scenario}\``).join(', ');
        return `| ${system.name} ${readRecord(system).version}${condition} | ${ids} |\n`;
      });
  });
  return TABLE_HEAD + rows.join('');
}
