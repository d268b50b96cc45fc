/** Lays out the main picture of a lesson as one row of panels. */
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

export function layOutPanels(context: PanelContext, data: PanelsData, widthPx: number): PanelsLayout {
  const panels =
    data.is === 'frames'
      ? layOutFrames(context, data, widthPx)
      : data.is === 'runs'
        ? layOutRuns(context, data, widthPx)
        : [layOutChart(context, data, widthPx)];
  return {
    panels,
    widthPx: Math.max(...panels.map(({ x, width }) => x + width)),
    heightPx: Math.max(...panels.map(({ y, height }) => y + height)),
  };
}
