/** An isolated MongoDB primary that the majority replaces. It rolls back its own write when the partition heals. */
import { responses } from '../experiment';
import type { Experiment } from '../experiment';
import { MONGODB, replicateToAll, startReplicaSet } from '../servers/mongodb';

/** The timeout of the write on the isolated primary. */
const WRITE_TIMEOUT_MS = 3_000;

const isolatedPrimary = (scenario: string, w: 1 | 'majority'): Experiment => ({
  system: MONGODB,
  scenario,
  // MongoDB's primary steps down after the same timeout that starts an election, so the overlap is too short to hit.
  condition: `with w: ${w} and a forced election`,
  model: (run) => responses(run, 'write', 'read'),
  async real(lab, observe) {
    const [oldPrimary, newPrimary] = await startReplicaSet(lab, ['node-1', 'node-2', 'node-3']);
    lab.network.isolate('node-1');
    await newPrimary.stepUp();
    observe('bob write', await newPrimary.write('drink', 'tea', { w }));
    observe('alice write', await oldPrimary.write('drink', 'coffee', { w, wtimeout: WRITE_TIMEOUT_MS }));
    lab.network.heal();
    await replicateToAll(newPrimary);
    observe('alice read', await oldPrimary.read('drink'));
  },
});

export const DECLARED_DEAD: readonly Experiment[] = [
  isolatedPrimary('declared-dead', 1),
  isolatedPrimary('stepping-down', 'majority'),
];
