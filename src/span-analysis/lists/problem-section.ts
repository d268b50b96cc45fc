/** The section of a text report about all traces of its input. */
import { grouped, groupedCountText } from '../../base/wording/count';
import { formatDuration } from '../../base/wording/duration';
import { oneLine, truncatedLine } from '../../base/wording/text';
import type { TraceSummary } from '../../trace/span-report/explanation';
import { truncateMiddle } from '../../trace/span-report/short-reason';
import { groupByProblem, totalOf } from './problem-groups';
import type { ListedProblem, ProblemGroup } from './problem-groups';
import { recordedPlacesOf } from './problem-sites';
import { okSinceFacts, problemText, statusesText } from './problem-text';

const MAX_REPORTED = 10;
const MAX_CLIENT_ERRORS = 5;
const MAX_ROUTES = 3;
const MAX_PLACES = 3;
const MAX_FIELD_CHARS = 100;

/** Returns no lines if no trace has a problem or a client error. */
export function problemSectionLines(summaries: readonly TraceSummary[]): string[] {
  const clientErrors = groupByProblem(summaries, { field: 'clientError' });
  return [...problemLines(summaries), ...clientErrorLines(clientErrors)];
}

function problemLines(summaries: readonly TraceSummary[]): string[] {
  const problems = groupByProblem(summaries);
  if (problems.length === 0) return [];
  const omitted = problems.length - MAX_REPORTED;
  const affectedCount = summaries.filter(({ problem }) => problem !== undefined).length;
  return [
    '',
    `Problems in ${grouped(affectedCount)} of ${grouped(summaries.length)} traces`,
    ...problems.slice(0, MAX_REPORTED).flatMap(linesOfProblem),
    ...(omitted > 0 ? [`  ${grouped(omitted)} more; --json lists all`] : []),
  ];
}

function linesOfProblem(group: ProblemGroup): string[] {
  const { us, trace } = group.worst;
  const places = recordedPlacesOf(group)
    .slice(0, MAX_PLACES)
    .map(({ path, line }) => `at ${truncateMiddle(oneLine(path), MAX_FIELD_CHARS)}:${line}`);
  const { affectedCount, count } = group;
  const batches =
    affectedCount > count ? [`in ${grouped(affectedCount)} traces; those that share a batch count once`] : [];
  const facts = [...places, ...batches, ...okSinceFacts(group)];
  return [
    `  ${problemText(group)}`,
    ...(facts.length === 0 ? [] : [`    ${facts.join(' · ')}`]),
    `    worst: ${formatDuration(us)}, --trace ${truncatedLine(trace, MAX_FIELD_CHARS)}`,
  ];
}

function clientErrorLines(errors: readonly ListedProblem[]): string[] {
  if (errors.length === 0) return [];
  return [
    '',
    `Client errors in ${groupedCountText(totalOf(errors), 'trace')}: ${statusesText(errors)}`,
    ...errors.slice(0, MAX_CLIENT_ERRORS).map(clientErrorLine),
  ];
}

function clientErrorLine({ count, problem, routes, worst }: ListedProblem): string {
  const named = [...routes.slice(0, MAX_ROUTES), ...(routes.length > MAX_ROUTES ? ['…'] : [])].join(', ');
  return `  ${grouped(count)} × ${problem.kind} in ${named}, --trace ${truncatedLine(worst.trace, MAX_FIELD_CHARS)}`;
}
