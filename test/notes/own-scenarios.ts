/** Scenarios as a user writes them: of a bundled model, and without `see`. */
import { readFileSync } from 'node:fs';

/** The heading of the chapter note on each scenario's subject. */
export const OWN_SUBJECTS = {
  cart: 'Concurrent writes',
  'clock-jump': 'Leases',
  doctors: 'Write skew',
  'failed-write': 'Leaderless replication',
  promotion: 'Leader failure',
  transfer: 'Multi-object transactions',
};

export function ownScenarioText(name: string): string {
  return readFileSync(new URL(`../fixtures/own-scenarios/${name}.scenario.yaml`, import.meta.url), 'utf8');
}
