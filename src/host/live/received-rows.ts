/** The texts of the problems in the tree “Received Traces”, and of their traces. Independent of VS Code. */
import { countText, grouped } from '../../base/wording/count';
import { formatDuration } from '../../base/wording/duration';
import { oneLine, truncatedLine } from '../../base/wording/text';
import {
  okSinceFacts,
  problemFacts,
  problemMessage,
  problemTitle,
  routesText,
} from '../../span-analysis/lists/problem-text';
import type { TraceSummary } from '../../trace/span-report/explanation';
import { MAX_ROUTES, join, timeOf } from '../recording/trace-items';
import { fixVerdictText } from './fix-verdict';
import type { LivePlace, LiveProblem } from './live-problems';
import type { ProblemNode } from './received-tree';

interface Row {
  readonly label: string;
  readonly description: string;
}

const MAX_REQUEST_CHARS = 22;
const MAX_TOOLTIP_CHARS = 200;

/** The side bar shows about 32 characters, so the message comes first. */
export function problemRow(node: ProblemNode): Row & { readonly tooltip: string } {
  const { last, routes, okSince, count, keptCount } = node;
  const hasPassed = 'state' in node && node.state === 'passed';
  const shown = 'places' in node ? node.places.filter(({ verdict }) => hasPassed || verdict.kind !== 'passed') : [];
  const places = shown.map(placeText);
  const tooltip = [
    problemTitle(node),
    ...problemFacts(node),
    ...('state' in node ? stateLines(node) : []),
    ...(routes.length > 1 ? routes.slice(0, MAX_ROUTES) : []),
    `Last: ${join(timeOf(last), formatDuration(last.us), truncatedLine(last.request?.line ?? last.name, MAX_TOOLTIP_CHARS))}`,
    ...okSinceFacts(node),
    ...(keptCount === count ? [] : [`The receiver has kept ${countText(keptCount, 'trace', 'no')} of this problem.`]),
  ];
  const where = places.length === 0 ? routesText(node) : places.join(', ');
  const label = 'state' in node ? problemMessage(node) : clientErrorLabel(node);
  const times = countBadge(node) === undefined ? `${grouped(count)} ×` : undefined;
  const messages = node.otherErrorCount === 0 ? undefined : countText(node.otherErrorCount + 1, 'message');
  const isUnproven = 'state' in node && node.verdict.kind === 'succeeded-before' && okSince > 0;
  const later = isUnproven ? `${grouped(okSince)} ok since` : undefined;
  const description = hasPassed ? passedText(okSince) : join(times, where, messages, later);
  return { label, description, tooltip: tooltip.join('\n') };
}

/** A message that was sent before the last failure can pass too, and `okSince` does not count its request. */
function passedText(okSince: number): string {
  return `${grouped(Math.max(1, okSince))} ok`;
}

/** Returns the places, and why the problem is open. Several places pass separately, so each has its own reason. */
function stateLines({ places, verdict, last }: LiveProblem): string[] {
  const reason = fixVerdictText(verdict);
  if (reason === undefined || last.analysisError !== undefined) return places.map(placeText);
  const lines = places.map(
    (place) => `${placeText(place)}: ${fixVerdictText(place.verdict) ?? 'Passed after an edit.'}`,
  );
  return places.some((place) => place.verdict.kind === verdict.kind) ? lines : [...lines, reason];
}

function clientErrorLabel(node: ProblemNode): string {
  const { kind, error } = node.problem;
  const message = problemMessage(node);
  return message === kind ? (error!.type ?? kind) : `${error!.status} ${message}`;
}

function placeText({ path, line }: LivePlace): string {
  return `${truncatedLine(path.split(/[\\/]/).at(-1)!, MAX_TOOLTIP_CHARS)}:${line}`;
}

/** The occurrences of a problem differ in the ends of their URLs. */
export function occurrenceRow(trace: TraceSummary): Row {
  const line = oneLine(trace.request?.line ?? trace.name);
  const end = [...line].slice(1 - MAX_REQUEST_CHARS).join('');
  const label = line.length <= MAX_REQUEST_CHARS ? line : `…${end.replace(/^[^/?&]*(?=[/?&].)/, '')}`;
  const isError = (trace.problem?.category ?? 'error') === 'error';
  return { label, description: join(isError ? undefined : formatDuration(trace.us), timeOf(trace)) };
}

/** Returns undefined for a count that exceeds the two characters of a badge. The description then has it. */
export function countBadge({ count }: ProblemNode): string | undefined {
  return count < 100 ? String(count) : undefined;
}
