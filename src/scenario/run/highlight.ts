/** Finds the events of a written highlight in a run. One invalid mark discards the highlight, and gets a warning. */
import type { Highlight } from '../../trace/highlight';
import { mainPanelsOf, sentenceOf } from '../../trace/lesson';
import { find } from '../../trace/match';
import type { Trace } from '../../trace/trace';
import { canMatch } from '../panels/figure-marks';
import type { HighlightSpec, Scenario, ScenarioNote, Span } from '../scenario';

interface HighlightWarning {
  readonly span: Span;
  readonly message: string;
}

type Marks = 'events' | 'votes' | 'values' | 'figure';
/** A highlight without its places in a file. */
export type HighlightRules = { readonly phrase?: string | undefined } & {
  readonly [Key in Marks]?: readonly Omit<HighlightSpec[Key][number], 'span'>[];
};

/** `event` is the event of the text, which a phrase without marks refers to. The text is visible until `last`. */
export function findHighlight(rules: HighlightRules, trace: Trace, event: number, last: number): Highlight | undefined {
  const spec = { events: [], votes: [], values: [], figure: [], ...rules };
  const events = spec.events.map(({ at }) => find(trace, at));
  const votes = spec.votes.map(({ at, voters }) => ({ event: find(trace, at), voters }));
  const values = spec.values.map(({ at, text }) => ({ event: find(trace, at), text }));
  const marked = [...events, ...[...votes, ...values].map((each) => each.event)];
  if (event < 0 || !marked.every((each) => hasHappened(trace, each, last))) return undefined;
  const hasMarks = marked.length > 0;
  const figure = spec.figure.map(({ mark }) => mark);
  return {
    events: hasMarks ? events : [event],
    votes,
    values,
    ...(figure.length > 0 && { figure }),
    phrase: spec.phrase,
  };
}

/** A verdict is highlighted at the end of its run, so no event is too late for it. */
export function highlightWarnings({ notes, verdict }: Scenario, trace: Trace): HighlightWarning[] {
  const ofVerdict = verdict?.highlight === undefined ? [] : warningsOf(verdict.highlight, trace, trace.length - 1);
  // A run that omits the verdict has no use for its highlight.
  const isShown = ofVerdict.length > 0 && sentenceOf(trace)?.text === verdict?.text;
  return [...(isShown ? ofVerdict : []), ...notes.flatMap((note) => noteWarnings(note, trace))];
}

function noteWarnings({ at, until, highlight }: ScenarioNote, trace: Trace): HighlightWarning[] {
  if (highlight === undefined || at === undefined) return [];
  const event = find(trace, at);
  // A note without an event has its own warning.
  if (event < 0) return [];
  return warningsOf(highlight, trace, until === undefined ? event : Math.max(event, find(trace, until)));
}

function warningsOf(spec: HighlightSpec, trace: Trace, last: number): HighlightWarning[] {
  const unmatched = spec.figure
    .filter(({ mark }) => !canMatch(mainPanelsOf(trace), mark))
    .map(({ span }) => ({ span, message: 'no part of the main panels matches; this mark is ignored' }));
  return [...invalidMarks(spec, trace, last), ...unmatched];
}

function invalidMarks({ events, votes, values }: HighlightSpec, trace: Trace, last: number): HighlightWarning[] {
  return [...events, ...votes, ...values].flatMap(({ at, span }) => {
    const event = find(trace, at);
    if (hasHappened(trace, event, last)) return [];
    const reason = event < 0 ? `no ${at.kind} event of this run matches` : 'this event happens after its note';
    return { span, message: `${reason}; the default highlight is shown` };
  });
}

/** A step can contain all events of an instant. */
function hasHappened({ t }: Trace, event: number, last: number): boolean {
  return event >= 0 && t[event]! <= t[last]!;
}
