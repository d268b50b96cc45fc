/**
 * The complete message protocol between the extension host and the webview.
 *
 * The webview sends the first message (`ready`), which avoids a startup race. Columns are sent in chunks as array
 * buffers; message bodies and states are sent only on request. Runs are numbered, and responses for an older run are
 * dropped.
 */
import type { ChangeMenu, ChangeTarget } from '../base/change-menu';
import type { ByEdition, Edition } from '../base/edition';
import type { Problem } from '../base/problem';
import type { Likeness } from '../diagram/structure/equal-nodes';
import type { System } from '../diagram/system/system';
import type { OutdatedNarration } from '../trace/lesson-types';
import type { Change } from '../trace/compare/compare';
import type { ResultBar } from '../trace/compare/stated-outcome';
import type { FieldDifference } from '../trace/compare/content';
import type { ComparedSide } from '../trace/compare/of-side';
import type { Ghost } from '../trace/compare/ghost';
import type { ClockChange } from '../trace/clocks/wall';
import type { ClusterReport, LogPosition } from '../trace/cluster/report';
import type { ClockMode } from '../trace/clocks/labels';
import type { Spacing, TimeDirection } from '../diagram/structure/axis-options';
import type { Vocabulary } from '../trace/find/vocabulary';
import type { FieldChanges } from '../trace/state/field-changes';
import type { CaptionPhrase } from '../trace/labels/phrases';
import type { Sentence, EffectOrder } from '../trace/lesson';
import type { PanelsData } from '../trace/panels';
import type { LedgerPage } from '../trace/quorums/ledger';
import type { FigureData, SpreadData } from '../trace/figures/data';
import type { Viewer } from '../trace/figures/reader';
import type { Drag, DragLimit } from './drag';
import type {
  PicturePart,
  PictureScene,
  PictureUse,
  RasterRequest,
  RasterResponse,
  SequenceRequest,
  SequenceResponse,
} from './picture';
import type { ChangesChunk } from '../trace/state/track-changes';
import type { PendingAt } from '../trace/labels/pending';
import type { ExplanationChunk } from './packed-explanation';
import type { ProtocolAction, ProtocolStatus } from './protocol-status';
import type { Identifier } from '../trace/identifier';
import type { SpanDetail } from '../trace/span-report/explained';
import type { TimeComparison } from '../trace/span-report/explanation';
import type { RecordedLocation } from '../trace/source-location';
import type { SourceState } from './source-state';
import type { SeedsRequest, SeedsState } from './seeds';
import type { TableRequest, TableState } from './table';
import type { NamedNote } from './named-note';
import type { NoteDefaults, NoteOffer, NoteQuery, NoteToWrite, NoteWritten } from './note-draft';
import type { SettingResult, SettingsPage } from './settings';
import type { ConsistencyResult, OperationsPage } from './operations';
import type { Term } from '../trace/labels/terms';
import type { EventDetail, PlainObject, TraceHeader } from '../trace/trace';
import type { ExperimentRef, LessonExperimentRef, ShownLesson } from './lesson';
import type { PosedPrediction } from './prediction';
import type { HostCommand } from './host-commands';
import type { Experiment, Remedies, WhyAnswer, WhyOverview, WhyRequest } from './why';
import type { RunSections } from './run-sections';
import type { VariantList, VariantOutcome } from './variants';
import type { StoryPair } from './story-pair';
import type { SideIndex } from '../base/pair';
import type { StepPosition } from '../base/wording/step-counter';
import type { ControlTrack } from '../base/control';
import type { ControlTarget, ControlsState, PreviewRequest } from './controls';
import type { TogetherNote } from '../trace/file-parts';
import type { Highlight } from '../trace/highlight';
import type { OverlapLine, Overlaps } from '../trace/span-report/overlaps';
import type { AuthoredLine } from '../trace/authored';
import type { DiagramSummary, ExecutionChoice } from '../trace/authored-diagram';

/** A chunk of the columns: `count` events from index `from`, encoded by `packColumns`. */
export interface ColumnsChunk {
  readonly from: number;
  readonly count: number;
  readonly packed: ArrayBuffer;
  /** Labels added since the previous chunk, to be appended to the label table. */
  readonly labels: readonly string[];
  /** Nodes added since the previous chunk. A recorded trace may introduce nodes at any point. */
  readonly nodes: TraceHeader['nodes'];
  /** For a comparison: the origin of each event, as an index into ORIGINS (src/trace/compare/merged.ts). */
  readonly origins?: Uint8Array;
}

/** A note pinned to an event. `event` is -1 for a note on the whole run or a lane, or if its rule matches nothing. */
export interface PinnedNote {
  readonly event: number;
  /** The last event of the range that starts at `event`. */
  readonly until?: number;
  /** The node whose lane the note is on. */
  readonly lane?: string;
  readonly text?: string;
  /** The text in the scenario, if the run shows another one. It identifies the note, and the form edits it. */
  readonly writtenText?: string;
  /** `text` parsed as Markdown. Absent for plain text without a highlighted phrase. */
  readonly blocks?: readonly Block[];
  readonly highlight?: Highlight;
  /** `chapter/page#heading` */
  readonly see?: string;
  readonly author?: string;
  readonly date?: string;
  /** Description of the note's location, if that location does not exist in this run. */
  readonly was?: string;
  /** Set with `was` if an edit of a story or a log has removed the note's line, or has made it ambiguous. */
  readonly isDetached?: true;
  /** Set with `was` if the note does not store its line in a story or a log, and the reader must confirm its step. */
  readonly likely?: LikelyStep;
  /** The stored heading of a note on a story that does not store its line. Each execution compares it again. */
  readonly heading?: string;
  /** The stored heading, if it is not the caption of the note's step. The run may have changed since. */
  readonly writtenAt?: string;
  /** The note's location as run-independent text (src/notes/user/location-heading.ts). Absent for the whole run. */
  readonly pin?: string;
  /** The reference to the note's diagram or trace within its file (src/trace/file-parts.ts). */
  readonly part?: string;
  /** The spans of the note's location, as its heading names them (src/notes/user/span-heading.ts). */
  readonly spans?: string;
  /** Set if the note is in the run's notes file, not in the scenario. */
  readonly isInNotesFile?: true;
  /** Set if Git ignores the note's file. */
  readonly isPrivate?: true;
}

