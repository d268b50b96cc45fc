/** Inserts the diagram of a run that has notes, but no picture, for *Refresh*. */
import type { TextDocument } from 'vscode';
import { containsLine, notesChapters } from '../../../notes/matching/notes-chapters';
import { rankPassages } from '../../../notes/matching/passage-ranking';
import type { UnpicturedNote } from '../../../workspace/review/review';
import { bundledKeyOf } from '../../../workspace/runs/run-index';
import { repairedDocument } from '../../documents/encoding-repair';
import { uriAt } from '../../documents/notes-index';
import type { Host } from '../../host';
import { studyDocumentOf } from '../study/study-index';
import { endOfFile } from './headings';
import type { InsertionLine } from './headings';
import { insertPicture, linksOf } from './insertion';
import { keyOfNote } from './note-list';
import { hasSource, readIllustrated } from './picture-file';
import type { Illustrated } from './picture-file';
import { remarksOn } from './run-remarks';
import { scenarioRun } from './scenario-run';

/** `notes` are on one run. Resolves to the number of inserted remarks. Rejects with a message for the user. */
export async function insertHomework(
  host: Host,
  document: TextDocument,
  notes: readonly UnpicturedNote[],
): Promise<number> {
  const run = await scenarioRun(host, uriAt(notes[0]!.run), document);
  const selected = (await remarksOn(run)).filter(
    ({ author, text, isPrivate }) =>
      !isPrivate && notes.some(({ note }) => note.author === author && note.text === text),
  );
  const place = await placeOf(host, await readIllustrated(document), notes[0]!);
  const insertion = { document, ...place, run, look: { kind: 'space-time', settings: '' } } as const;
  if ((await insertPicture(host, insertion, new Set(selected.map(keyOfNote)))) === undefined)
    throw new Error('its insertion was cancelled');
  return selected.length;
}

/** A variant follows the picture of its original. A lesson follows its passage in the chapter, or else the chapter. */
async function placeOf(
  host: Host,
  illustrated: Illustrated,
  { original, picture, isRelated }: UnpicturedNote,
): Promise<InsertionLine> {
  const { document, markdown, pictures } = illustrated;
  const [ofOriginal] = linksOf(illustrated, { isShownBy: (file) => hasSource(file, uriAt(original)) });
  // An insertion changes no section, but a new letter can change the path.
  const anchor = ofOriginal ?? pictures.find(({ section }) => section === picture.section) ?? picture;
  if (isRelated || ofOriginal !== undefined) return { line: anchor.line };

  const chapter = notesChapters(markdown).findLast((each) => containsLine(each, anchor.line));
  const gallery = await host.gallery();
  const lesson = gallery.scenarios.find((each) => bundledKeyOf(each) === original)!;
  const passages = (await studyDocumentOf(gallery, { uri: document.uri, ...repairedDocument(document) }))
    .passages(lesson)
    .filter(({ block }) => chapter === undefined || containsLine(chapter, block.line));
  const [best] = rankPassages(gallery, lesson, passages);
  if (best !== undefined) return { line: best.block.line };
  const lines = markdown
    .split(/\r\n|[\r\n]/)
    .slice(0, Math.min(chapter?.end ?? Infinity, endOfFile(document).line + 1));
  return { line: lines.findLastIndex((text) => text.trim() !== ''), isAtEnd: true };
}
