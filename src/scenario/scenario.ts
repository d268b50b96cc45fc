/**
 * A parsed scenario: names are resolved, durations are in microseconds, and defaults are filled in. Everything that can
 * later be referenced or edited carries its source span.
 */
import type { IsolationLevel } from '../check/isolation/isolation';
import type { Guarantee, Sessions } from '../check/sessions';
import type { SpecificationId } from '../check/specification';
import type { Plain, PlainObject } from '../base/plain';
import type { EventKind } from '../kernel/event';
import type { Phrase, Show } from '../kernel/api/show';
import type { FaultSpec, WorldSpec } from '../kernel/api/spec';
import type { SentenceFlags } from '../trace/sentence';
import type { Exploration } from './explore-options';
import type { Quantiles } from './run/quantiles';
import type { FigureMark } from '../trace/highlight';
import type { EventRule } from '../trace/match';
import type { Problem } from '../base/problem';
import type { NodeStatus } from '../trace/state/state-index';
import type { Control } from '../base/control';

/** Half-open range of offsets in UTF-16 code units. */
export interface Span {
  readonly start: number;
  readonly end: number;
}

/** The text of an extended file. It follows the main text in a shared offset space, beginning at `start`. */
export interface Included {
  readonly file: string;
  readonly text: string;
  readonly start: number;
  /** Span of the `extend` value in the main text. */
  readonly span: Span;
  /** Set on the nearest base that has another run: the titles, descriptions and notes of the files before it. */
  readonly variantTexts?: readonly string[];
}

export type Expectation =
  | { readonly kind: 'violated'; readonly invariant: string; readonly span: Span }
  | { readonly kind: 'holds'; readonly invariant: string; readonly span: Span }
  /**
   * The history is, or is not, linearizable with respect to the specification. `object` is the matching specification
   * that the model implements, or null if there is none.
   */
  | {
      readonly kind: 'linearizable';
      readonly specification: SpecificationId;
      readonly object?: SpecificationId | null;
      readonly span: Span;
    }
  | {
      readonly kind: 'notLinearizable';
      readonly specification: SpecificationId;
      readonly object?: SpecificationId | null;
      readonly span: Span;
    }
  /** Every session satisfies this guarantee, or some session violates it. */
  | { readonly kind: 'session'; readonly guarantee: Guarantee; readonly sessions: Sessions; readonly span: Span }
  | { readonly kind: 'notSession'; readonly guarantee: Guarantee; readonly sessions: Sessions; readonly span: Span }
  /** The transactions satisfy, or violate, this isolation level. */
  | { readonly kind: 'isolation'; readonly level: IsolationLevel; readonly span: Span }
  | { readonly kind: 'notIsolation'; readonly level: IsolationLevel; readonly span: Span }
  | OverRuns
  | OverTable
  /** The node's condition at the end of the run. Each field in `state` must equal the given value. */
  | {
      readonly kind: 'atEnd';
      readonly node: string;
      readonly state?: PlainObject;
      readonly role?: string;
      readonly status?: NodeStatus;
      readonly span: Span;
    }
  /** Without `count`, at least one event must match. */
  | { readonly kind: 'event'; readonly rule: EventRule; readonly count?: number; readonly span: Span };

/** An expectation over many runs. The bounds `from` and `to` are inclusive. */
export type OverRuns = { readonly runs: number; readonly from?: number; readonly to?: number; readonly span: Span } & (
  | { readonly kind: 'rate'; readonly when: 'holds' | 'violated'; readonly invariant: string }
  | { readonly kind: 'stat'; readonly name: string; readonly of: keyof Quantiles }
);

/** The property that varies along one axis of a table of runs. */
export type Axis =
  | { readonly kind: 'param'; readonly name: string; readonly values: readonly Plain[] }
  | { readonly kind: 'crash'; readonly node: string; readonly event: EventKind; readonly restartAfterUs?: number }
  | { readonly kind: 'keep'; readonly node: string };

/** A table of runs of the same scenario. */
export interface Vary {
  readonly rows: Axis;
  readonly columns?: Axis;
  /** Maximum number of runs. */
  readonly maxRuns: number;
}

/** An expectation on all runs of `vary`, or on at least one of them. */
export interface OverTable {
  readonly kind: 'everywhere' | 'somewhere';
  readonly when: 'holds' | 'violated';
  readonly invariant: string;
  readonly span: Span;
}

interface MarkSpec {
  readonly at: EventRule;
  readonly span: Span;
}

/** A `Highlight` with rules in place of its events. */
export interface HighlightSpec {
  readonly phrase: string | undefined;
  readonly events: readonly MarkSpec[];
  readonly votes: readonly (MarkSpec & { readonly voters: readonly string[] })[];
  readonly values: readonly (MarkSpec & { readonly text?: string | undefined })[];
  readonly figure: readonly { readonly mark: FigureMark; readonly span: Span }[];
}

/** The scenario's words for some events, or for the entries of the figure with the title `figure`. */
export type ScenarioLabel = Phrase & { readonly figure?: string; readonly caption?: string };

