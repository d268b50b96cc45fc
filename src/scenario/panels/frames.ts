/** Reads the key frames of a finished run. */
import { KIND } from '../../kernel/event';
import { figuresOf } from '../../trace/figures/figure-index';
import { eventCaption } from '../../trace/labels/caption';
import { find } from '../../trace/match';
import type { FramesData, KeyFrame } from '../../trace/panels';
import { statesOf } from '../../trace/state/state-index';
import type { Trace } from '../../trace/trace';
import type { FrameSpec } from '../scenario';

const TRIGGERS: ReadonlySet<number> = new Set([KIND.deliver, KIND.timer, KIND.invoke]);

/** The captions describe the run that the scenario expects. In any other run, each frame describes its event instead. */
export function readFrames(specs: readonly FrameSpec[], trace: Trace, isAsExpected: boolean): FramesData | undefined {
  statesOf(trace).update();
  const events = specs.map(({ at }) => find(trace, at));
  const hasCaptions = isAsExpected && events.every((event, k) => event >= (events[k - 1] ?? 0));
  const frames = events.flatMap((event, k): KeyFrame[] => {
    if (event < 0) return [];
    let last = event;
    let look: KeyFrame['look'] = trace.kind[event] === KIND.violation ? 'violation' : 'plain';
    for (; last + 1 < trace.length && isSameHandler(trace, last + 1); last++)
      if (trace.kind[last + 1] === KIND.violation) look = 'violation';
    const figure = figuresOf(trace)
      .shownAt(last)
      .find((data) => data !== undefined);
    const caption = (hasCaptions ? specs[k]!.text : undefined) ?? eventCaption(trace, event);
    return figure === undefined ? [] : [{ event, us: trace.t[event]!, caption, look, figure }];
  });
  return frames.length === 0 ? undefined : { is: 'frames', frames: frames.sort((a, b) => a.event - b.event) };
}

/** Whether an event continues the work of the previous one. */
function isSameHandler({ kind, t }: Trace, event: number): boolean {
  return t[event] === t[event - 1] && !TRIGGERS.has(kind[event]!);
}
