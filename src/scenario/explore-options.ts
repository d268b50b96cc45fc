/** The `explore` options of a scenario: the number of faults, their kinds, and the nodes to target. */

/** The fault kinds that a search injects unless `only` says otherwise. */
export const DEFAULT_FAULT_KINDS = ['lose', 'delay', 'duplicate', 'crash', 'pause', 'partition'] as const;
/** The fault kinds that a search can inject. */
export const EXPLORED_FAULT_KINDS = [...DEFAULT_FAULT_KINDS, 'power-cut'] as const;
export type ExploredFaultKind = (typeof EXPLORED_FAULT_KINDS)[number];

export interface Exploration {
  readonly faults?: number;
  readonly only?: readonly ExploredFaultKind[];
  /** Unlike the default, `all` also crashes the clients. */
  readonly nodes?: readonly string[] | 'all';
  /** No fault starts at or after this time, in microseconds. */
  readonly until?: number;
  /** Whether operations may start at other times than the workload says. By default, only the deep search moves them. */
  readonly startTimes?: 'any' | 'fixed';
  /** Whether the search also tries a longer run if the code has a late timer or deadline. */
  readonly extendRun?: boolean;
}
