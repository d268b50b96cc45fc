/**
 * The comparison for which a node rejects a message or discards a value. A model configures it by role:
 *
 *     show: { tracks: { rejects: { storage: [{ ignored: 'fenced', say: 'rejects', value: 'token', against: 'highestToken' }] } } }
 *
 * A rule selects a delivery by the reason for which it is `ignored`, a response by the type that the node `sends`, or a
 * change of a state `field`. `value` is a path in the request's body or, with `field`, in the state. `against` is a
 * path in the state. `unit: 'us'` formats both as times.
 */
import { formatTime } from '../../../base/wording/time';
import { bodyOf, stateValues } from '../../../trace/figures/reader';
import { member } from '../../../trace/figures/values';
import { fillTemplate, valueAtPath } from '../../../trace/labels/phrases';
import type { Changes, EmitChange } from '../../../trace/state/track-changes';
import { KIND, labelOf } from '../../../trace/trace';
import type { EventDetail, EventDetails, PlainObject, Trace } from '../../../trace/trace';
import { trackConfigOf } from '../../../trace/periods/track-config';
import type { Track } from './track';

export interface Rejection {
  readonly verb: string;
  readonly comparison: string;
}

export const rejects: Track = {
  id: 'rejects',
  isFor: (header, role) => trackConfigOf(header, 'rejects', role).length > 0,
  kinds: ['deliver', 'send', 'state'],
  read,
  describe(_scene, changes, _k, { event }) {
    const rejection = rejectionAt(changes, event);
    return rejection === undefined ? '' : `${rejection.verb}: ${rejection.comparison}`;
  },
};

export function rejectionAt(changes: Changes, event: number): Rejection | undefined {
  const k = changes.at(event);
  if (k < 0 || changes.event(k) !== event) return undefined;
  return { verb: changes.text(k), comparison: changes.text(k, 1) };
}

export function comparisonText(value: number, against: number, isTime: boolean): string {
  const [left, right] = [value, against].map((each) => (isTime ? formatTime(each) : String(each)));
  const unit = / \D+$/.exec(right!)?.[0] ?? '';
  const short = /^[\d.]+ \D+$/.test(left!) && left!.endsWith(unit) ? left!.slice(0, -unit.length) : left;
  return `${short} ${value < against ? '<' : value > against ? '>' : '='} ${right}`;
}

function read(trace: Trace, emit: EmitChange): (i: number, detail: () => EventDetail) => void {
  return (i, detail) => {
    const node = trace.node[i]!;
    for (const rule of trackConfigOf(trace.header, 'rejects', trace.header.nodes[node]!.role)) {
      if (!selects(rule, i, detail)) continue;
      const state = stateValues(trace, node, i);
      const request = trace.kind[i] === KIND.send ? trace.cause[i]! : i;
      const path = String(rule['value']);
      const value =
        trace.kind[request] === KIND.deliver ? member(bodyOf(trace, request), path) : valueAtPath(path, state);
      const against = valueAtPath(String(rule['against']), state);
      const verb = fillTemplate(typeof rule['say'] === 'string' ? rule['say'] : 'rejects', state);
      if (typeof value !== 'number' || typeof against !== 'number' || verb === undefined) continue;
      return emit(i, 0, [verb, comparisonText(value, against, rule['unit'] === 'us')]);
    }
  };

  function selects({ ignored, sends, field }: PlainObject, i: number, detail: () => EventDetail): boolean {
    if (trace.kind[i] === KIND.send) return sends === labelOf(trace, i) && trace.kind[trace.cause[i]!] === KIND.deliver;
    if (trace.kind[i] === KIND.deliver)
      return ignored !== undefined && ignored === (detail() as EventDetails['deliver']).ignored;
    if (trace.kind[i] !== KIND.state || typeof field !== 'string' || trace.cause[i]! < 0) return false;
    return Object.hasOwn((detail() as EventDetails['state']).set, field);
  }
}
