/** Finds the requests at the same time as a call: among the traces of a file, or in the receiver's thread. */
import { explainedOf } from '../../trace/span-report/explained';
import type { Explanation } from '../../trace/span-report/explanation';
import { isInFocus } from '../../trace/span-report/focus';
import type { OverlapLine, Overlaps } from '../../trace/span-report/overlaps';
import { resultOf } from '../slices';
import type { LiveRun } from './feed';

export type OverlapSource = Pick<LiveRun, 'trace' | 'receivedOverlaps'>;

export async function overlapsIn({ trace, receivedOverlaps }: LiveRun, span: number): Promise<Overlaps | undefined> {
  const inFile = explainedOf(trace)?.overlaps;
  return inFile === undefined ? receivedOverlaps?.of(span) : resultOf(inFile.of(span));
}

export async function overlapLinesIn({ trace, receivedOverlaps }: OverlapSource): Promise<readonly OverlapLine[]> {
  const inFile = explainedOf(trace)?.overlaps;
  return (await (inFile === undefined ? receivedOverlaps?.lines() : resultOf(inFile.lines()))) ?? [];
}

/** Completes the explanation of a run, or of a part of it, for a report. */
export async function withOverlapLines<E extends Explanation>(run: OverlapSource, explanation: E): Promise<E> {
  const lines = await overlapLinesIn(run);
  return { ...explanation, overlapLines: lines.filter(({ span }) => isInFocus(explanation, span)) };
}
