/** Skips the files that are no logs of the cluster, such as Kubernetes' events or the log of a proxy. */
import { countText } from '../../../base/wording/count';
import type { ReadContext } from '../../io/reader';
import type { StoredFile } from '../../io/stored';
import { validExpression } from '../rules/expression';
import type { LogPatterns } from '../rules/patterns';
import type { Stream } from './scan';
import { stepsBack } from './shared-logs';

const SAMPLE_LINES = 200;
const MAX_LISTED_FILES = 5;

/**
 * Omits each file that no pattern matches, and lists it in a note. The log of a quiet node has no matched line either, but
 * it proves that the node was running. It stays if it has the system's format and is in time order.
 */
export function withoutUnmatchedFiles(
  streams: readonly Stream[],
  patterns: readonly LogPatterns[],
  { note }: ReadContext,
): readonly Stream[] {
  const matched = streams.filter(({ lines }) => lines.some(({ hits }) => hits !== undefined));
  // Without any match, the files are drawn as lanes of notes.
  if (matched.length === 0) return streams;
  const kept = new Set(matched.map(({ file }) => file));
  const hasFormat = formatTest(patterns, matched);
  for (const stream of streams) {
    if (kept.has(stream.file)) continue;
    const isEmpty = stream.lines.length === 0;
    if (isEmpty || (hasFormat(stream) && isInTimeOrder(stream))) kept.add(stream.file);
  }
  const skipped = new Set(streams.map(({ file }) => file).filter((file) => !kept.has(file)));
  if (skipped.size > 0) note(skippedText([...skipped]));
  return streams.filter(({ file }) => kept.has(file));
}

/** A pattern file without `detect` does not describe its format, so the layout of the times identifies it. */
function formatTest(patterns: readonly LogPatterns[], matched: readonly Stream[]): (stream: Stream) => boolean {
  const detectors = patterns.flatMap(({ detect }) => (detect === undefined ? [] : validExpression(detect)));
  if (detectors.length === 0) {
    const layouts = new Set(matched.map(timeLayoutOf));
    return (stream) => stream.firstTime !== undefined && layouts.has(timeLayoutOf(stream));
  }
  const isDetected = (text: string): boolean => detectors.some((detector) => detector.first(text) !== undefined);
  return ({ lines }) => lines.slice(0, SAMPLE_LINES).some(({ text }) => isDetected(text));
}

function timeLayoutOf({ firstTime }: Stream): string {
  return `${firstTime?.end} ${firstTime?.resolution} ${firstTime?.isTimeOfDay}`;
}

/** An export can have the newest line first. */
function isInTimeOrder({ lines }: Stream): boolean {
  return stepsBack(lines).length === 0 || stepsBack(lines.toReversed()).length === 0;
}

function skippedText(files: readonly StoredFile[]): string {
  const paths = files.slice(0, MAX_LISTED_FILES).map(({ path }) => path ?? 'the text before the first file');
  const list = `${paths.join(', ')}${files.length > MAX_LISTED_FILES ? ', …' : '.'}`;
  return `${countText(files.length, 'file')} that no pattern matches ${files.length === 1 ? 'is' : 'are'} skipped: ${list}`;
}
