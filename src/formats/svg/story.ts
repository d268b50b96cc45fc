/** The SVG options that draw the story of a run, as the view shows it when it opens. */
import type { DiagramView } from '../../base/diagram-view';
import { diagramOriginOf } from '../../trace/authored-diagram';
import { explainedOf } from '../../trace/span-report/explained';
import { storyEvents } from '../../trace/story/story';
import type { Trace } from '../../trace/trace';
import type { SvgOptions } from './options';

/** `noted` lists the events with a pinned note, which the story always includes. */
export function storyOptions(trace: Trace, noted: readonly number[]): SvgOptions {
  return { story: true, panels: true, events: storyEvents(trace, noted) };
}

/** Without `view`, an author's diagram is a sequence diagram, and a span trace is its timeline or its tree. */
export function recordingStoryOptions(
  trace: Trace,
  view: DiagramView | undefined,
  noted: readonly number[] = [],
): SvgOptions {
  const shownView = view ?? (diagramOriginOf(trace) === undefined ? 'space-time' : 'sequence');
  // A timeline selects its own spans. A list of events would replace it with the space-time diagram.
  if (shownView !== 'sequence' && explainedOf(trace) !== undefined) return { story: true };
  return { ...storyOptions(trace, noted), view: shownView };
}
