/** The committed outcomes of the experiments, in one file per system. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse, stringify } from 'yaml';
import { memoize } from '../../src/base/structures/memoize';
import { root } from '../bundled';
import type { Outcome } from './experiment';
import type { System } from './system';

export interface SystemRecord {
  readonly version: string;
  /** By the name of the experiment. */
  readonly outcomes: { readonly [name: string]: Outcome };
}

const pathOf = ({ name }: System): string => join(root, 'test/real/records', `${name.toLowerCase()}.yaml`);

export const readRecord = memoize((system: System) => parse(readFileSync(pathOf(system), 'utf8')) as SystemRecord);

export function writeRecord(system: System, record: SystemRecord): void {
  const header = `# Observed on ${system.name} by \`npm run test:real -- --record\`. Do not edit.\n`;
  writeFileSync(pathOf(system), header + stringify(record, { lineWidth: 0 }));
}
