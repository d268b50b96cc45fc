/** SQLite's locks, its recovery and its checkpoints, with one sqlite3 process per client. */
import { existsSync, readFileSync } from 'node:fs';
import type { DatabaseState } from '../../../src/models/ch7/sqlite/state';
import { eventsOf, withParams } from '../../models/bundled-world';
import { runToEnd } from '../../models/run';
import type { Run } from '../../models/run';
import { responseOf, responses, stateOf } from '../experiment';
import type { Experiment, Observation } from '../experiment';
import type { Lab } from '../lab/lab';
import { EMULATED, STRACE, recordDisk } from '../lab/power-failure';
import type { Shell } from '../lab/shell';
import { SQLITE, createSqlite } from '../servers/sqlite';
import type { Sqlite } from '../servers/sqlite';

type JournalMode = 'delete' | 'wal';

const READ = 'select value from t;';
const update = (value: string): string => `update t set value = '${value}';`;
const updateAndRead = (run: Run): Observation[] => responses(run, 'update', 'read');

function create(lab: Lab, mode: JournalMode): Promise<Sqlite> {
  return createSqlite(lab, `pragma journal_mode = ${mode}; create table t (value); insert into t values ('coffee')`);
}

/** Returns the output, `ok` if there is none, or `unknown` if the process exits first. */
async function request(client: Shell, statements: string): Promise<string> {
  return ((await client.send(statements)) ?? 'unknown') || 'ok';
}

/** Compares the order of the responses. A client that finds the database locked retries, as a busy handler does. */
const duringLongRead = (scenario: string, mode: JournalMode): Experiment => ({
  system: SQLITE,
  scenario,
  model: ({ view }) =>
    view.operations
      .toSorted((one, other) => one.returnedUs! - other.returnedUs!)
      .map((operation) => [`${operation.client} ${operation.name}`, responseOf(operation)]),
  async real(lab, observe) {
    const database = await create(lab, mode);
    const [anna, bob, carol] = [database.connect(), database.connect(), database.connect()];
    const retries: (() => Promise<void>)[] = [];
    async function attempt(subject: string, client: Shell, statements: string): Promise<void> {
      const response = await request(client, statements);
      if (response.includes('database is locked')) retries.push(() => attempt(subject, client, statements));
      else observe(subject, response);
    }
    await bob.send(`begin; ${READ}`);
    await anna.send(`begin; ${update('tea')}`);
    await attempt('anna update', anna, 'commit;');
    await attempt('carol read', carol, READ);
    await attempt('bob read', bob, `${READ} commit;`);
    for (const retry of retries.splice(0)) await retry();
  },
});

const journalOfWaitingWriter: Experiment = {
  system: SQLITE,
  scenario: 'sqlite-journal-blocks',
  variant: 'journal of the waiting writer',
  statedDifference: 'SQLite takes the lock first',
  model(run) {
    const waitsFromUs = eventsOf(run, 'state').find(({ set }) => set['lock'] === 'pending')!.t;
    return [['journal is synced', eventsOf(run, 'disk').some(({ op, t }) => op === 'sync' && t <= waitsFromUs)]];
  },
  async real(lab, observe) {
    const database = await create(lab, 'delete');
    await database.connect().send(`begin; ${READ}`);
    await database.connect().send(`begin; ${update('tea')} commit;`);
    // SQLite writes the magic number at the start of the journal only after the first sync.
    observe('journal is synced', readFileSync(`${database.file}-journal`).readUInt32BE() !== 0);
  },
};

const killedDuringCommit: Experiment = {
  system: SQLITE,
  scenario: 'sqlite-journal-crash',
  condition: 'with a killed process instead of a power failure',
  needs: [STRACE],
  model: updateAndRead,
  async real(lab, observe) {
    const database = await create(lab, 'delete');
    const before = readFileSync(database.file);
    const killAtSecondPage = ['-P', database.file, '-e', 'trace=pwrite64', '-e', 'inject=pwrite64:signal=KILL:when=2'];
    const anna = database.connect(['strace', '-o', '/dev/null', ...killAtSecondPage]);
    observe('anna update', await request(anna, update('tea')));
    if (readFileSync(database.file).equals(before) || !existsSync(`${database.file}-journal`))
      throw new Error('The kill did not leave a half-written database and its journal');
    observe('bob read', await database.query(READ));
  },
};

const powerFailsAfterCommit = (scenario: string, mode: JournalMode, synchronous: string): Experiment => ({
  system: SQLITE,
  scenario,
  condition: EMULATED,
  needs: [STRACE],
  model: updateAndRead,
  async real(lab, observe) {
    const database = await create(lab, mode);
    const disk = recordDisk(database.directory);
    const anna = database.connect(disk.traced);
    observe('anna update', await request(anna, `pragma synchronous = ${synchronous}; ${update('tea')}`));
    await anna.process.kill();
    disk.discardUnsynced();
    observe('bob read', await database.query(READ));
  },
});

const checkpoints = (scenario: string, bobEndsRead: boolean): Experiment => ({
  system: SQLITE,
  scenario,
  model: (run) => [
    ...responses(run, 'update'),
    ['frames in the log', stateOf<DatabaseState>(run, 'db').log],
    ['frames copied', stateOf<DatabaseState>(run, 'db').copied],
  ],
  async real(lab, observe) {
    const database = await create(lab, 'wal');
    const [anna, bob] = [database.connect(), database.connect()];
    await anna.send('pragma wal_autocheckpoint = 2;');
    observe('anna update', await request(anna, update('tea')));
    await bob.send(`begin; ${READ} ${bobEndsRead ? 'commit;' : ''}`);
    for (const value of ['milk', 'juice']) observe('anna update', await request(anna, update(value)));
    // The offsets are those of mxFrame and nBackfill in the WAL index (sqlite.org/walformat.html).
    const index = readFileSync(`${database.file}-shm`);
    observe('frames in the log', index.readUInt32LE(16));
    observe('frames copied', index.readUInt32LE(96));
  },
});

export const SQLITE_LESSONS: readonly Experiment[] = [
  duringLongRead('sqlite-journal-blocks', 'delete'),
  journalOfWaitingWriter,
  duringLongRead('sqlite-wal-together', 'wal'),
  killedDuringCommit,
  powerFailsAfterCommit('sqlite-journal-extra', 'delete', 'extra'),
  {
    ...powerFailsAfterCommit('sqlite-journal-extra', 'delete', 'full'),
    variant: 'synchronous=full',
    model: (_, world) => updateAndRead(runToEnd(withParams(world, { synchronous: 'full' }))),
  },
  powerFailsAfterCommit('sqlite-wal-normal', 'wal', 'normal'),
  powerFailsAfterCommit('sqlite-wal-full', 'wal', 'full'),
  checkpoints('sqlite-wal-grows', false),
  checkpoints('sqlite-wal-starts-anew', true),
];
