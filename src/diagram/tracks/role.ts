/**
 * A node's role and round: an outline on its lane, or a label where no block names a change.
 * Followers have no block. A model names the relevant state fields in `show: { bands: … }`; roles set by `ctx.become`
 * need no configuration. A change's texts are the role and the round.
 */
import { bandLookOf } from '../../trace/labels/role-styles';
import type { Changes, EmitChange } from '../../trace/state/track-changes';
import { fieldOf, maySetFields, textOf } from '../../trace/state/state-fields';
import { formatTime } from '../../base/time';
import { KIND } from '../../trace/trace';
import type { BandShow, EventDetail, EventDetails, Trace } from '../../trace/trace';
import { markAt } from '../labels/calls';
import { bandShow, lookOf, roundWord } from '../labels/roles';
import { detailIn, maxLabelPx } from '../frame';
import type { Frame } from '../frame';
import { yOf } from '../layout/axis';
import { laneLabelBox } from '../layout/labels';
import { laneHalfPx } from '../layout/lanes';
import type { Axis } from '../layout/axis';
import { trackSegments } from '../layout/pieces';
import type { TrackSegment } from '../layout/pieces';
import { isHidden } from '../layout/rows';
import { BOLD_WIDTH_FACTOR } from '../ruler';
import { isTimed } from '../scene';
import type { Scene } from '../scene';
import { eventsAtMark } from '../placement/row-positions';
import type { Period, Track, TrackPen } from './track';

/** Max number of changes at one position that are searched for a label. */
const MAX_MERGED = 8;
/** A longer phrase for a role change stays next to the block. */
const MAX_NAME_CHARS = 24;

export const role: Track = {
  id: 'role',
  isFor: () => true,
  kinds: ['state', 'crash'],
  read,
  draw,
  periodAt,
  describe(scene, changes, k, { event }) {
    const [name, inRound] = [changes.text(k), changes.text(k, 1)];
    const parts = [
      name,
      inRound === '' ? '' : `${roundWord(scene, scene.columns.node[changes.event(k)]!)} ${inRound}`,
    ].filter((part) => part !== '');
    if (parts.length === 0) return '';
    if (event >= 0) return `now ${parts.join(' in ')}`;
    return `${parts.join(', ')}${isTimed(scene) ? ` since ${formatTime(scene.columns.t[changes.event(k)]!)}` : ''}`;
  },
};

interface Lane {
  readonly show: BandShow | undefined;
  /** The role that the scenario assigns: from the header, or else the first one recorded. */
  initialRole: string;
  name: string;
  round: string;
}

function read(trace: Trace, emit: EmitChange): (i: number, detail: () => EventDetail) => void {
  const mayChange = maySetFields(
    trace,
    Object.values(trace.header.show?.bands ?? {}).flatMap(({ phase, round: roundShow }) => [phase, roundShow?.field]),
  );
  const lanes: Lane[] = [];

  return (i, detail) => {
    const lane = lanes[trace.node[i]!] ?? initLane(i);
    if (trace.kind[i] === KIND.crash) setRole(i, lane, '', '');
    else if (trace.kind[i] === KIND.state && mayChange(i)) onState(i, lane, detail() as EventDetails['state']);
  };

  function initLane(i: number): Lane {
    const { role: initialRole = '' } = trace.header.nodes[trace.node[i]!]!;
    const lane: Lane = { show: bandShow(trace.header, initialRole), initialRole, name: '', round: '' };
    lanes[trace.node[i]!] = lane;
    setRole(i, lane, nameOf(lane, initialRole), '');
    return lane;
  }

  function onState(i: number, lane: Lane, { set, role: newRole }: EventDetails['state']): void {
    const { show } = lane;
    if (lane.initialRole === '' && newRole !== undefined) lane.initialRole = newRole;
    const phase = show?.phase === undefined ? undefined : fieldOf(set, show.phase);
    const name =
      show?.phase === undefined
        ? newRole === undefined
          ? undefined
          : nameOf(lane, newRole)
        : phase === undefined
          ? undefined
          : textOf(phase);
    const inRound = show?.round === undefined ? undefined : fieldOf(set, show.round.field);
    setRole(i, lane, name ?? lane.name, inRound === undefined ? lane.round : textOf(inRound));
  }

  function setRole(i: number, lane: Lane, name: string, inRound: string): void {
    if (lane.name === name && lane.round === inRound) return;
    [lane.name, lane.round] = [name, inRound];
    emit(i, name === '' && inRound === '' ? -Infinity : 0, [name, inRound]);
  }
}

/**
 * Returns '' for the scenario-assigned role, which the lane header already shows, unless it is a protocol role with a
 * band style.
 */
function nameOf({ initialRole, show }: Lane, name: string): string {
  return name === initialRole && bandLookOf(name, show) === undefined ? '' : name;
}

function draw(pen: TrackPen): void {
  const { frame, lane, changes } = pen;
  if (frame.crowded) return;
  for (const segment of trackSegments(frame.axis, changes, frame.top, frame.bottom))
    if (segment.begins && needsLabel(frame, lane, changes, segment.k)) requestRoleLabel(pen, segment);
}

