/**
 * Associates a trace with its part of a file: one of several diagrams, traces or executions. A note stores a reference
 * to its part, such as `trace “4bf92f”`. Unlike a position, a reference stays valid when another part is inserted.
 */
import { diagramOriginOf } from './authored-diagram';
import type { Trace } from './trace';

export interface FilePart {
  /** The number of the part's first execution. */
  readonly execution: number;
  /** Undefined if a new note belongs to the whole file. */
  readonly reference: string | undefined;
  /** The reference of a span trace, even if it is alone in its file. A collector appends further traces. */
  readonly identity?: string;
  /** Returns the first execution of any part of the file, or undefined if the file has no such part. */
  executionOf(reference: string): number | undefined;
}

const attached = new WeakMap<Trace, FilePart>();

export function filePartOf(trace: Trace): FilePart | undefined {
  return attached.get(trace);
}

export function attachFilePart(trace: Trace, part: FilePart): void {
  attached.set(trace, part);
}

/** Returns which part of a trace's file a reference names. Without a reference, a note applies to each part. */
export function relationTo(trace: Trace, reference: string | undefined): 'own' | 'other' | 'missing' {
  if (reference === undefined) return 'own';
  const part = attached.get(trace);
  const execution = part?.executionOf(reference);
  if (execution === undefined) return 'missing';
  return execution === part!.execution ? 'own' : 'other';
}

/** Returns `preferred` if it is an execution of the part, and else the part's first one. Undefined if it is missing. */
export function executionInPart(trace: Trace, reference: string, preferred: number | undefined): number | undefined {
  const first = attached.get(trace)?.executionOf(reference);
  if (first === undefined) return undefined;
  const executions = diagramOriginOf(trace)?.diagrams[first - 1]?.executions ?? [];
  return executions.some(({ number }) => number === preferred) ? preferred : first;
}

/** Omits the notes on the other parts of a trace's file. A note whose part is missing stays. */
export function withoutOtherParts<Note extends { readonly part?: string }>(
  notes: readonly Note[],
  trace: Trace,
): Note[] {
  return notes.filter(({ part }) => relationTo(trace, part) !== 'other');
}

/** Returns a reference without its fingerprint, for display. */
export function partName(reference: string): string {
  return reference.replace(/, id [\da-f]+$/, '');
}
