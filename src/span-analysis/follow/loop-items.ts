/** Finds the thing of each call of a loop, such as a job that updates several orders with one statement. */
import { addTo } from '../../base/structures/collections';
import { logMentions, spanMentions } from '../../spans/identifiers/span-identifiers';
import type { Records } from '../../spans/batches/own-records';
import { identifierText } from '../../trace/identifier';
import type { Identifier } from '../../trace/identifier';

/** Returns the things that share their kind with another one. A call of a loop is probably about one of them. */
export function loopItems(things: readonly Identifier[]): Identifier[][] {
  const byKind = new Map<string, Identifier[]>();
  for (const thing of things) addTo(byKind, thing.kind, thing);
  return [...byKind.values()].filter(({ length }) => length > 1);
}

/** Returns the time at which a request first records each identifier, by its text. */
export function firstMentionTimes({ spans, logs }: Records): ReadonlyMap<string, number> {
  const times = new Map<string, number>();
  const add = (texts: readonly string[], at = Infinity): void => {
    for (const text of texts) times.set(text, Math.min(at, times.get(text) ?? Infinity));
  };
  for (const note of [...logs, ...spans.flatMap(({ notes }) => notes)])
    add(logMentions(note).map(identifierText), note.at);
  for (const span of spans) {
    const ofNotes = new Set(span.notes.flatMap(logMentions).map(identifierText));
    add(
      spanMentions(span)
        .map(identifierText)
        .filter((text) => !ofNotes.has(text)),
      span.start,
    );
  }
  return times;
}

/**
 * Returns the item of each call, if the calls and the first mentions of the items alternate: each item is recorded just
 * before its call, or each just after it. `starts` are those of the calls, in order.
 */
export function itemsOfCalls(
  starts: readonly number[],
  items: readonly Identifier[],
  times: ReadonlyMap<string, number>,
): Identifier[] | undefined {
  if (items.length !== starts.length) return undefined;
  const timed = items.map((item) => ({ item, at: times.get(identifierText(item)) ?? Infinity }));
  timed.sort((a, b) => a.at - b.at);
  if (timed.some(({ at }, n) => at === Infinity || at === timed[n - 1]?.at)) return undefined;
  const alternate = (shift: number): boolean =>
    timed.every(({ at }, n) => at >= (starts[n + shift] ?? -Infinity) && at <= (starts[n + shift + 1] ?? Infinity));
  return alternate(0) || alternate(-1) ? timed.map(({ item }) => item) : undefined;
}
