/** The wording of an explanation, shared by the view, the command line and the Markdown export. */
import { countText, grouped } from '../../base/count';
import { truncateText } from '../../trace/labels/text';
import { formatDuration } from './duration';
import type { ComparedTimeRow, Explanation, Finding, TimeComparison, TimeRow, TraceSummary } from './explanation';
import { FINDING_KINDS } from './finding-kinds';

/** A finding as a sentence around the name of its spans. */
export interface FindingPhrase {
  readonly before: string;
  readonly subject: string;
  readonly after: string;
  /** The consequence that the reader must not miss. It follows `after`. */
  readonly warning?: string;
}

/** The rows of a time table that are shown, and the sum of the others. */
export interface MainRows {
  readonly rows: readonly TimeRow[];
  readonly others: number;
  readonly othersUs: number;
}

const PLURALS = Object.values(FINDING_KINDS).map(({ plural }) => plural);
export const NO_FINDINGS = `No findings: no ${PLURALS.slice(0, -1).join(', ')} or ${PLURALS.at(-1)}.`;
export const NO_DURATION = 'The root span has no duration.';
const MAX_NAME_CHARS = 120;
const MAX_LABEL_NAME_CHARS = 60;
const MAX_MESSAGE_CHARS = 300;
/** Rows with a smaller share of the root's duration are summed. */
const MIN_SHARE = 0.05;
const MAX_COMPARED_ROWS = 5;
/** Work that ends less than this after the root is within the precision of the times. */
const MIN_OVERRUN_US = 1000;

/** Returns the entry of a trace in a list: `storefront POST /checkout · 547 ms · late response · 37 spans`. */
export function traceLabel(summary: TraceSummary): string {
  const { us, spans, failed, late } = summary;
  const trouble = failed ? ['failed'] : late ? ['late response'] : [];
  return [
    truncateText(qualifiedName(summary), MAX_LABEL_NAME_CHARS),
    formatDuration(us),
    ...trouble,
    spanCount(spans),
  ].join(' · ');
}

export function qualifiedName({ service, name }: { readonly service: string; readonly name: string }): string {
  return `${service} ${shortName(name)}`.trim();
}

export function shortName(name: string): string {
  return truncateText(name, MAX_NAME_CHARS);
}

/** Returns the facts that follow the root's name and duration in a title. */
export function titleFacts({ summary, services, status, extentUs }: Explanation): string[] {
  const extent = formatDuration(extentUs);
  const continues = extentUs - summary.us > MIN_OVERRUN_US && extent !== formatDuration(summary.us);
  return [
    spanCount(summary.spans),
    countText(services, 'service'),
    ...(status === undefined ? [] : [`status ${status}`]),
    ...(continues ? [`work continues until ${extent}`] : []),
  ];
}

/** Joins the type and the message of an error, unless the type is a bare code or the message repeats it. */
export function errorLine({ type, message }: Record<'type' | 'message', string | undefined>): string | undefined {
  if (type === undefined || message === undefined) return message ?? type;
  return message.includes(type) || /^\d+$/.test(type) ? message : `${type}: ${message}`;
}

/** `rootFailed` adds the outcome of the request to a failure that did not propagate. */
export function findingPhrase(finding: Finding, rootFailed?: boolean): FindingPhrase {
  const { service, name, caller = service, callee, spans } = finding;
  const duration = formatDuration(finding.us);
  const times = `${grouped(spans.length)} times`;
  const target = qualifiedName({ service: callee ?? '', name });
  switch (finding.kind) {
    case 'failure': {
      const error = errorLine(finding);
      const isOutgoing = finding.caller === service;
      const failed = ` failed${spans.length > 1 ? ` ${times}` : ''}${error === undefined ? '' : `: ${quote(error)}`}.`;
      const phrase = isOutgoing
        ? { before: `The call from ${service} to `, subject: target }
        : { before: '', subject: qualifiedName(finding) };
      if (finding.fatal && !finding.atRoot)
        return { ...phrase, after: `${failed} `, warning: 'The failure propagated to the root span.' };
      return { ...phrase, after: rootFailed === false ? `${failed} The request did not fail.` : failed };
    }
    case 'late':
      return {
        before: `${service} finished `,
        subject: shortName(name),
        after: ` ${duration} after ${caller} had given up.${finding.twice ? ' Another attempt also succeeded, so ' : ''}`,
        ...(finding.twice ? { warning: 'the work may have been done twice.' } : {}),
      };
    case 'retry':
      return {
        before: `${caller} tried `,
        subject: target,
        after: ` ${times}, which added ${duration}. ${finding.ok ? 'The last attempt' : 'No attempt'} succeeded.${
          finding.message === undefined ? '' : ` First error: ${quote(finding.message)}.`
        }`,
      };
    case 'repeated':
      return {
        before: `${caller} calls `,
        subject: target,
        after: ` ${times}, ${finding.atOnce > 1 ? `at most ${finding.atOnce} concurrently` : 'sequentially'}: ${duration}.`,
      };
  }
}

export function findingText(finding: Finding, rootFailed?: boolean): string {
  const { before, subject, after, warning = '' } = findingPhrase(finding, rootFailed);
  return `${before}${subject}${after}${warning}`;
}

/** Returns the rows with at least `MIN_SHARE` of the root's duration; at least the first one. */
export function mainRows({ time, summary }: Explanation): MainRows {
  const cut = time.findIndex(({ us }, n) => n > 0 && us < summary.us * MIN_SHARE);
  const rows = cut < 0 ? time : time.slice(0, cut);
  const othersUs = time.slice(rows.length).reduce((sum, { us }) => sum + us, 0);
  return { rows, others: time.length - rows.length, othersUs };
}

/** Returns the description of a row that follows its service. */
export function rowName({ name, transitTo }: TimeRow): string {
  const shown = shortName(name);
  return transitTo === undefined ? shown : `on the way to and from ${transitTo} (${shown})`;
}

export function shareText(us: number, totalUs: number): string {
  return `${totalUs > 0 ? Math.round((100 * us) / totalUs) : 0}%`;
}

/** Returns the rows that differ by at least `MIN_SHARE` of the longer trace; at least the first one. */
export function mainDifferences({ time, other }: TimeComparison, totalUs: number): readonly ComparedTimeRow[] {
  const minUs = Math.max(totalUs, other.us) * MIN_SHARE;
  return time.slice(0, MAX_COMPARED_ROWS).filter(({ us, otherUs }, n) => n === 0 || Math.abs(us - otherUs) >= minUs);
}

/** Names the other trace of a comparison. */
export function comparisonTitle({ other, medianOf }: TimeComparison): string {
  const id = other.trace.slice(0, 8);
  return medianOf === undefined ? `trace ${id}` : `the median of ${grouped(medianOf)} similar traces (${id})`;
}

/** Formats a duration next to the other trace's: `1.42 s, usually 291 ms`. */
export function comparedText(us: number, otherUs: number, { medianOf }: TimeComparison): string {
  const text = (time: number): string => (time === 0 ? 'none' : formatDuration(time));
  return `${text(us)}, ${medianOf === undefined ? 'against' : 'usually'} ${text(otherUs)}`;
}

function spanCount(count: number): string {
  return `${grouped(count)} ${count === 1 ? 'span' : 'spans'}`;
}

function quote(text: string): string {
  return `“${truncateText(text, MAX_MESSAGE_CHARS)}”`;
}
