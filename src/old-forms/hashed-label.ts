/**
 * The address of a remark with the fingerprint of its event's label.
 *
 *     At the first send from shop to payments with name hash:da09e3
 */
import { fingerprintOf } from '../base/hash';
import { memoize } from '../base/structures/memoize';
import { fieldsOf } from '../notes/user/event-rule';
import { matches } from '../trace/match';
import type { EventRule } from '../trace/match';
import type { Trace } from '../trace/trace';

const HASHED = 'hash:';

/** Replaces the fingerprint in a rule with its label. Returns undefined if no event has that label. */
export function withLabel(trace: Trace, rule: EventRule): EventRule | undefined {
  const { name, nth: _nth, branches: _branches, ...unlabelled } = rule;
  if (name?.startsWith(HASHED) !== true) return rule;
  const hashOf = memoize(hashed);
  // The name of a span is hashed with its values. Any other hashed name has none.
  const namesake = matches(trace, unlabelled).find((event) => hashOf(labelsOf(fieldsOf(trace, event, true))) === name);
  if (namesake === undefined) return undefined;
  const { name: _name, ...counted } = rule;
  return { ...fieldsOf(trace, namesake, true), ...counted };
}

function labelsOf({ type = '', name = '' }: EventRule): string {
  return `${type}\n${name}`;
}

function hashed(labels: string): string {
  return HASHED + fingerprintOf(labels);
}
