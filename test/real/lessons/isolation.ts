/** The isolation levels: each read, wait and abort of the lessons, and of several hundred generated schedules. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { OperationView } from '../../../src/kernel/api/model';
import type { WorldSpec } from '../../../src/kernel/api/spec';
import { initialRows } from '../../../src/models/ch7/isolation/state';
import type { DatabaseState, Params } from '../../../src/models/ch7/isolation/state';
import { root } from '../../bundled';
import { withParams } from '../../models/bundled-world';
import { runToEnd } from '../../models/run';
import type { Run } from '../../models/run';
import { responseOf, responses } from '../experiment';
import type { Experiment, Observation } from '../experiment';
import type { Lab } from '../lab/lab';
import { LOCKING, POSTGRES, startPostgres } from '../servers/postgres';
import { SQLITE, createSqlite } from '../servers/sqlite';
import { openSessions, sortedRows } from './isolation-schedule';
import type { Schedule, Step, StepResult } from './isolation-schedule';

/** The response time of a statement that does not wait, in the lessons. */
const ROUND_TRIP_US = 20_000;
/** The interval between the steps of a generated schedule. */
const STEP_US = 10_000;

const DIFFERENCES = {
  aborts: 'PostgreSQL aborts earlier and more often',
  locks: 'PostgreSQL locks them one by one',
  versions: 'a concurrently deleted row and the transaction’s own insert of the same key',
};

interface GeneratedSchedule extends Schedule {
  readonly id: string;
  /** Set if a simplification of the model may affect the result. */
  readonly inexact?: keyof typeof DIFFERENCES;
}

const GENERATED = readFileSync(join(root, 'test/fixtures/protocols/isolation/schedules.jsonl'), 'utf8')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line) as GeneratedSchedule);

async function start(lab: Lab, steps: readonly Step[]): ReturnType<typeof openSessions> {
  const server = await startPostgres(lab, 'db', { settings: { fsync: 'off' } });
  const clients = steps.map(({ client }) => client);
  return openSessions(server, clients);
}

function scheduleOf({ params }: WorldSpec, steps: readonly Step[]): Schedule {
  return { level: params['level'] as string, rows: Object.fromEntries(initialRows(params as Params)), steps };
}

function rowsOrStatus(operation: OperationView): string {
  return sortedRows(responseOf(operation).split(/, | and /));
}

function finalRows({ view }: Run): string {
  const { rows } = view.byRole('database')[0]!.state as DatabaseState;
  return sortedRows(Object.entries(rows).map((row) => row.join(' ')));
}

/** Sends the scenario's own statements, in their order. */
const statements = (scenario: string, condition?: string): Experiment => ({
  system: POSTGRES,
  scenario,
  condition,
  model: (run) => [
    ...run.view.operations.map((operation): Observation => {
      const waits = operation.returnedUs! - operation.invokedUs > ROUND_TRIP_US;
      return [`${operation.client} ${operation.name}`, rowsOrStatus(operation) + (waits ? ' after a wait' : '')];
    }),
    ['rows', finalRows(run)],
  ],
  async real(lab, observe, world) {
    const steps = world.workload.toSorted((one, other) => one.atUs - other.atUs);
    const { results, end } = await (await start(lab, steps))(scheduleOf(world, steps));
    for (const [k, { response, returns }] of results.entries())
      observe(`${steps[k]!.client} ${steps[k]!.op}`, response + (returns > k ? ' after a wait' : ''));
    observe('rows', end);
  },
});

/** alice adds up four accounts. bob transfers 30 from the first to the last after her first read. */
const REPORT: readonly Step[] = [
  { client: 'alice', op: 'read', args: { where: 'anna' } },
  { client: 'bob', op: 'update', args: { where: 'anna', to: '-30' } },
  { client: 'bob', op: 'update', args: { where: 'dora', to: '+30' } },
  { client: 'bob', op: 'commit' },
  ...['ben', 'carla', 'dora'].map((where) => ({ client: 'alice', op: 'read', args: { where } })),
  { client: 'alice', op: 'commit' },
];

