/** The facts of a run from which its outcome and its verdict are worded. */
import type { FaultSpec } from '../../kernel/api/spec';
import type { Milestones, Operation } from '../../scenario/run/milestones';
import type { ResultBar } from '../../trace/compare/stated-outcome';
import type { Assumption } from '../assumptions';
import type { MovedCrash } from '../work-done';
import type { ClientDifference } from './clients';
import type { NodeDifference } from './nodes';
import type { AppliedRemedy, UnprovenRemedy } from './remedy';
import type { Safety } from './safety';

/** The facts that depend on the rule of the earlier run. */
interface JudgedChange {
  readonly bar: ResultBar;
  readonly isUserCode: boolean;
  /** The name of a design choice that only the earlier run has. */
  readonly removedSafeguard: string | undefined;
}

export interface ObservedOutcome extends Partial<JudgedChange> {
  readonly isCompared: boolean;
  readonly safety: Safety;
  /** The first violation that only a longer run has. */
  readonly later: Safety | undefined;
  /** Set if the change is a design choice that fixes the failure of the earlier run. */
  readonly remedy: AppliedRemedy | undefined;
  /** Set if the change has such a design choice, but this run is no evidence for it. */
  readonly unprovenRemedy: UnprovenRemedy | undefined;
  /** Whether the run loses a write that no invariant checks. */
  readonly losesWrite: boolean;
  readonly clients: readonly ClientDifference[];
  /** The operations that do not succeed, regardless of the earlier run. */
  readonly failures: readonly ClientDifference[];
  /** Set only if `clients` is empty. */
  readonly nodes: NodeDifference | undefined;
  /** The model's clause on work that a fault prevents, although no operation fails. */
  readonly missingWork: string | undefined;
  /** Without an earlier run: the first response, or else the first new leader, that only a longer run has. */
  readonly sequel: Milestones['operations' | 'roles'][number] | undefined;
  /** The first fault of both scenarios whose message or triggering event only the earlier run has. */
  readonly untriggered: FaultSpec | undefined;
  readonly movedCrash: MovedCrash | undefined;
  /** A write with constant arguments, which follows a read of its client. */
  readonly scripted: Operation | undefined;
  readonly assumptions: readonly Assumption[];
  readonly untilUs: number;
  readonly limitUs: number | undefined;
}
