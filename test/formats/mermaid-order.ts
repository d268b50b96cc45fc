/**
 * The oracle for the order of a sequence diagram. It reads the Mermaid source, the events of each line and the trace,
 * and compares every pair of things that the diagram shows.
 */
import { sceneOf } from '../../src/diagram/content/scene-of';
import { ownersOf } from '../../src/diagram/structure/part';
import { sequenceOf } from '../../src/formats/mermaid/write';
import type { Sequence, SequenceOptions } from '../../src/formats/mermaid/write';
import { runToEnd } from '../../src/base/job';
import { kindOf, nodeOf } from '../../src/trace/trace';
import type { EventDetails, Trace } from '../../src/trace/trace';
import { stepsOf } from '../../src/why/steps';
import { unwrapped } from './mermaid-source';

interface Line {
  readonly row: number;
  readonly text: string;
  readonly events: readonly number[];
  /** The lane of a note, or the lane that an arrow leaves. Undefined for a note across the lanes or beside them. */
  readonly lane: number | undefined;
  readonly isArrow: boolean;
  /** The `rect` and `loop` statements around it. */
  readonly blocks: readonly string[];
}

/** An event, and the line that shows it. */
interface Shown {
  readonly is: 'send' | 'duplicate' | 'delivery' | 'note' | 'network';
  readonly event: number;
  readonly line: Line;
}

const FAULTS = ['crash', 'restart', 'pause', 'resume'];
const GRAY = 'rect rgba(128, 128, 128';

export function sequenceFor(trace: Trace, options: SequenceOptions = {}): Sequence {
  return sequenceOf(runToEnd(sceneOf(trace)), { ...options, laneOwners: ownersOf(trace, options) });
}

/** The options of the story with its loops. Each pinned note has the number of its event as its text. */
export function storyOf(trace: Trace, noted: readonly number[] = []): SequenceOptions {
  const steps = stepsOf(trace, noted);
  const numbers = Array.from({ length: steps.count }, (_, k) => k + 1);
  const folds = numbers.flatMap((step) => {
    const fold = steps.foldOf(step);
    return fold === undefined ? [] : [{ ...fold, event: steps.eventOf(step) }];
  });
  const notes = noted.map((event) => ({ event, text: `Pinned to ${event}` }));
  return { story: true, events: numbers.flatMap(steps.eventsOf), folds, notes };
}

export function linesOf({ source, lines: events }: Sequence): Line[] {
  const blocks: string[] = [];
  const lines: Line[] = [];
  for (const text of unwrapped(source).split(/\n */)) {
    if (/^(?:rect|loop) /.test(text)) blocks.push(text);
    if (text === 'end') blocks.pop();
    if (!/^(?:Note |n\d+-)/.test(text)) continue;
    const lane = /^(?:Note over n(\d+):|n(\d+)-)/.exec(text)?.slice(1).join('');
    const row = lines.length;
    const isArrow = !text.startsWith('Note');
    lines.push({
      row,
      text,
      events: events[row]!,
      lane: lane ? Number(lane) : undefined,
      isArrow,
      blocks: [...blocks],
    });
  }
  return lines;
}

export function isSendNote(trace: Trace, { isArrow, events, text }: Line): boolean {
  return !isArrow && /: (?:\S )?sends .* to /.test(text) && events.every((event) => kindOf(trace, event) === 'send');
}

/** Returns a description of each defect. */
export function orderDefects(trace: Trace, sequence: Sequence): string[] {
  const lines = linesOf(sequence);
  const shown = shownIn(trace, lines);
  const defects = [
    ...outageDefects(trace, lines),
    ...blockDefects(trace, sequence, lines, shown),
    ...broadcastDefects(trace, lines),
  ];
  for (const a of shown)
    for (const b of shown) {
      if (a.event >= b.event || a.line.row <= b.line.row) continue;
      const rule = ruleFor(trace, a, b);
      if (rule !== undefined)
        defects.push(`${rule}: “${a.line.text}” (${a.event}) is below “${b.line.text}” (${b.event})`);
    }
  return [...new Set(defects)];
}

function shownIn(trace: Trace, lines: readonly Line[]): Shown[] {
  const sendNotes = lines.filter((line) => isSendNote(trace, line));
  return lines.flatMap((line): Shown[] => {
    if (line.blocks.some((block) => block.startsWith('loop'))) return [];
    if (line.isArrow) return endsOf(trace, line, sendNotes);
    return line.events.flatMap((event): Shown[] => {
      const kind = kindOf(trace, event);
      if (kind === 'partition' || kind === 'heal') return [{ is: 'network', event, line }];
      // A note lists the sends of its handler, which follow it.
      return kind === 'send' ? [] : [{ is: 'note', event, line }];
    });
  });
}

function endsOf(trace: Trace, line: Line, sendNotes: readonly Line[]): Shown[] {
  const event = line.events[0]!;
  if (kindOf(trace, event) === 'send') return [{ is: 'send', event, line }];
  // The client of a traced request has recorded no message, so its arrows stand for the edges of the server span.
  if (['begin', 'end'].includes(kindOf(trace, event))) return [{ is: 'note', event, line }];
  const ends: Shown[] = kindOf(trace, event) === 'deliver' ? [{ is: 'delivery', event, line }] : [];
  const send = trace.partner[event]!;
  if (send < 0 || send > event) return ends;
  const isEstimated = trace.header.timed !== false && !hasTime(trace, send);
  if (trace.partner[send] !== event || isEstimated) return [...ends, { is: 'duplicate', event: send, line }];
  const note = sendNotes.find(({ events }) => events.includes(send));
  return [...ends, { is: 'send', event: send, line: note ?? line }];
}

