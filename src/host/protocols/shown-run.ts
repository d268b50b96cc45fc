/** Relates the displayed run to the verdict of a search. Independent of VS Code. */
import type { ProtocolStatus } from '../../rpc/protocol-status';
import { KIND } from '../../trace/trace';
import type { LiveVerdict } from '../scenario/open/live-verdict';
import { changesOnlyParams } from '../scenario/open/tried-parameters';
import type { DisplayedFeed } from '../scenario/run/displayed-feed';
import { editedFailures } from '../scenario/what-if/edited-failures';
import type { WhatIfStep } from '../scenario/what-if/what-if';
import type { LiveRun } from '../view/feed';

/** `ownSteps` is the what-if on the scenario's own run. */
export function shownRunStatus(
  { verdict, failing, replay, ownRunTest }: LiveVerdict,
  { run, pinned }: DisplayedFeed,
  ownSteps: readonly WhatIfStep[],
): Pick<ProtocolStatus, 'replay' | 'coversRun' | 'canSaveTest'> {
  if (verdict === undefined || run === undefined) return {};
  const steps = pinned === undefined ? ownSteps : (editedFailures.get(pinned)?.steps ?? []);
  // A schedule that the user has changed by hand may lie outside the search.
  const isSearched = run === failing?.run || changesOnlyParams(steps);
  const mayReportFailure = verdict.state === 'failed' || verdict.state === 'checking';
  return {
    replay: replay && (pinned === undefined ? 'hidden' : 'shown'),
    coversRun: isSearched && (mayReportFailure || !hasViolation(run)),
    canSaveTest: pinned === undefined ? ownRunTest !== undefined && steps.length === 0 : isSearched,
  };
}

function hasViolation({ trace }: LiveRun): boolean {
  return trace.kind.subarray(0, trace.length).includes(KIND.violation);
}
