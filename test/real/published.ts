/** What readers see of the records: the line in each scenario's summary, the table in the docs, and the counts. */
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

/** Returns the words that follow the name of the system: “, with the experiment’s own retry”. */
function qualifierOf({ supplies, condition }: Experiment): string {
  const parts = [supplies && `with the experiment’s own ${supplies}`, condition].filter(Boolean);
  return parts.length === 0 ? '' : `, ${parts.join(' and ')}`;
}

function lineOf(experiments: readonly Experiment[]): string {
  const parts = groupBy(experiments, qualifierOf).map(
    ([qualifier, group]) => group.map(({ system }) => releaseOf(system)).join(' and ') + qualifier,
  );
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

/** Returns the table of docs/performance.md, with one row per system and condition. */
export function docsTable(lessons: readonly Experiment[]): string {
  const rows = SYSTEMS.toSorted((one, other) => one.name.localeCompare(other.name, 'en')).flatMap((system) => {
    const ofSystem = lessons.filter((each) => each.system === system);
    const groups = groupBy(ofSystem, qualifierOf);
    return groups
      .sort(([one], [other]) => one.length - other.length)
      .map(([condition, group]) => {
        const ids = group.map(({ scenario }) => `\`${scenario}\``).join(', ');
        return `| ${system.name} ${readRecord(system).version}${condition} | ${ids} |\n`;
      });
  });
  return TABLE_HEAD + rows.join('');
}

/** Counts the scenarios by the source of their outcome. A scenario can have experiments on several systems. */
export function lessonCounts(lessons: readonly Experiment[]): Record<'all' | 'bySystem' | 'withOwnCode', number> {
  const count = (experiments: readonly Experiment[]): number =>
    new Set(experiments.map(({ scenario }) => scenario)).size;
  const [all, withOwnCode] = [count(lessons), count(lessons.filter(({ supplies }) => supplies !== undefined))];
  return { all, bySystem: all - withOwnCode, withOwnCode };
}
