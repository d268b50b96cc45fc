/**
 * The requests that a view makes before it draws a scenario. The host sends their responses with the run, which
 * saves a round trip. A request that is missing here is still answered in the normal way.
 */
import type { PinnedNote, Request } from './messages';
import { sectionOfStep } from './note-section';

/** The number of events in one request for details. */
export const DETAILS_PAGE_SIZE = 256;

/** The details of a longer run would make one message too large. */
export const MAX_PREFETCHED_EVENTS = 4_000;

/** Returns the requests for a complete run of `length` events. */
export function runRequests(run: number, length: number): Request[] {
  return [
    ...diagramRequests(run, length),
    { method: 'prediction', args: { run } },
    { method: 'sectionsAbout', args: { run } },
  ];
}

/** Adds the requests that a view makes only for its first run. */
export function firstRequests(run: number, length: number, notes: readonly PinnedNote[]): Request[] {
  const requests: Request[] = [...runRequests(run, length), { method: 'nextScenario', args: { run } }];
  const page = sectionOfStep(notes, undefined, [0])?.split('#')[0];
  if (page !== undefined) requests.push({ method: 'notePage', args: { page } });
  return requests;
}

/** Returns the requests that a page waits for before it draws a live trace. */
export function liveRequests(run: number, length: number): Request[] {
  return [
    ...diagramRequests(run, length),
    { method: 'prediction', args: { run } },
    { method: 'explanation', args: { run, from: 0 } },
  ];
}

/** Returns the requests that the diagram alone needs. */
export function diagramRequests(run: number, length: number): Request[] {
  const requests: Request[] = [
    { method: 'story', args: { run } },
    { method: 'tracks', args: { run, from: 0, to: length } },
  ];
  for (let from = 0; from < length; from += DETAILS_PAGE_SIZE)
    requests.push({ method: 'details', args: { run, from, to: Math.min(length, from + DETAILS_PAGE_SIZE) } });
  return requests;
}