/** The block of a role is named by the protocol's phrase for the change, if that is short. */
function periodAt(scene: Scene, axis: Axis, changes: Changes, k: number): Period | undefined {
  const { columns, details } = scene;
  const [from, look, name, inRound] = [
    changes.event(k),
    lookOf(scene, changes, k),
    changes.text(k),
    changes.text(k, 1),
  ];
  const lane = columns.node[from]!;
  if (look === 'rests' || isNamedByHead(scene, changes)) return undefined;
  const setsRole = (event: number): boolean =>
    columns.kind[event] === KIND.state &&
    (event === from || (details.get(event) as EventDetails['state'] | undefined)?.role === name);
  const said = eventsAtMark(axis, from).find((event) => setsRole(event) && details.description(event));
  const phrase = said === undefined ? '' : details.description(said)!;
  const isName = phrase !== '' && phrase.length <= MAX_NAME_CHARS;
  const round = inRound === '' || (isName && phrase.includes(inRound)) ? [] : [`${roundWord(scene, lane)} ${inRound}`];
  return {
    kind: 'role',
    from,
    to: k + 1 < changes.length ? changes.event(k + 1) : -1,
    lines: [...(isName ? phrase.split(', ') : [name]), ...round],
    hasDuration: false,
    replaces: isName ? said : undefined,
  };
}

/** Whether a node has only the role that its head names, or none while it is down. */
function isNamedByHead({ columns }: Scene, changes: Changes): boolean {
  const { id, role: assigned } = columns.nodes[columns.node[changes.event(0)]!]!;
  for (let k = 0; k < changes.length; k++)
    if (k === MAX_MERGED || changes.text(k, 1) !== '' || !['', id, assigned].includes(changes.text(k))) return false;
  return true;
}

/** Returns the first of the changes at the position of change `k`. Only the last of them is drawn. */
function firstAtPosition({ axis }: Frame, changes: Changes, k: number): number {
  const y = yOf(axis, changes.event(k));
  let first = k;
  while (first > 0 && k - first < MAX_MERGED && yOf(axis, changes.event(first - 1)) === y) first--;
  return first;
}

/** Whether the changes up to `k` start or end a block. A follower that only learns of a new round does not count. */
function changesBand(frame: Frame, changes: Changes, k: number): boolean {
  const before = firstAtPosition(frame, changes, k) - 1;
  return changes.text(k) !== '' && [before, k].some((each) => lookOf(frame.scene, changes, each) !== 'rests');
}

/** Returns the classes for the label of a state event that starts or ends a block, or undefined for any other. */
export function roleClassAt(frame: Frame, event: number): string | undefined {
  const { scene } = frame;
  const changes = scene.tracks.of(role.id, scene.columns.node[event]!);
  const own = changes.at(event);
  if (!(own >= 0 && changes.event(own) === event) && detailIn(frame, event)?.['role'] === undefined) return undefined;
  const k = changes.at(markAt(frame, event).at(-1)!);
  return k >= 0 && yOf(frame.axis, changes.event(k)) === yOf(frame.axis, event) && changesBand(frame, changes, k)
    ? 'role'
    : undefined;
}

/** A role change needs a label unless an event at its position already has one that says it. */
function needsLabel(frame: Frame, lane: number, changes: Changes, k: number): boolean {
  const { axis, scene } = frame;
  const { cause, kind, node } = scene.columns;
  const event = changes.event(k);
  if (!changesBand(frame, changes, k) || frame.lanes.strips?.isNamed(role.id, event) === true) return false;
  if (!frame.whole) return isHidden(axis.rows, event) || cause[event]! < 0;
  if (isNamedByHead(scene, changes)) return false;
  // Between the rows of a story, only a new leader is worth a label.
  const row = axis.moments!.all[axis.moments!.rowAt(event)];
  if (row !== undefined && event >= row.to && lookOf(scene, changes, k) !== 'leads') return false;
  const saysRole = (i: number): boolean =>
    node[i] === lane &&
    kind[i] === KIND.state &&
    yOf(axis, i) === yOf(axis, event) &&
    Boolean(scene.details.description(i)) &&
    roleClassAt(frame, i) !== undefined;
  return !frame.events.some(saysRole);
}

function requestRoleLabel({ frame, lane, changes, laneX: x, requestLabel }: TrackPen, { k, y1 }: TrackSegment): void {
  const inRound = changes.text(k, 1);
  const fullText = `${changes.text(k)}${inRound === '' ? '' : `, ${roundWord(frame.scene, lane)} ${inRound}`}`;
  const halfPx = laneHalfPx(frame.lanes, lane, changes.event(k));
  const text = frame.ruler.fit(fullText, maxLabelPx(frame, 34 + halfPx));
  const widthPx = frame.ruler.widthPx(text) * BOLD_WIDTH_FACTOR;
  const candidates = [-1, 1].map((side) => laneLabelBox(x + side * (halfPx + 4), y1 - frame.base, widthPx, side > 0));
  requestLabel(k, 'role', text, candidates, { fullText });
}
