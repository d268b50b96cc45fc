/** The analysis of each request of a file, as `faultline explain --trace` makes it. */
import { runToEnd } from '../../../src/base/job';
import { analyzeSpans } from '../../../src/span-analysis/analyze';
import type { ListedTrace } from '../../../src/span-analysis/trace-list';
import type { Explanation } from '../../../src/trace/span-report/explanation';
import { findingText } from '../../../src/trace/span-report/text';
import { spanFile } from '../spans';

export interface RequestReport extends ListedTrace {
  readonly explanation: Explanation;
  /** The sentence of each finding. */
  readonly texts: readonly string[];
}

export function requestReports(file: string | Uint8Array): RequestReport[] {
  const { traces } = spanFile(typeof file === 'string' ? new TextEncoder().encode(file) : file);
  return traces.map((listed) => {
    const explanation = runToEnd(analyzeSpans(listed.spans, { logs: listed.logs ?? [] }));
    return { ...listed, explanation, texts: explanation.findings.map(findingText) };
  });
}
