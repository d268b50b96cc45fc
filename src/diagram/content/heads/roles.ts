/** The words and kinds of the roles that the role track (tracks/role.ts) has found. */
import { deepEqual } from '../../../base/plain';
import { bandLookOf } from '../../../trace/labels/role-styles';
import type { Changes } from '../../../trace/state/track-changes';
import { KIND } from '../../../trace/trace';
import type { BandLook, EventDetails, Plain } from '../../../trace/trace';
import type { Scene } from '../../scene/scene';
import { bandShow } from '../../../trace/periods/roles';
import { isNodeView } from '../../scene/viewpoint';

/** Max distance in events between two messages that are compared. */
const MAX_DISTANCE = 200;

/** Returns the protocol's term for the rounds of a lane's node. */
export function roundWord({ info, columns }: Pick<Scene, 'info' | 'columns'>, lane: number): string {
  return bandShow(info.header, columns.nodes[lane]?.role)?.round?.word ?? 'round';
}

/** Returns the look after change `k`. A node without a role rests. */
export function lookOf({ info, columns }: Scene, changes: Changes, k: number): BandLook {
  const name = k < 0 ? '' : changes.text(k);
  if (name === '') return 'rests';
  return bandLookOf(name, bandShow(info.header, columns.nodes[columns.node[changes.event(k)]!]?.role)) ?? 'works';
}

/**
 * Returns the Byzantine role of the sender of a lie, or ''. The trace does not mark lies, so a message of a Byzantine node
 * counts as one unless a correct node sends the same. No node can observe this.
 */
export function liarOf(scene: Scene, send: number): string {
  if (send < 0 || isNodeView(scene.seenBy)) return '';
  const role = faultyRoleAt(scene, send);
  if (role === '') return '';
  const { kind, label, length } = scene.columns;
  const bodyOf = (event: number): Plain => (scene.details.get(event) as EventDetails['send'] | undefined)?.body ?? null;
  for (let i = Math.max(0, send - MAX_DISTANCE); i < Math.min(length, send + MAX_DISTANCE); i++) {
    if (kind[i] !== KIND.send || label[i] !== label[send] || faultyRoleAt(scene, i) !== '') continue;
    if (bodyOf(i) !== null && deepEqual(bodyOf(i), bodyOf(send))) return '';
  }
  return role;
}

function faultyRoleAt(scene: Scene, event: number): string {
  const changes = scene.tracks.of('role', scene.columns.node[event]!);
  const k = changes.at(event);
  return lookOf(scene, changes, k) === 'lies' ? changes.text(k) : '';
}
