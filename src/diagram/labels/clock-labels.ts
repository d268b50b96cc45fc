/** Formats clock readings and their comparisons: short forms for cards, and full forms for the panel. */
import { compareHybrid } from '../../trace/clocks/hybrid';
import type { HybridReading } from '../../trace/clocks/hybrid';
import type { VectorReading } from '../../trace/clocks/vector';
import { isBefore } from '../../trace/clocks/vector';
import { truncatedLine } from '../../base/wording/text';
import { grouped } from '../../base/wording/count';

const MAX_ENTRIES = 12;

/** Formats the non-zero entries of a vector clock, the node's own first: `alice 2, bob 1`. */
export function formatVectorClock(reading: VectorReading, own: number, nameOf: (node: number) => string): string {
  const entries = [...reading].sort(([a], [b]) => Number(b === own) - Number(a === own) || a - b);
  const parts = entries
    .slice(0, MAX_ENTRIES)
    .map(([node, count]) => `${truncatedLine(nameOf(node), 24)} ${grouped(count)}`);
  if (entries.length > MAX_ENTRIES) parts.push(`and ${grouped(entries.length - MAX_ENTRIES)} more`);
  return parts.join(', ');
}

/** The order of two readings: `<`, `>`, `=`, or `‖` for concurrent vector clocks. */
export type OrderSign = '<' | '>' | '=' | '‖';

export function signOf(difference: number): OrderSign {
  return difference < 0 ? '<' : difference > 0 ? '>' : '=';
}
export function vectorSign(a: VectorReading, b: VectorReading): OrderSign {
  if (isBefore(a, b)) return '<';
  return isBefore(b, a) ? '>' : '‖';
}
export function hybridSign(a: HybridReading, b: HybridReading): OrderSign {
  return signOf(compareHybrid(a, b));
}
