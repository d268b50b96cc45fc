/** Confirms the file, the heading, the notes and the quotations of each insertion in one list. No file changes before that. */
import { workspace } from 'vscode';
import type { TextDocument } from 'vscode';
import { countText } from '../../../base/wording/count';
import { truncatedLine } from '../../../base/wording/text';
import type { RemarkStatus } from '../../../notes/remarks/remark-status';
import type { Quotation } from '../../../sharing/quotations';
import { encodingObstacle } from '../../documents/encoding-guard';
import { isPrivateFile } from '../../documents/private-notes';
import { linkedFile } from '../../documents/run-address';
import { updateStudyChoice } from '../../documents/study-choices';
import { studyKind } from '../../documents/study-files';
import { showNoteList } from '../../export/choice-list';
import type { NoteRow } from '../../export/choice-list';
import { quotationRows } from '../../export/quotation-list';
import type { Host } from '../../host';
import { headingAbove } from './headings';
import { keyOfNote, rowsByAuthor } from './note-list';
import { openTarget, pickTarget } from './target-file';
import type { Subject, Target } from './target-file';

/** What an insertion would do at a target. */
export interface Preview {
  /** The zero-based line whose heading gets the text. It differs from the target's if existing text is extended. */
  readonly line: number;
  /** The label of the row that accepts a list without notes. */
  readonly action: string;
  readonly notes: readonly RemarkStatus[];
  readonly quotations?: readonly Quotation[];
  /** The keys of the texts that the updated picture already quotes. */
  readonly quoted?: ReadonlySet<string>;
}

export interface Proposal {
  readonly subject: Subject;
  readonly target: Target;
  /** Set if a hover or an argument has named the target. The list then appears only if the run has notes. */
  readonly isNamed?: boolean;
  previewAt(target: Target): Promise<Preview>;
}

export interface Confirmed extends Target {
  readonly document: TextDocument;
  /** The keys of the selected notes and quotations. */
  readonly selected: ReadonlySet<string>;
}

const MAX_HEADING_CHARS = 60;

/** Resolves to undefined if the user cancels. Rejects with a message for the user if the file cannot be edited. */
export async function confirmTarget(host: Host, proposal: Proposal): Promise<Confirmed | undefined> {
  const choices = new Map<string | undefined, boolean>();
  for (let target: Target | undefined = proposal.target; target !== undefined;) {
    const obstacle = await obstacleAt(target);
    const preview = obstacle === undefined ? await proposal.previewAt(target) : undefined;
    // Only a private document is offered the private notes.
    const isPrivate = await isPrivateFile(target.document.uri);
    const offered = preview?.notes.filter(({ remark }) => isPrivate || !remark.isPrivate) ?? [];
    const omitted = (preview?.notes.length ?? 0) - offered.length;
    const privateKeys = new Set<string | undefined>(
      offered.flatMap(({ remark }) => (remark.isPrivate ? keyOfNote(remark) : [])),
    );
    const texts = quotationRows(preview?.quotations ?? [], preview?.quoted);
    const rows = [...rowsByAuthor(offered), ...texts].map((row): NoteRow => ({
      ...row,
      ...(privateKeys.has(row.key) && { description: 'private' }),
      picked: choices.get(row.key) ?? (row.picked === true && !privateKeys.has(row.key)),
    }));
    const needsList = proposal.isNamed !== true || target !== proposal.target || rows.length + omitted > 0;
    const placeholder = omissionText(omitted) + placeholderOf(offered.length > 0, texts.length > 0);
    const result = needsList
      ? await showNoteList({ title: titleOf(target, preview), placeholder, rows, action: preview?.action ?? 'Insert' })
      : { isAccepted: true, selected: new Set<string>() };
    if (result === undefined) return undefined;
    if (result.isAccepted && obstacle !== undefined) throw new Error(obstacle);
    if (result.isAccepted) return { ...target, document: await adopt(proposal, target), selected: result.selected };
    for (const { key } of rows) choices.set(key, key !== undefined && result.selected.has(key));
    target = await pickTarget(host, proposal.subject, target);
  }
  return undefined;
}

function omissionText(count: number): string {
  return count === 0 ? '' : `This file is shared, so it omits ${countText(count, 'private note')}. `;
}

function placeholderOf(hasNotes: boolean, hasQuotations: boolean): string {
  const choices = [
    ...(hasNotes ? ['the notes to insert'] : []),
    ...(hasQuotations ? ['the recorded texts to include'] : []),
  ];
  return choices.length === 0 ? 'Press Enter to confirm' : `Select ${choices.join(' and ')}, and press Enter`;
}

/** The headings of a file that VS Code misreads are unreadable, so it has no preview. */
function titleOf({ document }: Target, preview: Preview | undefined): string {
  const title = `Insert into ${workspace.asRelativePath(document.uri)}`;
  if ('isNew' in document) return `${title} (new file)`;
  const heading = preview && headingAbove(document, preview.line);
  return heading ? `${title}, under “${truncatedLine(heading, MAX_HEADING_CHARS)}”` : title;
}

async function obstacleAt({ document }: Target): Promise<string | undefined> {
  if (linkedFile('.', document.uri) === undefined) return 'save your notes or open a folder first';
  return 'isNew' in document ? undefined : encodingObstacle(document);
}

/** A file that the user has selected for a scenario becomes study notes. */
async function adopt({ subject }: Proposal, target: Target): Promise<TextDocument> {
  const document = await openTarget(target);
  const isChoice = target.isSelected === true || 'isNew' in target.document;
  if (isChoice && subject.source === 'scenario' && (await studyKind(document)) !== 'notes')
    updateStudyChoice(document.uri, { status: 'added' });
  return document;
}
