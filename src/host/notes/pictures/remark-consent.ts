/** Asks before a remark is inserted that is private, or that the user may have edited or deleted in the study notes. */
import { window } from 'vscode';
import type { Memento, Uri } from 'vscode';
import { countText } from '../../../base/wording/count';
import { fingerprintOf } from '../../../base/hash';
import { truncatedLine } from '../../../base/wording/text';
import type { Remark, RemarkStatus } from '../../../notes/user/inserted-remarks';
import { nameOf } from '../../files';

const MAX_QUOTED_REMARKS = 5;
const MAX_QUOTED_CHARS = 300;
/** A deleted remark leaves nothing in its document, so the profile stores a fingerprint of each inserted note. */
const INSERTED_KEY = 'faultline.insertedRemarks';
const MAX_REMEMBERED = 2_000;

export interface RemarkTarget {
  readonly document: Uri;
  /** Whether the document already has a picture of the run. */
  readonly hasPicture: boolean;
  readonly memory: Memento;
}

/** Resolves to the remarks to insert, or to undefined if the user cancels. */
export async function confirmedRemarks(
  statuses: readonly RemarkStatus[],
  target: RemarkTarget,
): Promise<Remark[] | undefined> {
  const allowed = await withConfirmedPrivate(statuses, target.document);
  if (allowed === undefined) return undefined;
  const [skip, insert] = ['Skip This Note', 'Insert This Note'];
  const confirmed: Remark[] = [];
  for (const status of allowed) {
    const { remark } = status;
    const reason = reasonToAsk(status, target);
    if (reason !== undefined) {
      const detail = `Your note (${remark.location}):\n${quoted(remark.text)}\n\n${reason}`;
      const choice = await window.showWarningMessage('Insert this note too?', { modal: true, detail }, skip, insert);
      if (choice === undefined) return undefined;
      if (choice === skip) continue;
    }
    confirmed.push(remark);
  }
  return confirmed;
}

export async function rememberRemarks(memory: Memento, remarks: readonly Remark[]): Promise<void> {
  if (remarks.length === 0) return;
  const all = new Set([...rememberedIn(memory), ...remarks.map(keyOf)]);
  await memory.update(INSERTED_KEY, [...all].slice(-MAX_REMEMBERED));
}

function reasonToAsk({ remark, isPresent, rivals }: RemarkStatus, target: RemarkTarget): string | undefined {
  if (isPresent) return undefined;
  const name = nameOf(target.document);
  const texts = rivals.slice(0, MAX_QUOTED_REMARKS).map(({ words }) => quoted(words));
  if (texts.length > 0) return [`${name} already has this text of yours, which stays:`, ...texts].join('\n');
  const wasInserted = target.hasPicture && rememberedIn(target.memory).includes(keyOf(remark));
  return wasInserted ? `You have inserted this note before, but it is not below the diagram in ${name}.` : undefined;
}

async function withConfirmedPrivate(
  statuses: readonly RemarkStatus[],
  document: Uri,
): Promise<readonly RemarkStatus[] | undefined> {
  const texts = statuses.flatMap(({ remark }) => (remark.isPrivate ? quoted(remark.text) : []));
  if (texts.length === 0) return statuses;
  const [omit, include] = ['Omit Private Notes', 'Include Private Notes'];
  const consequence = `If you share ${nameOf(document)}, its readers see the inserted text.`;
  const detail = [...texts.slice(0, MAX_QUOTED_REMARKS), consequence].join('\n\n');
  const question = `Insert ${countText(texts.length, 'private note')} with the diagram?`;
  const choice = await window.showWarningMessage(question, { modal: true, detail }, omit, include);
  if (choice === undefined) return undefined;
  return choice === include ? statuses : statuses.filter(({ remark }) => !remark.isPrivate);
}

function rememberedIn(memory: Memento): readonly string[] {
  return memory.get<readonly string[]>(INSERTED_KEY) ?? [];
}

/** The key has no numbers of steps, because another note can add a step. */
function keyOf({ location, text }: Remark): string {
  return fingerprintOf(location.replace(/\d/g, '') + text);
}

function quoted(text: string): string {
  return `“${truncatedLine(text.replace(/\s+/g, ' '), MAX_QUOTED_CHARS)}”`;
}
