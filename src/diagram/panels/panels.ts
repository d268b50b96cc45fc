/** Lays out the main picture of a lesson as panels. */
import type { PanelsData } from '../../trace/panels';
import { layOutChart } from './chart';
import { layOutFrames } from './frames';
import type { Panel, PanelContext } from './panel';
import { layOutRuns } from './runs';

export interface PanelsLayout {
  readonly panels: readonly Panel[];
  /** May exceed the available width. */
  readonly widthPx: number;
  readonly heightPx: number;
}

/** The panels form one row, or with `wraps` as many as they need. */
export function layOutPanels(context: PanelContext, data: PanelsData, widthPx: number, wraps = false): PanelsLayout {
  const panels =
    data.is === 'frames'
      ? layOutFrames(context, data, widthPx, wraps)
      : data.is === 'runs'
        ? layOutRuns(context, data, widthPx, wraps)
        : [layOutChart(context, data, widthPx)];
  return {
    panels,
    widthPx: Math.max(...panels.map(({ x, width }) => x + width)),
    heightPx: Math.max(...panels.map(({ y, height }) => y + height)),
  };
}
