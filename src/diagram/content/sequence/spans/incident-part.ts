/** Selects the incident that a picture of a span trace draws, from the choices of its reader. */
import { runToEnd } from '../../../../base/job';
import { findingLead } from '../../../../trace/incident/finding-leads';
import type { Incident } from '../../../../trace/incident/incident';
import { openingFinding } from '../../../../trace/incident/opening';
import { selectIncident } from '../../../../trace/incident/select-incident';
import type { Explanation } from '../../../../trace/span-report/explanation';
import { focusOn } from '../../../../trace/span-report/focus';
import type { Columns, TraceHeader } from '../../../../trace/trace';

/** What the reader of a picture has chosen. It also applies to a shared copy, which has the same findings and folds. */
export interface IncidentChoice {
  /** The index of the marked finding, or -1 for none. By default, the picture marks the one with which it opens. */
  readonly finding?: number | undefined;
  readonly opened?: readonly number[] | undefined;
}

export interface IncidentPart {
  /** A finished selection. Without it, the other fields select one. */
  readonly incident?: Incident | undefined;
  readonly incidentChoice?: IncidentChoice | undefined;
  readonly focusSpan?: number | undefined;
  /** The event of a note is always drawn. */
  readonly notes?: readonly { readonly event: number }[];
  readonly hiddenLanes?: readonly string[] | undefined;
  readonly laneOrder?: readonly string[] | undefined;
}

export function incidentOfPart(
  columns: Columns,
  { nodes }: TraceHeader,
  whole: Explanation,
  part: IncidentPart,
): Incident {
  if (part.incident !== undefined) return part.incident;
  const { focusSpan, hiddenLanes = [], incidentChoice = {}, notes = [] } = part;
  const explanation = focusSpan === undefined ? whole : runToEnd(focusOn(whole, focusSpan));
  // A stored picture can have chosen a finding that its trace no longer has.
  const isKnown = (incidentChoice.finding ?? Infinity) < explanation.findings.length;
  const finding = (isKnown ? incidentChoice.finding : openingFinding(explanation)) ?? -1;
  return selectIncident(columns, explanation, {
    lead: explanation.findings[finding] && findingLead(explanation, finding),
    opened: incidentChoice.opened,
    pinned: notes.flatMap(({ event }) => (event < 0 ? [] : event)),
    hiddenLanes: nodes.flatMap(({ id }, node) => (hiddenLanes.includes(id) ? node : [])),
  });
}
