/**
 * The feed that the views of a scenario show: the scenario's own run, or a failing run that is pinned in its place.
 * Independent of VS Code.
 */
import { newSignal } from '../../signal';
import type { Feed, FeedChange, LiveRun } from '../../view/feed';
import { isCodeProblem } from '../../documents/code-problems';

export interface DisplayedFeed extends Feed {
  readonly pinned: LiveRun | undefined;
  /** Shows a finished run instead of the scenario's own, or the scenario's own if undefined. */
  pin(run: LiveRun | undefined): void;
  dispose(): void;
}

export function displayedFeed(own: Feed): DisplayedFeed {
  const changed = newSignal<FeedChange>();
  let pinned: LiveRun | undefined;
  const subscription = own.changed((change) => {
    if (pinned === undefined || change === 'problems') changed.fire(change);
  });
  return {
    get run() {
      return pinned ?? own.run;
    },
    // The status line shows the problems of the code, at their line in the code.
    get problems() {
      return own.problems.filter((problem) => !isCodeProblem(problem));
    },
    get progress() {
      return own.progress;
    },
    get pinned() {
      return pinned;
    },
    changed: changed.on,
    pin(run) {
      if (run === pinned) return;
      pinned = run;
      changed.fire('run');
    },
    dispose: () => subscription.dispose(),
  };
}
