/**
 * Search in a run. The host searches one chunk per request; this module sends the requests and navigates between the
 * matches. `find-query.ts` holds the query, and `find-hits.ts` the matches.
 */
import type { Requests } from '../../../src/rpc/messages';
import type { FindProblem } from '../../../src/trace/find/parse';
import type { Vocabulary } from '../../../src/trace/find/vocabulary';
import type { IntList } from '../../../src/base/structures/int-list';
import { createFindFilter } from './find-filter';
import { createFindHits } from './find-hits';
import { createFindQuery } from './find-query';
import type { Run, Store } from '../store';
import { MAX_QUERIES } from '../view/view-state';

export interface Find {
  readonly open: boolean;
  readonly text: string;
  /** The query to which the matches belong. It lags behind `text` while the user types. */
  readonly searchedText: string;
  /** Syntax errors, and names that do not occur in the trace. */
  readonly problems: readonly FindProblem[];
  /** True if there is a valid, non-empty query. */
  readonly active: boolean;
  readonly hits: IntList;
  /** True once all events have been searched. */
  readonly done: boolean;
  /** Progress, from 0 to 1. */
  readonly fraction: number;
  /** True if events that do not match are hidden. */
  readonly filter: boolean;
  /** The names in this trace; undefined until they have loaded. */
  readonly vocabulary: Vocabulary | undefined;
  isHit(event: number): boolean;
  /** Changes whenever the set of matches does. */
  readonly version: number;
  /** Memory used by the matches, in bytes. */
  readonly bytes: number;
  show(): void;
  close(): void;
  setText(text: string): void;
  setFilter(on: boolean): void;
  /**
   * Goes to the next (1) or previous (-1) match, wrapping around. If there is none yet, goes there once it is found.
   */
  go(direction: 1 | -1): void;
  /** Adds the query to the search history. */
  addToHistory(): void;
  onChange(listener: () => void): void;
}

/** Debounce delay for typing. */
const DEBOUNCE_MS = 80;

