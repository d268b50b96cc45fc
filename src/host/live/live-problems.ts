/** The problems of the received traces, with their places in the workspace and their states. Independent of VS Code. */
import type { Uri } from 'vscode';
import type { ReceivedProblem, ReceivedSite } from '../../receiver/receiving';
import { totalOf } from '../../span-analysis/lists/problem-groups';
import type { ListedProblem } from '../../span-analysis/lists/problem-groups';
import { groupByPlace, siteKeyOf } from '../../span-analysis/lists/problem-sites';
import { mayHaveBody } from '../../span-analysis/lists/problem-text';
import type { RecordedFrames } from '../../trace/source-location';
import type { TraceSummary } from '../../trace/span-report/explanation';
import type { ApplicationFrame } from '../recording/source-search/application-frame';
import { newSignal } from '../signal';
import type { Signal } from '../signal';
import { fixVerdictOf } from './fix-verdict';
import type { FixVerdict } from './fix-verdict';
import type { LiveFeed } from './live-feed';

export interface LivePlace {
  /** Undefined unless exactly one file of the workspace matches. */
  readonly uri: Uri | undefined;
  /** The recorded path, and the latest line of the place. */
  readonly path: string;
  readonly line: number;
  readonly count: number;
  readonly last: TraceSummary;
  readonly verdict: FixVerdict;
  /** True if the place has passed, but the request had a body and so may have had another input. */
  readonly isHint: boolean;
}

export interface LiveProblem extends ListedProblem {
  readonly state: 'open' | 'passed';
  /** That of the newest place that has not passed, if there is one. */
  readonly verdict: FixVerdict;
  /** Newest first. Only an error has places. */
  readonly places: readonly LivePlace[];
}

export interface LiveProblems {
  /** In the order of their last occurrences, newest first. Client errors and dismissed problems are omitted. */
  readonly all: readonly LiveProblem[];
  readonly changed: Signal<void>['on'];
  /** Hides a problem until it recurs. */
  dismiss(key: string): void;
  dispose(): void;
}

/** What the problems need to know about the workspace. */
export interface Sources {
  /** Resolves to undefined if no frame is the application's. */
  locate(recorded: RecordedFrames): Promise<Located | undefined>;
  /** Returns the time of the last edit before `ms`, of one of these files or else of any source file, or -Infinity. */
  lastEditBefore(ms: number, files?: readonly Uri[]): number;
  /** Reads the times at which the files were modified, because a watcher can miss a change. */
  inspect(files: readonly Uri[]): void;
  /** Fires after a change on disk. `moved` means that a file was created or deleted. */
  readonly changed: Signal<'edited' | 'moved'>['on'];
}

type Located = Pick<ApplicationFrame, 'location' | 'uri' | 'stackFiles'>;
type LocatedSite = Located & { readonly site: ReceivedSite };
type Feed = Pick<LiveFeed, 'receivedProblems' | 'problemsChanged' | 'traces'>;

const CONCURRENT_SEARCHES = 4;
/** A checkout or a build changes many files. */
const EDIT_THROTTLE_MS = 50;

