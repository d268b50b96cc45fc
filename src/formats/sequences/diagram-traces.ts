/** Builds the trace of an execution or of a whole diagram. From that trace, the file's other traces are built on demand. */
import { haveSameItems } from '../../base/structures/collections';
import { runToEnd } from '../../base/job';
import type { AuthoredDiagram, AuthoredExecution } from '../../trace/authored-diagram';
import { createTraceBuilder } from '../../trace/builder';
import { setFacts, setOriginFacts } from '../../trace/trace';
import type { Trace } from '../../trace/trace';
import { addRawEvents } from '../events/raw-events';
import type { ReadContext } from '../io/reader';
import { authoredLinesIn, executionFitsMermaid } from './authored-lines';
import { placeBlockNotes } from './block-notes';
import type { Branch } from './blocks';
import { SLICE, checkStatements } from './diagram';
import type { Declarations, Diagram, Grammar, Offer } from './diagram';
import type { Execution, Step } from './executions';
import { createSequenceBuilder } from './sequence';
import type { Interpreter } from './sequence';
import { withLineSigns } from './signs/line-signs';
import { readNotes } from './signs/signed-events';
import { STORED_VALUES } from './signs/store-events';
import { statementLines } from './statement-lines';
import { buildSuperset } from './superset';
import type { StepEvents } from './superset';
import { wholeSteps } from './whole-diagram';
import type { FilePart } from '../../trace/file-parts';
import { sourceFormat } from '../../trace/origin';

/** Adds the events of an offer to the context's trace. Without an offer, it adds those of the whole diagram. */
type BuildTrace = (
  diagram: Diagram,
  offer: Offer | undefined,
  declarations: Declarations,
  context: ReadContext,
) => Generator<void, void>;

/** Maximum number of executions that a note names. */
const MAX_LISTED = 10;
/** Maximum number of executions whose notes are checked when a file is read. */
const MAX_CHECKED = 20;
/** A cheap test that spares most diagrams the check of their notes. */
const MAY_CONTRADICT = /sends|crashed|power|paused|restart|resum|partition|switched|vote|clock:|stores/i;
export const INCOMPLETE_DIAGRAM = 'This diagram was written from an incomplete trace.';
const CONTINUES_NOTE =
  'An alt without else does not end the flow, so the messages after it are drawn too. For an early exit, write break.';

export function createTraceFactory(
  offers: readonly Offer[],
  grammar: Grammar,
  fileContext: ReadContext,
  partAt: (diagram: number) => FilePart,
): BuildTrace {
  const executions = new Map(offers.map((offer, index) => [offer.execution, describeExecution(offer, index + 1)]));
  const parsed = [...new Set(offers.map(({ diagram }) => diagram))];
  const diagrams = parsed.map(describeDiagram);
  return buildTrace;

  function describeExecution(offer: Offer, number: number): AuthoredExecution {
    const { name, isGuess, continuesAfterExit, steps } = offer.execution;
    return {
      number,
      name,
      isGuess,
      exitNote: continuesAfterExit ? CONTINUES_NOTE : undefined,
      trace: lazyTrace(offer.diagram, offer),
      includes: (statement) => steps().some((step) => isDrawn(step) && statementOf(step) === statement),
    };
  }

  function describeDiagram(diagram: Diagram): AuthoredDiagram {
    return {
      name: diagram.name,
      title: diagram.title,
      executions: diagram.executions.map((execution) => executions.get(execution)!),
      whole: diagram.hasWhole ? lazyTrace(diagram, undefined) : undefined,
    };
  }

  function lazyTrace(diagram: Diagram, offer: Offer | undefined): () => Trace {
    let trace: Trace | undefined;
    return () => {
      if (trace !== undefined) return trace;
      const ofFile = fileContext.holes().filter((hole) => hole !== INCOMPLETE_DIAGRAM);
      const context = silentContext(fileContext, diagram.isIncomplete ? [...ofFile, INCOMPLETE_DIAGRAM] : ofFile);
      runToEnd(buildTrace(diagram, offer, runToEnd(checkStatements(diagram, grammar, context)), context));
      return (trace = context.builder.trace);
    };
  }

  function* buildTrace(
    diagram: Diagram,
    offer: Offer | undefined,
    { lanes, nodes, numbers, participants, interpreted }: Declarations,
    context: ReadContext,
  ): Generator<void, void> {
    const isWhole = offer === undefined;
    const steps = offer?.execution.steps() ?? [];
    const drawn = yield* eventsOf(lanes, grammar, (interpreter) =>
      isWhole ? wholeSteps(diagram.tree.items, interpreter) : steps.filter(isDrawn),
    );
    const executionNotes = isWhole ? [] : notesOn(offer, offers);
    for (const note of executionNotes) context.note(note);
    if (drawn.events.length === 0 && diagram.executions.length === 1) context.error('this diagram has no messages');
    const written = { ...drawn, events: placeBlockNotes(drawn) };
    // The order of a whole diagram is not causal, so its notes add no events.
    const signed = isWhole ? undefined : readNotes(written, lanes).signed;
    const writtenContext = signed === undefined ? context : silentContext(context);
    yield* addEvents(isWhole ? withLineSigns(written, lanes) : written, writtenContext);
    const { trace } = writtenContext.builder;
    if (signed !== undefined) {
      const { shownOf, writtenOf, sentence } = signed;
      setOriginFacts(context.builder.trace, { kind: 'story', written: { trace, shownOf, writtenOf, sentence } });
      // The events of votes name their voters.
      if (signed.events.some(({ kind }) => kind === 'quorum')) context.builder.describe({ facts: true });
      if (signed.events.some(({ kind }) => kind === 'state'))
        context.builder.describe({ show: { figures: [STORED_VALUES] } });
      yield* addEvents(signed, context);
    }

    const hasMovedNotes = written.events.some((event, index) => event !== drawn.events[index]);
    if (isWhole || (steps.every(isDrawn) && !hasMovedNotes)) return;
    const all = yield* eventsOf(lanes, grammar, () => steps);
    const executionTaking = (branch: Branch): number | undefined => numberTaking(branch, offer.execution, offers);
    setOriginFacts(trace, { kind: 'story', superset: yield* buildSuperset(all, drawn, executionTaking, context) });

    function* addEvents(events: StepEvents, target: ReadContext): Generator<void, void> {
      const { builder } = target;
      for (const lane of nodes) builder.node(lane);
      setFacts(builder.trace, { filePart: partAt(parsed.indexOf(diagram)) });
      setOriginFacts(builder.trace, {
        kind: 'story',
        diagram: {
          diagram: diagrams[parsed.indexOf(diagram)]!,
          diagrams,
          execution: offer && executions.get(offer.execution),
          participants,
          statements: events.steps.map(statementOf),
          executionNotes,
        },
      });
      const lines = isWhole || executionFitsMermaid(drawn) ? authoredLinesIn(events, nodes, numbers, isWhole) : [];
      if (lines.length > 0) setOriginFacts(builder.trace, { kind: 'story', lines });
      yield* addRawEvents(events.events, target);
      setFacts(builder.trace, { sourceLines: () => statementLines(interpreted, events.steps) });
    }
  }
}

