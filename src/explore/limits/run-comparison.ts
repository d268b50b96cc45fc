/** Compares runs whose clocks have jumped by different times, and ignores their timestamps. */
import type { PlainObject } from '../../base/plain';
import { KIND } from '../../trace/trace';
import type { EventDetails, Trace } from '../../trace/trace';
import { eventKey, payloadText } from '../faults/moments';

const JSON_VALUE = /"(?:[^"\\]|\\.)*"|[^,:{}[\]]+/g;

interface ComparedEvent {
  readonly event: number;
  readonly key: string;
  readonly values: readonly string[];
}

export class RunComparison {
  /** A run has no event for such a field if it stores the same timestamp again. */
  private readonly timestampFields = new Set<string>();
  private readonly final: readonly ComparedEvent[];
  private readonly otherFinal: readonly ComparedEvent[];

  /** Both runs have jumped past all expiries at the event `from`, so they differ only in their timestamps. */
  constructor(
    private readonly from: number,
    final: Trace,
    otherFinal: Trace,
  ) {
    for (let event = from; event < Math.min(final.length, otherFinal.length); event++) {
      if (eventKey(final, event) !== eventKey(otherFinal, event)) break;
      if (final.kind[event] !== KIND.state) continue;
      for (const [field, value] of Object.entries(fieldsOf(final, event)))
        if (typeof value !== 'object' && value !== fieldsOf(otherFinal, event)[field])
          this.timestampFields.add(`${final.node[event]} ${field}`);
    }
    this.final = this.eventsOf(final);
    this.otherFinal = this.eventsOf(otherFinal);
  }

  /** Returns the first event of `second` that differs from `first`, and a key for the kind of difference. */
  firstChange(first: Trace, second: Trace): { readonly event: number; readonly key: string } | undefined {
    const [expected, actual] = [this.eventsOf(first), this.eventsOf(second)];
    let matchesFinal = true;
    for (let i = 0; i < Math.max(expected.length, actual.length); i++) {
      const [a, b] = [expected[i], actual[i]];
      // The timestamps are known only as long as a run has the events of the final runs.
      matchesFinal &&= hasSameForm(a, this.final[i]);
      const isChanged = (value: string, k: number): boolean => value !== b!.values[k] && !this.isTimestamp(i, k);
      const hasOtherValue = (): boolean => matchesFinal && a!.values.some(isChanged);
      if (hasSameForm(a, b) && !hasOtherValue()) continue;
      const values = [a?.values, b?.values].join().replace(/[\d.]+/g, '');
      return { event: b?.event ?? second.length - 1, key: `${a?.key} ${b?.key} ${values}` };
    }
    return undefined;
  }

  private isTimestamp(position: number, value: number): boolean {
    return this.final[position]!.values[value] !== this.otherFinal[position]?.values[value];
  }

  private eventsOf(trace: Trace): ComparedEvent[] {
    const events: ComparedEvent[] = [];
    for (let event = this.from; event < trace.length; event++) {
      const isState = trace.kind[event] === KIND.state;
      const values = (isState ? this.stateText(trace, event) : payloadText(trace, event)).match(JSON_VALUE) ?? [];
      const key = isState ? `${trace.node[event]} state` : eventKey(trace, event);
      if (!isState || values.length > 0) events.push({ event, key, values });
    }
    return events;
  }

  private stateText(trace: Trace, event: number): string {
    const fields = Object.entries(fieldsOf(trace, event));
    return JSON.stringify(fields.filter(([field]) => !this.timestampFields.has(`${trace.node[event]} ${field}`)));
  }
}

function fieldsOf(trace: Trace, event: number): PlainObject {
  return (trace.detail(event) as EventDetails['state']).set;
}

function hasSameForm(a: ComparedEvent | undefined, b: ComparedEvent | undefined): boolean {
  return a !== undefined && a.key === b?.key && a.values.length === b.values.length;
}
