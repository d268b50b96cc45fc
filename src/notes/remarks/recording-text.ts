/** The text that is inserted below the picture of a recording. */
import type { Block } from '../../rpc/messages';
import { clusterLogsOf } from '../../trace/cluster/report';
import type { Explanation } from '../../trace/span-report/explanation';
import { MAX_FINDINGS, reportBodyMarkdown, sectionMarkdown } from '../../trace/span-report/report';
import type { Trace } from '../../trace/trace';
import { countText } from '../../base/wording/count';
import { inlineText } from '../markdown/inline';
import { quoteOf } from '../markdown/inserted-quotes';
import { literalText } from '../markdown/markdown-text';

const LINK_LABEL = 'Source: ';

/** A heading would start a section of the document, so the report is a quote. Undefined if there is no analysis. */
export function reportQuote(title: string, trace: Trace, explanation: Explanation | undefined): string | undefined {
  const body = explanation === undefined ? logFindings(trace) : reportBodyMarkdown(explanation);
  return body === undefined ? undefined : quoteOf(`Report (${literalText(title)})`, body);
}

/** The links are a caption, because an export embeds the whole recording of a link that is its own paragraph. */
export function recordingLinks(files: readonly { readonly name: string; readonly href: string }[]): string {
  return `*${LINK_LABEL}${files.map(({ name, href }) => `[${literalText(name)}](${href})`).join(', ')}*`;
}

export function isRecordingLink(block: Block): boolean {
  return (
    block.kind === 'paragraph' &&
    block.inline[0]?.kind === 'emphasis' &&
    inlineText(block.inline).startsWith(LINK_LABEL)
  );
}

function logFindings(trace: Trace): string | undefined {
  const report = clusterLogsOf(trace)?.report;
  if (report === undefined) return undefined;
  const { findings, summary } = report;
  if (findings.length === 0) return literalText(summary);
  const items = findings.slice(0, MAX_FINDINGS).map(({ when, headline, detail }) => `${when} ${headline} ${detail}`);
  const heading =
    findings.length > MAX_FINDINGS
      ? `The first ${MAX_FINDINGS} of ${countText(findings.length, 'finding')}`
      : 'Findings';
  return sectionMarkdown({ heading, items });
}
