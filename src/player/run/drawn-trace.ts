/** Reduces a recording to what its page draws. Each event keeps its index, time, node and partner. */
import { authoredLinesOf } from '../../trace/authored';
import { KINDS } from '../../trace/kinds';
import { drawnDetail } from '../../trace/labels/drawn-detail';
import { noteText } from '../../trace/labels/transcript';
import { hasPayloads, isRecording } from '../../trace/origin';
import { KIND, kindOf, traceOf } from '../../trace/trace';
import type { EventDetail, EventDetails, PlainObject, Trace } from '../../trace/trace';
import type { Run } from '../deck';
import { isOnHiddenLane } from '../../sharing/hidden-lanes';

type Fields = { readonly [field: string]: unknown };

/** The fields of any kind that place an event in time. */
const TIME_FIELDS = ['untimed', 'recorded'];
/** The free text of an event. A name cannot be empty. */
const OMITTED_TEXTS: Fields = { text: '', type: '…', name: '…', detail: '' };

/** A simulation and an author's diagram stay whole, because their readers step through all their values. */
export function drawnTrace(trace: Trace, part: Pick<Run, 'events' | 'folds'>): Trace {
  const { header } = trace;
  if ((hasPayloads(header) && !isRecording(header)) || authoredLinesOf(trace) !== undefined) return trace;
  const isDrawn = drawnEvents(trace, part);
  // The display hints name the fields that labels, tags and figures read.
  const hinted = new Set(JSON.stringify(header.show ?? {}).split(/[^\p{L}\p{N}_$#-]+/u));
  const pick = (fields: Fields, isKept: (field: string) => boolean): Fields =>
    Object.fromEntries(Object.entries(fields).filter(([field]) => isKept(field) || hinted.has(field)));
  return { ...traceOf(header, trace), holes: trace.holes, detail };

  function detail(event: number): EventDetail {
    const known = KINDS[kindOf(trace, event)].fields;
    const shared = drawnDetail(trace, event);
    const fields = pick({ ...shared }, (field) => Object.hasOwn(known, field) || TIME_FIELDS.includes(field));
    const { body, log } = shared as { readonly body?: PlainObject; readonly log?: PlainObject };
    const isLogged = (field: string): boolean =>
      field === 'event' && trace.kind[event] === KIND.deliver && isDrawn[event] === 1;
    return {
      ...fields,
      span: undefined,
      ...(body && { body: pick(body, () => hasPayloads(header) && isDrawn[event] === 1) }),
      ...(log && { log: pick(log, isLogged) }),
      ...(trace.kind[event] === KIND.note && { text: noteText(shared as EventDetails['note']), same: undefined }),
      ...(isDrawn[event] === 0 && omittedTexts(fields)),
    } as EventDetail;
  }
}

function omittedTexts(fields: Fields): Fields {
  return Object.fromEntries(Object.entries(OMITTED_TEXTS).filter(([field]) => Object.hasOwn(fields, field)));
}

/** Returns 1 for each event of a step or a fold, and for the other end of its message or its work. */
function drawnEvents(trace: Trace, { events, folds }: Pick<Run, 'events' | 'folds'>): Uint8Array {
  const { length, kind, partner } = trace;
  const isDrawn = new Uint8Array(length);
  for (const { from, to } of folds)
    for (let event = from; event < to; event++)
      if (kind[event] !== KIND.note && !isOnHiddenLane(trace, event)) isDrawn[event] = 1;
  for (const event of events) isDrawn[event] = 1;
  for (let event = 0; event < length; event++) {
    const other = partner[event]!;
    if (other >= 0 && (isDrawn[event] === 1 || isDrawn[other] === 1)) isDrawn[event] = isDrawn[other] = 1;
  }
  return isDrawn;
}

/** Yields the events whose texts a page has. */
export function* embeddedEvents(trace: Trace, part: Pick<Run, 'events' | 'folds'>): Generator<number> {
  for (const [event, isDrawn] of drawnEvents(trace, part).entries()) if (isDrawn === 1) yield event;
}