export interface LikelyStep {
  readonly event: number;
  readonly until?: number;
  /** The number of steps that fit the note's heading, and the position of this one among them, from 1. */
  readonly count: number;
  readonly rank: number;
}

/** The target of a note that is being written. */
export interface NoteTarget {
  readonly event?: number;
  readonly until?: number;
  readonly lane?: string;
}

/** An expectation and whether the run met it. */
export interface Verdict {
  readonly text: string;
  readonly ok: boolean;
  /** Set if the expectation can be decided only over many runs. */
  readonly undecided?: true;
  /** An event that demonstrates the verdict, or -1. */
  readonly event: number;
}

/** A violated invariant that holds again from this event on. */
export interface RestoredInvariant {
  readonly invariant: string;
  readonly event: number;
}

/** An invariant that the run did not check. */
export interface UncheckedInvariant {
  readonly invariant: string;
  readonly reason: string;
}

export interface DocumentInfo {
  readonly title: string;
  readonly kind: 'scenario' | 'trace';
  readonly header: TraceHeader;
  readonly modelTitle?: string;
  /** Set if `title` is that of a bundled remedy with the same run, so it also holds for a what-if. */
  readonly hasRemedyTitle?: true;
  /** Set if the protocol is user code, so that events have source lines. */
  readonly hasCode?: true;
  /** Set for a failing run that a search found, which the scenario's text does not specify. */
  readonly isFailingRun?: true;
  /** Set if a what-if has changed the run. */
  readonly isWhatIf?: true;
  /** Set if the what-if is exactly one experiment of the lesson. */
  readonly experiment?: ExperimentRef;
  readonly hasControls?: true;
  /** Set for the run that a dragged control previews: the words of the what-if that its release makes. */
  readonly preview?: string;
  /** The result of that run, which is known before its outcome. */
  readonly previewBar?: ResultBar | undefined;
  /** A short description, shown at the first step. */
  readonly about?: string;
  /** Set if the run fails an expectation, so that the scenario's own sentences may describe another run. */
  readonly outdated?: OutdatedNarration;
  /** Names the book's figure for this run, and how the run differs from it. */
  readonly bookFigure?: ByEdition<string>;
  /** The last line of the summary, if this run was repeated on a real system: “Same outcome on PostgreSQL 15.” */
  readonly sameOutcome?: string;
  readonly covers: readonly string[];
  /** For a scenario: the nodes that invoke operations. */
  readonly clients?: readonly string[];
  /** Set if the scenario has no `workload`. */
  readonly hasNoWorkload?: true;
  readonly readOnly: boolean;
  /** A bundled scenario can be copied into the workspace. */
  readonly bundled: boolean;
  /** The id of a bundled scenario, and its lesson. A what-if keeps both. */
  readonly scenarioId?: string | undefined;
  readonly lesson?: ShownLesson;
  /** Set if the run uses a different seed than the scenario text. */
  readonly tried?: { readonly seed: number; readonly written: number };
  /** Set if the scenario has `compare`: the node whose perspective is compared. */
  readonly compare?: { readonly node: string };
  /** The model's invariants. Those with `atEnd` are checked only at the end of the run. */
  readonly invariants?: readonly { readonly id: string; readonly summary: string; readonly atEnd: boolean }[];
  /** The specification against which the scenario expects the operations to be linearizable, or not. */
  readonly specification?: string;
  /** Set for a preview of the start of a file that is still loading. A run with different events will replace it. */
  readonly provisional?: boolean;
  /** Set for a trace from a server. Its file is in the profile, so a new note needs a copy. */
  readonly isFetched?: true;
  /** Set if the trace was built from the spans of one request. It has an explanation once it is complete. */
  readonly hasSpans?: boolean | undefined;
  /** Set for a Mermaid or PlantUML diagram that the sequence view can draw. */
  readonly authoredLines?: readonly AuthoredLine[] | undefined;
  /** Set for the document of *Preview as Mermaid*. */
  readonly isMermaidPreview?: true;
  /** Set if the trace is a comparison of two runs. */
  readonly comparison?: ComparisonInfo;
  /** Set if the run is one of two stories side by side. */
  readonly isPaired?: true;
  /** The nodes that have their own lane because the other story of the pair draws them apart. */
  readonly separatedNodes?: readonly number[];
  /** Set if the run is one side of a comparison whose other side cannot run: the kind of its document. */
  readonly isOnlySide?: DocumentInfo['kind'];
  /** Set if the file has several executions: their labels ('' if unnamed) and the 1-based number of the one shown. */
  readonly executions?:
    | {
        readonly labels: readonly string[];
        readonly shown: number;
        /** Set for a file of span traces. `total` includes the traces that have no label. */
        readonly traces?: { readonly total: number; readonly problems: readonly FileProblem[] } | undefined;
        /** Set for a Mermaid or PlantUML file. */
        readonly diagrams?: readonly DiagramSummary[];
        /** True if the run has all branches of a diagram. Its order is not causal. */
        readonly isWhole?: boolean;
        /** Number of traces from the receiver. They have no file, and the first label represents all of them. */
        readonly received?: number;
        /** Says how many traces the receiver has dropped, in a few words. */
        readonly dropped?: string | undefined;
        /** The ID of the received trace that is shown. */
        readonly trace?: string | undefined;
        /** True if the next received trace replaces this one. */
        readonly isFollowing?: boolean;
      }
    | undefined;
  /** Set if the recorded clocks are skewed: whether times are shown corrected or as recorded. */
  readonly times?: 'corrected' | 'recorded' | undefined;
  /** Set if services have several instances or agents: whether there is a lane per instance or per service. */
  readonly lanes?: 'instances' | 'services' | undefined;
}

