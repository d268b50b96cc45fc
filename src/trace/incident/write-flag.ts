/** The flag of a span with a statement that writes. It is set only if the trace has events. */
export const WRITES = 2_147_483_648;
