/** Elections in etcd. The members take the roles of the scenario's servers after the first election. */
import type { ServerState } from '../../../src/models/ch8/raft/state';
import type { Run } from '../../models/run';
import { responses } from '../experiment';
import type { Experiment, Observation, Observe } from '../experiment';
import { until } from '../lab/waiting';
import { ETCD, startEtcd } from '../servers/etcd';
import type { Etcd } from '../servers/etcd';

const statesOf = ({ view }: Run): ServerState[] =>
  view.byRole('server').flatMap(({ up, state }) => (up ? [state as ServerState] : []));

function responsesAndLeaders(run: Run): Observation[] {
  return [
    ...responses(run, 'put', 'append'),
    ['leaders', statesOf(run).filter(({ role }) => role === 'leader').length],
  ];
}

async function observeLeaders(members: readonly Etcd[], observe: Observe): Promise<void> {
  const statuses = await Promise.all(members.map((member) => member.status()));
  observe('leaders', statuses.filter(({ isLeader }) => isLeader).length);
}

/** As in the model, a write returns the new list. */
async function put(member: Etcd, list: string): Promise<string> {
  const status = await member.put('x', list);
  return status === 'ok' ? (await until(() => member.get('x'))).value : status;
}

async function append(member: Etcd, item: string): Promise<string> {
  return put(member, `${(await until(() => member.get('x'))).value},${item}`);
}

const twoCrash = (scenario: string, count: number): Experiment => ({
  system: ETCD,
  scenario,
  model: responsesAndLeaders,
  async real(lab, observe) {
    const [leader, follower, ...others] = await startEtcd(lab, count);
    await Promise.all([leader.node.crash(), follower!.node.crash()]);
    observe('alice put', await put(others[0]!, '1'));
    await observeLeaders(others, observe);
  },
});

const followerRejoins = (scenario: string, preVote: boolean): Experiment => ({
  system: ETCD,
  scenario,
  model: (run) => [...responses(run, 'put', 'append'), ['the leader’s term rises', statesOf(run)[0]!.currentTerm > 1]],
  async real(lab, observe, { workload }) {
    const [leader, isolated] = (await startEtcd(lab, 3, { preVote })) as [Etcd, Etcd];
    const { term } = await leader.status();
    const logged = isolated.node.server.output.length;
    lab.network.isolate(isolated.node.name);
    observe('alice put', await put(leader, '1'));
    await isolated.node.server.prints(/became (?:pre-)?candidate/, logged);
    lab.network.heal();
    await until(async () => (await isolated.get('x', { serializable: true }))?.value);
    if (workload.some(({ op }) => op === 'append')) observe('alice append', await append(leader, '2'));
    observe('the leader’s term rises', (await leader.status()).term > term);
  },
});

export const RAFT: readonly Experiment[] = [
  {
    system: ETCD,
    scenario: 'raft-election',
    model: responsesAndLeaders,
    real: async (lab, observe) => observeLeaders(await startEtcd(lab, 5), observe),
  },
  {
    system: ETCD,
    scenario: 'raft-failover',
    model: responsesAndLeaders,
    async real(lab, observe) {
      const [leader, ...followers] = await startEtcd(lab, 3);
      observe('alice put', await put(leader, '1'));
      await leader.node.crash();
      observe('alice append', await append(followers[0]!, '2'));
      await observeLeaders(followers, observe);
    },
  },
  twoCrash('raft-two-of-five', 5),
  twoCrash('raft-two-of-four', 4),
  followerRejoins('raft-disruptive-server', false),
  followerRejoins('raft-disruptive-term', false),
  followerRejoins('raft-pre-vote', true),
];
