/** The parts of a lesson. lesson.ts reads them from a trace. */
import type { PanelsData } from './panels';
import type { Sentence } from './sentence';

/** A violation at the end of a run that a longer run resolves. It is no failure: the run ends too early. */
export interface Recovery {
  /** The violation event. */
  readonly event: number;
  /** The start of the recovery, as part of a sentence: `the run ends before east polls west at 10 s`. */
  readonly text: string;
  /** Its result, in full sentences. */
  readonly sequel: string;
}

/** The order in which the clients' operations take effect, as far as one exists. */
export interface EffectOrder {
  /** Each operation's invoke event, and the event after which it takes effect. */
  readonly points: readonly { readonly invoke: number; readonly after: number }[];
  /** The invoke event of the operation that fits in no order, or -1. */
  readonly unplaced: number;
}

/** What an author wrote about another run than this one. */
export interface OutdatedNarration {
  /** The title to show instead, which states no outcome. */
  readonly title: string;
  /** The rest of the scenario's description, which may be empty. Absent if no sentence of it is outdated. */
  readonly about?: string;
  /** The rest of each note that has an outdated sentence. */
  readonly notes: readonly { readonly written: string; readonly current: string }[];
  /** The outdated sentences of the title, description, notes and verdict, in Markdown. */
  readonly texts: readonly string[];
  /** The words after “Outdated:”. */
  readonly reason: string;
}

export interface Lesson {
  /** Returns undefined if all texts describe this run, and until it has finished. */
  outdatedNarration?(): OutdatedNarration | undefined;
  /** Returns the reason why the run does not show the verdict of its scenario. */
  hiddenVerdictReason?(): string | undefined;
  /** Whether the run does not confirm an expectation of its scenario. A long run is not checked. */
  failsExpectation?(): boolean;
  /** Whether the run has reached its end, and has checked these invariants. */
  hasChecked?(invariants: readonly string[]): boolean;
  /** Returns the clauses of `Invariant.missingWork` for these invariants, by default for all. */
  missingWork?(invariants?: readonly string[]): readonly string[];
  /** Describes the violation of a cumulative invariant at the end of the run. */
  finalViolation?(invariant: string): string | undefined;
  /** Returns the events that have set the timers which are due after `until`. */
  pendingTimers?(): readonly number[];
  order?(): EffectOrder | undefined;
  recoveries?(): readonly Recovery[] | undefined;
  sentence(): Sentence | undefined;
  panels?(): PanelsData | undefined;
}