/** A problem among the traces of a file, with the number of its worst trace. */
interface FileProblem {
  readonly label: string;
  readonly execution: number;
}

/** Two runs in one diagram. */
export interface ComparisonInfo {
  /** Display names of the two runs. */
  readonly left: string;
  readonly right: string;
  readonly counts: { readonly [K in Change]: number };
  /** The first event that differs, or -1 if the runs are equal. `explanation` describes the difference. */
  readonly first: number;
  readonly explanation: readonly string[];
  /** Set if the runs can be shown as two stories. */
  readonly stories?: StoryPair;
}

/** One event of a comparison, as it appears in each run. */
export interface EventComparison {
  readonly change: Change;
  /** Whether the event is late or early only because its cause is. */
  readonly shifted: boolean;
  /** The event's index and time in each run. Absent if the run does not have the event. */
  readonly left?: { readonly event: number; readonly t: number };
  readonly right?: { readonly event: number; readonly t: number };
  readonly fields: readonly FieldDifference[];
  /** Description of the event that the other run has instead. */
  readonly instead?: string;
}

/** One node's state at a step. */
export interface NodeState {
  readonly id: string;
  /** The node's current role (leader, follower, …), or else its role in the scenario. */
  readonly role: string;
  readonly status: 'up' | 'paused' | 'crashed';
  readonly state: PlainObject;
  /** Fields that the event at this step set. */
  readonly changed: readonly string[];
  /** In a comparison: the node's state in the right run. The other fields describe the left run. */
  readonly other?: NodeState;
  /** In a comparison: set if the node exists in only one run. */
  readonly only?: 'left' | 'right';
}

/** A page of the chapter notes as blocks; the view builds elements from them and never parses HTML. */
export interface NotePage {
  readonly page: string;
  readonly title: string;
  readonly blocks: readonly Block[];
  /** The current anchor of each renamed heading, by its old anchor. */
  readonly moved?: { readonly [oldAnchor: string]: string };
  /** The sections that have scenarios, in order. Absent if they have not been looked up. */
  readonly sections?: readonly PageSection[];
  /** The user's results for the questions on this page. */
  readonly answers?: { readonly [question: string]: Answered };
}
/** The scenarios that illustrate a section of the notes. */
export interface PageSection {
  readonly anchor: string;
  readonly scenarios: readonly SectionScenario[];
}
export interface SectionScenario {
  /** Link target, relative to the page. */
  readonly href: string;
  readonly title: string;
  /** The user's progress in this scenario. */
  readonly progress: 'new' | 'opened' | 'stepped';
  /** Whether this is the open scenario. */
  readonly here: boolean;
}
/** The chapter notes about a run. */
export interface SectionsAbout {
  /** Undefined for a recording, and for a user's protocol. */
  readonly sections?: RunSections | undefined;
  /** The list of the *Notes* tab. Its first section is shown if the run has no other. */
  readonly related: readonly SectionAbout[];
}
/** A section of the notes that discusses the open document. */
export interface SectionAbout {
  /** `chapter/page#heading` */
  readonly see: string;
  readonly title: string;
  /** Title of the page. */
  readonly of: string;
}
/** A passage of the reader's study notes. */
export interface Quotation {
  /** The heading above the passage, or ''. */
  readonly heading: string;
  /** Set if the passage is a bare term or an address. `blocks` are then its sub-items. */
  readonly term?: string;
  readonly blocks: readonly Block[];
}
export interface QuotedPassage extends Quotation {
  /** The name of the file, its path in the workspace, and its URI. */
  readonly file: string;
  readonly path: string;
  readonly document: string;
  /** Zero-based. */
  readonly line: number;
}
/** The best passages about a scenario, and the number of all. */
export interface QuotedPassages {
  readonly passages: readonly QuotedPassage[];
  readonly total: number;
  /** Whether the matcher selected the first passage, not the reader. */
  readonly isGuess?: boolean;
}
/** What follows a bundled scenario: the title of the next one, and the link to the puzzle about it. */
export interface NextOffers {
  readonly title?: string | undefined;
  /** True if the test of the chapter follows, instead of a scenario. */
  readonly isTest?: true | undefined;
  readonly puzzle?: { readonly title: string; readonly href: string; readonly base: string } | undefined;
}
export type FieldCommand = 'undo' | 'redo';