/** Warns about each note that contradicts one of the first executions of a diagram, or the selected one. */
export function* reportContradictions(
  { diagram, execution }: Offer,
  { lanes }: Declarations,
  grammar: Grammar,
  context: ReadContext,
): Generator<void, void> {
  if (!diagram.statements.some(({ text }) => MAY_CONTRADICT.test(text))) return;
  const messages = new Map<number, string>();
  for (const each of new Set([execution, ...diagram.executions.slice(0, MAX_CHECKED)])) {
    const drawn = yield* eventsOf(lanes, grammar, () => each.steps().filter(isDrawn));
    const prefix = each.name === '' ? '' : `in the execution “${each.name}”, `;
    for (const { line, message } of readNotes(drawn, lanes).warnings)
      if (!messages.has(line)) messages.set(line, prefix + message);
  }
  for (const [line, message] of [...messages].sort(([a], [b]) => a - b)) context.warning(message, line);
}

/** Returns a context with an empty trace. It reports nothing, because the reader has finished. */
function silentContext(context: ReadContext, holes = context.builder.trace.holes): ReadContext {
  const { header } = context.builder.trace;
  const builder = createTraceBuilder({ title: header.title, source: sourceFormat(header)! });
  setFacts(builder.trace, { holes });
  return { ...context, builder, skip() {}, note() {}, warning() {}, error() {} };
}

function isDrawn({ skippedIn }: Step): boolean {
  return skippedIn === undefined;
}

/** A block stands for its `end`, which the source may lack. */
function statementOf({ content, of }: Step): object {
  return typeof content === 'string' ? (of!.branch?.header ?? of!.block) : content;
}

function* eventsOf(
  lanes: Declarations['lanes'],
  grammar: Grammar,
  stepsFor: (interpreter: Interpreter) => Iterable<Step>,
): Generator<void, StepEvents> {
  const sequence = createSequenceBuilder(lanes);
  const interpreter = grammar.createInterpreter(sequence);
  const stepOfEvent: Step[] = [];
  let count = 0;
  for (const step of stepsFor(interpreter)) {
    if (typeof step.content === 'string') sequence.note(step.content);
    else interpreter.add(step.content);
    while (stepOfEvent.length < sequence.events.length) stepOfEvent.push(step);
    if (++count % SLICE === 0) yield;
  }
  const { events, appearances, destructions } = sequence;
  return { events, appearances, destructions, steps: stepOfEvent };
}

/** Returns the number of the execution that takes an optional branch, and has the same superset as `execution`. */
function numberTaking(branch: Branch, { reached }: Execution, offers: readonly Offer[]): number | undefined {
  const index = offers.findIndex(
    ({ execution: other }) => other.taken.includes(branch) && haveSameItems(other.reached, reached),
  );
  return index < 0 ? undefined : index + 1;
}

function notesOn(offer: Offer, offers: readonly Offer[]): string[] {
  const notes = offer.diagram.executions.length > 1 ? [alternativesNote(offer, offers)] : [];
  return offer.execution.continuesAfterExit ? [...notes, CONTINUES_NOTE] : notes;
}

function alternativesNote(selected: Offer, offers: readonly Offer[]): string {
  const others = offers.flatMap((offer, index) =>
    offer !== selected && offer.diagram === selected.diagram ? `${index + 1} (${offer.execution.name})` : [],
  );
  const list = `${others.slice(0, MAX_LISTED).join(', ')}${others.length > MAX_LISTED ? ', …' : '.'}`;
  const subject = others.length === 1 ? 'The alternative is execution' : 'The alternatives are executions';
  const { name, isGuess } = selected.execution;
  const guess = isGuess ? ' This combination of branches is a guess, because the diagram does not relate them.' : '';
  return `This execution shows “${name}”.${guess} ${subject} ${list}`;
}
