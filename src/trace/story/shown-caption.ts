/** The caption of one event for a tooltip, a link or the heading of a note. The search uses `eventCaption` instead. */
import { authoredLinesOf } from '../authored';
import { operationLabelAt } from '../span-report/event-span';
import { explainedOf } from '../span-report/explained';
import { KIND } from '../trace';
import type { Trace } from '../trace';
import { authoredCaption } from '../labels/authored-caption';
import { captionSourceOf, mainClause } from '../labels/caption';
import { displayName } from '../names';

/** Like `eventCaption`, but a recorded query has its short label, and a note of a diagram is no log line. */
export function shownEventCaption(trace: Trace, event: number): string {
  const note =
    trace.kind[event] === KIND.note ? authoredLinesOf(trace)?.find((line) => line.event === event) : undefined;
  if (note !== undefined) return authoredCaption(trace, trace.header.nodes, note);
  const explanation = explainedOf(trace)?.explanation;
  const shortLabel = (each: number): string | undefined => operationLabelAt(trace, explanation, each);
  const { nodes } = trace.header;
  const nodeName = (each: number): string => displayName(nodes[trace.node[each]!]);
  const labelOfNode = (id: string): string | undefined => explanation && nodes.find((node) => node.id === id)?.label;
  return mainClause({ ...captionSourceOf(trace), nodeName, labelOfNode, shortLabel, quotesLabels: true }, [event]);
}