/** The result of a question: a right choice, a wrong choice, or the answer was revealed. */
export type Answered = 'right' | 'wrong' | 'seen';
export type Block =
  | { readonly kind: 'heading'; readonly level: number; readonly anchor: string; readonly inline: readonly Inline[] }
  | { readonly kind: 'paragraph'; readonly inline: readonly Inline[] }
  | { readonly kind: 'code'; readonly language: string; readonly text: string }
  | {
      readonly kind: 'list';
      readonly ordered: boolean;
      readonly start: number;
      readonly items: readonly (readonly Block[])[];
    }
  | { readonly kind: 'quote'; readonly blocks: readonly Block[] }
  | {
      readonly kind: 'table';
      readonly head: readonly (readonly Inline[])[];
      readonly rows: readonly (readonly (readonly Inline[])[])[];
    }
  | Question
  | { readonly kind: 'rule' };
/** A question with a collapsible answer. */
export interface Question {
  readonly kind: 'question';
  /** Set for a `<details>` element of a lesson: the label of its folded content. */
  readonly summary?: string;
  /** Unique across all notes. Made of the page, the section and the question's number in it. */
  readonly id: string;
  readonly ask: readonly Block[];
  /** The answer options. Empty for an open question. */
  readonly choices: readonly { readonly inline: readonly Inline[]; readonly right: boolean }[];
  readonly answer: readonly Block[];
}
export type Inline =
  | { readonly kind: 'text' | 'code'; readonly text: string }
  | { readonly kind: 'strong' | 'emphasis' | 'strike' | 'mark'; readonly inline: readonly Inline[] }
  /** Only the player loads `src`. Other views show the alt text. */
  | { readonly kind: 'image'; readonly src: string; readonly text: string; readonly widthPx?: number }
  /** `href` is https or relative to the page. The host decides how to open it. */
  | { readonly kind: 'link'; readonly href: string; readonly inline: readonly Inline[] }
  /** A term of the glossary. */
  | { readonly kind: 'term'; readonly anchor: string; readonly text: string }
  | { readonly kind: 'break' };

interface PerspectiveTableColumn {
  readonly title: string;
  /** A row is '' if only other columns have an entry there. */
  readonly rows: readonly string[];
  /** The event of each row in the open run. Absent in the column of another run. */
  readonly events?: readonly number[];
  readonly problem?: string;
}

/** One node's view of several runs, side by side, to show that it cannot distinguish them. */
export interface PerspectiveTable {
  readonly node: string;
  /** A column with a `problem` could not be compared; it has no rows and is ignored. */
  readonly columns: readonly PerspectiveTableColumn[];
  /** The other node of the same run whose view is compared, if one was requested. */
  readonly beside?: string;
  /** Index of the first row that differs, or -1 when all columns are equal row for row. */
  readonly firstDifference: number;
}

export type StepCommand =
  | 'first'
  | 'back'
  | 'forward'
  | 'last'
  | 'nextFault'
  | 'previousFault'
  | 'nextViolation'
  | 'play'
  | 'toggleSpacing'
  | 'showDiagram'
  | 'showSequence'
  // These two select the diagram of a scenario that opens. A main panel stays in front of that diagram.
  | 'keepDiagram'
  | 'keepSequence'
  | 'showEvents'
  | 'toggleNotes'
  | 'showNotes'
  | 'zoomIn'
  | 'zoomOut'
  | 'hideLane'
  | 'showAllLanes'
  | 'moveLaneLeft'
  | 'moveLaneRight'
  | 'orderLanes'
  | 'resetLanes'
  | 'foldRepeated'
  | 'nextClocks'
  | 'find'
  | 'nextHit'
  | 'previousHit'
  | 'toggleFilter'
  | 'toggleMinimap'
  | 'toggleSideArea'
  | 'toggleTimeDirection'
  | 'markEvent'
  | 'goToCause'
  | 'goToEffect'
  | 'goToNextEffect'
  | 'toggleCones'
  | 'toggleWhy'
  | 'seeAsNode'
  | 'toggleQuorums'
  | 'toggleOperations'
  | 'toggleSettings'
  | 'toggleSeeds'
  | 'legend'
  | 'compareClocks'
  | 'exportPicture'
  | 'copyPicture'
  | 'copyMermaid'
  | 'reportScene'
  | 'toggleGhost'
  | 'dragPartition'
  | 'nextDifference'
  | 'previousDifference';

