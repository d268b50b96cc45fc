/** Compares a quorum with the previous one, if another node collected it independently: a write and a later read. */
import { KIND } from '../../kernel/event';
import type { Trace } from '../trace';
import type { Tally } from './tally';

export interface Overlap {
  /** The count that reached the earlier quorum. */
  readonly event: number;
  /** The members of both quorums. It is empty if they are disjoint. */
  readonly shared: readonly string[];
}

/** Max length of a chain of causes that is followed. */
const MAX_CAUSES = 96;
/** The kinds of event that start something new, whatever caused them. */
const STARTS = [KIND.timer, KIND.invoke];

/** Max number of recent quorums that a count is compared with. */
const MAX_RECENT = 64;

interface Quorum {
  readonly tally: Tally;
  readonly granted: readonly string[];
  /** Set once another node has reached the same quorum, as each replica does in PBFT. */
  isJoint: boolean;
}

/** Returns a function to call for each quorum, in order, with all its members. */
export function createQuorumComparer(
  trace: Trace,
): (tally: Tally, granted: readonly string[]) => { readonly isRepeated?: true; readonly overlap?: Overlap } {
  const recent: Quorum[] = [];
  /** The members of the last two quorums that were compared. A repetition, as in a livelock, is not marked again. */
  let compared = '';

  return (tally, granted) => {
    const same = recent.findLast((other) => isSameBallot(other.tally, tally));
    if (same !== undefined) {
      same.isJoint = true;
      return { isRepeated: true };
    }
    const previous = recent.findLast((other) => other.tally.role === tally.role);
    if (recent.push({ tally, granted, isJoint: false }) > MAX_RECENT) recent.shift();
    if (tally.role === undefined || previous === undefined || !isIndependent(tally, previous)) return {};
    const members = JSON.stringify([previous.granted, granted].map((names) => names.toSorted()));
    if (members === compared) return {};
    compared = members;
    const shared = granted.filter((name) => previous.granted.includes(name));
    // Smaller quorums intersect only by chance, and a quorum of all nodes trivially.
    const needs = [tally.need, previous.tally.need];
    const mustIntersect = needs[0]! + needs[1]! > tally.of && Math.min(...needs) < tally.of;
    return mustIntersect || shared.length === 0 ? { overlap: { event: previous.tally.crossed, shared } } : {};
  };

  /** The phases of one operation are not independent. */
  function isIndependent({ counter, crossed }: Tally, { tally: previous, isJoint }: Quorum): boolean {
    if (isJoint || counter === previous.counter) return false;
    return !isCausedBy(trace, crossed, trace.cause[previous.crossed]!, STARTS);
  }
}

function isSameBallot(a: Tally, b: Tally): boolean {
  return a.key === b.key && a.candidate !== '' && a.candidate === b.candidate && a.counter !== b.counter;
}

/** Whether `ancestor` is in the chain of causes of an event, before any event of the kinds `stops`. */
export function isCausedBy(
  { cause, kind }: Trace,
  event: number,
  ancestor: number,
  stops: readonly number[] = [],
): boolean {
  let at = event;
  for (let depth = 0; depth < MAX_CAUSES && at > ancestor && !stops.includes(kind[at]!); depth++) at = cause[at]!;
  return ancestor >= 0 && at === ancestor;
}
