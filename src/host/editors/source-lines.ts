/** Relates the lines of a view's file to the events of its run, for a scenario and for a Mermaid or PlantUML file. */
import type { TextDocument } from 'vscode';
import { entryPlacesOf } from '../../scenario/results/entry-places';
import { lineOfEvent } from '../recording/story-lines';
import type { OpenScenario } from '../scenario/open/open-scenario';
import type { LiveRun } from '../view/feed';

/** Lines are 1-based. */
export interface SourceLines {
  lineOf(event: number): number | undefined;
  eventsOf(line: number): readonly number[];
}

const NO_LINES: SourceLines = { lineOf: () => undefined, eventsOf: () => [] };

/** Returns undefined while the run of the document's text is still to come. */
export function scenarioLinesOf(document: TextDocument, run: LiveRun, open: OpenScenario): SourceLines | undefined {
  const { written } = open;
  if (written?.text !== document.getText()) return undefined;
  if (written.scenario === undefined || run.scenario === undefined) return NO_LINES;
  if (run === open.run && run.scenario.world !== open.parsed?.scenario?.world) return undefined;
  const places = entryPlacesOf(written.scenario, run.scenario.world, run.trace);
  return {
    lineOf(event) {
      const span = places.spanOfEvent(event);
      return span && document.positionAt(span.start).line + 1;
    },
    eventsOf(line) {
      const { start, end } = document.lineAt(line - 1).range;
      return places.eventsBetween(document.offsetAt(start), document.offsetAt(end));
    },
  };
}

/** The comment with a step's caption belongs to the line below it. */
export function storyLinesOf(run: LiveRun): SourceLines {
  return {
    lineOf: (event) => lineOfEvent(run, event),
    eventsOf: (line) =>
      (run.info.authoredLines ?? [])
        .filter((each) => (each.step ?? each).sourceLine <= line && line <= each.sourceLine)
        .map(({ event }) => event),
  };
}
