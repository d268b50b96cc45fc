/** Where a problem occurs in the source. */
import { addTo } from '../../base/structures/collections';
import { firstOutsideLibraries } from '../../trace/source-location';
import type { RecordedFrames, RecordedLocation } from '../../trace/source-location';
import type { TraceSummary } from '../../trace/span-report/explanation';
import { requestKeyOf, totalOf } from './problem-groups';
import type { ProblemGroup, Tally } from './problem-groups';
import { isAnonymous } from './problem-keys';

/** The occurrences of a problem that have the same frames. */
export interface ProblemSite {
  /** Undefined unless the problem is an error. */
  readonly recorded: RecordedFrames | undefined;
  readonly count: number;
  readonly last: TraceSummary;
  /** Newest first. */
  readonly occurrences: readonly Tally[];
  /** The processes that have reported these frames. */
  readonly processes: readonly string[];
}

/** A site with the application's frame among its frames. */
interface LocatedSite {
  readonly site: Pick<ProblemSite, 'last' | 'processes'>;
  readonly location: RecordedLocation;
}

const siteKeys = new WeakMap<readonly RecordedLocation[], string>();

/** Returns the sites, newest first. */
export function sitesOf(group: ProblemGroup): ProblemSite[] {
  const bySite = new Map<string, Tally[]>();
  for (const occurrence of group.occurrences) addTo(bySite, siteKeyOf(occurrence.summary), occurrence);
  return Array.from(bySite.values(), (occurrences) => {
    const last = occurrences[0]!.summary;
    const processes = [...new Set(occurrences.map(({ summary }) => summary.request?.process ?? ''))];
    return { recorded: last.problem?.recorded, count: totalOf(occurrences), last, occurrences, processes };
  });
}

/** The frames of libraries differ between the occurrences of one error, for example with the depth of a router. */
export function siteKeyOf({ problem }: TraceSummary): string {
  const frames = problem?.recorded?.frames;
  if (frames === undefined) return '';
  if (!siteKeys.has(frames)) siteKeys.set(frames, keyOfFrames(frames));
  return siteKeys.get(frames)!;
}

function keyOfFrames(frames: readonly RecordedLocation[]): string {
  const own = frames.filter(({ isLibrary }) => isLibrary !== true);
  return (own.length > 0 ? own : frames.slice(0, 1)).map(({ path, line }) => `${path}:${line}`).join('\n');
}

/**
 * Groups sites, which are newest first, into places. A place is one line, together with the lines that it had before
 * an edit. The first site of a place has its latest line.
 */
export function groupByPlace<T extends LocatedSite>(sites: readonly T[]): T[][] {
  const byLine = new Map<string, T[]>();
  const byFunction = new Map<string, T[][]>();
  for (const located of sites) {
    const { location, site } = located;
    const ofLine = JSON.stringify([location.path, location.line]);
    // The handlers of two routes in one file often have no names.
    const name = isAnonymous(location) ? site.last.name : location.function;
    const ofFunction = JSON.stringify([location.path, name, site.last.problem?.key]);
    const candidates = byFunction.get(ofFunction) ?? [];
    const mayBeEarlierLine = (place: readonly T[]): boolean => place.every((other) => mayHaveMoved(site, other.site));
    const place = byLine.get(ofLine) ?? candidates.find(mayBeEarlierLine) ?? [];
    if (place.push(located) === 1) byLine.set(ofLine, place);
    if (!candidates.includes(place)) addTo(byFunction, ofFunction, place);
  }
  return [...byLine.values()];
}

/** If one process reports two lines for different requests, its code has the error twice. */
function mayHaveMoved(a: LocatedSite['site'], b: LocatedSite['site']): boolean {
  return requestKeyOf(a.last) === requestKeyOf(b.last) || !a.processes.some((each) => b.processes.includes(each));
}

/** Returns the places of a problem where no workspace can decide, newest first. */
export function recordedPlacesOf(group: ProblemGroup): RecordedLocation[] {
  const located = sitesOf(group).flatMap((site) => {
    const location = firstOutsideLibraries(site.recorded?.frames ?? []);
    return location === undefined ? [] : [{ site, location }];
  });
  return groupByPlace(located).map(([latest]) => latest!.location);
}
