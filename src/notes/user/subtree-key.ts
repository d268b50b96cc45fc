/** The key by which an inserted picture names the top span of its subtree: its duration and a fingerprint of its name. */
import { fingerprintOf } from '../../base/hash';
import type { Explanation } from '../../trace/span-report/explanation';

export function subtreeKeyOf(explanation: Explanation, span: number, recordedName?: string): string {
  const { texts, service, name } = explanation.spans;
  const fingerprint = fingerprintOf(`${texts[service[span]!]} ${recordedName ?? texts[name[span]!]}`);
  return `${roundedDurationUs(explanation, span)}-${fingerprint}`;
}

export function spansWithKey(
  explanation: Explanation,
  key: string,
  nameOf?: (span: number) => string | undefined,
): number[] {
  const durationUs = Number.parseInt(key, 10);
  const spans = Array.from({ length: explanation.spans.length }, (_, span) => span);
  return spans.filter(
    (span) =>
      roundedDurationUs(explanation, span) === durationUs && subtreeKeyOf(explanation, span, nameOf?.(span)) === key,
  );
}

export function roundedDurationUs({ spans: { start, end } }: Explanation, span: number): number {
  return Math.round(end[span]! - start[span]!);
}
