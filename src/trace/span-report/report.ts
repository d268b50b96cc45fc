/** An explanation as a report in plain text or Markdown. */
import { countText } from '../../base/wording/count';
import { oneLine, singleSpaced } from '../../base/wording/text';
import { formatDuration } from '../../base/wording/duration';
import { shiftedTimesText } from '../clocks/shifted-times';
import { sharedBatchText } from '../queues/batch-text';
import { OMITTED_TEXTS } from '../shared-trace';
import type { SharedExplanation } from '../shared-trace';
import type { SourceLocation } from '../source-location';
import type { Explanation, Finding, TimeRow } from './explanation';
import { findingKind, isSlowerThanUsual } from './finding-kinds';
import { callersOf, namesOf } from './focus';
import { OVERLAPS_HEADING } from './overlap-text';
import { opensOnFinding } from './selection';
import {
  comparedRowText,
  comparedText,
  comparisonChanges,
  comparisonTitle,
  findingText,
  mainDifferences,
  missingText,
  noFindingsText,
  qualifiedName,
  rowText,
  rowShareText,
  shortName,
  startFacts,
  titleFacts,
} from './text';
import { NO_DURATION, timeSectionsOf } from './time-sections';
import type { TimeSection } from './time-sections';
import { requestName, requestText, togetherLimits, togetherTitle } from './together';
import type { Together } from './together';
import { FOLD, firstFolds } from './tree-folds';
import { treeRowsOf } from './tree-rows';
import { treeLines } from './tree-text';

interface Section {
  readonly heading: string;
  readonly items: readonly string[];
}

/** For each finding, its line in the workspace, with a relative path. A recorded path is never shared. */
export type FindingPlaces = readonly (SourceLocation | undefined)[];

export const MAX_FINDINGS = 50;
const TOGETHER_SUBJECT = 'The diagram shows the calls of these requests in their recorded order.';

/** `overlaps` replaces the lines about other requests. */
export function reportLines(explanation: Explanation, overlaps?: readonly string[]): string[] {
  return [
    titleOf(explanation),
    ...factsOf(explanation),
    ...sectionsOf(explanation, overlaps).flatMap(({ heading, items }) => [
      '',
      heading,
      ...items.map((item) => `  ${item}`),
    ]),
  ];
}

/** Yields the title and the span tree: its first view, or with `isComplete` every row. */
export function* treeReportLines(explanation: Explanation, isComplete: boolean): Generator<string> {
  const rows = treeRowsOf(explanation);
  yield* [titleOf(explanation), ...factsOf(explanation), ''];
  yield* treeLines(rows, isComplete ? new Uint8Array(rows.length).fill(FOLD.open) : firstFolds(rows));
}

/** Returns the report as Markdown. Text from the trace is escaped, so that it is never rendered as markup. */
export function reportMarkdown(explanation: SharedExplanation, places?: FindingPlaces): string {
  return `${headingMarkdown(explanation)}\n\n${reportBodyMarkdown(explanation, places)}\n`;
}

export function reportBodyMarkdown(explanation: SharedExplanation, places?: FindingPlaces): string {
  return bodyMarkdown(
    explanation,
    explanation.overlapLines?.map(({ sharedText }) => sharedText) ?? [],
    places,
    isAboutTime(explanation),
  );
}

/** Returns the report with all recorded texts, for an assistant that has the owner's permission. */
export function ownerReportMarkdown(explanation: Explanation): string {
  return `${headingMarkdown(explanation)}\n\n${bodyMarkdown(explanation)}\n`;
}

/** Time is the subject of a review if it has no fault to tell, if the request was slow, or if a call timed out. */
function isAboutTime(explanation: Explanation): boolean {
  const { findings } = explanation;
  if (!opensOnFinding(explanation) || findingKind(findings[0]!).costsOnlyTime) return true;
  return isSlowerThanUsual(explanation) || findings.some(isTimeout);
}

function isTimeout(finding: Finding): boolean {
  return (
    finding.kind === 'late' || ('fault' in finding && (finding.fault === 'timeout' || finding.fault === 'pool-timeout'))
  );
}

function headingMarkdown(explanation: Explanation): string {
  return `### ${escape(titleOf(explanation))}`;
}

function bodyMarkdown(
  explanation: Explanation,
  overlaps?: readonly string[],
  places?: FindingPlaces,
  hasTimes = true,
): string {
  const sections = sectionsOf(explanation, overlaps, places, hasTimes);
  return [...factsOf(explanation).map(escape), ...sections.map(sectionMarkdown)].join('\n\n');
}

function sectionMarkdown({ heading, items }: Section): string {
  return `**${escape(heading)}**\n\n${items.map((item) => `- ${escape(item)}`).join('\n')}`;
}

