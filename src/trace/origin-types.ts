/**
 * Where a trace comes from, with the facts that only such a trace has. The facts refer to other traces, so these types
 * and `Trace` are mutually recursive. This file must therefore contain no code: the check for import cycles omits it.
 */
import type { AppliedEntry } from '../kernel/state';
import type { AuthoredLine } from './authored';
import type { DiagramOrigin } from './authored-diagram';
import type { ClusterLogs } from './cluster/report';
import type { FilePart } from './file-parts';
import type { SourceLines } from './lines/source-lines';
import type { Explained } from './span-report/explained';
import type { Superset } from './superset';
import type { WrittenTrace } from './written-trace';

export type Origin = SimulationOrigin | StoryOrigin | ExampleOrigin | SpansOrigin | LogOrigin | EventsOrigin;

/** One run of the simulator, also after it was saved. */
interface SimulationOrigin {
  readonly kind: 'simulation';
  /** The kernel's record of the events that each workload item and each fault has started. A saved trace has none. */
  readonly appliedEntries?: (() => AppliedEntry | undefined) | undefined;
}

/** A Mermaid or PlantUML diagram. */
interface StoryOrigin {
  readonly kind: 'story';
  readonly diagram?: DiagramOrigin | undefined;
  readonly lines?: readonly AuthoredLine[] | undefined;
  /** The labels of a player's trace, by event. They replace placeholders such as “message”, and the source of a block. */
  readonly labels?: ReadonlyMap<number, string> | undefined;
  readonly written?: WrittenTrace | undefined;
  readonly superset?: Superset | undefined;
}

/** A history, the output of a model checker, or a comparison that has no recording. */
interface ExampleOrigin {
  readonly kind: 'example';
}

/** Spans, HTTP requests or packets. */
interface SpansOrigin {
  readonly kind: 'spans';
  readonly explained?: Explained | undefined;
}

interface LogOrigin {
  readonly kind: 'log';
  readonly cluster?: ClusterLogs | undefined;
}

/** Events that a program wrote itself, or that have an unknown source. */
interface EventsOrigin {
  readonly kind: 'events';
}

/** How a trace of any origin relates to the file from which it was read. */
export interface FileFacts {
  readonly filePart?: FilePart | undefined;
  /** Called if a note needs the lines. Without it, each event counts as a line. */
  readonly sourceLines?: (() => SourceLines) | undefined;
}
