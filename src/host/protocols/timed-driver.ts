/** Pauses a background search at its time limit and while it is not visible. Independent of VS Code. */
import { countText } from '../../base/wording/count';
import type { Bounds } from '../../explore/faults/candidate';
import type { Progress } from '../../explore/plan';
import { searchStageText } from '../../explore/report/summary';
import type { SearchVerdict } from '../../explore/report/verdict';
import type { SearchDriver } from '../../explore/search';
import { LIMIT_TEXT, PAUSED_TEXT, createSearchTimer } from '../code/search-timer';
import type { SearchTimer } from '../code/search-timer';
import type { CheckControl } from '../scenario/open/live-verdict';
import type { Cancellation } from '../slices';

export interface SearchEnvironment {
  createDriver(isStopped: () => boolean): SearchDriver;
  /** Whether the user can see the diagram or its code. Otherwise the search pauses. */
  isVisible(): boolean;
}

/** Returns a driver that reports its pass and count, and at the time limit the verdict of an unfinished search. */
export function reportingDriver(
  environment: SearchEnvironment,
  control: CheckControl,
  bounds: Bounds,
  unfinishedVerdict: (progress: Progress) => SearchVerdict,
): SearchDriver {
  const { driver, timer } = timedDriver(environment, control.cancellation);
  let isExhausted = false;
  let schedulesAtPause: number | undefined;
  return {
    ...driver,
    // After the exhaustive part, only random schedules remain, and the verdict does not need them.
    isStopped: () => driver.isStopped() || (timer.isAtLimit() && isExhausted),
    onProgress(progress) {
      const { complete, schedules } = progress;
      isExhausted = complete === bounds.faults;
      if (!timer.isAtLimit()) {
        schedulesAtPause = undefined;
        control.onProgress(stageText(progress), `${countText(schedules, 'schedule')} (limit: ${LIMIT_TEXT})`);
      } else if (!isExhausted && schedulesAtPause !== schedules) {
        schedulesAtPause = schedules;
        const { summary, details } = unfinishedVerdict(progress);
        control.onLimit({ text: [PAUSED_TEXT, ...summary].join(' '), details: details.join('\n') }, timer.extend);
      }
    },
  };
}

/** The clock of the driver stops while its search is paused. */
export function timedDriver(
  { createDriver, isVisible }: SearchEnvironment,
  cancellation: Cancellation,
): { readonly driver: SearchDriver; readonly timer: SearchTimer } {
  const driver = createDriver(() => cancellation.isCancellationRequested);
  const timer = createSearchTimer(driver.nowMs, isVisible);
  return { driver: { ...driver, nowMs: timer.elapsedMs, isPaused: timer.isPaused }, timer };
}

function stageText(progress: Progress): string {
  return progress.pass === undefined ? 'No failure so far.' : `${searchStageText(progress)}…`;
}
