/** Switches between a whole sequence diagram and one of its executions, and keeps the current event. */
import { diagramOriginOf, executionOfEvent, sameEventIn } from '../../trace/authored-diagram';
import { viewOf } from '../documents/open-run';
import type { Host } from '../host';
import type { View } from '../view/views';

export async function switchBranches(host: Host, view: View, runNumber: number, event: number): Promise<void> {
  const { run } = view.feed;
  const origin = run?.number === runNumber ? diagramOriginOf(run.trace) : undefined;
  if (run === undefined || origin?.diagram.whole === undefined) return;
  const isWhole = origin.execution !== undefined;
  const first = origin.diagram.executions[0]!;
  const execution = isWhole ? first : (executionOfEvent(run.trace, event) ?? first);
  const same = sameEventIn(isWhole ? origin.diagram.whole() : execution.trace(), run.trace, event);
  view.showExecution?.(execution.number, isWhole);
  const loaded = await viewOf(host, view.uri, { execution: execution.number, isWhole });
  if (same >= 0) loaded?.send({ type: 'goTo', event: same });
}
