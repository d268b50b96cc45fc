/** Shows the active diagram's current step and time in the status bar, like the line and column of a text editor. */
import { Disposable, StatusBarAlignment, window } from 'vscode';
import { formatMoment } from '../../base/time';
import { stepCounter } from '../../base/step-counter';
import type { Views } from './views';

/** Throttles updates during playback or key repeat, and avoids flicker when the active diagram changes. */
const THROTTLE_MS = 150;
/** Places the item among VS Code's own items for the active file. */
const PRIORITY = 100;

export function registerStepStatusItem(views: Views): Disposable {
  const item = window.createStatusBarItem('faultline.step', StatusBarAlignment.Right, PRIORITY);
  item.name = 'Faultline: Step and Time';
  item.command = 'faultline.goToEvent';
  let timer: ReturnType<typeof setTimeout> | undefined;
  let feedSubscription: { dispose(): void } | undefined;

  const show = (): void => {
    timer = undefined;
    feedSubscription?.dispose();
    const view = views.active();
    feedSubscription = view?.feed.changed((change) => change === 'grown' && scheduleUpdate());
    const run = view?.feed.run;
    if (view?.step === undefined || run === undefined) return item.hide();
    // After an edit, keep the old text until the page reports its step in the new run.
    if (view.step.run !== run.number) return;
    const { event, story } = view.step;
    const { header, length, t } = run.trace;
    const moment = header.timed === false ? '' : ` · ${formatMoment(t[event]!)}`;
    item.text = `${stepCounter(story ?? { row: event + 1, rows: length }, run.over).join('')}${moment}`;
    item.tooltip = 'Go to Step or Time…';
    item.show();
  };
  const scheduleUpdate = (): void => {
    timer ??= setTimeout(show, THROTTLE_MS);
  };
  const subscription = views.changed.on(scheduleUpdate);
  return new Disposable(() => {
    subscription.dispose();
    feedSubscription?.dispose();
    clearTimeout(timer);
    item.dispose();
  });
}
