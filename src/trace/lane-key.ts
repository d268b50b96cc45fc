/** The key of a lane, such as `hash:3fa2c1`. A shared file stores it in place of a recorded name. */
import { fingerprintOf } from '../base/hash';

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
