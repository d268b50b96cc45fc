/**
 * The path through each chapter: a few scenarios in the book's order, each failure followed by its remedy.
 * A path may include scenarios of earlier chapters.
 */
import { chaptersOf } from './chapters';
import type { Gallery, GalleryScenario } from './gallery';

const PATHS: ReadonlyMap<string, readonly string[]> = new Map([
  [
    'ch1-4',
    [
      'snowflake-failover',
      'phoenix-failover',
      'canary-too-small',
      'canary-rolled-back',
      'fan-out-tail',
      'fan-out-tail-hedged',
      'rolling-upgrade-loses-field',
      'rolling-upgrade-keeps-field',
      'cap-answer',
      'cap-refuse',
    ],
  ],
  [
    'ch5',
    [
      'replication-asynchronous',
      'replication-semi-synchronous',
      'leader-fails',
      'split-brain',
      'split-brain-fenced',
      'own-write-vanishes',
      'own-write-from-leader',
      'reads-go-back',
      'two-centres-last-write',
      'two-centres-siblings',
      'quorum-too-small',
      'quorum-overlaps',
    ],
  ],
  [
    'ch6',
    [
      'machines-shared-nothing',
      'shard-range-sequential',
      'shard-hash-sequential',
      'shard-hash-scan',
      'shard-hash-hot-key',
      'shard-hash-salted',
      'rebalance-mod',
      'rebalance-partitions',
      'stale-map-trusted',
      'stale-map',
    ],
  ],
  [
    'ch7',
    [
      'list-in-place',
      'list-journal',
      'transfer-naive',
      'transfer-intents',
      'photos-output-not-synced',
      'photos-safe',
      'isolation-lost-update',
      'isolation-lost-update-prevented',
      'isolation-write-skew',
      'isolation-write-skew-prevented',
      'commit-all-yes',
      'commit-in-doubt',
    ],
  ],
  [
    'ch8',
    [
      'reply-lost',
      'reply-lost-with-key',
      'cannot-tell-apart',
      'timeout-short',
      'adaptive-timeouts',
      'clock-step',
      'clock-step-monotonic',
      'last-write-loses',
      'lease-pause',
      'lease-pause-fenced',
      'raft-election',
      'generals-three-lieutenant-lies',
      'generals-four-lieutenant-lies',
    ],
  ],
  [
    'ch9',
    [
      'later-reader-sees-less',
      'read-fits-no-order',
      'two-channels-race',
      'two-channels-linearizable',
      'quorum-not-linearizable',
      'quorum-linearizable',
      'cap-refuse',
      'causal-during-partition',
      'lamport-name-claims',
      'log-first-claim-wins',
      'commit-in-doubt',
      'raft-crash-before-commit',
      'paxos-duel',
    ],
  ],
]);

export function pathOf({ scenarios }: Pick<Gallery, 'scenarios'>, chapter: string): GalleryScenario[] {
  return (PATHS.get(chapter) ?? []).flatMap((id) => scenarios.find((each) => each.id === id) ?? []);
}

export function isOnPath(id: string): boolean {
  return [...PATHS.values()].some((path) => path.includes(id));
}

/** Returns a chapter's path, and then its other scenarios, which may have been on the path of an earlier release. */
export function scenariosOfChapter(gallery: Pick<Gallery, 'scenarios'>, chapter: string): GalleryScenario[] {
  return [...new Set([...pathOf(gallery, chapter), ...gallery.scenarios.filter((each) => each.chapter === chapter)])];
}

/** Returns the chapter whose path has a scenario. Its own chapter has priority, and is also the fallback. */
export function chapterOnPath({ id, chapter }: Pick<GalleryScenario, 'id' | 'chapter'>): string {
  return [chapter, ...PATHS.keys()].find((each) => PATHS.get(each)?.includes(id)) ?? chapter;
}

/** Returns all scenarios in the book's order: for each chapter its own scenarios on its path, and then the others by page. */
export function inBookOrder(gallery: Pick<Gallery, 'scenarios' | 'notes'>): GalleryScenario[] {
  return chaptersOf(gallery).flatMap(({ id, pages, rest }) => {
    const path = pathOf(gallery, id).filter(({ chapter }) => chapter === id);
    return [...new Set([...path, ...pages.flatMap(({ scenarios }) => scenarios), ...rest])];
  });
}

/** A scenario, with the chapter whose path or page lists it. */
export interface ListedScenario extends GalleryScenario {
  readonly listedIn: string;
}

/**
 * Returns the scenario after this one: the next on its path, which continues into the next chapter, or else the next on
 * its page of the notes. The path of another chapter than the scenario's own applies only if it is the `followed` one.
 */
export function nextScenario(
  gallery: Pick<Gallery, 'scenarios' | 'notes'>,
  id: string,
  followed?: string,
): ListedScenario | undefined {
  const paths = [...PATHS.keys()].flatMap((chapter) => stepsOf(pathOf(gallery, chapter), chapter));
  const pages = chaptersOf(gallery).flatMap((chapter) =>
    chapter.pages.map(({ scenarios }) => stepsOf(scenarios, chapter.id)),
  );
  const own = gallery.scenarios.find((each) => each.id === id)?.chapter;
  for (const chapter of [followed, own])
    for (const steps of [paths, ...pages]) {
      const at = steps.findIndex((step) => step.id === id && step.listedIn === chapter);
      if (at >= 0) return steps[at + 1];
    }
  return undefined;
}

function stepsOf(scenarios: readonly GalleryScenario[], chapter: string): ListedScenario[] {
  return scenarios.map((scenario) => ({ ...scenario, listedIn: chapter }));
}
