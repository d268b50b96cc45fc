/** Detects the format of a file from its head. */
import type { FileHead, Format } from './format';
import { isUnmarkedUtf16 } from './io/binary';
import { QUICK_BYTES, headOfText } from './io/sniff';
import { sampleNestedObjects } from './responses/wrapped';

/** A refusal wins over a detection below this likelihood, which only guesses from the wording of a log. */
const WEAK = 0.8;
/** Maximum number of further places at which a text format is tried. */
const MAX_PROBES = 4;

/**
 * Returns the most likely format, or undefined if none matches. `byPatterns` returns the format for a head that a
 * pattern file matches.
 */
export function detectAmong(
  formats: readonly Format[],
  head: FileHead,
  byPatterns: (head: FileHead) => Format | undefined,
): Format | undefined {
  if (isUnmarkedUtf16(head.bytes)) return undefined;
  const readable = formats.filter(({ read, isLastResort }) => read !== undefined && isLastResort !== true);
  const matched = byPatterns(head);
  if (matched !== undefined)
    return (
      bestMatch(
        readable.filter(({ isGuess }) => isGuess !== true),
        head,
      ) ?? matched
    );
  const format = bestMatch(readable, head);
  const isCertain = (found: Format | undefined): boolean => found !== undefined && found.isGuess !== true;
  if (isCertain(format)) return format;
  const lastResort = formats.find(({ isLastResort }) => isLastResort);
  const isOpen = format === undefined && !isRefused(readable, head);
  const likelihood = isOpen ? (lastResort?.detect?.(head) ?? 0) : 0;
  if (head.extend === undefined || likelihood === 1) return likelihood > 0 ? lastResort : format;
  const long = head.extend();
  const later = format ?? afterPreamble(readable, head, long);
  const found = isCertain(later) ? later : (byPatterns(long) ?? later);
  return found ?? (isOpen && head.values.length > 0 && lastResort?.detect?.(long) ? lastResort : undefined);
}

function isRefused(formats: readonly Format[], head: FileHead): boolean {
  return formats.some(({ refuse }) => refuse?.(head) !== undefined);
}

/** Detects a file whose start is a preamble: metrics before the spans, or a start-up before the first message. */
function afterPreamble(readable: readonly Format[], head: FileHead, long: FileHead): Format | undefined {
  const { bytes, text } = head;
  // The strings of one indented JSON document are no log lines.
  const hasNoLines = bytes.includes(0) || (/^\s*\{\s*\n\s*"/.test(text) && long.values.length === 1);
  return (
    (head.values.length > 0 ? bestMatch(readable, { bytes, text, values: long.values }) : undefined) ??
    (hasNoLines ? undefined : readable.find((each) => isDetectedAtMarker(each, long.text)))
  );
}

function bestMatch(formats: readonly Format[], head: FileHead): Format | undefined {
  let best: Format | undefined;
  let likelihood = 0;
  // Ties go to the first format in the list. The list is walked backwards, so that the slow detector for logs with
  // vector clocks runs late and can return early.
  for (const format of [...formats].reverse()) {
    const score = format.detect?.(head, likelihood) ?? 0;
    if (score > 0 && score >= likelihood) {
      best = format;
      likelihood = score;
    }
  }
  const wrapped = likelihood <= WEAK ? wrappedFormat(formats, head) : undefined;
  return wrapped ?? (likelihood < WEAK && isRefused(formats, head) ? undefined : best);
}

/** Returns the format of the outermost document that the file has under any key. */
function wrappedFormat(formats: readonly Format[], { values }: FileHead): Format | undefined {
  for (const object of sampleNestedObjects(values)) {
    const format = formats.find(({ isDocument }) => isDocument?.(object));
    if (format !== undefined) return format;
  }
  return undefined;
}

function isDetectedAtMarker({ marker, detect }: Format, text: string): boolean {
  if (marker === undefined || detect === undefined) return false;
  // The matching lines can be far apart, so they are also tried without the lines between them.
  const matching: string[] = [];
  let probes = 0;
  let probedTo = 0;
  marker.lastIndex = 0;
  for (let match = marker.exec(text); match !== null && matching.length < 200; match = marker.exec(text)) {
    const start = text.lastIndexOf('\n', match.index) + 1;
    const feed = text.indexOf('\n', match.index);
    marker.lastIndex = feed < 0 ? text.length : feed + 1;
    matching.push(text.slice(start, Math.min(marker.lastIndex, start + QUICK_BYTES / 16)).trimEnd());
    if (start < probedTo || probes++ >= MAX_PROBES) continue;
    probedTo = start + QUICK_BYTES;
    if (detect(headOfText(text.slice(start, probedTo))) > 0) return true;
  }
  return matching.length > 0 && detect(headOfText(matching.join('\n'))) > 0;
}
