/**
 * The picture of a subtree whose key has the name of its span with the recorded values, or a duration in another unit.
 *
 *     "subtree":["1200-5c1e07",0]
 */
import { roundedDurationUs, spansWithKey, subtreeKeyOf } from '../notes/user/subtree-key';
import { sourceFormat } from '../trace/origin';
import { explainedOf } from '../trace/span-report/explained';
import type { Explanation } from '../trace/span-report/explanation';
import type { Trace } from '../trace/trace';

/** Returns the spans that have the key, for each of its old forms. */
export function spansWithOldKey(trace: Trace, key: string): number[][] {
  const { explanation } = explainedOf(trace)!;
  // The first event of a span still has its name with the values.
  const recordedName = (span: number): string | undefined => {
    const event = explanation.spans.firstEvent[span]!;
    const { type, name } = (event < 0 ? {} : trace.detail(event)) as { type?: string; name?: string };
    return type ?? name;
  };
  const withValues = spansWithKey(explanation, key, recordedName);
  return [withValues, sourceFormat(trace.header) === 'rows' ? spansInOtherUnit(explanation, key, recordedName) : []];
}

/** The key can be from another unit of durations: the unit was guessed, or the user has changed it. */
function spansInOtherUnit(
  explanation: Explanation,
  key: string,
  nameOf: (span: number) => string | undefined,
): number[] {
  const [storedUs, name] = key.split('-');
  const hasName = (span: number): boolean =>
    [undefined, nameOf(span)].some((each) => subtreeKeyOf(explanation, span, each).endsWith(`-${name}`));
  const isScaled = (span: number): boolean => {
    const [short, long] = [Number(storedUs), roundedDurationUs(explanation, span)].sort((a, b) => a - b);
    return [1e3, 1e6, 1e9].some((factor) => Math.abs(long! / factor - short!) <= 1);
  };
  return Array.from({ length: explanation.spans.length }, (_, span) => span).filter(
    (span) => isScaled(span) && hasName(span),
  );
}
