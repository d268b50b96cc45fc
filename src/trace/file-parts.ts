/**
 * Associates a trace with its part of a file: one of several diagrams, traces or executions. A note stores a reference
 * to its part, such as `trace “4bf92f”`. Unlike a position, a reference stays valid when another part is inserted.
 */
import { diagramOriginOf } from './authored-diagram';
import type { IdentifierSearch } from './identifier';
import type { Trace } from './trace';

export interface FilePart {
  /** The number of the part's first execution. */
  readonly execution: number;
  /** Undefined if the file has no other part. */
  readonly reference: string | undefined;
  /** The reference of a span trace, even if it is alone in its file. A collector appends further traces. */
  readonly identity?: string;
  /** Returns the first execution of any part of the file, or undefined if the file has no such part. */
  executionOf(reference: string): number | undefined;
  /** For named parts: the labels of the other parts of the file. */
  readonly otherLabels?: readonly string[];
  /** For spans: returns the `identity` of any execution of the file. */
  identityOf?(execution: number): string | undefined;
  /** For a file with several span traces: finds the requests of an identifier. */
  readonly identifiers?: IdentifierSearch | undefined;
  /** For spans: builds another part of the file. `missing` are the notes of its reader. */
  read?(reference: string): { readonly trace: Trace; readonly missing: readonly string[] };
  /**
   * For spans: whether this part has the spans of a trace. A consumer of several requests is in the part of each. The
   * diagram of several requests includes only the references to the same requests.
   */
  includes?(reference: string): boolean;
  /** For spans: whether links connect all traces of the file. A stored note on such a file can lack a trace ID. */
  wasJoined?(): boolean;
}

export function filePartOf(trace: Trace): FilePart | undefined {
  return trace.filePart;
}

/** Returns the part of a span trace. Its number depends on the other traces, so only its `identity` is stable. */
export function spanPartOf(trace: Trace): FilePart | undefined {
  const part = trace.filePart;
  return part?.identity === undefined ? undefined : part;
}

/** Returns the title for a new notes file, or '' if the title of the trace names only some requests of its file. */
export function fileTitleOf(trace: Trace): string {
  return spanPartOf(trace)?.reference === undefined ? trace.header.title : '';
}

/** Returns the reference that a new note or link stores, if it needs one. */
export function referenceOf(trace: Trace): string | undefined {
  const part = trace.filePart;
  return part?.identity ?? part?.reference;
}

/**
 * Returns which part of a trace's file a reference names. Without a reference, a note applies to each diagram. Among
 * several span traces, its request is unknown, unless it was written on all of them together.
 */
export function relationTo(trace: Trace, reference: string | undefined): 'own' | 'other' | 'missing' {
  const part = trace.filePart;
  if (reference === undefined)
    return spanPartOf(trace)?.reference === undefined || part?.wasJoined?.() === true ? 'own' : 'missing';
  if (part?.includes?.(reference) === true) return 'own';
  const execution = part?.executionOf(reference);
  if (execution === undefined) return 'missing';
  const isTogether = isTogetherReference(reference) || isTogetherReference(part!.identity);
  return execution === part!.execution && !isTogether ? 'own' : 'other';
}

/** Returns `preferred` if it is an execution of the part, and else the part's first one. Undefined if it is missing. */
export function executionInPart(trace: Trace, reference: string, preferred: number | undefined): number | undefined {
  const part = trace.filePart;
  const first = part?.includes?.(reference) === true ? part.execution : part?.executionOf(reference);
  if (first === undefined) return undefined;
  const executions = diagramOriginOf(trace)?.diagrams[first - 1]?.executions ?? [];
  return executions.some(({ number }) => number === preferred) ? preferred : first;
}

/** Omits the notes on the other parts of a trace's file. A note whose part is missing stays, as does one whose span is here too. */
export function withoutOtherParts<Note extends { readonly part?: string; readonly event?: number }>(
  notes: readonly Note[],
  trace: Trace,
): Note[] {
  return notes.filter(({ part, event = -1 }) => event >= 0 || relationTo(trace, part) !== 'other');
}

/** A note on the diagram of several requests. `part` is the reference to that diagram, and `pin` its place there. */
export interface TogetherNote {
  readonly part: string;
  readonly pin: string | undefined;
  readonly text: string;
}

/** Returns the notes on the other diagrams of several requests that have a request of this trace, if there are any. */
export function togetherNotesOf(
  notes: readonly {
    readonly part?: string;
    readonly pin?: string;
    readonly text?: string | undefined;
    readonly event?: number;
  }[],
  trace: Trace,
): TogetherNote[] | undefined {
  const own = tracesOfReference(referenceOf(trace));
  const found = notes.flatMap(({ part = '', pin, text = '', event = -1 }) => {
    const traces = tracesOfReference(part);
    const isShared = traces.length > 1 && traces.some((id) => own.includes(id));
    return isShared && event < 0 && relationTo(trace, part) === 'other' ? { part, pin, text } : [];
  });
  return found.length === 0 ? undefined : found;
}

/** The name gets a form that a heading keeps, also after a Markdown formatter has rewritten it. */
export function partLabel(kind: 'diagram' | 'execution' | 'trace', name: string): string {
  const words = name.normalize().replace(/[\s\p{C}“”]+/gu, ' ');
  return `${kind} “${words.trim() || 'untitled'}”`;
}

export function traceReference(id: string): string {
  return partLabel('trace', id);
}

/** Returns `trace “A” with B, C`, which names the diagram of several requests. The reader has opened it from `A`. */
export function togetherReference([first = '', ...others]: readonly string[]): string {
  const ids = others.toSorted().map((id) => id.replace(/[%,()“”\s]/g, percentEncoded));
  return ids.length === 0 ? traceReference(first) : `${traceReference(first)} with ${ids.join(', ')}`;
}

/** Returns the trace IDs in a reference, or none if it names no span trace. */
export function tracesOfReference(reference: string | undefined): string[] {
  const [, first, others] = /^trace “([^”]*)”(?: with (.+))?$/.exec(reference ?? '') ?? [];
  const ids = others?.split(',').map((id) => id.trim().replace(/%([\dA-F]{4})/g, percentDecoded)) ?? [];
  return first === undefined ? [] : [first, ...ids];
}

export function isTogetherReference(reference: string | undefined): boolean {
  return tracesOfReference(reference).length > 1;
}

/** Returns the reference of a trace if it is the diagram of several requests. */
export function togetherPartOf(trace: Trace): string | undefined {
  const reference = referenceOf(trace);
  return isTogetherReference(reference) ? reference : undefined;
}

function percentEncoded(char: string): string {
  return `%${char.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')}`;
}

function percentDecoded(_: string, code: string): string {
  return String.fromCharCode(Number.parseInt(code, 16));
}

/** Returns a reference without its fingerprint, for display. */
export function partName(reference: string): string {
  return reference.replace(/, id [\da-f]+$/, '');
}
