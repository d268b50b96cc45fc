/** `faultline run --story`: writes the story of a run as the editor shows it. */
import type { WriteOptions } from '../../formats/format';
import { writeMermaid } from '../../formats/mermaid/write';
import { storyOptions } from '../../formats/svg/story';
import { writeSvg } from '../../formats/svg/write';
import { plainNotes } from '../../notes/markdown/note-blocks';
import type { ReaderNote } from '../../notes/user/notes-file';
import { pinNote, pinNotes } from '../../notes/user/pins';
import { pinReaderNotes } from '../../workspace/runs/reader-notes';
import { spreadsOf } from '../../scenario/run/spread';
import type { Trace } from '../../trace/trace';
import { workspaceNotes } from '../files/notes-files';
import type { NamedScenario } from '../inputs/read-scenarios';
import { foldedStory } from '../output/folded-story';
import { sharedCopy } from '../../sharing/shared-copy';

export function storySvg({ scenario }: NamedScenario, trace: Trace, options: WriteOptions): Iterable<string> {
  const noted = scenario.notes.map((note) => pinNote(note, trace).event);
  return writeSvg(sharedCopy(trace), {
    ...storyOptions(trace, noted),
    figures: { spreads: spreadsOf(scenario, trace.header) },
    ...options,
  });
}

export async function storyMermaid(
  { displayPath, overrides, path, scenario }: NamedScenario,
  trace: Trace,
  options: WriteOptions,
): Promise<Iterable<string>> {
  const inline = pinNotes(scenario, trace).notes;
  // The notes describe the run of the file, which `--seed` and `--set` change.
  const notes =
    overrides.length > 0
      ? []
      : [...inline, ...pinReaderNotes(await readerNotes(displayPath, path, options), trace, inline)];
  const noted = notes.map(({ event }) => event);
  return writeMermaid(sharedCopy(trace), { ...options, ...foldedStory(trace, noted), notes: plainNotes(notes) });
}

async function readerNotes(displayPath: string, path: string, { onTruncated }: WriteOptions): Promise<ReaderNote[]> {
  const workspace = await workspaceNotes(displayPath);
  const notes = await workspace.notesOf(path);
  for (const warning of [...workspace.publication.warnings(), ...(await workspace.omissions())]) onTruncated?.(warning);
  return notes;
}
