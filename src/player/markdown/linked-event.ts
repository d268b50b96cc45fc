/** Resolves the fragment of a link to an event, and to the execution that has it. */
import { locate, parseRunLocation } from '../../notes/user/location';
import type { RunLocation } from '../../notes/user/location';
import { diagramOriginOf, executionOfEvent, sameEventIn, wholeDiagramOf } from '../../trace/authored-diagram';
import { executionInPart, partName, spanPartOf } from '../../trace/file-parts';
import { executionWith } from '../../trace/match';
import type { Trace } from '../../trace/trace';
import type { LoadedRun } from '../../workspace/environment';
import { PageError } from '../../workspace/page-error';
import { inExecution, inSpanTrace } from '../run/executions';

/** Throws a `PageError` if the run has no such event. */
export function linkedEvent(
  file: LoadedRun,
  { path, fragment }: { readonly path: string; readonly fragment: string },
): { readonly loaded: LoadedRun; readonly start: number } {
  const parsed = parseRunLocation(fragment);
  if (!parsed.ok) throw failure(parsed.message);
  const { place, isWhole, part } = parsed;
  const execution = part === undefined ? parsed.execution : executionInPart(file.trace, part, parsed.execution);
  if (part !== undefined && execution === undefined) throw failure(`there is no ${partName(part)}`);
  const named = part !== undefined && spanPartOf(file.trace) ? inSpanTrace(file, part) : select(file, execution);
  const whole = isWhole === true ? wholeDiagramOf(named.trace) : undefined;
  if (whole !== undefined) {
    const event = eventIn(whole, place);
    const loaded = select(named, executionOfEvent(whole, event)?.number);
    return { loaded, start: Math.max(0, sameEventIn(loaded.trace, whole, event)) };
  }
  const loaded = select(named, place.kind === 'event' ? executionWith(named.trace, place.rule) : undefined);
  return { loaded, start: eventIn(loaded.trace, place) };

  function select(loaded: LoadedRun, number: number | undefined): LoadedRun {
    const diagrams = diagramOriginOf(loaded.trace)?.diagrams;
    if (number === undefined || (diagrams === undefined && number === 1)) return loaded;
    if (diagrams === undefined) throw new PageError(`${path}: only the first execution of a file can be exported`);
    const found = diagrams.flatMap(({ executions }) => executions).find((each) => each.number === number);
    if (found === undefined) throw failure(`there is no execution ${number}`);
    return inExecution(loaded, found);
  }

  function eventIn(trace: Trace, location: RunLocation): number {
    const found = locate(location, trace);
    if (!found.ok) throw failure(found.message);
    return found.event;
  }

  function failure(message: string): PageError {
    return new PageError(`${path}#${fragment}: ${message}`);
  }
}