export function createFind(
  store: Store,
  requestMatches: (args: Requests['find']['args']) => Promise<Requests['find']['result']>,
  requestVocabulary: (run: number) => Promise<Vocabulary>,
): Find {
  const listeners: (() => void)[] = [];
  const query = createFindQuery(store, requestVocabulary, notifyListeners);
  const hits = createFindHits(store, () => {
    if (pendingDirection !== undefined) go(pendingDirection);
    notifyListeners();
  });
  const filter = createFindFilter(store, hits);
  let open = store.view.findOpen;
  let searchedText = query.text;
  let active = false;
  let searched = 0;
  let done = true;
  /** The notes at the start of the search. */
  let notes: Run['notes'] | undefined;
  /** Incremented for each search, so that responses to an older one are dropped. */
  let generation = 0;
  let isRequesting = false;
  let timer: ReturnType<typeof setTimeout> | undefined;
  /** Direction of a `go` that is waiting for a match. */
  let pendingDirection: 1 | -1 | undefined;

  store.on('run', () => {
    query.clearVocabulary();
    restart();
  });
  store.on('grew', () => {
    // Restart on completion, because later events affect earlier matches, such as partners and overtaken messages.
    if (store.run?.complete === true && !query.hasVocabularyOf(store.run)) restart();
    else void continueSearch(generation);
  });
  store.on('annotations', () => {
    // Notes are searched too.
    if (active && store.run?.notes !== notes) restart();
  });
  store.on('visible', () => {
    // Turn the filter off if a command, or going to a hidden event, has revealed all events.
    if (filter.on && done && active && !store.filtered && !filter.isApplying) setFilter(false);
  });

  return {
    get open() {
      return open;
    },
    get text() {
      return query.text;
    },
    get searchedText() {
      return searchedText;
    },
    get problems() {
      return query.problems;
    },
    get active() {
      return active;
    },
    get hits() {
      return hits.visible();
    },
    get done() {
      return done;
    },
    get fraction() {
      return store.run === undefined || store.run.columns.length === 0
        ? 1
        : Math.min(1, searched / store.run.columns.length);
    },
    get filter() {
      return filter.on;
    },
    get vocabulary() {
      return query.vocabulary;
    },
    get bytes() {
      return hits.bytes;
    },
    isHit: hits.isHit,
    get version() {
      return hits.version;
    },
    show() {
      open = true;
      save();
      if (!active) restart();
      else notifyListeners();
    },
    close() {
      open = false;
      pendingDirection = undefined;
      save();
      // An enabled filter outlives the bar. Otherwise the matches are no longer needed.
      if (!filter.on) reset();
      notifyListeners();
    },
    setText(next) {
      if (next === query.text) return;
      query.text = next;
      pendingDirection = undefined;
      save();
      clearTimeout(timer);
      timer = setTimeout(restart, DEBOUNCE_MS);
      query.parse();
      notifyListeners();
    },
    setFilter,
    go,
    addToHistory() {
      const trimmed = query.text.trim();
      if (trimmed === '' || query.problems.some(({ severity }) => severity !== 'unknown')) return;
      const queries = [trimmed, ...store.view.queries.filter((each) => each !== trimmed)].slice(0, MAX_QUERIES);
      store.persistView({ queries });
    },
    onChange: (listener) => void listeners.push(listener),
  };

  function notifyListeners(): void {
    for (const listener of listeners) listener();
  }

  function save(): void {
    store.persistView({ findText: query.text, findOpen: open, findFilter: filter.on });
  }

  function restart(): void {
    clearTimeout(timer);
    timer = undefined;
    reset();
    searchedText = query.text;
    const { run } = store;
    if (run === undefined || (!open && !filter.on)) return notifyListeners();
    query.fetchVocabulary(run);
    active = query.parse();
    ({ notes } = run);
    if (!active) {
      filter.apply({ active, done });
      return notifyListeners();
    }
    done = false;
    notifyListeners();
    void continueSearch(generation);
  }

  function reset(): void {
    generation++;
    isRequesting = false;
    active = false;
    done = true;
    searched = 0;
    hits.clear();
  }

  async function continueSearch(startedGeneration: number): Promise<void> {
    const { run } = store;
    if (run === undefined || !active || isRequesting || startedGeneration !== generation) return;
    isRequesting = true;
    try {
      while (startedGeneration === generation && store.run === run && searched < run.columns.length) {
        done = false;
        const response = await requestMatches({ run: run.number, text: query.text, from: searched });
        if (startedGeneration !== generation || store.run !== run) return;
        hits.add(response.hits, run.columns.length);
        // Events that the host has but the view does not are searched by a later request.
        searched = Math.min(run.columns.length, response.to);
        // The host yielded to another request, or has reached the current end of a growing trace.
        if (response.to === response.from && !response.done) break;
        if (response.to === response.from) searched = run.columns.length;
        if (pendingDirection !== undefined) go(pendingDirection);
        notifyListeners();
      }
      if (startedGeneration !== generation) return;
      done = true;
      pendingDirection = undefined;
      filter.apply({ active, done });
      notifyListeners();
    } catch {
      // The run was replaced, which restarts the search.
      if (startedGeneration === generation) done = true;
    } finally {
      if (startedGeneration === generation) isRequesting = false;
    }
  }

  function setFilter(on: boolean): void {
    if (on === filter.on) return;
    filter.on = on;
    save();
    if (on && !active) restart();
    else {
      filter.apply({ active, done });
      if (!on && !open) reset();
      notifyListeners();
    }
  }

  function go(direction: 1 | -1): void {
    // Enter was pressed within the debounce delay, so the current matches belong to the previous text.
    if (timer !== undefined) restart();
    const matches = hits.visible();
    if (hits.isFiltering) {
      pendingDirection = direction;
      return;
    }
    if (matches.length === 0) {
      pendingDirection = done ? undefined : direction;
      return;
    }
    const index = direction > 0 ? matches.before(store.step + 1) : matches.before(store.step) - 1;
    // Do not wrap around while the search may still find a later match.
    if (direction > 0 && index === matches.length && !done) {
      pendingDirection = direction;
      return;
    }
    pendingDirection = undefined;
    store.goTo(matches.at((index + matches.length) % matches.length));
  }
}
