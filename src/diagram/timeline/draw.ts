/** Draws one window of a timeline. The view and the exports share this function. */
import type { SpanSelection } from '../../trace/span-report/selection';
import { drawBracket, labelBars } from './bar-labels';
import { barOfSpan } from './bars';
import { drawArrows } from './draw-arrows';
import { drawAxis } from './draw-axis';
import { drawBars, drawCriticalPath } from './draw-bars';
import { drawSpanHighlight } from './draw-highlight';
import { drawCursor, drawFailedCalls, drawInnerSelection, drawLogs, drawNotes, drawPauses } from './draw-marks';
import type { Highlight, TimelineFrame, TimelineLayers, TimelineWindow } from './frame';
import { createLabelPlacer } from './labels';
import { AXIS_PX, boxesBetween } from './lane-layout';
import { barSetOf } from './timeline';
import type { Timeline } from './timeline';

const MAX_INNER_SPANS = 200;

export interface DrawnTimeline {
  readonly frame: TimelineFrame;
  /** True if bars were merged, or arrows or logs were left out, because they are too close. */
  readonly crowded: boolean;
}

/** `targets` receives the target of each shape before the shape is drawn, so that a layer can add its tooltip. */
export function drawTimeline(
  layers: TimelineLayers,
  window: TimelineWindow,
  targets: TimelineFrame['targets'] = [],
): DrawnTimeline {
  const { timeline, scale, lanes, left, top, widthPx, heightPx } = window;
  const frame: TimelineFrame = {
    ...window,
    layers,
    fromUs: scale.timeAt(left),
    toUs: scale.timeAt(left + widthPx),
    boxes: boxesBetween(lanes, top + AXIS_PX, top + heightPx),
    labels: createLabelPlacer(),
    regions: [],
    lines: [],
    selectedAreas: [],
    targets,
  };
  for (const layer of Object.values(layers)) layer.begin();
  drawAxis(frame);
  const { drawn, merged } = drawBars(frame);
  drawCriticalPath(frame);
  for (const bracket of timeline.annotations.brackets) drawBracket(frame, bracket);
  const hasAllArrows = drawArrows(frame, drawn);
  drawFailedCalls(frame);
  drawPauses(frame);
  const hasAllLogs = !timeline.everything || drawLogs(frame);
  drawNotes(frame);
  drawInnerSelection(frame);
  drawSpanHighlight(frame);
  labelBars(frame, drawn, merged);
  frame.labels.draw(frame);
  drawCursor(frame);
  for (const layer of Object.values(layers)) layer.end();
  return { frame, crowded: merged.length > 0 || !hasAllArrows || !hasAllLogs };
}

export function highlightOf(timeline: Timeline, selection: SpanSelection): Highlight {
  const bars = selection.spans.map((span) => barOfSpan(timeline.bars, span));
  const inner = selection.spans.filter((_, k) => bars[k]! < 0).slice(0, MAX_INNER_SPANS);
  return { selection, bars: barSetOf(timeline, bars), inner };
}