export type HostMessage =
  /** A document was opened or has a new run. Columns follow in chunks, the first one immediately. */
  | {
      readonly type: 'open';
      readonly run: number;
      readonly info: DocumentInfo;
      readonly notes: readonly PinnedNote[];
      readonly verdicts: readonly Verdict[];
    }
  | { readonly type: 'columns'; readonly run: number; readonly chunk: ColumnsChunk }
  /** All `total` events of the run have been sent. `missing` describes what a recorded trace lacks. */
  | {
      readonly type: 'complete';
      readonly run: number;
      readonly total: number;
      readonly missing: readonly string[];
      readonly restored?: readonly RestoredInvariant[];
      readonly unchecked?: readonly UncheckedInvariant[];
      /** The violations that a longer run resolves. */
      readonly resolved?: readonly number[];
      readonly sentence?: Sentence;
      readonly panels?: PanelsData;
      readonly order?: EffectOrder;
      /** The responses to the requests that the view makes when it receives this message. */
      readonly prefetched?: readonly { readonly request: Request; readonly result: unknown }[];
    }
  /** Notes and verdicts for a run whose trace was streamed. */
  | {
      readonly type: 'annotations';
      readonly run: number;
      readonly notes: readonly PinnedNote[];
      readonly verdicts: readonly Verdict[];
      readonly variants?: VariantList;
      readonly togetherNotes?: readonly TogetherNote[];
      /** Set if the list of received traces changed while the run stayed the same. */
      readonly executions?: DocumentInfo['executions'];
      readonly outdated?: OutdatedNarration;
    }
  /** The text has errors, so the last valid run stays visible. Empty `problems` means that it is valid again. */
  | { readonly type: 'problems'; readonly problems: readonly Pick<Problem, 'line' | 'code' | 'message'>[] }
  | { readonly type: 'progress'; readonly text: string; readonly fraction: number }
  /** `node` is set if the command was invoked on a lane, and `event` if it was invoked on an event. */
  | { readonly type: 'command'; readonly command: StepCommand; readonly node?: string; readonly event?: number }
  /** Check the clients’ operations against this specification. */
  | { readonly type: 'checkOperations'; readonly specification: string }
  /** With `run`, the view waits until it shows that run. */
  | { readonly type: 'goTo'; readonly event: number; readonly run?: number }
  /** A message about one run of a story pair. */
  | { readonly type: 'side'; readonly side: SideIndex; readonly message: HostMessage }
  /** Go to a 1-based step of a story pair. */
  | { readonly type: 'goToPairedStep'; readonly step: number }
  /** Show a page of the notes, after a link to it was followed. */
  | { readonly type: 'showPage'; readonly see: string }
  /** The passages of the reader's study notes on this scenario have changed. */
  | { readonly type: 'passages'; readonly quoted: QuotedPassages }
  /** Start a first visit, or continue an unanswered one. */
  | { readonly type: 'predict' }
  /** Start a first visit that has no question. */
  | { readonly type: 'hideFuture' }
  /** The reader follows another chapter now, so the next scenario may differ. */
  | { readonly type: 'nextChanged' }
  /** The text of the file was shown, focused or hidden, or its cursor has moved to other events. */
  | { readonly type: 'source'; readonly state: SourceState }
  /** The tab of a retained page was hidden or shown. */
  | { readonly type: 'visibility'; readonly isVisible: boolean }
  /** Whether *Enlarge* has hidden parts of the window, and the size that the editor reached. */
  | { readonly type: 'editorSize'; readonly isEnlarged: boolean; readonly reached?: EditorSize | undefined }
  /** Undo or redo in the text field that is being edited. */
  | { readonly type: 'fieldCommand'; readonly command: FieldCommand }
  /** Open the note editor. */
  | { readonly type: 'writeNote'; readonly offer: NoteOffer }
  | { readonly type: 'settings'; readonly settings: ViewSettings }
  /** Show the clock skew between these two nodes at every step. An empty list turns this off. */
  | { readonly type: 'skew'; readonly lanes: readonly string[] }
  | { readonly type: 'whatIf'; readonly state: WhatIfState }
  /** Whether the host is computing a change. `run` is the number of its result, which can arrive later. */
  | { readonly type: 'changePending'; readonly isPending: boolean; readonly run?: number | undefined }
  /** The reason why a change on the diagram was rejected. */
  | { readonly type: 'refused'; readonly reason: string }
  /** The differences from the run before the last edit. Undefined hides them. A new violation changes `sentence`. */
  | { readonly type: 'ghost'; readonly run: number; readonly ghost: Ghost | undefined; readonly sentence?: Sentence }
  /** The user chose a trace to compare the run's time table with. */
  | { readonly type: 'timeComparison'; readonly run: number; readonly comparison: TimeComparison }
  /** The state of a multi-seed run. `open` is set if the user asked to see it. */
  | { readonly type: 'seeds'; readonly state: SeedsState; readonly open: boolean }
  /** The state of the scenario's `vary` table. Undefined if there is none. */
  | { readonly type: 'table'; readonly state: TableState | undefined }
  /** The status line of a user-written protocol. */
  | { readonly type: 'protocolStatus'; readonly status: ProtocolStatus }
  /** Rasterize an SVG and respond with `raster`. */
  | { readonly type: 'rasterise'; readonly ask: RasterRequest }
  | { readonly type: 'response'; readonly id: number; readonly result: unknown }
  | { readonly type: 'failure'; readonly id: number; readonly message: string };

/** The what-if of a view. */
export interface WhatIfState {
  /** Describes its steps. Empty if it has none. */
  readonly words: string;
  readonly canRedo: boolean;
  /** *Reset* is `offered` for several steps. After it is `done`, *Undo* restores them. */
  readonly reset?: 'offered' | 'done' | undefined;
  /**
   * Where *Keep* writes by default: into the `file` or into a `variant`, with the other as the second choice. The file
   * cannot take the what-if of a `copy`, or a what-if after a `conflict` with an edit of the file.
   */
  readonly target: 'file' | 'variant' | 'copy' | 'conflict';
}

/** `endExperiment` undoes the last step only if that is an experiment of the lesson. */
export type WhatIfAction =
  | 'undo'
  | 'endExperiment'
  | 'redo'
  | 'reset'
  | 'dismissReset'
  | 'keep'
  | 'keepInFile'
  | 'keepAsVariant'
  | 'compare';

export interface ViewSettings {
  readonly timeDirection: TimeDirection;
  readonly spacing: Spacing;
  /** Playback speed in steps per second, if the user has set it. */
  readonly playSpeed: number | undefined;
  readonly showNotes: boolean;
  readonly clocks: ClockMode;
  /** Show an overview of the whole trace as a narrow strip next to the diagram. */
  readonly minimap: boolean;
  /** The events shown when a scenario opens: only its story, or all of them. */
  readonly show: 'story' | 'everything' | 'sequence';
  readonly edition?: Edition;
}

