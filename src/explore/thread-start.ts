/** Constants for starting search workers. */

/** The `workerData` that makes the CLI bundle act as a search worker. */
export const SEARCH_THREAD = 'faultline-search';
export const MAX_THREADS = 8;

/** Returns the default number of workers, leaving one core for the main thread. */
export function threadsFor(cores: number): number {
  return Math.min(MAX_THREADS, Math.max(1, cores - 1));
}
