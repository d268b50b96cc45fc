/**
 * Associates a trace with the Mermaid or PlantUML diagram from which it was read. The trace is one execution, or the
 * whole diagram: all branches in source order. Its alternatives exclude each other, so that order is not causal.
 */
import { shownEvent, writtenEvent, writtenTraceOf } from './written-trace';
import type { Trace } from './trace';

export interface AuthoredDiagram {
  /** The heading or title that tells the diagrams of a file apart. '' for the only one. */
  readonly name: string;
  /** '' if the source has none. */
  readonly title: string;
  /** At least one. The number of the first is also the number of the diagram. */
  readonly executions: readonly AuthoredExecution[];
  /** Returns the trace of all branches. Undefined if there is only one execution, or they are too large for Mermaid. */
  readonly whole: (() => Trace) | undefined;
}

export interface AuthoredExecution {
  /** Counted from 1 through all diagrams of the file. */
  readonly number: number;
  /** The conditions of its branches. */
  readonly name: string;
  /** True if the diagram does not relate these branches. */
  readonly isGuess: boolean;
  /** Says that the flow continues after a branch that looks like an exit. */
  readonly exitNote: string | undefined;
  /** Builds the trace on first use. */
  trace(): Trace;
  includes(statement: object): boolean;
}

export interface AuthoredParticipant {
  /** The keyword or type of its declaration, such as `actor`. */
  readonly shape: string;
  /** Set if its name has line breaks. */
  readonly nameLines?: readonly string[];
  /** The participants of one box have the same object. */
  readonly box: { readonly label: string } | undefined;
}

export interface DiagramOrigin {
  readonly diagram: AuthoredDiagram;
  /** All diagrams of the file. */
  readonly diagrams: readonly AuthoredDiagram[];
  /** Undefined for the whole diagram. */
  readonly execution: AuthoredExecution | undefined;
  /** By node. Undefined for a participant without a declaration. */
  readonly participants: readonly (AuthoredParticipant | undefined)[];
  /** The statement of each event. It is the same object in all traces of the diagram. */
  readonly statements: readonly object[];
  /** The notes of the reader that apply only to this execution. */
  readonly executionNotes: readonly string[];
}

/** One of the executions of a file, counted from 1, or the whole diagram to which it belongs. */
export interface ExecutionChoice {
  readonly execution: number;
  readonly isWhole?: boolean | undefined;
}

/** A diagram as plain data, for the editor's list of choices. */
export interface DiagramSummary {
  readonly name: string;
  readonly executions: readonly number[];
  readonly hasWhole: boolean;
}

/** Returns undefined for another format. */
export function diagramOriginOf({ origin }: Trace): DiagramOrigin | undefined {
  return origin.kind === 'story' ? origin.diagram : undefined;
}

export function isWholeDiagram(trace: Trace): boolean {
  const origin = diagramOriginOf(trace);
  return origin !== undefined && origin.execution === undefined;
}

/** Returns the trace with all branches of a trace's diagram, if it has alternatives. */
export function wholeDiagramOf(trace: Trace): Trace | undefined {
  return isWholeDiagram(trace) ? trace : diagramOriginOf(trace)?.diagram.whole?.();
}

/** Returns the same event in another trace of the diagram, or -1 if that trace does not take its branch. */
export function sameEventIn(other: Trace, trace: Trace, event: number): number {
  if (other === trace || event < 0) return event;
  return shownEvent(other, sameWrittenEvent(writtenTraceOf(other), writtenTraceOf(trace), writtenEvent(trace, event)));
}

function sameWrittenEvent(other: Trace, trace: Trace, event: number): number {
  const [own, others] = [diagramOriginOf(trace)!.statements, diagramOriginOf(other)!.statements];
  const statement = own[event]!;
  const same = others.indexOf(statement) + event - own.indexOf(statement);
  return others[same] === statement && other.kind[same] === trace.kind[event] ? same : -1;
}

/** Returns the first execution that has an event. */
export function executionOfEvent(trace: Trace, event: number): AuthoredExecution | undefined {
  const origin = diagramOriginOf(trace);
  const statement = origin?.statements[event];
  return statement && origin?.diagram.executions.find((execution) => execution.includes(statement));
}

export function diagramChoicesOf(trace: Trace): {
  readonly diagrams?: readonly DiagramSummary[];
  readonly isWhole?: boolean;
} {
  const diagrams = diagramOriginOf(trace)?.diagrams.map(({ name, executions, whole }) => ({
    name,
    executions: executions.map(({ number }) => number),
    hasWhole: whole !== undefined,
  }));
  return diagrams === undefined ? {} : { diagrams, isWhole: isWholeDiagram(trace) };
}
