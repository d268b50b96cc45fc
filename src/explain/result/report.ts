/** An explanation as a report in plain text or Markdown. */
import { countText } from '../../base/count';
import { oneLine } from '../../trace/labels/text';
import { formatDuration } from './duration';
import type { Explanation } from './explanation';
import {
  NO_DURATION,
  NO_FINDINGS,
  comparedText,
  comparisonTitle,
  findingText,
  mainDifferences,
  mainRows,
  qualifiedName,
  rowName,
  shareText,
  titleFacts,
} from './text';

interface Section {
  readonly heading: string;
  readonly items: readonly string[];
}

const MAX_FINDINGS = 50;

export function reportLines(explanation: Explanation): string[] {
  return [
    titleOf(explanation),
    factsOf(explanation),
    ...sectionsOf(explanation).flatMap(({ heading, items }) => ['', heading, ...items.map((item) => `  ${item}`)]),
  ];
}

/** Returns the report as Markdown. Text from the trace is escaped, so that it is never rendered as markup. */
export function reportMarkdown(explanation: Explanation): string {
  const sections = sectionsOf(explanation).map(
    ({ heading, items }) => `**${escape(heading)}**\n\n${items.map((item) => `- ${escape(item)}`).join('\n')}`,
  );
  return `${[`### ${escape(titleOf(explanation))}`, escape(factsOf(explanation)), ...sections].join('\n\n')}\n`;
}

function titleOf({ summary }: Explanation): string {
  return `${qualifiedName(summary)}: ${formatDuration(summary.us)}${summary.failed ? ', failed' : ''}`;
}

function factsOf(explanation: Explanation): string {
  return [`Trace ${explanation.summary.trace}`, ...titleFacts(explanation)].join(' · ');
}

function sectionsOf(explanation: Explanation): Section[] {
  const { summary, findings, comparison } = explanation;
  const { rows, others, othersUs } = mainRows(explanation);
  const amount = (us: number): string => `${formatDuration(us)} (${shareText(us, summary.us)})`;
  const texts = findings.slice(0, MAX_FINDINGS).map((finding) => findingText(finding, summary.failed));
  if (findings.length > MAX_FINDINGS) texts.push(`… and ${countText(findings.length - MAX_FINDINGS, 'more finding')}`);
  const time = rows.map((row) => `${row.service} ${rowName(row)}: ${amount(row.us)}`);
  if (others > 0) time.push(`${countText(others, 'other')}: ${amount(othersUs)}`);
  const sections = [
    { heading: 'Findings', items: texts.length > 0 ? texts : [NO_FINDINGS] },
    { heading: 'Where the time went', items: time.length > 0 ? time : [NO_DURATION] },
  ];
  if (comparison === undefined) return sections;
  const differences = mainDifferences(comparison, summary.us).map(
    (row) => `${qualifiedName(row)}: ${comparedText(row.us, row.otherUs, comparison)}`,
  );
  const total = `Total: ${comparedText(summary.us, comparison.other.us, comparison)}`;
  return [...sections, { heading: `Compared with ${comparisonTitle(comparison)}`, items: [total, ...differences] }];
}

/** Escapes inline markup, HTML, autolinks, mentions, and the markers that would start a block. */
function escape(text: string): string {
  return oneLine(text)
    .trim()
    .replace(/[\\`*_[\]<>&|~$#@!]|:(?=\/\/)|(?<=www)\./gi, '\\$&')
    .replace(/^[-+=]|(?<=^\d+)[.)]/, '\\$&');
}
