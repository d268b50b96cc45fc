/** Relates the entries in a scenario's text to the events of a run, which may be that of a what-if. */
import type { WorldSpec } from '../../kernel/api/spec';
import type { Trace } from '../../trace/trace';
import { includedAt } from '../parse/locations';
import type { Scenario, Span } from '../scenario';
import { endsOfHits, faultEndOf, runEntriesOf } from './entry-events';

export interface EntryPlaces {
  /** Returns the span of the entry that caused an event, if the text has that entry. */
  spanOfEvent(event: number): Span | undefined;
  /** Returns the events of the entries between two offsets of the text, in the order of the run. */
  eventsBetween(start: number, end: number): number[];
}

type Setup = Pick<WorldSpec, 'workload' | 'faults'>;

/** `trace` is a finished run of `setup`. An entry of that run has a place only if `written` has an equal entry. */
export function entryPlacesOf(written: Scenario, setup: Setup, trace: Trace): EntryPlaces {
  const { entries, entryOfEvent } = runEntriesOf(setup, trace);
  const spans = spansOfEntries(written, setup);
  return {
    spanOfEvent: (event) => spans[entryOfEvent[event] ?? -1],
    eventsBetween(start, end) {
      const events = spans.flatMap((span, entry) =>
        span && span.start <= end && span.end > start ? eventsOf(entry) : [],
      );
      return [...new Set(events)].sort((a, b) => a - b);
    },
  };

  function eventsOf(entry: number): number[] {
    const { starts, sends, refusals } = entries[entry]!;
    const fault = setup.faults[entry - setup.workload.length];
    if (fault !== undefined) {
      const ends = starts.flatMap((start) => faultEndOf(trace, start) ?? []);
      return [...starts, ...ends, ...endsOfHits(fault.kind, sends, trace)];
    }
    // An arrow is named by its end, because the mark of a send can stand for the messages of other entries too.
    const arrows = sends.map((send) => (trace.partner[send]! < 0 ? send : trace.partner[send]!));
    const returns = starts.map((invoke) => trace.partner[invoke]!).filter((event) => event >= 0);
    return [...starts, ...arrows, ...returns, ...refusals];
  }
}

function spansOfEntries(written: Scenario, { workload, faults }: Setup): (Span | undefined)[] {
  const { world, workloadSpans, faultSpans, extended = [] } = written;
  const allSpans = [...workloadSpans, ...faultSpans];
  const unused = new Map<string, Span[]>();
  for (const [index, entry] of [...world.workload, ...world.faults].entries()) {
    const key = JSON.stringify(entry);
    unused.set(key, [...(unused.get(key) ?? []), allSpans[index]!]);
  }
  return [...workload, ...faults].map((entry) => {
    const span = unused.get(JSON.stringify(entry))?.shift();
    return span && includedAt(extended, span.start) === undefined ? span : undefined;
  });
}
