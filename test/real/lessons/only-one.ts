/** A lock and a username that only one client can get, by a compare-and-set through etcd. */
import type { Experiment } from '../experiment';
import { pending, until } from '../lab/waiting';
import { ETCD, startEtcd } from '../servers/etcd';
import type { Etcd } from '../servers/etcd';

export const ONLY_ONE: readonly Experiment[] = [
  {
    system: ETCD,
    scenario: 'lock-one-owner',
    // The winner of the race depends on timing.
    model: ({ view }) => [
      [
        'responses',
        view.operations
          .map(({ status }) => status)
          .toSorted()
          .join(', '),
      ],
    ],
    async real(lab, observe) {
      const [, one, other] = (await startEtcd(lab, 3)) as [Etcd, Etcd, Etcd];
      const requests = [one.compareAndSet('printer', 0, 'alice'), other.compareAndSet('printer', 0, 'bob')];
      observe('responses', (await Promise.all(requests)).toSorted().join(', '));
    },
  },
  {
    system: ETCD,
    scenario: 'user-name-once',
    model: ({ view }) => view.operations.map(({ client, status = 'unknown' }) => [`${client} create`, status]),
    async real(lab, observe) {
      const [dublin, tokyo] = (await startEtcd(lab, 3, { preVote: true })) as [Etcd, Etcd];
      lab.network.isolate(tokyo.node.name);
      observe('mia create', await dublin.compareAndSet('fox', 0, 'mia'));
      const request = pending(tokyo.compareAndSet('fox', 0, 'leo'));
      await until(async () => request.isDone || !(await tokyo.status()).knowsLeader);
      lab.network.heal();
      observe('leo create', await request.response);
    },
  },
];
