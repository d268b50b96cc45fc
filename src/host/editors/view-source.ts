/** What an editor provides to its view: the runs, and the actions that its kind of document supports. */
import type { Uri } from 'vscode';
import type { PerspectiveTable } from '../../rpc/messages';
import type { ProtocolAction } from '../../rpc/protocol-status';
import type { Identifier } from '../../trace/identifier';
import type { Changes } from '../scenario/changes/changes';
import type { Seeds } from '../scenario/commands/seeds';
import type { Tables } from '../scenario/commands/tables';
import type { OpenScenario } from '../scenario/open/open-scenario';
import type { Feed, LiveRun } from '../view/feed';
import type { View } from '../view/views';

export interface ViewSource {
  readonly uri: Uri;
  readonly feed: Feed;
  /** Returns one node's perspective of the run, next to its perspective of the runs to compare with. */
  perspective(run: LiveRun, node: string): Promise<PerspectiveTable>;
  /** Goes to an item of `feed.problems`. */
  showProblem(index: number): Promise<void>;
  /** Scenarios only: the parsed text of the file. */
  readonly scenario?: OpenScenario;
  /** Scenarios only: edits from the diagram. */
  readonly changes?: Changes;
  /** Scenarios only: runs with many seeds. */
  readonly seeds?: Seeds;
  /** Scenarios only: the table of runs. */
  readonly tables?: Tables;
  /** Scenarios only: the status line of a user-written protocol. */
  readonly protocols?: { handle(view: View, action: ProtocolAction): Promise<void>; sendState(view: View): void };
  /** Scenarios only: dismisses the ghost of the last edit. */
  dismissGhost?(run: number): void;
  /** Recordings with several executions only. */
  showExecution?(execution: number, isWhole?: boolean): void;
  /** Recordings with several traces only: shows one of them, or the diagram of several (src/trace/file-parts.ts). */
  showPart?(reference: string): void;
  /** Recordings with several traces only: searches them. */
  findTrace?(): Promise<void>;
  /** Recordings with several traces only: draws the requests of an identifier of the trace `from`. */
  followIdentifier?(identifier: Identifier, from: string): Promise<void>;
  /** Recordings with skewed clocks only. */
  showTimes?(times: 'corrected' | 'recorded'): void;
  showLanes?(lanes: 'instances' | 'services'): void;
  /** Live traces only: holds the displayed traces while the user inspects them. */
  readonly live?: { hold(isHeld: boolean): void; pin(trace: string): void; follow(): void };
  /** Comparisons only: swaps the left and right runs. */
  swapSides?(): Promise<void>;
}
