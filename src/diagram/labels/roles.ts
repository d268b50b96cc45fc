/** The words and kinds of the roles that the role track (tracks/role.ts) has found. */
import { bandLookOf } from '../../trace/labels/role-styles';
import type { Changes } from '../../trace/state/track-changes';
import type { BandLook, BandShow, TraceHeader } from '../../trace/trace';
import type { Scene } from '../scene';

/** Returns the protocol's term for the rounds of a lane's node. */
export function roundWord({ info, columns }: Pick<Scene, 'info' | 'columns'>, lane: number): string {
  return bandShow(info.header, columns.nodes[lane]?.role)?.round?.word ?? 'round';
}

export function bandShow({ show }: TraceHeader, nodeRole = ''): BandShow | undefined {
  return show?.bands !== undefined && Object.hasOwn(show.bands, nodeRole) ? show.bands[nodeRole] : undefined;
}

/** Returns the look after change `k`. A node without a role rests. */
export function lookOf({ info, columns }: Scene, changes: Changes, k: number): BandLook {
  const name = k < 0 ? '' : changes.text(k);
  if (name === '') return 'rests';
  return bandLookOf(name, bandShow(info.header, columns.nodes[columns.node[changes.event(k)]!]?.role)) ?? 'works';
}

/** Returns the name of the Byzantine role that the node of an event has, or ''. No other node can observe it. */
export function faultyRoleAt(scene: Scene, event: number): string {
  if (event < 0 || (scene.seenBy !== undefined && scene.seenBy.reader !== true)) return '';
  const changes = scene.tracks.of('role', scene.columns.node[event]!);
  const k = changes.at(event);
  return lookOf(scene, changes, k) === 'lies' ? changes.text(k) : '';
}