/** The clock modes, in menu order. */
export const CLOCKS: readonly ClockMode[] = ['none', 'recorded', 'lamport', 'vector', 'hybrid'];

/** The RPC methods that the webview can call. Each `request` gets exactly one `response` or `failure`. */
export interface Requests {
  /** Details of events `from` (inclusive) to `to` (exclusive). */
  details: {
    readonly args: { readonly run: number; readonly from: number; readonly to: number };
    /** `words` and `phrases` hold the model's labels and its words for captions, keyed by index in `details`. */
    readonly result: {
      readonly details: readonly EventDetail[];
      readonly words?: { readonly [index: number]: string } | undefined;
      readonly phrases?: { readonly [index: number]: CaptionPhrase } | undefined;
    };
  };
  /** `omitted` has one byte per event, set to 1 if the story omits it. Undefined if no event is omitted. */
  story: {
    readonly args: { readonly run: number };
    readonly result:
      | { readonly omitted: Uint8Array; readonly likeness: readonly Likeness[]; readonly system?: System | undefined }
      | undefined;
  };
  /** The encoded analysis of the run's spans from byte `from` on. Undefined if the run has none. */
  explanation: {
    readonly args: { readonly run: number; readonly from: number };
    readonly result: ExplanationChunk | undefined;
  };
  /** The leaders and the findings in the logs of a cluster. Undefined for any other run. */
  clusterReport: { readonly args: { readonly run: number }; readonly result: ClusterReport | undefined };
  logLine: {
    readonly args: { readonly run: number; readonly event: number };
    readonly result: LogPosition | undefined;
  };
  why: { readonly args: WhyRequest & { readonly run: number }; readonly result: WhyAnswer };
  /** The parameter changes that prevent a violation. Slower than `why`. */
  remedies: { readonly args: { readonly run: number; readonly event: number }; readonly result: Remedies };
  whyOverview: { readonly args: { readonly run: number }; readonly result: WhyOverview };
  /** The recorded data of a span of the explanation. */
  span: { readonly args: { readonly run: number; readonly span: number }; readonly result: SpanDetail };
  /** The frame that F12 opens for a span. `message` selects one of several errors that it has recorded. */
  spanSource: {
    readonly args: { readonly run: number; readonly span: number; readonly message?: string | undefined };
    readonly result: RecordedLocation | undefined;
  };
  /** The other requests that used the store of a call at the same time. Undefined for any other span. */
  overlaps: { readonly args: { readonly run: number; readonly span: number }; readonly result: Overlaps | undefined };
  /** The lines of the report that lead to those lists. */
  overlapLines: { readonly args: { readonly run: number }; readonly result: readonly OverlapLine[] };
  stateAt: { readonly args: { readonly run: number; readonly step: number }; readonly result: readonly NodeState[] };
  /** The large form of each figure after each of the events: null for a `spread`, and for a figure without content. */
  figures: {
    readonly args: { readonly run: number; readonly steps: readonly number[]; readonly viewer: Viewer };
    readonly result: readonly (readonly (FigureData | null)[])[];
  };
  /** Runs further seeds of a `spread` figure for a short time, and returns the result so far. */
  spread: {
    readonly args: { readonly run: number; readonly figure: number };
    readonly result: { readonly data?: SpreadData; readonly done: boolean };
  };
  /** The Mermaid source of some visible events. */
  sequence: { readonly args: SequenceRequest; readonly result: SequenceResponse };
  /** All changes of the nodes' wall clocks, from which hybrid clocks are computed. */
  clockChanges: { readonly args: { readonly run: number }; readonly result: readonly ClockChange[] };
  /** Changes of the tracks (states that last for a time on a lane) from `from` up to `to` or the response limit. */
  tracks: {
    readonly args: { readonly run: number; readonly from: number; readonly to: number };
    readonly result: ChangesChunk;
  };
  /**
   * Events from `from` on that match a query (src/trace/find), as many as are found in one time slice. The search
   * resumes at `to`. A newer request cancels an older one, which then returns a partial result.
   */
  find: {
    readonly args: { readonly run: number; readonly text: string; readonly from: number };
    readonly result: { readonly from: number; readonly to: number; readonly hits: Int32Array; readonly done: boolean };
  };
  /** The names that a query can use. */
  findWords: { readonly args: { readonly run: number }; readonly result: Vocabulary };
  /** The last `count` voting rounds that had started by a step. In a comparison, `side` selects the run. */
  ledger: {
    readonly args: {
      readonly run: number;
      readonly step: number;
      readonly count: number;
      readonly side?: ComparedSide;
    };
    readonly result: LedgerPage;
  };
  /** A page of client operations from index `from`, or around `step` if `from` is negative. */
  operations: {
    readonly args: {
      readonly run: number;
      readonly step: number;
      readonly from: number;
      readonly count: number;
      readonly side?: ComparedSide;
    };
    readonly result: OperationsPage;
  };
  /** Checks the operations against a specification. May be slow. In a comparison, `side` selects the run. */
  linearize: {
    readonly args: { readonly run: number; readonly specification: string; readonly side?: ComparedSide };
    readonly result: ConsistencyResult;
  };
  /** The selector of an event in a scenario file, or '' if the run is too long. */
  selector: { readonly args: { readonly run: number; readonly event: number }; readonly result: string };
  /** The changes of one field of a node’s state in [from, to), up to the response limit. */
  fieldChanges: {
    readonly args: {
      readonly run: number;
      readonly node: string;
      readonly path: string;
      readonly from: number;
      readonly to: number;
    };
    readonly result: FieldChanges;
  };
  /** Messages, timers and disks at a step. */
  underWay: { readonly args: { readonly run: number; readonly step: number }; readonly result: PendingAt };
  stopLinearizing: { readonly args: { readonly run: number }; readonly result: boolean };
  /** How an event appears in each run. Only for comparisons. */
  compared: { readonly args: { readonly run: number; readonly event: number }; readonly result: EventComparison };
  /** Renders part of the current view as SVG. Undefined if the user cancels the list of quotations. */
  pictureOf: {
    readonly args: { readonly scene: PictureScene; readonly part: PicturePart };
    readonly result: string | undefined;
  };
  controls: { readonly args: { readonly run: number }; readonly result: ControlsState | undefined };
  controlTrack: { readonly args: ControlTarget; readonly result: ControlTrack | undefined };
  /** All messages of each run in the first batch of the settings. A long run and an invalid setting have none. */
  controlPreviews: { readonly args: PreviewRequest; readonly result: readonly (readonly HostMessage[])[] };
  /** The message with the outcome of a previewed run. */
  previewOutcome: { readonly args: { readonly run: number }; readonly result: readonly HostMessage[] };
  /** Adds one step to the what-if. */
  setControl: { readonly args: ControlTarget; readonly result: SettingResult };
  /** The editable settings of the run's scenario. */
  settings: { readonly args: { readonly run: number }; readonly result: SettingsPage };
  /** Sets a setting from the text that the user typed, or resets it to its default if `value` is absent. */
  set: {
    readonly args: { readonly run: number; readonly id: string; readonly value?: string };
    readonly result: SettingResult;
  };
  /** The scenario-editing commands that do not apply at this event and node. */
  cannot: {
    readonly args: { readonly run: number; readonly event: number; readonly node: string };
    readonly result: readonly string[];
  };
  /** Returns a menu for each target. Its changes are opaque to the view, which returns one in `applyOffer`. */
  changeMenus: {
    readonly args: { readonly run: number; readonly targets: readonly ChangeTarget[] };
    readonly result: readonly ChangeMenu<object>[];
  };
  dragLimit: { readonly args: { readonly run: number; readonly event: number }; readonly result: DragLimit };
  /** Adds a note or changes its text. */
  writeNote: { readonly args: { readonly run: number; readonly note: NoteToWrite }; readonly result: NoteWritten };
  noteDefaults: { readonly args: NoteQuery; readonly result: NoteDefaults };
  /** Checks that the host responds. */
  ping: { readonly args: Record<string, never>; readonly result: undefined };
  /** Parses the text of a note for the preview. */
  notePreview: { readonly args: { readonly text: string }; readonly result: readonly Block[] };
  notePage: { readonly args: { readonly page: string }; readonly result: NotePage };
  /** The terms that are explained on hover. */
  glossary: { readonly args: Record<string, never>; readonly result: readonly Term[] };
  sectionsAbout: { readonly args: { readonly run: number }; readonly result: SectionsAbout };
  /** Runs a variant of `VariantList`. */
  variantOutcome: {
    readonly args: { readonly run: number; readonly address: string };
    readonly result: VariantOutcome | undefined;
  };
  /** What the last row of the side area offers. */
  nextScenario: { readonly args: { readonly run: number }; readonly result: NextOffers };
  /** The prediction of a finished run, if any. */
  prediction: { readonly args: { readonly run: number }; readonly result: PosedPrediction | undefined };
  /** Compares a node's view of this run with its view of the `compare` scenarios, or with another node's view. */
  perspective: {
    readonly args: { readonly run: number; readonly node: string; readonly beside?: string };
    readonly result: PerspectiveTable;
  };
}

