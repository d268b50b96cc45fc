/** The SVG options that draw the story of a run, as the view shows it when it opens. */
import type { DiagramView } from '../../base/diagram-view';
import { diagramOriginOf } from '../../trace/authored-diagram';
import { opensAsSequence } from '../../trace/incident/opening';
import { explainedOf } from '../../trace/span-report/explained';
import { storyEvents } from '../../trace/story/story';
import type { Trace } from '../../trace/trace';
import { withIncident } from './incident';
import type { SvgOptions } from './options';

/** `noted` lists the events with a pinned note, which the story always includes. */
export function storyOptions(trace: Trace, noted: readonly number[]): SvgOptions {
  return { story: true, panels: true, events: storyEvents(trace, noted) };
}

/** Without `view`, an author's diagram is a sequence diagram, and a span trace has the view in which it opens. */
export function recordingStoryOptions(
  trace: Trace,
  view: DiagramView | undefined,
  noted: readonly number[] = [],
): SvgOptions {
  const explanation = explainedOf(trace)?.explanation;
  const isSequence = explanation === undefined ? diagramOriginOf(trace) !== undefined : opensAsSequence(explanation);
  const shownView = view ?? (isSequence ? 'sequence' : 'space-time');
  // A timeline selects its own spans. A list of events would replace it with the space-time diagram.
  if (shownView !== 'sequence' && explanation !== undefined) return { story: true };
  const options = { ...storyOptions(trace, noted), view: shownView };
  // The writer selects the incident again, with the notes and the hidden lanes that its caller adds.
  const { events } = withIncident(trace, { ...options, notes: noted.map((event) => ({ event, text: '' })) });
  return { ...options, events: events! };
}
