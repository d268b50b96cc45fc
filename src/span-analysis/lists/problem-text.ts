/** The texts of a problem: the line of a report, and the row of a list, which starts with the message. */
import { grouped, groupedCountText } from '../../base/wording/count';
import { formatDuration } from '../../base/wording/duration';
import { truncatedLine } from '../../base/wording/text';
import type { SpanError, TraceProblem, TraceSummary } from '../../trace/span-report/explanation';
import { REASON_LABEL_CHARS, shortReason } from '../../trace/span-report/short-reason';
import { hasOnlyStatus, shortErrorLine, shortName } from '../../trace/span-report/text';
import { bareMessage, hasMessage, typeName } from './error-pattern';
import type { ListedProblem } from './problem-groups';

const MAX_NAME_CHARS = 60;
/** The end of this sentence tells its occurrences apart, and a narrow list cuts it off. */
const NULL_PROPERTY = /^Cannot (?:read|set) properties of (null|undefined) \((?:reading|setting) ('.*')\)$/;
/** Such a message needs its type: `KeyError: 'CHF'`. */
const BARE_VALUE = /^(?:'[^']*'|"[^"]*"|\S+)$/;

/** Returns the start of a row: the message of an error, or else the kind of the problem and its operation. */
export function problemMessage({ problem, worst }: Pick<ListedProblem, 'problem' | 'worst'>): string {
  const { error, kind, category, name, label = name } = problem;
  if (error !== undefined && hasMessage(error) && worst.analysisError === undefined) return errorMessageText(error);
  const isRoute = category !== 'slow' && name === worst.name;
  return isRoute || label === '' ? kind : `${kind}: ${truncatedLine(label, MAX_NAME_CHARS)}`;
}

export function errorMessageText(error: SpanError): string {
  const message = shortReason(bareMessage(error), REASON_LABEL_CHARS).replace(NULL_PROPERTY, '$2 of $1');
  const type = typeName(error);
  return type !== undefined && BARE_VALUE.test(message) ? `${type}: ${message}` : message;
}

/** Returns the only route of a problem, or their number. */
export function routesText({ problem, routes, worst }: ListedProblem): string {
  if (routes.length > 1) return `${grouped(routes.length)} routes`;
  return worst.service === problem.service ? shortName(worst.label ?? worst.name) : routes[0]!;
}

/** Example: `13 × pool wait in orders, 4 routes`. */
export function problemTitle(listed: ListedProblem): string {
  const { service, kind } = listed.problem;
  const where = service === '' ? '' : ` in ${truncatedLine(service, MAX_NAME_CHARS)}`;
  return `${grouped(listed.count)} × ${truncatedLine(kind, MAX_NAME_CHARS)}${where}, ${routesText(listed)}`;
}

/** Returns the operation and the error of the worst trace, unless the title has them. */
export function problemFacts(listed: ListedProblem): string[] {
  const { problem, routes, worst } = listed;
  const { service, name, label = name, error } = problem;
  const isRoute = routes.length === 1 && service === worst.service && name === worst.name;
  const line = error === undefined || hasOnlyStatus(error) ? undefined : shortErrorLine(error);
  return [
    ...(isRoute || label === '' ? [] : [truncatedLine(label, MAX_NAME_CHARS)]),
    ...(line === undefined || problem.kind.endsWith(line) ? [] : [`“${shortReason(line, REASON_LABEL_CHARS)}”`]),
    ...otherMessageFacts(listed),
    ...slowFacts(problem, worst.us),
  ];
}

function otherMessageFacts({ otherErrors, otherErrorCount }: ListedProblem): string[] {
  if (otherErrorCount === 0) return [];
  const messages = otherErrors.map((error) => `“${shortReason(bareMessage(error), REASON_LABEL_CHARS)}”`);
  const omitted = otherErrorCount - otherErrors.length;
  return [`also ${messages.join(', ')}${omitted > 0 ? ` and ${groupedCountText(omitted, 'other message')}` : ''}`];
}

function slowFacts({ usualUs }: TraceProblem, us: number): string[] {
  return usualUs === undefined ? [] : [`${formatDuration(us)}, usually ${formatDuration(usualUs)}`];
}

export function problemText(listed: ListedProblem): string {
  return [problemTitle(listed), ...problemFacts(listed)].join(' · ');
}

/** Says how many equal requests have succeeded since the last occurrence, if any. */
export function okSinceFacts({ okSince, okBetween, last }: ListedProblem): string[] {
  if (okSince === 0) return [];
  const ofInput = mayHaveBody(last) ? ', but the input may differ' : '';
  const doubt = okSince <= okBetween ? `, but so did ${grouped(okBetween)} in a row between two occurrences` : ofInput;
  const same = last.request?.method === undefined ? 'name' : 'method and URL';
  return [`${groupedCountText(okSince, 'later request')} with the same ${same} succeeded${doubt}`];
}

/** Spans do not record the body of a request. */
export function mayHaveBody({ request }: TraceSummary): boolean {
  return /^(?:POST|PUT|PATCH)$/i.test(request?.method ?? '');
}

/** Lists the statuses of client errors: `401, 422`. */
export function statusesText(clientErrors: readonly ListedProblem[]): string {
  return [...new Set(clientErrors.map(({ problem }) => problem.error!.status!))].sort().join(', ');
}