/** Returns the rule that requires `a`, which happened first, to stand above `b`. */
function ruleFor(trace: Trace, a: Shown, b: Shown): string | undefined {
  const isStart = ({ is }: Shown): boolean => is === 'send' || is === 'duplicate';
  const isClient = ({ event }: Shown): boolean => trace.header.nodes[trace.node[event]!]!.role === 'client';
  const isFault = ({ event }: Shown): boolean => FAULTS.includes(kindOf(trace, event));
  if (a.is === 'duplicate') return undefined;
  if (a.is === 'network' || b.is === 'network') return 'network';
  if (trace.partner[b.event] === a.event && a.is === 'send') return 'message';
  const isTimed = hasTime(trace, a.event) && hasTime(trace, b.event) && trace.t[a.event] !== trace.t[b.event];
  if (isTimed && b.is === 'delivery') {
    if (!isStart(a) && b.line.text.includes('delayed: ')) return 'delay';
    if (a.is === 'send' && isClient(a) && isClient(b) && !isToClient(trace, a.event)) return 'overlap';
  }
  if (trace.node[a.event] === trace.node[b.event]) return isOrderedInLane(a, b) ? 'lane' : undefined;
  if (!isTimed) return undefined;
  if (isClient(a) && isClient(b) && !isStart(a) && isStart(b)) return 'clients';
  if (a.is === 'note' && b.is === 'note') return 'notes';
  if ((isFault(a) && isStart(b)) || (isFault(b) && !isStart(a))) return 'fault';
  return undefined;
}

/** The note of a handler stands above its messages. */
function isOrderedInLane(a: Shown, b: Shown): boolean {
  return a.is !== 'send' || (b.is === 'note' && !b.line.events.includes(a.event));
}

function isToClient(trace: Trace, send: number): boolean {
  const { to } = trace.detail(send) as EventDetails['send'];
  return trace.header.nodes.some(({ id, role }) => id === to && role === 'client');
}

/** The note of a send names the receiver of each arrow with the same sender, time, cause and content, and is above it. */
function broadcastDefects(trace: Trace, lines: readonly Line[]): string[] {
  const keyOf = (send: number): string => {
    const { type, body } = trace.detail(send) as EventDetails['send'];
    return JSON.stringify([trace.node[send], trace.t[send], trace.cause[send], type, body]);
  };
  const notes = lines.filter((line) => isSendNote(trace, line));
  const arrows = lines.filter(({ isArrow, blocks }) => isArrow && !blocks.some((block) => block.startsWith('loop')));
  const sends = arrows.flatMap((arrow) => endsOf(trace, arrow, []).filter(({ is }) => is === 'send'));
  return notes.flatMap((note) => {
    const keys = new Set(note.events.filter((send) => trace.cause[send]! >= 0).map(keyOf));
    return sends.flatMap(({ event, line }) => {
      const { to } = trace.detail(event) as EventDetails['send'];
      const isFine = !keys.has(keyOf(event)) || (note.text.includes(to) && note.row < line.row);
      return isFine ? [] : [`“${note.text}” does not announce “${line.text}”`];
    });
  });
}

function hasTime(trace: Trace, event: number): boolean {
  return trace.header.timed !== false && !('untimed' in trace.detail(event));
}

/** The lines from a crash to the restart have a gray background. */
function outageDefects(trace: Trace, lines: readonly Line[]): string[] {
  const has = ({ events, isArrow }: Line, kind: string): boolean =>
    !isArrow && events.some((event) => kindOf(trace, event) === kind);
  return lines.flatMap((crash) => {
    if (!has(crash, 'crash')) return [];
    const next = lines.find((line) => line.row > crash.row && line.lane === crash.lane && has(line, 'restart'));
    const isGray = ({ blocks }: Line): boolean => blocks.some((block) => block.startsWith(GRAY));
    const name = nodeOf(trace, crash.events[0]!);
    const last = next ?? lines.slice(crash.row).findLast(({ isArrow }) => isArrow) ?? crash;
    return lines.slice(crash.row, last.row + 1).every(isGray) ? [] : [`the outage of ${name} is not gray`];
  });
}

function blockDefects(trace: Trace, { source }: Sequence, lines: readonly Line[], shown: readonly Shown[]): string[] {
  const defects: string[] = [];
  const active = new Set<string>();
  for (const [, end, lane] of source.matchAll(/^ *(de)?activate (n\d+)$/gm)) {
    if (active.has(lane!) !== (end !== undefined)) defects.push(`the bars of ${lane} are unbalanced`);
    if (!active.delete(lane!)) active.add(lane!);
  }
  const loops = lines.filter(({ blocks }) => blocks.some((block) => block.startsWith('loop')));
  const loopCount = source.match(/^ *loop /gm)?.length ?? 0;
  if (loopCount > new Set(loops.map(({ events }) => events[0])).size) defects.push('a loop is in pieces');
  for (const { row, text } of lines) {
    const event = Number(/Pinned to (\d+)$/.exec(text)?.[1]);
    const own = lines.filter(({ events }) => events.includes(event));
    const above = lines.slice(0, row).findLast(({ text: other }) => !/Pinned to \d+$/.test(other));
    if (own.length > 0 && !own.includes(above!)) defects.push(`“${text}” is not below its line`);
  }
  const deliveries = shown.filter(({ is }) => is === 'delivery').map(({ event }) => event);
  if (new Set(deliveries).size < deliveries.length) defects.push('a delivery has two arrows');
  for (const line of lines.filter((each) => isSendNote(trace, each)))
    if (!line.events.every((send) => shown.some(({ event }) => event === send)))
      defects.push(`“${line.text}” has no arrow`);
  return defects;
}
