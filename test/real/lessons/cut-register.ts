/** Reads and writes on an etcd member that the leader's writes do not reach. */
import { responses } from '../experiment';
import type { Experiment, Observe } from '../experiment';
import type { Network } from '../lab/network';
import { until } from '../lab/waiting';
import { ETCD, startEtcd } from '../servers/etcd';
import type { Etcd } from '../servers/etcd';

type Fault = (network: Network, leader: string, follower: string) => void;

const partition: Fault = (network, _, follower) => network.isolate(follower);
const delay: Fault = (network, leader, follower) => network.hold(leader, follower);

/** alice writes on the leader, and then bob uses a follower. */
const afterWrite = (
  scenario: string,
  fault: Fault,
  bob: (follower: Etcd, observe: Observe) => Promise<void>,
): Experiment => ({
  system: ETCD,
  scenario,
  model: (run) => responses(run, 'write', 'read'),
  async real(lab, observe) {
    const [leader, follower] = (await startEtcd(lab, 3, { preVote: true })) as [Etcd, Etcd];
    fault(lab.network, leader.node.name, follower.node.name);
    observe('alice write', await leader.put('road', 'closed'));
    await bob(follower, observe);
  },
});

const read = (serializable: boolean) => async (follower: Etcd, observe: Observe) =>
  observe('bob read', (await follower.get('road', { serializable }))?.value ?? 'fail');

const LOCAL_READ = 'with a serializable read';

export const CUT_REGISTER: readonly Experiment[] = [
  afterWrite('cap-refuse', partition, read(false)),
  { ...afterWrite('cap-answer', partition, read(true)), condition: LOCAL_READ },
  { ...afterWrite('cap-no-cut', delay, read(true)), condition: LOCAL_READ },
  {
    ...afterWrite('cap-neither', partition, async (follower, observe) => {
      await read(true)(follower, observe);
      await until(async () => !(await follower.status()).knowsLeader);
      observe('bob write', await follower.put('road', 'icy', { requireLeader: true }));
    }),
    condition: `${LOCAL_READ} and a write that requires a leader`,
  },
];
