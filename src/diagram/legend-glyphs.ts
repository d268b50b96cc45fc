/**
 * The legend's entries: each glyph with its description. The shapes come from the same functions and paths that the
 * diagram uses.
 */
import { LATE, LOSS_GLYPHS, OVERTAKEN, arrowHead, queueStack, glyphOffsetPx } from './layout/fate-glyphs';
import { oneWayGlyph } from './layout/partitions';
import { KINDS } from '../trace/kinds';
import type { GlyphName } from '../trace/labels/used-glyphs';
import type { EventKind } from '../trace/trace';
import { FAILED, GLYPHS, NOT_REACHED, REFUSED, WRITES_LOST, hatching } from './glyphs';
import { CHECK, TICK_SHAPES } from './quorums/ticks';

export interface LegendShape {
  readonly className: string;
  readonly d: string;
  readonly x: number;
  readonly y: number;
}
export interface LegendEntry {
  readonly glyph: GlyphName;
  readonly description: string;
  readonly shapes: readonly LegendShape[];
}

/** A sample message from left to right through a box of 60 by 24 pixels centred on (0, 0). */
const FROM = { x: -26, y: -5 };
const TO = { x: 24, y: 5 };
const DX = TO.x - FROM.x;
const DY = TO.y - FROM.y;
const LENGTH = Math.sqrt(DX * DX + DY * DY);

function line(classes: string, fraction = 1): LegendShape {
  return { className: `message ${classes}`, d: `M0 0L${DX * fraction} ${DY * fraction}`, x: FROM.x, y: FROM.y };
}
function head(classes: string, heads = 1, bar = false): LegendShape {
  return { className: `arrow ${classes}`, d: arrowHead(DX, DY, 9, heads, bar), ...TO };
}
function onLine(className: string, d: string, backPx: number): LegendShape {
  const fraction = 1 - backPx / LENGTH;
  return { className, d, x: FROM.x + DX * fraction, y: FROM.y + DY * fraction };
}
function lost(reason: keyof typeof LOSS_GLYPHS): readonly LegendShape[] {
  return [
    line(reason === 'in-flight' ? 'in-flight' : 'lost', 0.6),
    { className: `mark line lose ${reason}`, d: LOSS_GLYPHS[reason], x: FROM.x + DX * 0.6, y: FROM.y + DY * 0.6 },
  ];
}
function mark(kind: keyof typeof GLYPHS, more = '', d = GLYPHS[kind].d): readonly LegendShape[] {
  return [{ className: `mark ${GLYPHS[kind].look} ${kind}${more}`, d, x: 0, y: 0 }];
}
const bar = (className: string, half: number): LegendShape => ({
  className,
  d: `M${-half} -11H${half}V11H${-half}z`,
  x: 0,
  y: 0,
});

/** Returns the entry for an event kind, with the description from `KINDS`. */
function kind(eventKind: EventKind, shapes = mark(eventKind)): LegendEntry {
  return { glyph: eventKind, description: KINDS[eventKind].legend, shapes };
}

