/** Decides between the event diagram, the timeline and the tree of a span trace, and which time axis is in effect. */
import type { Store } from '../store';
import type { ViewState } from './view-state';

type TimeAxis = Pick<ViewState, 'spacing' | 'timeDirection'>;
type AxisStore = Pick<Store, 'run' | 'view' | 'filtered'>;

/** Several requests have no timeline. */
export function allowsTimeline(store: AxisStore): boolean {
  return store.run?.explanation?.together === undefined && allowsSpanViews(store);
}

/** Returns true if the run has spans, and no view is active that needs the individual events. */
export function allowsSpanViews({ run, view, filtered }: AxisStore): boolean {
  const hasLogicalClocks =
    view.clocks !== 'none' && view.clocks !== 'recorded' && view.clocks !== view.settings?.clocks;
  return (
    run?.explanation !== undefined &&
    run.seenBy === undefined &&
    run.showsCauses !== true &&
    !view.cones &&
    !filtered &&
    !hasLogicalClocks &&
    view.skew.length < 2
  );
}

/** Returns the spacing and the direction. A span trace ignores the settings until the user chooses one of them. */
export function timeAxisOf(store: AxisStore): TimeAxis {
  const { axisChosen, spacing, timeDirection, timeline } = store.view;
  return axisChosen || !allowsTimeline(store)
    ? { spacing, timeDirection }
    : { spacing: timeline.compressed ? 'compressed' : 'scale', timeDirection: 'right' };
}

export function showsTree(store: AxisStore): boolean {
  const { spanView, axisChosen, tree } = store.view;
  return allowsTimeline(store) && (spanView === 'auto' ? tree.isDefault && !axisChosen : spanView === 'tree');
}

export function showsTimeline(store: AxisStore): boolean {
  const { spacing, timeDirection } = timeAxisOf(store);
  return allowsTimeline(store) && !showsTree(store) && timeDirection === 'right' && spacing !== 'even';
}

/** Applies the user's choice of spacing or direction, and keeps the other of the two as it is on screen. */
export function chooseTimeAxis(store: Store, change: Partial<TimeAxis>): void {
  const choice = allowsTimeline(store) && {
    axisChosen: true,
    ...(showsTree(store) && { spanView: 'timeline' as const }),
  };
  store.setView({ ...timeAxisOf(store), ...change, ...choice });
}
