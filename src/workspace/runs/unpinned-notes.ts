/** Reads the readers' notes of a scenario without running it. */
import { markdownBlocks } from '../../notes/markdown/note-blocks';
import type { ReaderNote } from '../../notes/user/notes-file';
import type { PinnedNote } from '../../rpc/messages';
import { SILENT } from '../../scenario/parse/report';
import { readYaml, valueAt } from '../../scenario/parse/yaml-tree';
import type { Tree } from '../../scenario/parse/yaml-tree';

/** Returns the notes with an `author` in the text of a scenario, which need not be valid. */
export function signedNotesOf(scenario: string): PinnedNote[] {
  if (!scenario.includes('author')) return [];
  const { root } = readYaml(scenario, SILENT);
  const lists = [valueAt(root, 'notes'), valueAt(valueAt(root, 'also'), 'notes')];
  return lists
    .flatMap((list) => (list?.kind === 'list' ? list.items : []))
    .flatMap((note) => {
      const [text, author] = [textAt(note, 'text'), textAt(note, 'author')];
      return text && author ? wholeRunNote(text, author, textAt(note, 'date')) : [];
    });
}

/** The heading of the note replaces its event. */
export function unpinnedNote({ text, author, date, heading, isPrivate }: ReaderNote): PinnedNote {
  return {
    ...wholeRunNote(text, author, date),
    writtenAt: heading.replace(/^At /, ''),
    isInNotesFile: true,
    ...(isPrivate && { isPrivate }),
  };
}

function wholeRunNote(text: string, author: string | undefined, date: string | undefined): PinnedNote {
  const blocks = markdownBlocks(text);
  return { event: -1, text, ...(blocks && { blocks }), ...(author && { author }), ...(date && { date }) };
}

function textAt(tree: Tree, key: string): string | undefined {
  const value = valueAt(tree, key);
  return value?.kind === 'scalar' && typeof value.value === 'string' ? value.value : undefined;
}
