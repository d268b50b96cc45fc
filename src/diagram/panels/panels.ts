/** Lays out the panels of a lesson. */
import type { PanelsData } from '../../trace/panels';
import { layOutChart } from './chart';
import { layOutFrames } from './frames';
import { layOutMainFrames } from './main-frames';
import type { Now, Panel, PanelContext } from './panel';
import { layOutRuns } from './runs';

export interface PanelsLayout {
  readonly panels: readonly Panel[];
  /** May exceed the available width. */
  readonly widthPx: number;
  readonly heightPx: number;
}

/** The panels form one row, or with `wraps` as many as they need. */
export function layOutPanels(context: PanelContext, data: PanelsData, widthPx: number, wraps = false): PanelsLayout {
  const panels = panelsIn(context, data, widthPx, wraps);
  return {
    panels,
    widthPx: Math.max(...panels.map(({ x, width }) => x + width)),
    heightPx: Math.max(...panels.map(({ y, height }) => y + height)),
  };
}

function panelsIn(context: PanelContext, data: PanelsData, widthPx: number, wraps: boolean): Panel[] {
  const isMain = data.isMain === true;
  if (data.is === 'chart') return [layOutChart(context, data, widthPx, isMain)];
  if (data.is === 'runs') return layOutRuns(context, data, widthPx, wraps);
  return isMain ? layOutMainFrames(context, data, widthPx) : layOutFrames(context, data, widthPx, wraps);
}

export interface ScaledPanels extends PanelsLayout {
  /** The factor from the units of the layout to pixels. */
  readonly scale: number;
}

const SCALES = [2.4, 2, 1.7, 1.5, 1.35, 1.2, 1.1, 1, 0.92];

/** Lays out a main picture at the largest scale at which it fits. If there is none, the picture scrolls. */
export function fitPanels(
  context: PanelContext,
  data: PanelsData,
  size: Pick<PanelsLayout, 'widthPx' | 'heightPx'>,
  maxScale: number,
  minScale = 0,
): ScaledPanels {
  const at = (scale: number): ScaledPanels => ({
    ...layOutPanels(context, data, Math.floor(size.widthPx / scale), true),
    scale,
  });
  for (const scale of SCALES.filter((each) => each >= minScale && each <= maxScale)) {
    const layout = at(scale);
    if (layout.widthPx * scale <= size.widthPx && layout.heightPx * scale <= size.heightPx) return layout;
  }
  const natural = at(1);
  if (data.is !== 'runs') return natural;
  // The reader compares the runs, so they shrink if that saves a row.
  const smallest = at(Math.max(minScale, SCALES.at(-1)!));
  return smallest.heightPx < natural.heightPx ? smallest : natural;
}

/** Returns the panel that has changed last, which a picture that scrolls keeps in view. */
export function latestPanel({ panels }: PanelsLayout, now: Now): Panel {
  const changes = panels.map((panel) => panel.until?.(now)?.changedAt ?? -1);
  return panels[changes.indexOf(Math.max(...changes))]!;
}
