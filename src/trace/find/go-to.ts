/** Parses the input of “Go to”: an event number, a time, or the n-th event of a kind. */
import { firstWhere } from '../../base/structures/binary-search';
import { EVENT_KINDS, KIND } from '../../kernel/event';
import type { EventKind } from '../../kernel/event';
import { nearest } from '../../base/wording/suggest';
import type { Columns } from '../../kernel/log';
import { TIME_UNITS, parseAmount } from './amount';

export type Destination =
  | {
      readonly ok: true;
      readonly event: number;
      /** Set if no event has that time, so that this is the last one before it. */ readonly before?: true;
    }
  | { readonly ok: false; readonly message: string };

/** Accepts `#14`, `14`, `1.5s`, `lose`, `lose:2` and `end`. */
export function parseDestination(text: string, columns: Columns, timed: boolean): Destination {
  const input = text.trim();
  const last = columns.length - 1;
  if (last < 0) return failure('There are no events yet.');
  if (input === '') return failure('Enter an event number (#14), a time (1.5s), or a kind of event (lose:2).');
  if (/^(end|last)$/i.test(input)) return { ok: true, event: last };
  const number = /^#?\s*(\d{1,3}(?:,\d{3})+|\d+)$/.exec(input);
  if (number !== null) {
    const event = Number(number[1]!.replaceAll(',', ''));
    return event <= last ? { ok: true, event } : failure(`The last event is #${last}.`);
  }
  const amount = parseAmount(input.replace(/\s+/g, ''));
  if (amount?.isTime === true)
    return timed
      ? eventAtTime(columns, amount.value)
      : failure('This trace has no times. Enter an event number, such as #14.');
  if (amount !== undefined) return failure('Events are numbered in whole numbers from #0.');
  if (/^[-+#\d.]/.test(input))
    return failure(`A time is a number with a unit (${TIME_UNITS}), the number of an event is written #14.`);
  return nthOfKind(columns, input);
}

function eventAtTime(columns: Columns, us: number): Destination {
  const { t, length } = columns;
  const next = firstWhere(0, length, (i) => t[i]! >= us);
  if (next < length && t[next] === us) return { ok: true, event: next };
  return next === 0 ? { ok: true, event: 0 } : { ok: true, event: next - 1, before: true };
}

function nthOfKind(columns: Columns, input: string): Destination {
  const [, name = '', count = '1'] = /^([^\s:]*)\s*:?\s*(\d*)$/.exec(input) ?? [undefined, input, undefined];
  const kind = EVENT_KINDS.find((each): each is EventKind => each === name.toLowerCase());
  if (kind === undefined) {
    const suggestion = nearest(name, EVENT_KINDS);
    return failure(
      suggestion === undefined
        ? `“${input.slice(0, 40)}” isn’t an event number, a time or a kind of event.`
        : `There is no kind “${name}”; did you mean ${suggestion}?`,
    );
  }
  const ordinal = count === '' ? 1 : Number(count);
  if (ordinal < 1) return failure('The first one is 1.');
  let seen = 0;
  for (let i = 0; i < columns.length; i++) {
    if (columns.kind[i] === KIND[kind] && ++seen === ordinal) return { ok: true, event: i };
  }
  return failure(
    seen === 0
      ? `There is no ${kind} in this trace.`
      : `There ${seen === 1 ? 'is 1 event' : `are ${seen} events`} of the kind ${kind} in this trace.`,
  );
}

function failure(message: string): Destination {
  return { ok: false, message };
}
