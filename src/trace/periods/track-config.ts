/** Reads the settings that a model gives a track. */
import type { PlainObject, TraceHeader } from '../trace';

/**
 * Returns a model's configuration of a track for a role (`show: { tracks: { <id>: { <role>: [{ … }] } } }`), or an
 * empty list.
 */
export function trackConfigOf(
  { show }: Pick<TraceHeader, 'show'>,
  id: string,
  role: string | undefined,
): readonly PlainObject[] {
  const roles = show?.tracks?.[id];
  const config = roles !== undefined && role !== undefined && Object.hasOwn(roles, role) ? roles[role] : undefined;
  return Array.isArray(config) ? (config as readonly PlainObject[]) : [];
}
