/** Runs each position of a control, in the player's worker. */
import type { ControlTrack } from '../../base/control';
import { runToEnd } from '../../base/job';
import { MODELS } from '../../models/registry';
import { openDraft } from '../../scenario/edit/draft';
import { whatIfText } from '../../scenario/edit/what-if';
import { baselineOf } from '../../why/outcome/baseline';
import { CANNOT_RUN, draftAt, judgePosition } from '../../why/outcome/position';
import type { TrackRequest } from '../deck';
import { MAX_RUN_EVENTS } from './embed-run';
import { observeOriginal, openCached } from './what-if';

export function runTrack({
  scenario,
  original = scenario,
  writtenKind,
  controls,
  positions,
  control,
}: TrackRequest): ControlTrack {
  const base = openCached(scenario);
  // Each position parses its text, which is faster without the controls.
  const opened = base.ok ? openDraft(whatIfText(base.draft, 'What-if'), MODELS) : base;
  const first = openCached(original);
  const { values } = controls[control]!;
  if (!opened.ok || !first.ok) return values.map(() => 'invalid');
  const baseline = baselineOf({ ...observeOriginal(first.draft), writtenKind });
  return values.map((_, position) => {
    const draft = draftAt(opened.draft, controls, positions.with(control, position));
    const { result, events } = draft === undefined ? CANNOT_RUN : runToEnd(judgePosition(draft.scenario, baseline));
    return events > MAX_RUN_EVENTS ? 'invalid' : result;
  });
}
