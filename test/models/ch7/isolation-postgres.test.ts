/** Compares the model with schedules that were run on PostgreSQL 15.18, in a table with a primary key and a value. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { model } from '../../../src/models/ch7/isolation/model';
import type { DatabaseState } from '../../../src/models/ch7/isolation/state';
import { root } from '../../bundled';
import { bundledWorld, withParams } from '../bundled-world';
import { runToEnd } from '../run';

interface Schedule {
  readonly id: string;
  readonly level: string;
  /** False if PostgreSQL's row-by-row locking or its earlier serialization failures may affect the result. */
  readonly exact: boolean;
  readonly rows: { readonly [row: string]: string };
  readonly steps: readonly {
    readonly by: string;
    readonly op: string;
    readonly args?: { readonly [name: string]: string };
    readonly status: string;
    readonly result?: string;
    /** Index of the step after which the response arrived. */
    readonly returns: number;
  }[];
  readonly end: { readonly [row: string]: string };
}

const STEP_US = 10_000;
const schedules = readFileSync(join(root, 'test/fixtures/protocols/isolation/postgres.jsonl'), 'utf8')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line) as Schedule)
  .filter(({ exact }) => exact);

const sortedRows = (result: unknown): readonly string[] =>
  String(result)
    .split(/, | and /)
    .sort();

test.each(['read-committed', 'snapshot', 'ssi'])('%s: every read, wait and abort agrees with PostgreSQL', (level) => {
  const world = bundledWorld('isolation-lost-update', model);
  const ofLevel = schedules.filter((schedule) => schedule.level === level);
  expect(ofLevel.length).toBeGreaterThan(100);
  for (const { id, rows, steps, end } of ofLevel) {
    const { view } = runToEnd(
      {
        ...withParams(world, {
          level,
          rows: Object.entries(rows)
            .map((pair) => pair.join('='))
            .join(', '),
        }),
        nodes: [...world.nodes, { id: 'carol', role: 'session' }],
        network: { ...world.network, latency: { kind: 'constant', us: 1_000 } },
        workload: steps.map(({ by, op, args = {} }, n) => ({ atUs: n * STEP_US, client: by, op, args })),
      },
      { freeze: false },
    );
    expect({
      id,
      steps: view.operations.map(({ name, status, result, returnedUs }) => ({
        status,
        returns: Math.floor(returnedUs! / STEP_US),
        rows: name === 'read' && status === 'ok' ? sortedRows(result) : undefined,
      })),
      end: (view.byRole('database')[0]!.state as DatabaseState).rows,
    }).toEqual({
      id,
      steps: steps.map(({ status, returns, result }) => ({
        status,
        returns,
        rows: result === undefined ? undefined : sortedRows(result),
      })),
      end,
    });
  }
});
