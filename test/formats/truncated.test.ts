// @module-tag slow
/** A file that is cut at any byte is refused with the cause, or says that it is incomplete, unless it is still valid. */
import { constants, gzipSync, zstdCompressSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { Random } from '../../src/explore/random';
import { readAll } from '../../src/formats/format';
import { FORMATS, detectFormat, explainNoFormat } from '../../src/formats/formats';
import { headOf } from '../../src/formats/io/sniff';
import { clusterLogsOf, clusterReportLines } from '../../src/trace/cluster/report';
import { explainedOf } from '../../src/trace/span-report/explained';
import { reportLines } from '../../src/trace/span-report/report';
import { RUN_SEED, scaled } from '../sampling';
import { SAMPLES, hasWholeFrames } from './truncated-samples';
import type { Sample } from './truncated-samples';

const NAMES_CUT =
  /truncated|incomplete|ends in the middle|ends within|no complete span|not part of an event|damaged|has no end|not understood|not JSON/;
/** A shorter prefix shows no format. */
const MIN_BYTES = 16;

/** Frames each line as the Collector's file exporter does with `compression: zstd`. */
function framedZstd(bytes: Uint8Array): Buffer {
  const messages = Buffer.from(bytes).toString().trimEnd().split('\n');
  return Buffer.concat(
    messages.flatMap((message) => {
      const [length, frame] = [Buffer.alloc(4), zstdCompressSync(Buffer.from(message))];
      length.writeUInt32BE(frame.length);
      return [length, frame];
    }),
  );
}

/** Returns what a user is told about the missing part of a file. A report must repeat each hole. */
function statedCause(bytes: Uint8Array): string {
  const format = detectFormat(bytes);
  if (format === undefined) return explainNoFormat(headOf(bytes)).message;
  const { trace, problems } = readAll(format.read!({}), bytes);
  const { holes } = trace;
  const errors = problems.filter(({ severity }) => severity === 'error').map(({ message }) => message);
  if (errors.length > 0) return errors.join('\n');
  const [spans, logs] = [explainedOf(trace), clusterLogsOf(trace)];
  const report = spans ? reportLines(spans.explanation) : logs && clusterReportLines(logs.report);
  if (report !== undefined && holes.length > 0) {
    expect(report.join('\n')).toMatch(NAMES_CUT);
    expect(report).not.toContain('  No findings.');
  }
  return holes.join('\n');
}

function unreportedCuts({ bytes, isValid }: Sample, count = scaled(600, 8)): string[] {
  const random = new Random(RUN_SEED);
  const lengths = Array.from({ length: count }, () => MIN_BYTES + random.below(bytes.length - MIN_BYTES));
  return [...new Set([bytes.length - 1, ...lengths])].flatMap((length) => {
    const prefix = bytes.subarray(0, length);
    const cause = statedCause(prefix);
    return isValid(prefix) || NAMES_CUT.test(cause) ? [] : `${length} of ${bytes.length} bytes: ${cause.slice(0, 90)}`;
  });
}

it('has a sample of each readable format', () => {
  expect(new Set(Object.values(SAMPLES).map(({ bytes }) => detectFormat(bytes)?.id))).toEqual(
    new Set(FORMATS.filter(({ read }) => read !== undefined).map(({ id }) => id)),
  );
});

describe.each(Object.entries(SAMPLES))('%s', (_, sample) => {
  it('is complete as a whole, with or without its last line feed', () => {
    const { bytes, format } = sample;
    const forms = [
      bytes,
      gzipSync(bytes),
      zstdCompressSync(bytes),
      bytes.at(-1) === 0x0a ? bytes.subarray(0, -1) : bytes,
    ];
    for (const form of forms) expect([detectFormat(form)?.id, statedCause(form)]).toEqual([format, '']);
  });

  it('reports a cut', () => {
    expect(unreportedCuts(sample).slice(0, 5)).toEqual([]);
  });

  it.for([gzipSync, zstdCompressSync])('reports a cut of its compression %#', { tags: 'slow' }, (compress) => {
    expect(
      unreportedCuts({ ...sample, bytes: compress(sample.bytes), isValid: () => false }, scaled(100, 3)).slice(0, 5),
    ).toEqual([]);
  });
});

it.each([
  ['console of .NET', 'Resource associated with Act'],
  ['joined files', '{"resource'],
])('reports a cut of the %s after “%s”', (name, end) => {
  const bytes = Buffer.from(SAMPLES[name]!.bytes);
  expect(statedCause(bytes.subarray(0, bytes.indexOf(end) + end.length))).toMatch(NAMES_CUT);
});

it('keeps the holes of the input when a log with vector clocks is parsed line by line', () => {
  const flushed = gzipSync('n1 {"n1":1}\nsends\nn2 {"n1":1, "n2":1}\n', { finishFlush: constants.Z_SYNC_FLUSH });
  expect(statedCause(flushed)).toMatch(/^The packed file is truncated/);
});

it('does not call a log with vector clocks incomplete because of its times', () => {
  const log = Buffer.from(
    '(?<timestamp>\\d+) (?<host>\\w+) (?<clock>{.*})\\n(?<event>.*)\n\n' +
      '1700000005000 n1 {"n1":1}\nsends\n1700000001000 n2 {"n1":1, "n2":1}\nreceives\n',
  );
  const { missing, trace } = readAll(detectFormat(log)!.read!({}), log);
  expect([missing, trace.holes]).toEqual([[expect.stringMatching(/^The clock of n2/)], []]);
});

it('reports a frame of protobuf that ends between two resources, or inside the length of the next', () => {
  const { bytes } = SAMPLES['framed protobuf']!;
  expect(statedCause(bytes.subarray(0, 547))).toMatch(NAMES_CUT);
  expect(statedCause(Buffer.concat([bytes, Uint8Array.of(0, 0)]))).toMatch(NAMES_CUT);
});

it('reads a gzip file with several members, and reports a cut in any of them', () => {
  const { bytes: text } = SAMPLES['OTLP lines']!;
  const members = [gzipSync(text.subarray(0, 500)), gzipSync(text.subarray(500))];
  const bytes = Buffer.concat(members);
  expect(statedCause(bytes)).toBe('');
  expect(unreportedCuts({ format: 'otlp', bytes, isValid: () => false })).toEqual([]);
});

it('reports a gzip stream that is still being written, even if it has only whole lines', () => {
  const flushed = gzipSync(SAMPLES['text log']!.bytes, { finishFlush: constants.Z_SYNC_FLUSH });
  expect(statedCause(flushed)).toMatch(/^The packed file is truncated/);
});

it('reports a cut of the Collector’s framed zstd', () => {
  const bytes = framedZstd(SAMPLES['OTLP lines']!.bytes);
  expect(statedCause(bytes)).toBe('');
  expect(unreportedCuts({ format: 'otlp', bytes, isValid: hasWholeFrames })).toEqual([]);
});
