/** Orders the frames of a stack trace, starting where its error began. Each runtime prints another order. */
import { memoize } from '../../base/structures/memoize';
import type { RecordedLocation } from '../source-location';
import { parseStack } from './stack';
import type { StackLine } from './stack';

/** The requests that fail with one bug have equal stacks. */
const MAX_CACHED_STACKS = 100;
const MAX_CACHED_CHARS = 100_000;
const CAUSE_BELOW = /^(?:Caused by: |\s+\[cause\]: )/;
const SUPPRESSED = /^\s+Suppressed: /;
/** Reactor moves the frames of an exception to a suppressed one, and adds another for the caller of `block()`. */
const REACTOR_FRAMES = /enhanced by Reactor|\$OnAssemblyException|#block terminated with an error/;
/** Only the first frame of a Ruby exception is followed by a message. Its cause follows its frames, without a marker. */
const RUBY_EXCEPTION = /^\S.{0,500}?:\d+:in [`'][^']{0,500}': /;
const PYTHON_CAUSE_ABOVE = /^[\s|]*The above exception was the direct cause/;
const PYTHON_HANDLED_ABOVE = /^[\s|]*During handling of the above exception/;

const ORDERS = [
  ['python', pythonOrder],
  ['go', goOrder],
  ['ruby', rubyOrder],
] as const;

const cachedFrames = memoize(orderedFrames, MAX_CACHED_STACKS);

/** Returns the innermost frame first, and the frames of a cause before those of the exception that wraps it. */
export function framesOf(stack: string): readonly RecordedLocation[] {
  return stack.length > MAX_CACHED_CHARS ? orderedFrames(stack) : cachedFrames(stack);
}

function orderedFrames(stack: string): RecordedLocation[] {
  const lines = parseStack(stack);
  const runtimes = new Set(lines.flatMap(({ frame }) => frame?.runtime ?? []));
  const order = ORDERS.find(([runtime]) => runtimes.has(runtime))?.[1] ?? causesFirst;
  const distinct = new Map<string, RecordedLocation>();
  for (const { frame } of order(lines)) {
    // Among the frames of a known runtime, any other path is part of a message or of a quoted source line.
    if (frame === undefined || (frame.runtime === 'other' && runtimes.size > 1)) continue;
    const { path, line, isLibrary } = frame;
    const key = `${path}:${line}`;
    // PHP and Ruby give a built-in function the line of its caller, whose own frame follows.
    if (!distinct.has(key) || frame.runtime === 'phpSdk' || frame.runtime === 'ruby')
      distinct.set(key, { path, line, function: frame.function, isLibrary });
  }
  return [...distinct.values()];
}

/** An exception that was raised while another was handled is an error of its own, so it precedes that one. */
function pythonOrder(lines: readonly StackLine[]): StackLine[] {
  return sectionsOf(lines, PYTHON_HANDLED_ABOVE)
    .reverse()
    .flatMap((chain) => sectionsOf(chain, PYTHON_CAUSE_ABOVE).flatMap((traceback) => traceback.reverse()));
}

/** The frames above `panic` are those of the handler that recovered from it. */
function goOrder(lines: readonly StackLine[]): StackLine[] {
  const panic = Math.max(
    0,
    lines.findLastIndex(({ frame }) => frame?.function === 'panic'),
  );
  return [...lines.slice(panic), ...lines.slice(0, panic)];
}

function rubyOrder(lines: readonly StackLine[]): StackLine[] {
  return sectionsOf(lines, CAUSE_BELOW)
    .flatMap((section) => sectionsOf(section, RUBY_EXCEPTION))
    .reverse()
    .flat();
}

/** .NET and PHP's own format already print a cause first. */
function causesFirst(lines: readonly StackLine[]): StackLine[] {
  return sectionsOf(lines, CAUSE_BELOW).reverse().flatMap(withoutSuppressed);
}

/** A suppressed exception of the JVM is another error. Those that it has suppressed itself have a deeper indent. */
function withoutSuppressed(exception: readonly StackLine[]): StackLine[] {
  const [own, ...suppressed] = sectionsOf(exception, SUPPRESSED);
  const indentOf = ([header]: readonly StackLine[]): number => header!.text.search(/\S/);
  const moved = suppressed.filter(
    (section) => indentOf(section) === indentOf(suppressed[0]!) && REACTOR_FRAMES.test(section[0]!.text),
  );
  return [own!, ...moved].flat();
}

function sectionsOf(lines: readonly StackLine[], start: RegExp): StackLine[][] {
  const sections: StackLine[][] = [[]];
  for (const line of lines) {
    if (start.test(line.text)) sections.push([]);
    sections.at(-1)!.push(line);
  }
  return sections;
}
