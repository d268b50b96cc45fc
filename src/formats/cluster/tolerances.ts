/**
 * The time tolerances of the cluster reader, in microseconds. They decide which lines belong together and which findings
 * are too small to report. No length in a finding depends on them.
 */

// Lines

/** A node handles a message, and logs the result, within this time. */
export const HANDLER_US = 10_000;
/** Clocks that agree can still differ by this much. */
export const CLOCK_ERROR_US = 20_000;
/** A node logs the lines of one step, or the messages that waited during its pause, within this time. */
export const SAME_STEP_US = 100_000;
/** The nodes log one event, such as an election, within this time of each other. */
export const SAME_EVENT_US = 1_000_000;
/** Threads log out of order by up to this time. A larger step back has another cause. */
export const MAX_REORDERING_US = 5_000_000;

// Processes

/** A process cannot stop and restart within this time. */
export const MIN_RESTART_US = 500_000;
/** The lines of one start, or of one shutdown, lie within this time. */
export const PROCESS_START_US = 5_000_000;
/** The nodes of a cluster start within this time, and a node that starts finds the leader within it. */
export const JOIN_US = 10_000_000;
/** A follower that catches up logs the older terms first, and repeats its errors, within this time. */
export const CATCH_UP_US = 60_000_000;

// Changes of leader

/** A node that is chosen as the leader takes the role within this time. */
export const TAKEOVER_US = 5_000_000;
/** Two lines that are further apart are not about one incident, because the line that ended it may be missing. */
export const MAX_SILENCE_US = 30_000_000;

// Clocks

/** The max skew that is inferred from a message without a term or an id. Such a pair may be two messages. */
export const MAX_UNCERTAIN_SKEW_US = 60_000_000;
/** A node can log a send just after its arrival. The larger values apply if clocks drift, so that no shift fits. */
export const SKEW_TOLERANCES_US = [5000, 100_000, 1_000_000, 10_000_000] as const;
/** After the clocks are aligned, an arrival that precedes a send by more than this belongs to another send. */
export const MAX_EARLY_US = SKEW_TOLERANCES_US[3];
