/**
 * The matches of a search so far, stored as a sorted list for counting and navigation, and as one byte per event for
 * lookups while drawing. A node's perspective excludes the matches that the node cannot know.
 */
import { createIntList } from '../../../src/base/structures/int-list';
import type { IntList } from '../../../src/base/structures/int-list';
import type { Viewpoint } from '../../../src/diagram/scene/viewpoint';
import type { Store } from '../store';

export interface FindHits {
  /** Returns the matches that are visible in the current perspective, as far as they have been filtered. */
  visible(): IntList;
  /** True while the matches are still being filtered for the perspective. */
  readonly isFiltering: boolean;
  isHit(event: number): boolean;
  /** Changes whenever the set of matches does. */
  readonly version: number;
  /** Size of the arrays, in bytes. */
  readonly bytes: number;
  /** Appends matches. `length` is the current number of events in the trace. */
  add(events: Int32Array, length: number): void;
  /** Returns one byte per event: 1 if it does not match. */
  nonMatches(length: number): Uint8Array;
  clear(): void;
}

/** Number of matches filtered per slice. */
const HITS_PER_SLICE = 20_000;

/** `onFiltered` is called when filtering that took several slices is complete. */
export function createFindHits(store: Pick<Store, 'run'>, onFiltered: () => void): FindHits {
  /** All matches from the host, and the subset that is visible in the perspective. */
  let all = createIntList();
  let hits = all;
  let perspectiveKey = '';
  /** The node and event for which `hits` was filtered. */
  let perspective: Pick<Viewpoint, 'name' | 'event'> | undefined;
  /** The running filter job: its result so far, and its next index in `all`. */
  let job: { readonly list: IntList; next: number } | undefined;
  let bits = new Uint8Array();
  let version = 0;

  return {
    visible: visibleHits,
    get isFiltering() {
      return job !== undefined;
    },
    isHit: (event) => bits[event] === 1 && store.run?.seenBy?.knows(event) !== false,
    get version() {
      visibleHits();
      return version;
    },
    get bytes() {
      return bits.byteLength + all.bytes() + (hits === all ? 0 : hits.bytes()) + (job?.list.bytes() ?? 0);
    },
    add(events, length) {
      if (bits.length < length) {
        const longer = new Uint8Array(Math.max(length, bits.length * 2));
        longer.set(bits);
        bits = longer;
      }
      for (const event of events) {
        if (event >= length) break;
        all.push(event);
        // A running job reaches this match later.
        if (hits !== all && job === undefined && store.run?.seenBy?.knows(event) !== false) hits.push(event);
        bits[event] = 1;
      }
      version++;
    },
    nonMatches(length) {
      const mask = new Uint8Array(length);
      for (let i = 0; i < mask.length; i++) mask[i] = bits[i] === 1 ? 0 : 1;
      return mask;
    },
    clear() {
      all = hits = createIntList();
      perspectiveKey = '';
      perspective = job = undefined;
      bits = new Uint8Array();
      version++;
    },
  };

  /** Refilters only when the perspective changes. */
  function visibleHits(): IntList {
    const seenBy = store.run?.seenBy;
    const key = seenBy === undefined ? '' : `${seenBy.event} ${seenBy.name}`;
    if (key === perspectiveKey) return hits;
    perspectiveKey = key;
    version++;
    job = undefined;
    if (seenBy === undefined) {
      perspective = undefined;
      return (hits = all);
    }
    const list = createIntList();
    // If the node's knowledge has only grown, the old matches stay valid until the job is done.
    const hasGrown = perspective?.name === seenBy.name && perspective.event <= seenBy.event && hits !== all;
    perspective = { name: seenBy.name, event: seenBy.event };
    if (!hasGrown) hits = list;
    job = { list, next: 0 };
    if (!filterSlice(seenBy)) setTimeout(continueJob, 0, job, seenBy);
    return hits;
  }

  /** Filters one slice of matches. Returns true when the job is done. */
  function filterSlice(seenBy: Viewpoint): boolean {
    if (job === undefined) return true;
    const { list } = job;
    const to = Math.min(all.length, job.next + HITS_PER_SLICE);
    for (; job.next < to; job.next++) if (seenBy.knows(all.at(job.next))) list.push(all.at(job.next));
    if (to < all.length) return false;
    hits = list;
    job = undefined;
    return true;
  }

  /** Continues the job between frames, unless a newer one has replaced it. */
  function continueJob(scheduled: typeof job, seenBy: Viewpoint): void {
    if (job !== scheduled) return;
    if (!filterSlice(seenBy)) return void setTimeout(continueJob, 0, scheduled, seenBy);
    version++;
    onFiltered();
  }
}
