/** Relates the lines of a Mermaid or PlantUML file to its events and its problems. Independent of VS Code. */
import type { Problem } from '../../base/problem';
import { readAll } from '../../formats/format';
import { formatById } from '../../formats/formats';
import { lineIndexOf } from '../../trace/authored';
import { sourceFormat } from '../../trace/origin';
import type { LiveRun } from '../view/feed';

/** Reads an edited text in the format and the execution of a run. */
export function problemsOfStory({ trace, info }: LiveRun, bytes: Uint8Array): readonly Problem[] {
  const reader = formatById(sourceFormat(trace.header)!)!.read!({ execution: info.executions?.shown ?? 1 });
  return readAll(reader, bytes).problems;
}

/** Returns the event of the last message or note at or above a 1-based line, unless that line is above the first. A step's comment belongs to its line. */
export function eventOfLine({ info }: LiveRun, line: number): number | undefined {
  return info.authoredLines?.findLast((each) => (each.step ?? each).sourceLine <= line)?.event;
}

export function lineOfEvent({ info: { authoredLines } }: LiveRun, event: number): number | undefined {
  return authoredLines?.[lineIndexOf(authoredLines, event)]?.sourceLine;
}
