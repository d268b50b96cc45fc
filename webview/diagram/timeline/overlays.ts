/** What the state of the view adds to a timeline: the selection, search results, notes and the current event. */
import { barOfSpan, barOnLane } from '../../../src/diagram/timeline/bars';
import { highlightOf } from '../../../src/diagram/timeline/highlight';
import type { Highlight, TimelineWindow } from '../../../src/diagram/timeline/frame';
import { barSetOf } from '../../../src/diagram/timeline/timeline';
import type { BarSet, Timeline } from '../../../src/diagram/timeline/timeline';
import type { Find } from '../../store/find/find';
import { timeText } from '../../store/steps/step-caption';
import type { Run, Store } from '../../store/store';

type Overlays = Pick<
  TimelineWindow,
  'highlight' | 'highlightedEvents' | 'currentUs' | 'currentTime' | 'found' | 'step' | 'marked' | 'notes'
>;

/** Returns a function that gives the overlays. It caches those whose cost depends on the length of the trace. */
export function createOverlays(store: Store, find: Find): (run: Run, timeline: Timeline) => Overlays {
  let cachedFor: Timeline | undefined;
  let highlight: Highlight | undefined;
  let found: { readonly version: number; readonly bars: BarSet } | undefined;

  return (run, timeline) => {
    if (timeline !== cachedFor) [cachedFor, highlight, found] = [timeline, undefined, undefined];
    const { spanSelection: selection, step, marked } = store;
    if (highlight?.selection !== selection) highlight = selection && highlightOf(timeline, selection);
    if (find.active && found?.version !== find.version)
      found = { version: find.version, bars: foundBars(timeline, find) };
    const span = timeline.explanation.spanOfEvent[step] ?? -1;
    const isFromReport = (selection?.finding ?? selection?.row) !== undefined;
    return {
      highlight: highlight ?? (span < 0 ? undefined : highlightOf(timeline, { spans: [span] })),
      found: find.active ? found?.bars : undefined,
      highlightedEvents:
        selection === undefined ? [step] : isFromReport ? undefined : store.recordingSteps?.highlighted,
      currentUs: store.recordingSteps?.us,
      currentTime: timeText(store, step),
      // A selection stands for whole spans, so it has no current event.
      step: selection === undefined ? step : undefined,
      marked: marked < 0 ? undefined : marked,
      notes: new Map(run.notes.map(({ event }) => [event, ''])),
    };
  };
}

function foundBars(timeline: Timeline, { hits }: Find): BarSet {
  const { bars, explanation, columns } = timeline;
  const found = new Set<number>();
  for (let k = 0; k < hits.length; k++) {
    const span = explanation.spanOfEvent[hits.at(k)] ?? -1;
    if (span < 0) continue;
    const bar = barOfSpan(bars, span);
    found.add(bar >= 0 ? bar : barOnLane(bars, span, columns.node[hits.at(k)]!));
  }
  return barSetOf(timeline, [...found]);
}
