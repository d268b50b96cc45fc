/**
 * A node's role and round: a block on its lane, or a label where no block names a change.
 * Followers have no block. A model names the relevant state fields in `show: { bands: … }`; roles set by `ctx.become`
 * need no configuration.
 */
import { readRoles } from '../../../trace/periods/roles';
import type { Changes } from '../../../trace/state/track-changes';
import { clockTime } from '../../../base/wording/clock-time';
import { formatTime } from '../../../base/wording/time';
import { KIND } from '../../../trace/trace';
import type { EventDetails } from '../../../trace/trace';
import { markAt } from '../labels/calls';
import { lookOf, roundWord } from '../heads/roles';
import { detailIn } from '../text-frame';
import type { TextFrame } from '../text-frame';
import { isSameLevel } from '../../structure/row-axis';
import type { RowAxis } from '../../structure/row-axis';
import { isHidden } from '../../structure/rows';
import { isTimed } from '../../scene/scene';
import type { Scene } from '../../scene/scene';
import { eventsAtMark } from '../../structure/positions';
import type { Period, Track } from './track';

/** Max number of changes at one position that are searched for a label. */
const MAX_MERGED = 8;
/** A longer phrase for a role change stays next to the block. */
const MAX_NAME_CHARS = 24;

export const role: Track = {
  id: 'role',
  isFor: () => true,
  kinds: ['state', 'crash'],
  read: readRoles,
  periodAt,
  describe(scene, changes, k, { event }) {
    const [name, inRound] = [changes.text(k), changes.text(k, 1)];
    const parts = [
      name,
      inRound === '' ? '' : `${roundWord(scene, scene.columns.node[changes.event(k)]!)} ${inRound}`,
    ].filter((part) => part !== '');
    if (parts.length === 0) return '';
    if (event >= 0) return `now ${parts.join(' in ')}`;
    const us = scene.columns.t[changes.event(k)]!;
    const since = clockTime(scene.info.header.start, us) ?? formatTime(us);
    return `${parts.join(', ')}${isTimed(scene) ? ` since ${since}` : ''}`;
  },
};

/** The block of a role is named by the protocol's phrase for the change, if that is short. */
function periodAt(scene: Scene, axis: RowAxis, changes: Changes, k: number): Period | undefined {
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
    isMinor: look !== 'leads',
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
function firstAtPosition({ axis }: TextFrame, changes: Changes, k: number): number {
  let first = k;
  while (first > 0 && k - first < MAX_MERGED && isSameLevel(axis, changes.event(first - 1), changes.event(k))) first--;
  return first;
}

/** Whether the changes up to `k` start or end a block. A follower that only learns of a new round does not count. */
function changesBand(frame: TextFrame, changes: Changes, k: number): boolean {
  const before = firstAtPosition(frame, changes, k) - 1;
  return changes.text(k) !== '' && [before, k].some((each) => lookOf(frame.scene, changes, each) !== 'rests');
}

/** Returns the classes for the label of a state event that starts or ends a block, or undefined for any other. */
export function roleClassAt(frame: TextFrame, event: number): string | undefined {
  const { scene } = frame;
  const changes = scene.tracks.of(role.id, scene.columns.node[event]!);
  const own = changes.at(event);
  if (!(own >= 0 && changes.event(own) === event) && detailIn(frame, event)?.['role'] === undefined) return undefined;
  const k = changes.at(markAt(frame, event).at(-1)!);
  return k >= 0 && isSameLevel(frame.axis, changes.event(k), event) && changesBand(frame, changes, k)
    ? 'role'
    : undefined;
}

/** A role change needs a label unless an event at its position already has one that says it. */
export function needsRoleLabel(frame: TextFrame, lane: number, changes: Changes, k: number): boolean {
  const { axis, scene } = frame;
  const { cause, kind, node } = scene.columns;
  const event = changes.event(k);
  if (!changesBand(frame, changes, k) || frame.lanes.strips?.isNamed(role.id, event) === true) return false;
  if (!frame.whole) return isHidden(axis.rows, event) || cause[event]! < 0;
  if (isNamedByHead(scene, changes)) return false;
  // Between the rows of a story, only a new leader is worth a label.
  const row = axis.moments!.all[axis.moments!.rowAt(event)];
  if (row !== undefined && event >= row.instantTo && lookOf(scene, changes, k) !== 'leads') return false;
  const saysRole = (i: number): boolean =>
    node[i] === lane &&
    kind[i] === KIND.state &&
    isSameLevel(axis, i, event) &&
    Boolean(scene.details.description(i)) &&
    roleClassAt(frame, i) !== undefined;
  return !frame.events.some(saysRole);
}

/** `follower, term 2` */
export function roleLabel(scene: Scene, changes: Changes, k: number): string {
  const [name, inRound] = [changes.text(k), changes.text(k, 1)];
  return inRound === '' ? name : `${name}, ${roundWord(scene, scene.columns.node[changes.event(k)]!)} ${inRound}`;
}
