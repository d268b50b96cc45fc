/**
 * Legend entries for the signs that a view adds to those of a story, such as folds, hidden lanes and comparisons. The legend
 * lists only those in use.
 */
import type { Change } from '../../../src/trace/compare/compare';
import type { Ghost } from '../../../src/trace/compare/ghost';
import { KIND } from '../../../src/trace/trace';
import type { Store } from '../../store/store';
import { showsTimeline, showsTree, timeAxisOf } from '../../store/view/time-axis';
import { CROSS, LOG_SIGN, QUESTION_MARK, SMALL_CROSS } from '../../../src/diagram/timeline/signs';
import { BADGE, hatching } from '../../../src/diagram/frame/glyphs';
import type { LegendSign } from '../../../src/diagram/legend-glyphs';

export interface LegendView extends LegendSign {
  /** Text drawn in the sample. */
  readonly letter?: { readonly className: string; readonly text: string };
  isInUse(store: Store): boolean;
}

const BAR = 'M-5 -11H5V';

const SPAN_BAR = 'M-24 -8H24V8H-24z';

const TIMELINE_ONLY: ReadonlySet<string> = new Set([
  'span',
  'failed-call',
  'unanswered-call',
  'merged-spans',
  'span-log',
]);
const TIMELINE_VIEWS: readonly LegendView[] = (
  [
    ['span', 'A span, in the row of its operation. Concurrent spans are stacked.', ['span-bar', SPAN_BAR]],
    [
      'critical-path',
      'The solid part is the critical path: the work that the response waited for.',
      ['span-bar', SPAN_BAR],
      ['critical-path', 'M-24 -8H8V8H-24z'],
    ],
    [
      'failure-origin',
      'The span in which a failure began.',
      ['span-bar failed origin', SPAN_BAR],
      ['span-sign inverse', SMALL_CROSS],
    ],
    [
      'failed-span',
      'A span that failed with another one, or whose call failed.',
      ['span-bar failed', SPAN_BAR],
      ['span-sign failure', SMALL_CROSS],
    ],
    ['failed-call', 'A call that failed without a response, for example by a timeout.', ['mark lose', CROSS]],
    [
      'open-span',
      'A span without a start or end time, or a call whose receiver recorded nothing.',
      ['span-bar open', SPAN_BAR],
    ],
    ['unanswered-call', 'No span shows whether the request arrived.', ['span-sign', QUESTION_MARK]],
    [
      'merged-spans',
      'Spans that are too short to tell apart. Zoom in to see each.',
      ['span-bar merged', 'M-24 -8h20v16h-20zM0 -8h4v16h-4zM8 -8h16v16h-16z'],
    ],
    ['span-log', 'A log line of a span.', ['span-log', LOG_SIGN]],
  ] as const
).map(([name, description, ...shapes]) => ({
  name,
  description,
  shapes: shapes.map(([className, d]) => ({ className, d, x: 0, y: 0 })),
  isInUse: (store) => showsTimeline(store) || (showsTree(store) && !TIMELINE_ONLY.has(name)),
}));