/** A note pinned to the first (or `nth`) matching event. Without `at` or `lane`, it applies to the whole run. */
export interface ScenarioNote {
  readonly at?: EventRule;
  /** The last event of the range that starts at `at`. */
  readonly until?: EventRule;
  /** The node whose lane the note is on. Mutually exclusive with `at`. */
  readonly lane?: string;
  /** `chapter/page#heading` */
  readonly see?: string;
  /** Set if `see` was copied from a bundled scenario whose parameters select another method. */
  readonly isOfOtherMethod?: true;
  /** The text, in Markdown. */
  readonly text?: string | undefined;
  readonly highlight?: HighlightSpec | undefined;
  readonly author?: string;
  /** An ISO date, e.g. 2026-11-23. */
  readonly date?: string;
  readonly span: Span;
}

/** The kinds of expectation that name a failure of the run. */
export const FAILURE_KINDS: readonly Expectation['kind'][] = [
  'violated',
  'notLinearizable',
  'notSession',
  'notIsolation',
];

/** The scenario's sentence about its failure or its remedy. */
interface ScenarioVerdict extends SentenceFlags {
  /** Default: the event of the first failure in `expect`, or else the first violation. */
  readonly at: EventRule | undefined;
  readonly text: string;
  readonly result?: string;
  readonly highlight?: HighlightSpec;
  readonly background?: readonly EventRule[];
  /** The run that the sentence was written for. A copy of the scenario with another setup does not show it. */
  readonly setup: Omit<WorldSpec, 'model'>;
  readonly expect: readonly Expectation[];
  /** Whether `verdict.setup` proves that the sentence was stored for this setup. */
  readonly hasSetupHash: boolean;
  readonly span: Span;
}

/** A picture above the diagram, or in its place. */
export type PanelsSpec = { readonly isMain: boolean } & (
  | { readonly is: 'frames'; readonly frames: readonly FrameSpec[] }
  | ({ readonly is: 'runs' } & RunsSpec)
  | ({ readonly is: 'chart' } & ChartSpec)
);

export interface FrameSpec {
  /** Default: the end of the run. */
  readonly at?: EventRule | undefined;
  /** One-based, among the figures that have content. */
  readonly figure?: number | undefined;
  readonly highlight?: readonly string[] | undefined;
  readonly text?: string | undefined;
}
export interface RunsSpec {
  readonly node: string;
  readonly title: string;
  readonly others: readonly { readonly title: string; readonly faults: readonly FaultSpec[] }[];
}
export interface ChartSpec {
  readonly node: string;
  /** Each line has one source: a state field, a gauge of the model, or a parameter. */
  readonly lines: readonly {
    readonly label: string;
    readonly field?: string;
    readonly gauge?: string;
    readonly param?: string;
  }[];
  readonly max?: number | undefined;
  readonly maxTime?: number | undefined;
  readonly marks: readonly { readonly label: string; readonly at: EventRule }[];
}

export interface Scenario {
  /** The title to display. `world.title` is the one as written, which is part of the trace hash. */
  readonly title: string;
  /** A short description for a first-time viewer of the diagram. */
  readonly about?: string;
  /** The scenario's own display hints for its story. */
  readonly story?: Pick<Show, 'without' | 'toScale'>;
  /** The nodes whose lanes come first, from left to right. */
  readonly lanes?: readonly string[];
  /** Set for a what-if: the faults of its original run, whose order of lanes it keeps. */
  readonly originalFaults?: WorldSpec['faults'] | undefined;
  /** The icons of single nodes, which replace those of their roles. */
  readonly icons?: Show['icons'];
  readonly groups?: Show['groups'];
  /** The rows of the study notes that the scenario covers. */
  readonly covers: readonly string[];
  readonly world: WorldSpec;
  /** Source span of each fault in `world`. */
  readonly faultSpans: readonly Span[];
  /** Source span of each entry of `clocks`, by node. */
  readonly clockSpans?: readonly { readonly node: string; readonly span: Span }[];
  /** Source span of each workload item in `world`. */
  readonly workloadSpans: readonly Span[];
  /** Source span of the value of `until`, if it is written. */
  readonly untilSpan?: Span | undefined;
  readonly expect: readonly Expectation[];
  /** The clients of each user that has more than one. */
  readonly sessions?: Sessions;
  readonly notes: readonly ScenarioNote[];
  readonly verdict?: ScenarioVerdict | undefined;
  /** The span of `verdict.setup`, if that is the hash of another setup. `verdict` is then absent. */
  readonly staleVerdictSpan?: Span;
  readonly labels?: readonly ScenarioLabel[];
  readonly labelSpans?: readonly Span[];
  readonly panels?: PanelsSpec;
  readonly controls?: readonly Control[];
  /** Set if the diagram shows the linearization point of each operation. */
  readonly showsLinearization?: true;
  /** The faults that *Find a Failure* may use. */
  readonly explore?: Exploration;
  /** For a counterexample: the search that found it, with the setup before shrinking. */
  readonly foundBy?: { readonly setup: Omit<WorldSpec, 'model'>; readonly explore: Exploration };
  /** For each fault of a saved test that is skipped: the reason, such as `the code has no node "cache"`. */
  readonly obsoleteFaults?: readonly string[];
  /** The axes along which the scenario is varied to produce a table of runs. */
  readonly vary?: Vary;
  /** The node whose perspective is compared, and the other scenarios, by file name without `.scenario.yaml`. */
  readonly compare?: { readonly node: string; readonly with: readonly string[] };
  /** The extended files, nearest first. Spans beyond the end of the main text refer to them. */
  readonly extended?: readonly Included[];
}

/** `scenario` is present if and only if there are no errors. */
export interface ParsedScenario {
  readonly scenario?: Scenario;
  readonly problems: readonly Problem[];
}
