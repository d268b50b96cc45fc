/**
 * Marks the rows of *Chapters* whose scenarios have readers' notes. The mark is a badge at the end of the row, because
 * a long title hides a description. VS Code decorates only URIs, so the row gets one that contains the badge.
 */
import { Disposable, Uri, window } from 'vscode';
import type { TreeItem } from 'vscode';
import { notesByAuthors } from '../../../base/wording/byline';
import type { Attributed } from '../../../base/wording/byline';
import { predecessorOf } from '../../../notes/course/successors';
import { notesIndex } from '../../documents/notes-index';
import type { Host } from '../../host';

export interface NoteMarks extends Disposable {
  /** Starts or stops following the notes. The rows do not wait for the search. */
  follow(isVisible: boolean): void;
  hasNotes(scenario: string): boolean;
  /** `contents` are the scenarios of the row, and its chapter if it is one. */
  mark(row: TreeItem, contents: readonly { readonly id: string }[]): void;
}

const SCHEME = 'faultline-notes';
/** Typing changes the index many times a second, and each update visits all notes files. */
const DEBOUNCE_MS = 300;

export function createNoteMarks(host: Host, onChange: () => void): NoteMarks {
  let notes: ReadonlyMap<string, readonly Attributed[]> = new Map();
  let summary = '';
  let queue = Promise.resolve();
  let timer: ReturnType<typeof setTimeout> | undefined;
  let subscription: Disposable | undefined;

  return {
    follow(isVisible) {
      if (!isVisible) return stop();
      if (subscription !== undefined) return;
      subscription = Disposable.from(
        notesIndex().onChange(schedule),
        window.registerFileDecorationProvider({
          provideFileDecoration: ({ scheme, path }) => (scheme === SCHEME ? { badge: path.slice(1) } : undefined),
        }),
      );
      schedule();
    },
    hasNotes: (scenario) => (notes.get(scenario)?.length ?? 0) > 0,
    mark(row, contents) {
      const ids = contents.flatMap(({ id }) => [id, predecessorOf(id) ?? id]);
      const own = [...new Set(ids.flatMap((id) => notes.get(id) ?? []))];
      if (own.length === 0) return;
      const text = notesByAuthors(own);
      // A badge has at most two characters.
      row.resourceUri = Uri.from({ scheme: SCHEME, path: `/✎${own.length > 9 ? '+' : own.length}` });
      if (typeof row.tooltip === 'object') row.tooltip.appendText(`\n${text}.`);
      else row.tooltip = row.tooltip === undefined ? text : `${row.tooltip} · ${text}`;
      row.accessibilityInformation = { label: `${row.accessibilityInformation?.label ?? row.label}, ${text}` };
    },
    dispose: stop,
  };

  function stop(): void {
    clearTimeout(timer);
    subscription?.dispose();
    subscription = undefined;
  }

  function schedule(): void {
    clearTimeout(timer);
    timer = setTimeout(() => (queue = queue.then(load).catch(host.onError)), DEBOUNCE_MS);
  }

  async function load(): Promise<void> {
    notes = await (await import('./marked-notes')).markedNotes(await host.gallery());
    const previous = summary;
    summary = [...notes].map(([id, own]) => id + notesByAuthors(own)).join();
    if (summary !== previous) onChange();
  }
}
