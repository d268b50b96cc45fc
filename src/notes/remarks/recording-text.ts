/** The text that is inserted below the picture of a recording. */
import type { Block } from '../../rpc/messages';
import { clusterLogsOf, incompleteLogsText } from '../../trace/cluster/report';
import type { ClusterFinding, ClusterReport } from '../../trace/cluster/report';
import type { SharedExplanation, SharedTrace } from '../../trace/shared-trace';
import { MAX_FINDINGS, reportBodyMarkdown } from '../../trace/span-report/report';
import { countText } from '../../base/wording/count';
import { SOURCE_LABEL } from '../markdown/captions';
import { inlineText } from '../markdown/inline';
import { quoteOf } from '../markdown/inserted-quotes';
import { parseMarkdown } from '../markdown/markdown';
import { literalText } from '../markdown/markdown-text';
import { quoteFingerprint } from './inserted-remarks';

export const REPORT_LABEL = 'Report (';

/**
 * A heading would start a section of the document, so the report is a quote. Its comment tells *Refresh* whether the
 * reader has edited it. Undefined if there is no analysis.
 */
export function reportQuote(
  title: string,
  trace: SharedTrace,
  explanation: SharedExplanation | undefined,
): string | undefined {
  const body = explanation === undefined ? logFindings(trace) : reportBodyMarkdown(explanation);
  if (body === undefined) return undefined;
  const quote = quoteOf(`${REPORT_LABEL}${literalText(title)})`, body);
  return `${quote}\n> <!-- report ${quoteFingerprint(parseMarkdown(quote))} -->`;
}

/** Takes the parsed content of a quote. */
export function isReport([first]: readonly Block[]): boolean {
  return first?.kind === 'paragraph' && inlineText(first.inline).startsWith(REPORT_LABEL);
}

/** The links are a caption, because an export embeds the whole recording of a link that is its own paragraph. */
export function recordingLinks(files: readonly { readonly name: string; readonly href: string }[]): string {
  return `*${SOURCE_LABEL}${files.map(({ name, href }) => `[${literalText(name)}](${href})`).join(', ')}*`;
}

export function isRecordingLink(block: Block): boolean {
  return (
    block.kind === 'paragraph' &&
    block.inline[0]?.kind === 'emphasis' &&
    inlineText(block.inline).startsWith(SOURCE_LABEL)
  );
}

function logFindings(trace: SharedTrace): string | undefined {
  const report = clusterLogsOf(trace)?.report;
  if (report === undefined) return undefined;
  const incomplete = incompleteLogsText(report);
  return `${incomplete === undefined ? '' : `${literalText(incomplete)}\n\n`}${findingsText(report)}`;
}

function findingsText({ findings, summary }: ClusterReport): string {
  if (findings.length === 0) return literalText(summary);
  const heading =
    findings.length > MAX_FINDINGS
      ? `The first ${MAX_FINDINGS} of ${countText(findings.length, 'finding')}`
      : 'Findings';
  return `**${heading}**\n\n${findings.slice(0, MAX_FINDINGS).flatMap(findingItems).join('\n')}`;
}

/** The evidence of a change of leader is a nested list in the order of time. */
function findingItems({ when, headline, detail, timeline }: ClusterFinding): string[] {
  const item = (...parts: string[]): string => `- ${literalText(parts.join(' '))}`;
  if (timeline === undefined) return [item(when, headline, detail)];
  const entries = timeline.entries.map((entry) => `  ${item(entry.when, entry.text)}`);
  return [item(when, headline, timeline.untimed), ...entries];
}
