/** The drawing options that do not depend on the scroll position or the current step. */
import type { FitOptions } from '../../src/diagram/fit';
import type { ClockStore } from '../store/causality/clocks';
import type { LaneSizer } from './viewport/lane-widths';
import type { Ruler } from '../ui/text/measure';
import type { Camera } from './viewport/camera';
import type { DiagramState } from './diagram-state';
import type { Run, Store } from '../store/store';

type Content = Omit<FitOptions, 'axis'>;

export interface ContentSources {
  readonly store: Store;
  readonly clocks: ClockStore;
  readonly camera: Camera;
  readonly laneSizer: LaneSizer;
  readonly ruler: Ruler;
  readonly state: DiagramState;
}

export function createContentReader(sources: ContentSources): (run: Run) => Content {
  const { store, clocks, camera, laneSizer, ruler, state } = sources;
  let cachedNoteCounts: ReadonlyMap<number, number> = new Map();
  let countedNotes: Run['notes'] | undefined;
  return contentOf;

  function contentOf(run: Run): Content {
    const { lanes } = state;
    return {
      scene: run,
      lanes,
      contentWidthPx: Math.max(camera.acrossPx, lanes.widthPx + laneSizer.trailPx()),
      rightward: camera.rightward,
      ruler,
      noted: noteCounts(run),
      // Logical clocks are undefined across two runs.
      clocks: {
        kind: run.info.comparison === undefined || store.view.clocks === 'none' ? store.view.clocks : 'recorded',
        readings: clocks,
      },
    };
  }

  /** Returns the number of readers' notes per noted event, cached until the notes change. */
  function noteCounts(run: Run): ReadonlyMap<number, number> {
    if (run.notes === countedNotes) return cachedNoteCounts;
    countedNotes = run.notes;
    const counts = new Map<number, number>();
    for (const { event, isInNotesFile } of run.notes)
      if (event >= 0) counts.set(event, (counts.get(event) ?? 0) + (isInNotesFile ? 1 : 0));
    cachedNoteCounts = counts;
    return cachedNoteCounts;
  }
}
