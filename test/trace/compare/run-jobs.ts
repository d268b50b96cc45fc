/** Runs the jobs of a comparison synchronously. */
import { startCompareJob } from '../../../src/trace/compare/compare';
import type { RunComparison } from '../../../src/trace/compare/compare';
import { startGhost } from '../../../src/trace/compare/ghost';
import type { Ghost } from '../../../src/trace/compare/ghost';
import type { Trace } from '../../../src/trace/trace';

export function compareRuns(left: Trace, right: Trace): RunComparison {
  const job = startCompareJob(left, right);
  while (!job.advance(Infinity));
  return job.result!;
}

export function ghostOf(comparison: RunComparison): Ghost {
  const job = startGhost(comparison);
  while (!job.advance(Infinity));
  return job.result!;
}
