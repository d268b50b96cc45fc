/** Describes the skew between two clocks at one moment. */
import { formatTime } from '../../base/wording/time';

export interface ClockAt {
  readonly name: string;
  readonly readingUs: number;
  /** Half the width of the bounds; 0 if the trace has none. */
  readonly uncertaintyUs: number;
  /** True if the trace has data on this clock. */
  readonly known: boolean;
}

/** Describes which clock is ahead, by how much, and with what uncertainty. */
export function describeSkew(a: ClockAt, b: ClockAt, formatDuration: (us: number) => string = formatTime): string {
  const unknown = [a, b].filter(({ known }) => !known).map(({ name }) => name);
  if (unknown.length > 0) return `there is no data on the clock of ${unknown.join(' and ')}`;
  const skewUs = a.readingUs - b.readingUs;
  const widthUs = a.uncertaintyUs + b.uncertaintyUs;
  const width = widthUs === 0 ? '' : ` ± ${formatDuration(widthUs)}`;
  if (skewUs === 0) return `the clocks of ${a.name} and ${b.name} agree${width === '' ? '' : `,${width}`}`;
  const [ahead, behind] = skewUs > 0 ? [a, b] : [b, a];
  const either = Math.abs(skewUs) <= widthUs ? ', so either may be ahead' : '';
  return `${ahead.name} is ${formatDuration(Math.abs(skewUs))}${width} ahead of ${behind.name}${either}`;
}