export type Request = {
  [K in keyof Requests]: { readonly method: K; readonly args: Requests[K]['args'] };
}[keyof Requests];

export type ViewMessage =
  /** With `isLoading`, the page only buffers messages until it sends `started`. */
  | { readonly type: 'ready'; readonly isLoading?: boolean }
  | { readonly type: 'started' }
  | ({ readonly type: 'request'; readonly id: number } & Request)
  /** The user moved to another step. The host keeps it for commands and the status bar. */
  | {
      readonly type: 'stepped';
      readonly run: number;
      readonly step: number;
      /** Its row, in a story. */
      readonly story?: StepPosition;
      /** The event of the same mark to which what-if commands apply, if it is not `step`. */
      readonly gestureEvent?: number;
      /** The event of a new note, if it is not `step`. */
      readonly noteEvent?: number;
    }
  /** The side area shows a page of the chapter notes. */
  | { readonly type: 'pageShown'; readonly page: string }
  /** The current view state, to be restored when the file is reopened. */
  | { readonly type: 'viewChanged'; readonly view: object }
  /** Open a link in a note: https, another page, or a scenario file. `base` is the page that contains it. */
  | { readonly type: 'openLink'; readonly href: string; readonly base: string }
  /** Open the line of a quoted passage. */
  | { readonly type: 'openPassage'; readonly index: number }
  /** Stops quoting the file of a passage. */
  | { readonly type: 'excludePassageFile'; readonly index: number }
  /** Show the line of the scenario that this event comes from, or the whole text. */
  | { readonly type: 'openSource' }
  /** Show a source code location; by default that of the current event. */
  | { readonly type: 'findTrace' }
  /** `from` is the ID of the trace that has the identifier. */
  | { readonly type: 'followIdentifier'; readonly identifier: Identifier; readonly from: string }
  | { readonly type: 'goToSource'; readonly location?: RecordedLocation }
  /** Prompt for a trace to compare with. */
  | { readonly type: 'compareWith' }
  /** Copy the findings and the time table as Markdown. */
  | { readonly type: 'copyExplanation'; readonly span?: number }
  /** A question of the notes was answered. */
  | { readonly type: 'answered'; readonly question: string; readonly how: Answered }
  /** The scenario's prediction was answered, or skipped (`seen`). */
  | { readonly type: 'predicted'; readonly how: Answered }
  /** *Next* has led to the last step. */
  | { readonly type: 'readToEnd' }
  /** The user started or stopped editing a text field. */
  | { readonly type: 'editingField'; readonly isEditing: boolean }
  /** A `fieldCommand` found no text field. */
  | { readonly type: 'fieldCommandDeclined'; readonly command: FieldCommand }
  /** Open the scenario that follows this one. */
  | { readonly type: 'openNext' }
  /** The reader rests at the ending, so the page has time to draw the next lesson off screen. */
  | { readonly type: 'prepareNext' }
  | { readonly type: 'openFolder' }
  /** Hide the parts of the window around the editor. A low editor also needs the space of the panel. */
  | { readonly type: 'enlargeEditor'; readonly isLow: boolean }
  /** The page has grown since *Enlarge*. */
  | { readonly type: 'editorGrown'; readonly size: EditorSize }
  | { readonly type: 'restoreLayout' }
  | { readonly type: 'seeds'; readonly wish: SeedsRequest }
  | { readonly type: 'table'; readonly wish: TableRequest }
  | { readonly type: 'protocolAction'; readonly action: ProtocolAction }
  /** Show a 1-based line of the scenario. */
  | { readonly type: 'showLine'; readonly line: number }
  | { readonly type: 'showProblem'; readonly index: number }
  /** Prompt for an event or a time to go to. */
  | { readonly type: 'askGoTo' }
  /** Show another execution (1-based) of a recorded trace. */
  | ({ readonly type: 'showExecution' } & ExecutionChoice)
  /** Show one trace of a recording, or draw several together. The first one is the trace that the reader comes from. */
  | { readonly type: 'showTraces'; readonly traces: readonly string[] }
  /** Draw the requests of a note together, at its step. */
  | { readonly type: 'showTogetherNote'; readonly note: TogetherNote }
  /** Switch from a whole diagram to an execution that has this event, or back. */
  | { readonly type: 'switchBranches'; readonly run: number; readonly event: number }
  /** Show recorded times corrected to a common clock, or by each lane's own clock. */
  | { readonly type: 'showTimes'; readonly times: 'corrected' | 'recorded' }
  /** Show one lane per instance or agent, or one per service. */
  | { readonly type: 'showLanes'; readonly lanes: 'instances' | 'services' }
  /** Live traces: the user stepped back, or returned to the newest event. */
  | { readonly type: 'hold'; readonly isHeld: boolean }
  /** Live traces: keep this trace in the view, or show the newest one from now on. */
  | { readonly type: 'pinTrace'; readonly trace: string }
  | { readonly type: 'followNewest' }
  /** Swap the two runs of a comparison. */
  | { readonly type: 'swapSides' }
  /** Save the current view as an image, or copy its Mermaid source. */
  | { readonly type: 'picture'; readonly use: PictureUse; readonly scene: PictureScene }
  | { readonly type: 'raster'; readonly answer: RasterResponse }
  /** Change the scenario at an event of this run. */
  | {
      readonly type: 'change';
      readonly run: number;
      readonly what: 'loseMessage' | 'undoFault';
      readonly event: number;
    }
  | { readonly type: 'applyOffer'; readonly offer: object }
  /** Offer the change commands of a target, which prompt for their values. */
  | { readonly type: 'moreChanges'; readonly run: number; readonly target: ChangeTarget }
  | { readonly type: 'openVariant'; readonly address: string }
  /** Add a note on an event, or edit or delete `note`. */
  | {
      readonly type: 'note';
      readonly what: 'addNote' | 'editNote' | 'deleteNote';
      /** The page has already opened the form. */
      readonly isFormOpen?: boolean;
      readonly run: number;
      readonly event?: number;
      readonly note?: NamedNote;
    }
  | { readonly type: 'whatIf'; readonly what: WhatIfAction }
  /** Shows an experiment of the lesson, or else its original run. */
  | { readonly type: 'showExperiment'; readonly experiment?: LessonExperimentRef }
  /** Apply an experiment of *Why* as a what-if. With `isCompared`, open its run beside this one instead. */
  | { readonly type: 'experiment'; readonly run: number; readonly experiment: Experiment; readonly isCompared?: true }
  /** Run a command of the host, from a menu or a banner of the view. */
  | { readonly type: 'hostCommand'; readonly command: HostCommand }
  /** A drag gesture on the diagram of a scenario has ended. */
  | { readonly type: 'drag'; readonly run: number; readonly drag: Drag }
  /** The view has shown previews instead of the document's run, and needs that run again. */
  | { readonly type: 'previewEnded' }
  /** The user dismissed the differences from the previous run. */
  | { readonly type: 'dismissGhost'; readonly run: number }
  /** The result of a copy to the clipboard in the webview. */
  | { readonly type: 'copied'; readonly problem?: string }
  /** Copy a diagram as text, if the webview may not write images to the clipboard. */
  | { readonly type: 'copyText'; readonly text: string }
  /** An internal error in the webview, for the log. */
  | { readonly type: 'defect'; readonly message: string };

export interface EditorSize {
  readonly widthPx: number;
  readonly heightPx: number;
}
