/** The key of a lane, such as `hash:3fa2c1`. A shared file stores it in place of a recorded name. */
import { fingerprintOf } from '../base/hash';
import { explainedOf } from './span-report/explained';
import type { Trace } from './trace';

const KEY = /^hash:[\da-f]{6}$/;

export function isLaneKey(stored: string): boolean {
  return KEY.test(stored);
}

/** A key is returned unchanged. */
export function laneKeyOf(name: string): string {
  return isLaneKey(name) ? name : `hash:${fingerprintOf(name)}`;
}

/** Returns the name that has a stored key. A stored name is returned unchanged, and so is a key that fits none or several. */
export function laneNameOf(stored: string, names: readonly string[]): string {
  const [name, ...others] = isLaneKey(stored) ? new Set(names.filter((each) => laneKeyOf(each) === stored)) : [];
  return name !== undefined && others.length === 0 ? name : stored;
}

/** Returns the id that a lane has now, from its stored name or key. The rest of a recording can rename a lane. */
export function currentLaneId(trace: Trace, stored: string): string {
  const { nodes } = trace.header;
  const formerLanes = explainedOf(trace)?.explanation.formerLanes ?? [];
  const name = laneNameOf(
    stored,
    [...nodes, ...formerLanes].map(({ id }) => id),
  );
  if (nodes.some(({ id }) => id === name)) return name;
  return nodes[formerLanes.find(({ id }) => id === name)?.lane ?? -1]?.id ?? stored;
}
