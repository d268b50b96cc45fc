/** Joins the kinds that have the same value wherever they meet, as in `/users/34` and the key `profile:34`. */
import { addTo } from '../../base/structures/collections';
import type { RequestIdentifier } from './request-identifiers';

/** What the requests that have two kinds say about them. */
interface Meetings {
  count: number;
  agreeing: number;
  /** Up to `MIN_VALUES` of the values in which they agree. */
  readonly values: string[];
  areAddresses: boolean;
  /** Two variables of one path are two things. */
  isInOnePath: boolean;
}

const MIN_AGREEMENT = 0.9;
/** Fields agree by chance more often than addresses do, because a log line has many of them. */
const MIN_VALUES = 3;
/** A request with more identifiers lists many things, so some of its values agree by chance. */
const MAX_IDENTIFIERS = 30;

/** Returns the name of each kind that is joined with another one. The kind that most paths have names them all. */
export function joinedKinds(requests: Iterable<readonly RequestIdentifier[]>): ReadonlyMap<string, string> {
  const meetings = new Map<string, Map<string, Meetings>>();
  const pathCounts = new Map<string, number>();
  for (const identifiers of requests) {
    const all = identifiers.filter(({ isGuess }) => !isGuess);
    for (const { kind, isInPath } of all) if (isInPath) pathCounts.set(kind, (pathCounts.get(kind) ?? 0) + 1);
    if (all.length > 1 && all.length <= MAX_IDENTIFIERS) countMeetings(all, meetings);
  }
  const neighbours = new Map<string, string[]>();
  for (const [first, others] of meetings)
    for (const [second, { count, agreeing, values, areAddresses, isInOnePath }] of others) {
      if (isInOnePath || agreeing < MIN_AGREEMENT * count || !(areAddresses || values.length >= MIN_VALUES)) continue;
      addTo(neighbours, first, second);
      addTo(neighbours, second, first);
    }
  const names = new Map<string, string>();
  const byPaths = (a: string, b: string): number => (pathCounts.get(b) ?? 0) - (pathCounts.get(a) ?? 0);
  for (const name of [...neighbours.keys()].sort().sort(byPaths)) {
    const reached = new Set(names.has(name) ? [] : [name]);
    for (const kind of reached) {
      names.set(kind, name);
      for (const neighbour of neighbours.get(kind)!) reached.add(neighbour);
    }
  }
  return names;
}

function countMeetings(all: readonly RequestIdentifier[], meetings: Map<string, Map<string, Meetings>>): void {
  const byKind = new Map<string, RequestIdentifier[]>();
  for (const identifier of all) if (identifier.count > 0) addTo(byKind, identifier.kind, identifier);
  for (const [firstKind, firsts] of byKind)
    for (const [secondKind, seconds] of byKind) {
      if (firstKind >= secondKind) continue;
      const ofFirst = meetings.get(firstKind) ?? meetings.set(firstKind, new Map()).get(firstKind)!;
      let met = ofFirst.get(secondKind);
      if (met === undefined)
        ofFirst.set(secondKind, (met = { count: 0, agreeing: 0, values: [], areAddresses: true, isInOnePath: false }));
      met.count++;
      met.areAddresses &&= firsts.some((each) => each.isAddress) && seconds.some((each) => each.isAddress);
      met.isInOnePath ||= firsts.some((each) => each.isInPath) && seconds.some((each) => each.isInPath);
      const common = firsts.find(({ value }) => seconds.some((each) => each.value === value))?.value;
      if (common === undefined) continue;
      met.agreeing++;
      if (met.values.length < MIN_VALUES && !met.values.includes(common)) met.values.push(common);
    }
}