const report = (scenario: string, condition?: string): Experiment => ({
  system: POSTGRES,
  scenario,
  condition,
  model(run) {
    const { invokedUs, returnedUs } = run.view.operations.find(({ name }) => name === 'update')!;
    return [...responses(run, 'report'), ['bob waits', returnedUs! > invokedUs], ['rows', finalRows(run)]];
  },
  async real(lab, observe, world) {
    const { results, end } = await (await start(lab, REPORT))(scheduleOf(world, REPORT));
    const balances = results.filter((_, k) => REPORT[k]!.op === 'read').map(({ response }) => Number(response));
    observe(
      'alice report',
      balances.reduce((sum, balance) => sum + balance),
    );
    observe('bob waits', results[1]!.returns > 1);
    observe('rows', end);
  },
});

/** PostgreSQL has no dirty reads. SQLite has them between connections that share a cache. */
const dirtyRead: Experiment = {
  system: SQLITE,
  scenario: 'isolation-dirty-read',
  condition: 'with a shared cache and read_uncommitted',
  model: (run) => responses(run, 'read'),
  async real(lab, observe) {
    const database = await createSqlite(lab, 'create table t (price); insert into t values (10)');
    const shell = database.connect();
    const on = (connection: number) => async (sql: string) => (await shell.send(`.connection ${connection}\n${sql}`))!;
    const [alice, bob] = [on(1), on(2)];
    for (const client of [alice, bob]) await client(`.open file:${database.file}?cache=shared`);
    await alice('begin; update t set price = 101;');
    observe('bob read', await bob('pragma read_uncommitted = true; begin; select price from t;'));
    await alice('rollback;');
    observe('bob read', await bob('select price from t;'));
  },
};

function scheduleText(results: readonly StepResult[], end: string): string {
  const steps = results.map(({ response, returns }, k) =>
    returns > k ? `${response} after step ${returns}` : response,
  );
  return `${steps.join('; ')} → ${end}`;
}

function simulate(world: WorldSpec, { level, rows, steps }: Schedule): string {
  const pairs = Object.entries(rows).map((pair) => pair.join('='));
  const run = runToEnd(
    {
      ...withParams(world, { level, rows: pairs.join(', ') }),
      nodes: [...world.nodes, { id: 'carol', role: 'session' }],
      network: { ...world.network, latency: { kind: 'constant', us: 1_000 } },
      workload: steps.map(({ client, op, args = {} }, k) => ({ atUs: k * STEP_US, client, op, args })),
    },
    { freeze: false },
  );
  const results = run.view.operations.map((operation) => ({
    response: rowsOrStatus(operation),
    returns: Math.floor(operation.returnedUs! / STEP_US),
  }));
  return scheduleText(results, finalRows(run));
}

function generated(variant: string, isIncluded: (schedule: GeneratedSchedule) => boolean): Experiment {
  const schedules = GENERATED.filter(isIncluded);
  const steps = schedules.flatMap((schedule) => schedule.steps);
  return {
    system: POSTGRES,
    scenario: 'isolation-lost-update',
    variant,
    model: (_, world) => schedules.map((schedule) => [schedule.id, simulate(world, schedule)]),
    async real(lab, observe) {
      const run = await start(lab, steps);
      for (const schedule of schedules) {
        const { results, end } = await run(schedule);
        observe(schedule.id, scheduleText(results, end));
      }
    },
  };
}

export const ISOLATION: readonly Experiment[] = [
  dirtyRead,
  statements('isolation-dirty-read-prevented'),
  statements('isolation-dirty-write', 'with one transaction per statement'),
  statements('isolation-dirty-write-prevented'),
  ...['read-skew', 'lost-update', 'phantom', 'write-skew'].flatMap((anomaly) => [
    statements(`isolation-${anomaly}`),
    statements(`isolation-${anomaly}-prevented`),
  ]),
  statements('isolation-write-skew-locks', LOCKING),
  report('report-skewed'),
  report('report-snapshot'),
  report('report-blocks-writer', LOCKING),
  ...['read-committed', 'snapshot', 'ssi'].map((level) =>
    generated(`generated schedules at ${level}`, (each) => each.inexact === undefined && each.level === level),
  ),
  ...Object.entries(DIFFERENCES).map(([kind, statedDifference]) => ({
    ...generated(`generated schedules with other ${kind}`, ({ inexact }) => inexact === kind),
    statedDifference,
  })),
];