/** The entries in display order. */
export const LEGEND_ENTRIES: readonly LegendEntry[] = [
  kind('send'),
  kind('deliver', [line('delivered'), head('delivered')]),
  { glyph: 'lost-dropped', description: 'Lost: the network dropped it.', shapes: lost('dropped') },
  { glyph: 'lost-partition', description: 'Lost: the network is partitioned.', shapes: lost('partition') },
  { glyph: 'lost-receiver-down', description: 'Lost: its receiver was down.', shapes: lost('receiver-down') },
  { glyph: 'lost-queue-full', description: 'Lost: the queue of the link was full.', shapes: lost('queue-full') },
  {
    glyph: 'lost-sender-down',
    description: 'Lost: its sender crashed before sending it.',
    shapes: lost('sender-down'),
  },
  { glyph: 'lost-not-sent', description: 'Not sent: there was no connection.', shapes: lost('not-sent') },
  { glyph: 'lost-in-flight', description: 'Still in flight at the end of the trace.', shapes: lost('in-flight') },
  {
    glyph: 'queued',
    description: 'A queue: this many messages wait on the same link or at a paused node.',
    shapes: [
      line('delivered'),
      head('delivered'),
      { className: 'mark queue', d: queueStack(3), x: TO.x - 17, y: TO.y - 9 },
    ],
  },
  {
    glyph: 'copy',
    description: 'A duplicate of a message that was already delivered.',
    shapes: [line('duplicate'), head('duplicate', 2)],
  },
  {
    glyph: 'overtaken',
    description: 'Overtaken: a later message on the same link arrived first.',
    shapes: [line('delivered'), head('delivered'), onLine('mark sign overtaken', OVERTAKEN, glyphOffsetPx(0, DX, DY))],
  },
  {
    glyph: 'late',
    description: 'Late: the response arrived after the timeout.',
    shapes: [line('delivered'), head('delivered'), onLine('mark sign late', LATE, glyphOffsetPx(0, DX, DY))],
  },
  {
    glyph: 'ignored',
    description: 'Received but ignored. The reason is next to it.',
    shapes: [line('delivered ignored'), head('delivered ignored', 1, true)],
  },
  {
    glyph: 'waited',
    description: 'It arrived while its receiver was paused, and had to wait.',
    shapes: [{ className: 'waiting', d: 'M0 -11V11', x: 0, y: 0 }],
  },
  {
    glyph: 'open',
    description: 'The trace does not say whether it arrived.',
    shapes: [
      line('open', 0.6),
      { className: 'stub open', d: 'M-2 0a2 2 0 1 0 4 0a2 2 0 1 0 -4 0z', x: FROM.x + DX * 0.6, y: FROM.y + DY * 0.6 },
    ],
  },
  {
    glyph: 'unsent',
    description: 'The trace does not say when it was sent.',
    shapes: [line('unsent'), head('unsent')],
  },
  {
    glyph: 'to-itself',
    description: 'A message to itself.',
    shapes: [{ className: 'message delivered', d: 'M0 0C20 0 20 16 0 16', x: -4, y: -8 }],
  },
  kind('timer-set'),
  kind('timer'),
  kind('timer-cancel'),
  kind('crash', [bar('strip-block down', 16), ...mark('crash')]),
  kind('restart'),
  kind('pause', [
    bar('strip-block paused', 16),
    { className: 'hatch strip-block paused', d: hatching(32, 22, 7), x: -16, y: -11 },
    ...mark('pause'),
  ]),
  kind('resume'),
  kind('partition', [
    { className: 'cut-band', d: 'M-26 -11H26V11H-26z', x: 0, y: 0 },
    { className: 'hatch cut-band', d: hatching(52, 22, 11), x: -26, y: -11 },
    ...mark('partition'),
  ]),
  {
    glyph: 'one-way',
    description: 'Partitioned in one direction: messages in the direction of the arrow are lost.',
    shapes: [{ className: 'one-way', d: oneWayGlyph(1), x: 0, y: 0 }],
  },
  kind('heal'),
  kind('clock'),
  kind('clock-set'),
  kind('disk'),
  {
    glyph: 'writes-lost',
    description: 'Unsynced writes are lost.',
    shapes: mark('disk', ' lost', WRITES_LOST),
  },
  kind('state'),
  kind('vote'),
  { glyph: 'refused', description: 'A refused vote.', shapes: mark('vote', '', REFUSED) },
  {
    glyph: 'quorum',
    description: 'Votes that a node has counted, on the voters’ lanes: granted, refused and missing.',
    shapes: [
      { className: 'tick granted', d: TICK_SHAPES.granted, x: -20, y: 0 },
      { className: 'tick-check', d: CHECK, x: -20, y: 0 },
      { className: 'tick refused', d: TICK_SHAPES.refused, x: 0, y: 0 },
      { className: 'tick missing', d: TICK_SHAPES.missing, x: 20, y: 0 },
    ],
  },
  {
    glyph: 'no-quorum',
    description: 'Votes are counted. There is no quorum yet.',
    shapes: [{ className: 'quorum-line open', d: 'M-26 0H6', x: 0, y: 0 }, ...mark('quorum', '', NOT_REACHED)],
  },
  kind('invoke'),
  kind('return', mark('return', ' ok')),
  { glyph: 'failed', description: 'The operation failed and had no effect.', shapes: mark('return', ' fail', FAILED) },
  {
    glyph: 'unknown',
    description: 'The outcome is unknown: the operation may have taken effect.',
    shapes: mark('return', ' unknown'),
  },
  kind('decide'),
  kind('violation'),
  kind('note'),
  kind('begin'),
  kind('end'),
];

/** Keyboard shortcuts and their descriptions. Key names are separated by two spaces. */
export const LEGEND_KEYS: readonly (readonly [keys: string, description: string])[] = [
  ['←  →  ↑  ↓', 'Previous or next event. With Shift, also events that the story leaves out'],
  ['Home  End', 'First or last event'],
  ['Page Up  Page Down', 'A screenful of events'],
  ['Space', 'Play or pause'],
  ['N  Shift+N', 'Next or previous fault'],
  ['V', 'Next violation'],
  ['C  E  Shift+E', 'Cause, first effect, next effect of the same cause'],
  ['W', 'Why did this happen?'],
  ['X', 'Everything that influenced this event, or was influenced by it'],
  ['S', 'Only what this node can know'],
  ['M', 'Set this event as the reference, to compare others with it or to export from it'],
  ['/  G', 'Search; go to an event or time'],
  ['Q  O', 'Votes; client operations'],
  ['P', 'In a scenario: parameters, seed and network'],
  ['D  Shift+D', 'Next or previous difference between two runs, or since the last edit'],
  ['B  Escape', 'Show or hide the last edit’s changes; dismiss them'],
  [
    'Drag',
    'In a scenario: drag the end of a message or the start of an operation to another time. The context menu also lets you type a time',
  ],
  ['Alt+Drag', 'In a scenario: drag along a lane to pause the node, or across lanes to partition the network'],
  ['L  U', 'In a scenario: lose this message; remove this fault'],
  ['A', 'Add a note to this event'],
  ['T', 'Change the time spacing'],
  ['R', 'Change the direction of time'],
  ['F', 'Fold or unfold repeated messages'],
  ['Y', 'Show the story, or everything'],
  ['H  Shift+H', 'Hide this lane; show all lanes'],
  ['K', 'Change the clocks'],
  ['+  −  0', 'Zoom in, zoom out, reset the zoom or fit a span trace'],
  ['?', 'This legend'],
];
