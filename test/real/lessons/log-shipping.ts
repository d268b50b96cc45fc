/** Streaming replication in PostgreSQL: when a commit is acknowledged, and what survives a crash. */
import type { DatabaseState } from '../../../src/models/ch5/log-shipping/state';
import { eventsOf } from '../../models/bundled-world';
import type { Run } from '../../models/run';
import { responses, stateOf } from '../experiment';
import type { Experiment } from '../experiment';
import { EMULATED, STRACE } from '../lab/power-failure';
import { until } from '../lab/waiting';
import {
  POSTGRES,
  hasReplayed,
  insert,
  logPosition,
  startPostgres,
  startReplicas,
  stillWaits,
  values,
} from '../servers/postgres';

const TEA = '2 cups of tea';
const common = { system: POSTGRES, model: (run: Run) => responses(run, 'write', 'read') };
const withPowerFailure = { ...common, condition: EMULATED, needs: [STRACE] };

const primaryLosesPower = (scenario: string, level: string): Experiment => ({
  ...withPowerFailure,
  scenario,
  async real(lab, observe) {
    const primary = await startPostgres(lab, 'primary', { settings: { synchronous_commit: level }, slowDisk: true });
    observe('alice write', await insert(primary, TEA));
    await primary.losePower();
    await primary.restart();
    observe('alice read', await values(primary));
  },
});

const standbyLosesPower = (scenario: string, level: string): Experiment => ({
  ...withPowerFailure,
  scenario,
  async real(lab, observe) {
    const options = { waitFor: 1, settings: { synchronous_commit: level }, slowDisk: true };
    const [primary, standby] = await startReplicas(lab, ['primary', 'standby'], options);
    observe('alice write', await insert(primary, TEA));
    await Promise.all([standby.losePower(), primary.node.crash()]);
    await standby.restart();
    await standby.promote();
    observe('alice read', await values(standby));
  },
});

/** The standby applies its log only if the commit waits for that. */
const standbyAppliesLate = (scenario: string, level: string): Experiment => ({
  ...common,
  scenario,
  async real(lab, observe) {
    const options = { waitFor: 1, settings: { synchronous_commit: level } };
    const [primary, standby] = await startReplicas(lab, ['primary', 'standby'], options);
    await standby.query('select pg_wal_replay_pause()');
    await until(async () => (await standby.query('select pg_get_wal_replay_pause_state()')) === 'paused');
    const write = insert(primary, TEA);
    if (await stillWaits(primary, write, 1)) await standby.query('select pg_wal_replay_resume()');
    observe('alice write', await write);
    observe('alice read', await values(standby));
  },
});

/** The log reaches one standby after the other, for as long as the commit waits. */
const primaryCrashes = (scenario: string, waitFor: number): Experiment => ({
  system: POSTGRES,
  scenario,
  model: (run) => [['standbys that confirmed first', confirmationsBeforeResponse(run)], ...common.model(run)],
  async real(lab, observe) {
    const [primary, ...standbys] = await startReplicas(lab, ['primary', 'standby-1', 'standby-2'], { waitFor });
    for (const { node } of standbys) lab.network.hold('primary', node.name);
    const write = insert(primary, TEA);
    let confirmations = 0;
    while (await stillWaits(primary, write, confirmations))
      lab.network.release('primary', standbys[confirmations++]!.node.name);
    observe('standbys that confirmed first', confirmations);
    observe('alice write', await write);
    await primary.node.crash();
    await standbys[0].promote();
    observe('alice read', await values(standbys[0]));
  },
});

function confirmationsBeforeResponse(run: Run): number {
  const sends = eventsOf(run, 'send');
  const responseUs = sends.find(({ to }) => to === 'alice')!.t;
  const delivered = new Set(eventsOf(run, 'deliver').flatMap(({ msg, t }) => (t <= responseUs ? [msg] : [])));
  const confirmations = sends.filter(
    ({ msg, type, body }) => type === 'Progress' && body['flushed'] && delivered.has(msg),
  );
  return new Set(confirmations.map(({ node }) => node)).size;
}

const standbyIsDown = (scenario: string, waitFor: number): Experiment => ({
  ...common,
  scenario,
  async real(lab, observe) {
    const [primary, , standby] = await startReplicas(lab, ['primary', 'standby-1', 'standby-2'], { waitFor });
    await standby.node.crash();
    const write = insert(primary, TEA);
    observe('alice write', (await stillWaits(primary, write, 1)) ? 'unknown' : await write);
  },
});

const standbyRestarts = (scenario: string, keptLog: string): Experiment => ({
  system: POSTGRES,
  scenario,
  model: (run) => [
    ...common.model(run),
    [
      'standby has',
      stateOf<DatabaseState>(run, 'standby')
        .log.map(({ value }) => value)
        .join(', '),
    ],
  ],
  async real(lab, observe) {
    const [primary, standby] = await startReplicas(lab, ['primary', 'standby'], {
      settings: { wal_keep_size: keptLog },
    });
    observe('alice write', await insert(primary, 'tea'));
    await until(async () => hasReplayed(standby, await logPosition(primary)));
    await standby.node.crash();
    observe('alice write', await insert(primary, 'bread'));
    // A checkpoint deletes only whole segments of the log.
    for (let segment = 0; segment < 3; segment++) await primary.query('select pg_switch_wal(); checkpoint');
    const end = await logPosition(primary);
    await standby.restart();
    await until(() => standby.node.server.output.includes('has already been removed') || hasReplayed(standby, end));
    observe('standby has', await values(standby));
  },
});

export const LOG_SHIPPING: readonly Experiment[] = [
  primaryLosesPower('commit-off', 'off'),
  primaryLosesPower('commit-local', 'local'),
  standbyLosesPower('commit-remote-write', 'remote_write'),
  standbyLosesPower('commit-on', 'on'),
  standbyAppliesLate('commit-on-not-visible', 'on'),
  standbyAppliesLate('commit-remote-apply', 'remote_apply'),
  primaryCrashes('replication-asynchronous', 0),
  primaryCrashes('replication-semi-synchronous', 1),
  primaryCrashes('replication-synchronous', 2),
  standbyIsDown('replication-semi-synchronous-goes-on', 1),
  standbyIsDown('replication-synchronous-stops', 2),
  standbyRestarts('follower-catches-up', '1000MB'),
  standbyRestarts('follower-too-far-behind', '0'),
];
