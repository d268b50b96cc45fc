/** The signs of the story that Mermaid's syntax cannot express. The view adds them to Mermaid's picture. */
import type { HeadFacts } from '../heads/head-facts';
import type { RunRows } from './rows';

export interface SequenceSigns {
  readonly heads: readonly SequenceHead[];
  /** True if the view replaces the subtitles of the source with those of the current step. */
  readonly hasPresentHeads?: boolean;
  /** The colour class of each line, or ''. A line is a message or a note. */
  readonly colours: readonly string[];
  /** Absent for an author's diagram, which keeps Mermaid's layout. */
  readonly rows?: RunRows | undefined;
  /** The keyword of each block of an author's diagram, in source order. */
  readonly frameLabels?: readonly string[];
  readonly result: SequenceResult | undefined;
}

interface SequenceHead extends Pick<HeadFacts, 'colour' | 'icon'> {
  readonly node: number;
}

export interface SequenceResult {
  readonly look: 'failure' | 'remedy' | 'outcome';
  /** True if the ring marks only a cause of the result. The label is then hollow. */
  readonly isAtCause: boolean;
  /** The ascending lines inside the ring, including the label. */
  readonly lines: readonly number[];
  /** The line of the label, or -1. */
  readonly label: number;
}
