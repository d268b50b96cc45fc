/** Writes the picture of a scenario, and inserts its link and its text into a document as one edit. */
import { EndOfLine, Range, WorkspaceEdit, window, workspace } from 'vscode';
import type { TextDocument, Uri } from 'vscode';
import { hasRule, insertionText, remarkQuote } from '../../../notes/markdown/inserted-quotes';
import { verbatimTextOf } from '../../../notes/markdown/markdown';
import { pictureMarkdown } from '../../../notes/user/inserted-picture';
import { locationInPicture, remarkStatuses } from '../../../notes/user/inserted-remarks';
import {
  additionTo,
  imageLinksIn,
  insertedTextAt,
  insertionBelow,
  replacementOf,
} from '../../../notes/user/picture-edit';
import type { ImageLink, PictureEdit } from '../../../notes/user/picture-edit';
import { encodableMarkdown, encodingObstacle } from '../../documents/encoding-guard';
import { linkedFile } from '../../documents/run-address';
import { drawStory } from '../../export/story-picture';
import type { Host } from '../../host';
import { captionAndRule, ownRemarks } from './inserted-text';
import { updateCaptions } from './picture-caption';
import { linkedPicturesOf, newPicturePath, replacementNotices, writePicture } from './picture-file';
import { deleteOnUndo, keepIfShared } from './picture-undo';
import { requestPermit } from './scenario-consent';
import type { StudyPlace } from './study-place';
import { confirmedRemarks, rememberRemarks } from './remark-consent';
import type { DiagramView } from '../../../base/diagram-view';

export interface Insertion extends StudyPlace {
  readonly scenario: Uri;
  readonly view: DiagramView;
  /** Other files with the same run, whose notes also apply. */
  readonly equalVariants?: readonly Uri[] | undefined;
  /** The image link that the picture replaces. */
  readonly broken?: ImageLink | undefined;
  /** If the document already has a picture of the scenario, only the missing text is added there. */
  readonly extendsExisting?: boolean;
}

export interface Inserted {
  readonly picture: Uri;
  /** The inserted text, or the line of the picture if no text was missing. */
  readonly range: Range;
}

/** Resolves to undefined if the user cancels. Rejects with a message for the user. */
export async function insertScenario(host: Host, insertion: Insertion): Promise<Inserted | undefined> {
  const { document, scenario, view, equalVariants = [] } = insertion;
  const story = await drawStory(scenario, host, view);
  const { caption, rule } = await captionAndRule(scenario, story, document);
  const links = await linkedPicturesOf(scenario, document.getText(), document.uri);
  const linked = links.find((link) => link.view === view);
  const existing = insertion.extendsExisting ? linked : undefined;
  // The other diagram of the same run does not repeat its rule and its remarks.
  const earlier = insertion.extendsExisting ? links : [];
  const present = earlier.map(({ line }) => insertedTextAt(document.getText(), line)).join('\n');
  const path = linked?.path ?? (await newPicturePath(scenario, document.uri, view));
  const picture = linkedFile(path, document.uri)!;
  const permit = await requestPermit(host, 'Insert', scenario, picture, document);
  if (permit === undefined) return undefined;

  const own = await ownRemarks([scenario, ...equalVariants], story);
  const paths = links.map((link) => link.path);
  const statuses = remarkStatuses(own, document.getText(), paths).filter(
    ({ isPresent }) => !isPresent || earlier.length === 0,
  );
  const target = { document: document.uri, hasPicture: links.length > 0, memory: host.memory };
  const remarks = await confirmedRemarks(statuses, target);
  if (remarks === undefined) return undefined;
  const rules = rule === undefined || hasRule(present, rule) ? [] : [rule];
  const quotes = [
    ...rules,
    ...remarks.map((remark) => remarkQuote(remark.author, remark.text, locationInPicture(remark))),
  ];
  const obstacle = await encodingObstacle(document, verbatimTextOf(quotes.join('\n\n')));
  if (obstacle !== undefined) throw new Error(obstacle);

  const written = await writePicture(permit, story.svg, view);
  keepIfShared(picture, document);
  await updateCaptions(document, path, written, caption);
  for (const notice of replacementNotices([written])) void window.showInformationMessage(notice);
  if (existing !== undefined && quotes.length === 0) return { picture, range: document.lineAt(existing.line).range };

  const blocks = existing ? quotes : [pictureMarkdown(path, story.title, caption, view), ...quotes];
  const text = await encodableMarkdown(document, insertionText(blocks));
  const edit = existing ? additionTo(document.getText(), existing.line, text) : planEdit(insertion, text);
  const textBefore = document.getText();
  const range = await apply(document, edit);
  if (written.isNew) deleteOnUndo(host, { picture, svg: written.svg, document, textBefore });
  await rememberRemarks(host.memory, remarks);
  return { picture, range };
}

/** The broken link is searched again, because the text can change while the picture is drawn. */
function planEdit({ document, line, broken }: Insertion, text: string): PictureEdit {
  const markdown = document.getText();
  const link =
    broken &&
    imageLinksIn(markdown).find((each) => each.line === line && each.start === broken.start && each.src === broken.src);
  return link === undefined ? insertionBelow(markdown, line, text) : replacementOf(markdown, link, text);
}

/** Resolves to the range of the new text, without the blank lines around it. */
export async function apply(document: TextDocument, planned: PictureEdit): Promise<Range> {
  const replaced = new Range(planned.line, planned.start, planned.endLine, planned.end);
  const text = document.eol === EndOfLine.CRLF ? planned.text.replaceAll('\n', '\r\n') : planned.text;
  const offset = document.offsetAt(replaced.start);
  const edit = new WorkspaceEdit();
  edit.replace(document.uri, replaced, text);
  if (!(await workspace.applyEdit(edit))) throw new Error('VS Code rejected the edit');
  return new Range(
    document.positionAt(offset + text.search(/\S/)),
    document.positionAt(offset + text.trimEnd().length),
  );
}
