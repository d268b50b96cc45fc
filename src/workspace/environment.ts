/** What the command line and the extension supply to an export. An address is a path or a URI, as the host chooses. */
import type { Edition } from '../base/edition';
import type { NotesEvidence } from '../base/files/moved-file';
import type { Problem } from '../base/problem';
import type { Gallery } from '../notes/course/gallery';
import type { IncidentChoice } from '../diagram/content/sequence/spans/incident-part';
import type { PictureKind } from '../notes/user/inserted-picture';
import type { ReaderNote } from '../notes/user/notes-file';
import type { PinnedNote } from '../rpc/messages';
import type { Draft } from '../scenario/edit/draft';
import type { Together } from '../trace/span-report/together';
import type { Quoted } from '../sharing/quotations';
import type { Trace } from '../trace/trace';
import type { Experiments } from '../why/report';
import type { InsertedRemark } from '../notes/remarks/inserted-remarks';

/** A diagram of several requests that has notes, and one of the exported requests. */
export interface AnnotatedDiagram {
  readonly together: Together;
  readonly noteCount: number;
}

export interface LoadedRun {
  readonly trace: Trace;
  /** The notes of the scenario, and those of the run's notes files. */
  readonly notes: readonly PinnedNote[];
  /** Whether a diagram of several requests gets a page too. By default none does, because it has other requests. */
  readonly includesDiagram?: ((diagram: AnnotatedDiagram) => boolean) | undefined;
  /** The view of a span trace that is on screen. By default, the shape of the trace decides. */
  readonly spanView?:
    | {
        readonly kind: PictureKind;
        readonly focusSpan?: number | undefined;
        readonly incidentChoice?: IncidentChoice | undefined;
      }
    | undefined;
  /** The names of the lanes that the author has hidden in a recording. */
  readonly hiddenLanes?: readonly string[] | undefined;
  /** True for a bundled recording, which keeps all its values. */
  readonly isSample?: boolean | undefined;
  /** Absent for a recording. */
  readonly draft?: Draft | undefined;
  /** Whether `draft` is the generated text of a what-if, and not that of a file. */
  readonly isWhatIf?: boolean;
  /** The results of *Why*, if the scenario cannot run on the thread of the export. */
  readonly experiments?: Experiments | undefined;
  /** What the reader of a recording assumed or omitted. */
  readonly missing?: readonly string[] | undefined;
  /** The warnings of the reader of a recording. */
  readonly problems?: readonly Problem[] | undefined;
}

export interface FolderFile {
  readonly address: string;
  /** The path from the listed folder, with slashes. A scenario outside it has the folder of its notes file. */
  readonly path: string;
  /** For a scenario outside the folder, the key of the notes file that annotates it. */
  readonly notesFile?: string;
}

export interface FolderContent {
  readonly files: readonly FolderFile[];
  /** The paths of the folders that cannot be read, each with a final slash. The listed folder itself is ''. */
  readonly unreadable: readonly string[];
  /** False if the search stopped at its limit of folders. */
  readonly isComplete: boolean;
}

export interface WorkspaceScenario {
  readonly key: string;
  /** The path from the workspace folder, with slashes. */
  readonly path: string;
  readonly text: string;
}

/** The key of a notes file that has notes, with the keys of its runs. */
interface Annotation {
  readonly notesFile: string;
  readonly runs: readonly string[];
  readonly notes: readonly ReaderNote[];
  readonly source?: string | undefined;
}

/** A notes file, which may be empty, private or unreadable. */
interface NotesFileState {
  readonly key: string;
  readonly runs: readonly string[];
  /** False if some of its notes could not be read, or have no run. */
  readonly isComplete: boolean;
}

/** The scenarios and notes of the workspace. A key is an address in the form of notes-owner.ts, one for each file. */
export interface Workspace {
  readonly scenarios: readonly WorkspaceScenario[];
  readonly annotations: readonly Annotation[];
  readonly notesFiles: readonly NotesFileState[];
  readonly notesEvidence: NotesEvidence;
  /** Resolves to the keys of all files, also of the private ones. */
  files(): Promise<readonly string[]>;
  /** Reads a file that the export does not include. Resolves to '' if it is unreadable or too large. */
  textOf(key: string): Promise<string>;
  /** Whether an export may include a file. By default, it may include all. */
  allows?(key: string): Promise<boolean>;
  /** Returns the path from the workspace folder, or only the name of a file outside it. */
  pathOf(key: string): string;
  keyOf(address: string): Promise<string>;
  addressOf(key: string): string;
  /** Records the unpublished notes and variants among the keys that `select` returns for the unrestricted workspace. */
  recordOmissions?(select: (unrestricted: Workspace) => readonly string[]): Promise<void>;
}

/** A method that cannot read its file rejects with a `PageError`. */
export interface Environment {
  readonly gallery: Gallery;
  /** The reader's edition of the book. Default: the first. */
  readonly edition?: Edition;
  /** The quotations that the pages of recordings include. Default: none. */
  readonly quoted?: Quoted | undefined;
  /** Returns the address of a bundled file. `path` starts with `media/`. */
  bundled(path: string): string;
  /** Resolves the path of a link in the file `from`. */
  linked(path: string, from: string): string;
  /** Whether a file is neither bundled nor in or below the folder of `document`. */
  isOutside(address: string, document: string): boolean;
  nameOf(address: string): string;
  /** Resolves to the files in and below a folder, and the other scenarios that they annotate; undefined for a file. */
  list(address: string): Promise<FolderContent | undefined>;
  exists(address: string): Promise<boolean>;
  readText(address: string): Promise<string>;
  /** Resolves to undefined, without reading, if the file is larger than `maxBytes`. */
  readBytes(address: string, maxBytes: number): Promise<Uint8Array | undefined>;
  /** A run without its notes files has only the notes of its own file, and the export reports no other authors. */
  loadRun(address: string, mode?: 'without-notes-files'): Promise<LoadedRun>;
  /** Resolves to the notes in the notes files of a run. */
  notesOf(address: string): Promise<readonly ReaderNote[]>;
  /** Resolves to undefined if the input is a what-if, to which the variants of its file do not belong. */
  workspace?(): Promise<Workspace | undefined>;
  /** Returns the text of a file in `dist`. Without it, an export computes the results of the bundled lessons too. */
  readonly readBuilt?: (name: string) => Promise<string>;
  /** Runs a job to its end. It may reject to cancel the export. */
  complete<T>(job: Generator<void, T>): Promise<T>;
  /**
   * Set if study notes get added diagrams. Resolves to the path of a Markdown file from its workspace folder, or to
   * undefined if it is not study notes.
   */
  readonly studyPathOf?: ((address: string, markdown: string) => Promise<string | undefined>) | undefined;
  /** Called each time that a document with a damaged encoding is read. Without it, the deck gets a warning. */
  onDamage?(address: string, codePage: string): void;
  /** Resolves to the remarks that were copied from notes that the export may not include. */
  privateRemarks?(remarks: readonly InsertedRemark[]): Promise<InsertedRemark[]>;
  /** Called before each file is loaded. */
  onProgress?(message: string): void;
}
