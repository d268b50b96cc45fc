/** Names that the code for activation shares with the modules that it loads on first use. */

/** The type declarations of the protocol API, which each project folder gets. */
export const API_FILE = 'faultline.d.ts';

/** Key in the global state: the project to open once its folder is open. */
export const PENDING_PROJECT = 'faultline.pendingProject';
export type PendingProject = readonly [codeUri: string, scenarioUri: string, codeShare?: number | undefined];

/** URI scheme of the read-only solutions of the puzzles. */
export const SOLUTION_SCHEME = 'faultline-solution';
