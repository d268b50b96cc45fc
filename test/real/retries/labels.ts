/** Compares the labels of retries with the rows that they left in a database. */
import { findOnPath } from '../../../scripts/shell.mjs';
import { runToEnd } from '../../../src/base/job';
import { analyzeSpans } from '../../../src/span-analysis/analyze';
import { findingText } from '../../../src/trace/span-report/text';
import { spanFile } from '../../span-analysis/spans';
import { createLab } from '../lab/lab';
import type { Database } from './databases';
import { record, traceIdOf } from './record';

/** The argument of `npm run test:real` that selects this check. */
export const RETRY_LABELS = 'retry-labels';
const NEUTRAL_STATUSES = new Set<string | undefined>(['one-write', 'ran-twice', 'retried']);

/** Prints the number of handlers for each effect and status, and each wrong label. */
export async function checkRetryLabels(database: Database): Promise<'passed' | 'failed' | 'incomplete'> {
  const { system, handlers, warning } = database;
  const title = `${RETRY_LABELS} on ${system.name}`;
  const missing = system.programs.find(({ name }) => findOnPath(name) === undefined);
  if (missing !== undefined) {
    console.log(`${title}: not run, because ${missing.name} is not on PATH (${missing.packages})`);
    return 'incomplete';
  }
  const lab = createLab();
  const recording = await record(lab, database).finally(() => lab.close());
  const { traces } = spanFile(new TextEncoder().encode(recording.spans));
  const spansOf = new Map(traces.map(({ summary, spans }) => [summary.trace, spans]));
  const counts = new Map<string, number>();
  const errors: string[] = [];
  for (const handler of handlers) {
    const { summary, findings } = runToEnd(analyzeSpans(spansOf.get(traceIdOf(handler))!));
    const report = findings.map(findingText).join(' ');
    const isDouble = recording.charges.get(handler.key)! > 1;
    const result = `${isDouble ? 'double' : 'single'} effect, ${summary.status}`;
    counts.set(result, (counts.get(result) ?? 0) + 1);
    const isWrong = report.includes(isDouble ? 'One write seen' : 'was written ');
    const keepsWarning = handler.isFix && (isDouble || !NEUTRAL_STATUSES.has(summary.status));
    if (isWrong || keepsWarning || summary.status === undefined)
      errors.push(`${result}: ${JSON.stringify(handler)}: ${report}`);
  }
  // An analysis that claims nothing would have no wrong label.
  for (const result of [`double effect, ${warning}`, 'single effect, one-write'])
    if (!counts.has(result)) errors.push(`no handler has a ${result}`);
  console.log(`${title}: ${handlers.length} handlers, ${errors.length} wrong`);
  for (const result of [...counts.keys()].sort()) console.log(`    ${result}: ${counts.get(result)}`);
  for (const error of errors) console.log(`    ${error}`);
  return errors.length === 0 ? 'passed' : 'failed';
}
