/** The selection that the sequence diagram of a span trace shows. It is computed when that diagram needs it. */
import { findingLead } from '../../../src/trace/incident/finding-leads';
import type { Incident, IncidentOptions, Lead } from '../../../src/trace/incident/incident';
import { openingFinding } from '../../../src/trace/incident/opening';
import { selectIncident } from '../../../src/trace/incident/select-incident';
import type { Explanation } from '../../../src/trace/span-report/explanation';
import { haveSameItems } from '../../../src/base/structures/collections';
import type { Run } from '../store';
import type { ViewState } from '../view/view-state';
import { prefersStory } from '../visibility/story';
import type { IncidentState } from './span-view';

export interface ShownIncident {
  readonly incident: Incident;
  readonly lead: Lead | undefined;
  /** The index of the finding that is marked. */
  readonly finding: number | undefined;
  readonly opened: readonly number[];
  /** Returns the same picture with an event that it has folded, such as a search result. */
  withEvent(event: number): Incident;
}

const shown = new WeakMap<Explanation, { readonly inputs: readonly unknown[]; readonly value: ShownIncident }>();

/** Returns whether the view is the sequence diagram of a span trace, and not of all its events. */
export function wantsIncident(run: Run | undefined, view: ViewState): boolean {
  return (
    run?.explanation !== undefined && view.tab === 'sequence' && prefersStory(view) && run.info.comparison === undefined
  );
}

/** Returns a choice that applies only to this explanation, because its indices change when a received trace grows. */
export function incidentState(
  { spans, root }: Explanation,
  finding: number | undefined,
  opened: readonly number[],
): IncidentState {
  return { spans: spans.length, root, finding, opened };
}

/** `run` must have an explanation. */
export function shownIncident(run: Run, view: ViewState): ShownIncident {
  const explanation = run.explanation!;
  const { spans, root, findings } = explanation;
  const choice = view.incident?.spans === spans.length && view.incident.root === root ? view.incident : undefined;
  const isKnown = findings[choice?.finding ?? -1] !== undefined;
  const finding = isKnown ? choice!.finding : openingFinding(explanation);
  const opened = choice?.opened ?? [];
  const inputs = [finding, opened.join(), run.notes, view.hiddenLanes];
  const last = shown.get(explanation);
  if (last !== undefined && haveSameItems(last.inputs, inputs)) return last.value;

  const lead = finding === undefined ? explanation.together?.lead : findingLead(explanation, finding);
  const pinned = run.notes.map(({ event }) => event).filter((event) => event >= 0);
  const hiddenLanes = run.columns.nodes.flatMap(({ id }, lane) => (view.hiddenLanes.includes(id) ? lane : []));
  const options: IncidentOptions = { lead, opened, pinned, hiddenLanes };
  const incident = selectIncident(run.columns, explanation, options);
  const drawn = new Set(incident.events);
  let revealed: { readonly event: number; readonly incident: Incident } | undefined;
  const withEvent = (event: number): Incident => {
    if (drawn.has(event)) return incident;
    if (revealed?.event !== event && revealed?.incident.events.includes(event) !== true)
      revealed = {
        event,
        incident: selectIncident(run.columns, explanation, { ...options, pinned: [...pinned, event] }),
      };
    return revealed!.incident;
  };
  shown.set(explanation, { inputs, value: { incident, lead, finding, opened, withEvent } });
  return shown.get(explanation)!.value;
}
