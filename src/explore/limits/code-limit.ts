/** The types that the probes for limits share. */
import type { WorldSpec } from '../../kernel/api/spec';
import type { Trace } from '../../trace/trace';
import type { SearchFault } from '../faults/search-fault';

/** A run in which a probe looks for limits. The search may exclude its faults, so it never proves a failure. */
export interface Experiment {
  readonly faults: readonly SearchFault[];
  readonly spec: WorldSpec;
  readonly trace: Trace;
}

/** A count of attempts or an age at which a user's code changes its behavior. */
export type CodeLimit = {
  readonly node: string;
  /** The time at which the experiment reaches the limit. */
  readonly dueUs: number;
  readonly experiment: Experiment;
} & ({ readonly kind: 'attempts'; readonly attempts: number } | { readonly kind: 'expiry'; readonly ageUs: number });
