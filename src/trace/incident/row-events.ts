/** The events of the rows of a sequence diagram. */
import { spanAtEvent } from '../span-report/event-span';
import { KIND } from '../trace';
import { eventsOfCall } from './calls';
import type { Lead } from './incident';
import type { Row, Rows } from './rows';

/** Returns the events of a row: those of its messages, and the start and the end of its spans. */
export function eventsOfRow({ columns, explanation }: Rows, { call, span, handler }: Row): number[] {
  const { firstEvent, lastEvent } = explanation.spans;
  const isBarEdge = (event: number): boolean => columns.kind[event] === KIND.begin || columns.kind[event] === KIND.end;
  const edges = [...new Set([span, handler])].flatMap((each) => [firstEvent[each] ?? -1, lastEvent[each] ?? -1]);
  return [...new Set([...(call ? eventsOfCall(columns, explanation, call) : []), ...edges.filter(isBarEdge)])];
}

/** Returns the event at which a row starts, or at which one of its spans ends. It is -1 if the row has no events. */
export function eventAt(all: Rows, row: Row, { span, at }: Lead['marked']): number {
  const { partner, kind } = all.columns;
  const { call } = row;
  const events = eventsOfRow(all, row);
  if (at === 'end') {
    const last = all.explanation.spans.lastEvent[span]!;
    // The end of a handler is drawn as its reply.
    const reply = call !== undefined && span === call.handler && call.response >= 0 ? call.response : -1;
    if (reply >= 0) return reply;
    if (events.includes(last) && call?.kind !== 'publish') return last;
    if (call !== undefined && call.response >= 0) return call.response;
  }
  if (call === undefined) return events[0] ?? -1;
  const arrival = partner[call.request]!;
  return events.includes(arrival) && kind[arrival] === KIND.deliver ? arrival : call.request;
}

/** Returns the row that shows an event. A log line has the row of its span. */
export function rowAtEvent(all: Rows, event: number): Row | undefined {
  const { columns, explanation, ofSpan } = all;
  const own = ofSpan[spanAtEvent(columns, explanation, event)];
  const has = (row: Row): boolean => row.call !== undefined && eventsOfRow(all, row).includes(event);
  const isMessage = columns.kind[event] === KIND.send || columns.kind[event] === KIND.deliver;
  // A batch has a delivery for each message, and a call may have several servers.
  return own === undefined || !isMessage || has(own) ? own : (all.all.find(has) ?? own);
}
