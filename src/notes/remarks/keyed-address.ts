/**
 * The address of a remark on a recording has the key of each lane instead of its name. The address is then the same
 * whichever lanes a picture hides, and whichever names it shortens.
 *
 *     At the first send from hash:3fa2c1 to hash:9b07de with branches line-…
 */
import { memoize } from '../../base/structures/memoize';
import { isLaneKey, laneKeyOf, laneNameOf } from '../../trace/lane-key';
import { findLineEvents } from '../../trace/lines/source-lines';
import type { EventRule } from '../../trace/match';
import { nodeOf } from '../../trace/trace';
import type { Trace } from '../../trace/trace';
import { LANE_FIELDS, fieldsOf } from '../user/event-rule';
import { formatLocationHeading } from '../user/location-heading';
import { sentSuffix } from '../user/sent-heading';
import { parseAddress } from './remark-comment';

const MAX_CACHED_ADDRESSES = 2_000;

/** Replaces the name of each lane in an address with its key. */
export const keyedAddress = memoize((address: string): string => {
  const location = parseAddress(address);
  if (location === undefined) return address;
  const [at, until] = [location.at, location.until].map((rule) => rule && withLanes(rule, laneKeyOf));
  const keyed = { at, until, lane: location.lane && laneKeyOf(location.lane) };
  return formatLocationHeading(keyed) + sentSuffix(keyed);
}, MAX_CACHED_ADDRESSES);

/** The location of a note has names where the address of its remark has keys. */
export function isSameAddress(a: string, b: string): boolean {
  return a === b || keyedAddress(a) === keyedAddress(b);
}

/** Replaces the keys in a rule with the names on its line. The recipient of a logged message may have no lane. */
export function withLaneNames(trace: Trace, rule: EventRule, line: string): EventRule {
  if (!lanesOf(rule).some(isLaneKey)) return rule;
  const { events = [] } = findLineEvents(trace, line) ?? {};
  const names = events.flatMap((event) => [nodeOf(trace, event), ...lanesOf(fieldsOf(trace, event))]);
  return withLanes(rule, (stored) => laneNameOf(stored, names));
}

function lanesOf(rule: EventRule): string[] {
  return LANE_FIELDS.flatMap((field) => rule[field] ?? []);
}

function withLanes(rule: EventRule, replace: (lane: string) => string): EventRule {
  const lanes = LANE_FIELDS.flatMap((field) => (rule[field] === undefined ? [] : [[field, replace(rule[field])]]));
  return { ...rule, ...(Object.fromEntries(lanes) as Partial<EventRule>) };
}