export function createLiveProblems(feed: Feed, sources: Sources, onError: (error: unknown) => void): LiveProblems {
  const changed = newSignal<void>();
  /** The last occurrence of each problem at the time of its dismissal. */
  const dismissed = new Map<string, TraceSummary>();
  /** A result stays until the next one replaces it, so that no problem loses its place during a search. */
  const located = new Map<string, Located | undefined>();
  const requested = new Set<string>();
  let all: readonly LiveProblem[] = [];
  let editTimer: ReturnType<typeof setTimeout> | undefined;

  function update(): void {
    const { problems } = feed.receivedProblems;
    if (problems.length === 0 && feed.traces === 0) dismissed.clear();
    const shown = problems.filter(({ problem, last }) => isAfter(last, dismissed.get(problem.key)));
    locateAll(problems.flatMap(({ sites }) => sites));
    all = shown.map(liveProblemOf);
    const retried = shown.filter(({ okSince }, n) => okSince > 0 && all[n]!.state === 'open');
    sources.inspect(
      retried.flatMap(({ sites }) => sites.flatMap((site) => located.get(keyOf(site))?.stackFiles ?? [])),
    );
    changed.fire();
  }

  function locateAll(sites: readonly ReceivedSite[]): void {
    const byKey = new Map(
      sites.flatMap((site) => (site.recorded?.frames.length ? [[keyOf(site), site.recorded]] : [])),
    );
    for (const known of [located, requested]) for (const key of known.keys()) if (!byKey.has(key)) known.delete(key);
    const missing = [...byKey].filter(([key]) => !requested.has(key));
    for (const [key] of missing) requested.add(key);
    locateInTurn(missing).catch(onError);
  }

  /** Each search may start a process, so only a few run concurrently. */
  async function locateInTurn(missing: readonly (readonly [string, RecordedFrames])[]): Promise<void> {
    for (let from = 0; from < missing.length; from += CONCURRENT_SEARCHES) {
      const batch = missing.slice(from, from + CONCURRENT_SEARCHES);
      await Promise.all(batch.map(async ([key, recorded]) => located.set(key, await sources.locate(recorded))));
      update();
    }
  }

  function liveProblemOf({ sites, omitsSites, ...listed }: ReceivedProblem): LiveProblem {
    const found = sites.flatMap((site) => {
      const frame = located.get(keyOf(site));
      return frame === undefined ? [] : [{ ...frame, site }];
    });
    const places = groupByPlace(found).map((own) => placeOf(own, verdictOf(own.map(({ site }) => site))));
    // Each of the other sites may be another bug.
    const unplaced = sites.filter((site) => located.get(keyOf(site)) === undefined);
    const verdicts = [...places.map((place) => place.verdict), ...unplaced.map((site) => verdictOf([site]))];
    const lacksPlace = listed.problem.category === 'error' && places.length === 0;
    const verdict: FixVerdict = sites.every(dependsOnTiming)
      ? { kind: 'timing' }
      : lacksPlace
        ? { kind: 'no-place' }
        : (verdicts.find(({ kind }) => kind !== 'passed') ?? { kind: omitsSites ? 'too-many-places' : 'passed' });
    return { ...listed, state: verdict.kind === 'passed' ? 'passed' : 'open', verdict, places };
  }

  function verdictOf(sites: readonly ReceivedSite[]): FixVerdict {
    if (sites.some(dependsOnTiming)) return { kind: 'timing' };
    const evidence = sites.flatMap((site) => site.evidence ?? []);
    if (evidence.length < sites.length) return { kind: 'incomplete' };
    const { request, name } = sites[0]!.last;
    const stackFiles = sites.flatMap((site) => located.get(keyOf(site))?.stackFiles ?? []);
    return fixVerdictOf(evidence, request?.line ?? name, {
      anywhere: (ms) => sources.lastEditBefore(ms),
      inStack: (ms) => sources.lastEditBefore(ms, stackFiles),
    });
  }

  const subscriptions = [
    feed.problemsChanged(update),
    sources.changed((change) => {
      if (change === 'moved') requested.clear();
      if (all.length === 0) return;
      editTimer ??= setTimeout(() => {
        editTimer = undefined;
        update();
      }, EDIT_THROTTLE_MS);
    }),
  ];

  return {
    get all() {
      return all;
    },
    changed: changed.on,
    dismiss(key) {
      const problem = all.find((each) => each.problem.key === key);
      if (problem === undefined) return;
      dismissed.set(key, problem.last);
      update();
    },
    dispose() {
      clearTimeout(editTimer);
      for (const subscription of subscriptions) subscription.dispose();
    },
  };
}

function keyOf({ recorded, last }: ReceivedSite): string {
  return `${recorded?.service}\n${siteKeyOf(last)}`;
}

function isAfter(occurrence: TraceSummary, earlier: TraceSummary | undefined): boolean {
  return earlier === undefined || (occurrence.trace !== earlier.trace && !(occurrence.startMs! < earlier.startMs!));
}

function dependsOnTiming({ last }: ReceivedSite): boolean {
  return last.problem?.originId === undefined;
}

function placeOf(own: readonly LocatedSite[], verdict: FixVerdict): LivePlace {
  const { uri, location, site } = own[0]!;
  const isHint = verdict.kind === 'passed' && mayHaveBody(site.last);
  const count = totalOf(own.map((each) => each.site));
  return { uri, path: location.path, line: location.line, count, last: site.last, verdict, isHint };
}