export function titleOf({ summary, together }: Explanation): string {
  if (together !== undefined) return togetherTitle(together);
  return `${qualifiedName(summary)}: ${formatDuration(summary.us)}${summary.failed ? ', failed' : ''}`;
}

function factsOf(explanation: Explanation): string[] {
  const { summary, together } = explanation;
  if (together !== undefined) return togetherFacts(explanation, together);
  const facts = [`Trace ${summary.trace}`, ...titleFacts(explanation), ...startFacts(summary)].join(' · ');
  const callers = callersOf(explanation).map((span) => qualifiedName(namesOf(explanation.spans, span)));
  const remarks = [missingText(explanation), sharedBatchText(explanation), shiftedTimesText(explanation)];
  return [
    facts,
    ...(callers.length === 0 ? [] : [`Inside ${callers.join(' › ')}`]),
    ...remarks.filter((remark) => remark !== undefined),
    ...(explanation.omitsTexts === true ? [OMITTED_TEXTS] : []),
  ];
}

/** The first is what the picture marks. */
function togetherFacts(explanation: Explanation, { lead, facts }: Together): string[] {
  const marked = lead === undefined ? explanation.findings.map((finding) => findingText(finding)) : [];
  const texts = [...marked, ...facts, shiftedTimesText(explanation) ?? []].flat();
  return texts.length === 0 ? [TOGETHER_SUBJECT] : texts;
}

function togetherSections(together: Together): Section[] {
  const { requests, others } = together;
  const items = requests.map((request, n) => `${requestName(n + 1)}: ${requestText(request)} (trace ${request.trace})`);
  if (others !== undefined) items.push(others.text ?? countText(others.count, 'more request'));
  return [
    { heading: 'Requests', items },
    { heading: 'Limits', items: togetherLimits(together) },
  ];
}

function timeItems({ rows, shownCount, totalUs, isConcurrent }: TimeSection): string[] {
  if (rows.length === 0) return [NO_DURATION];
  const amount = (row: Pick<TimeRow, 'us' | 'isCancelled'>): string =>
    `${formatDuration(row.us)} (${rowShareText(row, totalUs)})`;
  const items = rows.slice(0, shownCount).map((row) => `${rowText(row)}: ${amount(row)}`);
  const others = rows.slice(shownCount);
  if (others.length === 0) return items;
  const sum = isConcurrent ? '' : `: ${amount({ us: others.reduce((total, { us }) => total + us, 0) })}`;
  return [...items, `${countText(others.length, 'other')}${sum}`];
}

function sectionsOf(
  explanation: Explanation,
  overlaps: readonly string[] = explanation.overlapLines?.map(({ text }) => text) ?? [],
  places: FindingPlaces = [],
  hasTimes = true,
): Section[] {
  if (explanation.together !== undefined) return togetherSections(explanation.together);
  const { summary, findings, comparison, statement } = explanation;
  const texts = findings.slice(0, MAX_FINDINGS).map((finding, n) => withPlace(findingText(finding), places[n]));
  if (findings.length > MAX_FINDINGS) texts.push(`… and ${countText(findings.length - MAX_FINDINGS, 'more finding')}`);
  const sections = [
    { heading: 'Findings', items: texts.length > 0 ? texts : [noFindingsText(explanation)] },
    // A finding truncates a long statement.
    ...(statement === undefined || shortName(statement) === statement
      ? []
      : [{ heading: 'Statement', items: [singleSpaced(statement)] }]),
    ...(overlaps.length === 0 ? [] : [{ heading: OVERLAPS_HEADING, items: overlaps }]),
    ...(hasTimes ? timeSectionsOf(explanation) : []).map((section) => ({
      heading: section.heading,
      items: timeItems(section),
    })),
  ];
  // A comparison that the user has chosen stays in any report.
  if (comparison === undefined || (!hasTimes && comparison.medianOf !== undefined)) return sections;
  const differences = mainDifferences(comparison, summary.us).map(
    (row) => `${rowText(row)}: ${comparedRowText(row, comparison)}`,
  );
  const total = `Total: ${comparedText(summary.us, comparison.other.us, comparison)}`;
  return [
    ...sections,
    {
      heading: `Compared with ${comparisonTitle(comparison)}`,
      items: [total, ...comparisonChanges(comparison), ...differences],
    },
  ];
}

function withPlace(text: string, place: SourceLocation | undefined): string {
  return place === undefined ? text : `${text} Code: ${place.path}:${place.line}`;
}

/** Escapes inline markup, HTML, autolinks, mentions, Obsidian comments, and the markers that would start a block. */
function escape(text: string): string {
  return oneLine(text)
    .trim()
    .replace(/[\\`*_[\]<>&|~$#@!]|(?<=%)%|:(?=\/\/)|(?<=www)\./gi, '\\$&')
    .replace(/^[-+=]|(?<=^\d+)[.)]/, '\\$&');
}