export const LEGEND_VIEWS: readonly LegendView[] = [
  ...TIMELINE_VIEWS,
  {
    name: 'left',
    description: '−: only in the first of two compared runs.',
    shapes: [{ className: 'origin-row of-left', d: 'M-28 -11H28V11H-28z', x: 0, y: 0 }],
    letter: { className: 'origin-sign of-left', text: '−' },
    isInUse: hasDifferences('left'),
  },
  {
    name: 'right',
    description: '+: only in the second of two compared runs. Its messages are dashed.',
    shapes: [{ className: 'origin-row of-right', d: 'M-28 -11H28V11H-28z', x: 0, y: 0 }],
    letter: { className: 'origin-sign of-right', text: '+' },
    isInUse: hasDifferences('right'),
  },
  {
    name: 'changed',
    description: '~: different in the two runs.',
    shapes: [{ className: 'origin-row of-changed', d: 'M-28 -11H28V11H-28z', x: 0, y: 0 }],
    letter: { className: 'origin-sign of-changed', text: '~' },
    isInUse: hasDifferences('changed'),
  },
  {
    name: 'moved',
    description: '≈: at a different time in the two runs.',
    shapes: [],
    letter: { className: 'origin-sign of-moved', text: '≈' },
    isInUse: hasDifferences('later', 'earlier'),
  },
  {
    name: 'parting',
    description: 'A dashed line across the lifelines: here the two runs start to differ.',
    shapes: [
      { className: 'origin-parting', d: 'M-28 -11H28', x: 0, y: 0 },
      { className: 'origin-first', d: 'M-6 -8h12v16h-12z', x: 0, y: 0 },
    ],
    letter: { className: 'origin-sign of-changed', text: '~' },
    isInUse: ({ run, pairedSteps }) => pairedSteps === undefined && (run?.info.comparison?.first ?? -1) >= 0,
  },
  {
    name: 'same-in-pair',
    description: 'Gray in the second run: the same as in the first run.',
    shapes: [{ className: 'message muted', d: 'M-28 0H28', x: 0, y: 0 }],
    isInUse: ({ pairedSteps, view }) =>
      view.tab === 'diagram' && (pairedSteps?.stores[1].run?.muting?.events.size ?? 0) > 0,
  },
  {
    name: 'ghost-new',
    description:
      'Since the last edit: + is new, ~ is different, ≈ is at a different time. A thin bar means that an event is only late or early because its cause is.',
    shapes: [{ className: 'ghost-bar of-right', d: 'M-14 -11h3v22h-3z', x: 0, y: 0 }],
    letter: { className: 'origin-sign of-right', text: '+' },
    isInUse: ({ run }) => hasGhostChanges(run?.ghost?.ghost, 'present'),
  },
  {
    name: 'ghost-gone',
    description:
      '−: the number of events that are gone since the last edit. Their messages are dotted. Point to them to read what they were.',
    shapes: [
      { className: 'ghost-gone', d: 'M-18 -5L-12 0L-18 5z', x: 0, y: 0 },
      { className: 'ghost-line', d: 'M4 -8L20 6', x: 0, y: 0 },
      { className: 'ghost-mark', d: 'M-3.5 0a3.5 3.5 0 1 0 7 0a3.5 3.5 0 1 0 -7 0z', x: 23, y: 8 },
    ],
    letter: { className: 'origin-sign of-left', text: '−' },
    isInUse: ({ run }) => hasGhostChanges(run?.ghost?.ghost, 'past'),
  },
  {
    name: 'place',
    description:
      'A linearization point: where an operation took effect. The dotted line follows one order that explains all results.',
    shapes: [
      { className: 'operation', d: `${BAR}11H-5z`, x: 0, y: 0 },
      { className: 'operation-place', d: 'M0 -7a7 7 0 0 1 0 14a7 7 0 0 1 0 -14z', x: 0, y: 0 },
    ],
    letter: { className: 'operation-number', text: '1' },
    isInUse: ({ run }) => (run?.placings?.all.size ?? 0) > 0,
  },
  {
    name: 'no-place',
    description:
      'The result of this operation is wrong: it fits into no order, or it misses something that its user must see.',
    shapes: [
      { className: 'operation unplaced', d: `${BAR}11H-5z`, x: 0, y: 0 },
      {
        className: 'operation-cross',
        d: 'M-8 0A8 8 0 0 1 8 0A8 8 0 0 1 -8 0zM-3.5 -3.5l7 7M3.5 -3.5l-7 7',
        x: 0,
        y: 0,
      },
    ],
    isInUse: ({ run }) => (run?.placings?.unplaced ?? -1) >= 0 || run?.placings?.cycle !== undefined,
  },
  {
    name: 'operation',
    description: 'A client operation or other work, from its start to its end.',
    shapes: [{ className: 'operation client-0', d: `${BAR}11H-5z`, x: 0, y: 0 }],
    isInUse: (store) => store.run !== undefined && store.run.columns.countOf(KIND.invoke) > 0 && showsEverything(store),
  },
  {
    name: 'timer',
    description: 'A timer, until it fires or is cancelled.',
    shapes: [{ className: 'timer-line', d: 'M7 -11H-7V11H7', x: 0, y: 0 }],
    isInUse: showsEverything,
  },
  {
    name: 'note',
    description: 'A note. Click it to read it.',
    shapes: [{ className: 'badge', d: BADGE, x: 0, y: 0 }],
    isInUse: (store) =>
      store.run?.notes.some(({ event, isInNotesFile }) => event >= 0 && (isInNotesFile ?? showsEverything(store))) ===
      true,
  },
  {
    name: 'cones',
    description: 'Solid: events that could have influenced this one. Dashed: events that it could have influenced.',
    shapes: [
      { className: 'cone past', d: 'M0 -11V9M-5 9H5', x: -10, y: 0 },
      { className: 'cone future', d: 'M0 -9V12', x: 10, y: 0 },
    ],
    isInUse: ({ view }) => view.cones,
  },
  {
    name: 'fog',
    description: 'Hidden from the selected node. At a question mark, it can’t tell whether the message arrived.',
    shapes: [{ className: 'fog hatch', d: hatching(52, 22, 9), x: -26, y: -11 }],
    isInUse: ({ view }) => view.seeAs !== '',
  },
  {
    name: 'pin',
    description: 'A pinned field of the node’s state, with one piece per value.',
    shapes: [{ className: 'pin-strip', d: 'M0 0H5V9H0zM0 11H5V22H0z', x: -2, y: -11 }],
    isInUse: ({ view }) => view.pins.length > 0,
  },
  {
    name: 'fold',
    description: 'Repeated messages, folded into one row. Press F to unfold them.',
    shapes: [
      { className: 'fold pile', d: 'M4 19H48', x: -26, y: -9 },
      { className: 'fold', d: 'M5 0H47q5 0 5 5V11q0 5 -5 5H5q-5 0 -5 -5V5q0 -5 5 -5z', x: -26, y: -9 },
    ],
    isInUse: hasFolds,
  },
  {
    name: 'break',
    description: 'Idle time that is left out. The gutter says how much.',
    shapes: [{ className: 'break', d: `M0 -7${'l9 6l9 -6'.repeat(3)}v8${'l-9 6l-9 -6'.repeat(3)}z`, x: -27, y: 0 }],
    isInUse: (store) => timeAxisOf(store).spacing === 'compressed',
  },
  {
    name: 'wait',
    description: 'A long wait. The rows of the key events are not to scale, so the break states its length.',
    shapes: [
      { className: 'lane', d: 'M0 -12V-4M0 4V12', x: 0, y: 0 },
      { className: 'wait-edge', d: 'M-27 -4H27M-27 4H27', x: 0, y: 0 },
    ],
    isInUse: ({ visible }) => visible.moments?.all.some(({ waitUs }) => waitUs > 0) === true,
  },
  {
    name: 'zigzag',
    description: 'A message from or to a hidden lifeline, with the name of the node.',
    shapes: [{ className: 'message delivered', d: 'M0 0L5 1L10 -4L15 7L20 -2L25 5L50 10', x: -26, y: -5 }],
    isInUse: ({ view }) => view.hiddenLanes.length > 0,
  },
  {
    name: 'skew',
    description: 'How far the clocks of two nodes are apart at the current event.',
    shapes: [{ className: 'skew-line', d: 'M0 -4V4M0 0H48M48 -4V4', x: -24, y: 0 }],
    isInUse: ({ view }) => view.skew.length > 1,
  },
];

function showsEverything(store: Store): boolean {
  return store.run !== undefined && store.visible.moments === undefined && !showsTimeline(store);
}

/** Only the merged picture has signs for these changes. */
function hasDifferences(...changes: Change[]): (store: Store) => boolean {
  return ({ run, pairedSteps }) =>
    pairedSteps === undefined && changes.some((change) => (run?.info.comparison?.counts[change] ?? 0) > 0);
}

/** Returns true if the trace has a folded range. */
function hasFolds({ visible, run }: Store): boolean {
  const { rows } = visible;
  if (rows === undefined || run === undefined) return false;
  // Only the first rows are checked, to keep this fast.
  for (let row = 0; row < Math.min(2_000, rows.count); row++)
    if (visible.foldOf(rows.eventAt(row)) !== undefined) return true;
  return false;
}

function hasGhostChanges(ghost: Ghost | undefined, side: 'present' | 'past'): boolean {
  if (ghost === undefined) return false;
  const { added, changed, moved, shifted, gone } = ghost.counts;
  return (side === 'present' ? added + changed + moved + shifted : gone + moved) > 0;
}
