/** The selection of quotations that an inserted picture remembers. */
import type { Uri } from 'vscode';
import { drawnQuotations } from '../../../old-forms/masked-picture';
import type { Quotation } from '../../../sharing/quotations';
import type { PictureKind } from '../../../notes/user/inserted-picture';
import type { Trace } from '../../../trace/trace';
import { isBundled } from '../../bundled-files';
import { quotedIn } from '../../export/quotation-list';
import type { DrawnRun, Look } from './drawn-run';
import type { StoredPicture } from './picture-file';
import { offeredQuotations, recordingOf } from './recording-picture';
import type { Recording } from './recording-picture';
import { parseSettings } from './recording-settings';
import type { RecordingPart } from './recording-settings';

/** The shared copies of one part of a recording. Each picture of the part has its own selection. */
interface Copies {
  /** The story includes the `noted` events. */
  offered(kind: PictureKind, noted: readonly number[]): Promise<Quotation[]>;
  quoting(keys: readonly string[], hiddenLanes: readonly string[]): Recording;
  inLook(look: Look): Recording;
  readonly lookOf: DrawnRun['lookOf'];
}

/** Throws a message for the user if the subtree is missing. */
export function copiesOf(uri: Uri, trace: Trace, part: RecordingPart, isLinked: boolean): Copies {
  const recordings = new Map<string, Recording>();
  return { offered, quoting, lookOf, inLook };

  function inLook({ settings }: Look): Recording {
    const { quoted = [], hiddenLanes = [] } = parseSettings(settings) ?? {};
    return quoting(quoted, hiddenLanes);
  }

  function quoting(keys: readonly string[], hiddenLanes: readonly string[] = []): Recording {
    const id = `${keys.join()} ${hiddenLanes.join()}`;
    if (!recordings.has(id))
      recordings.set(id, recordingOf(trace, part, isLinked, { quoted: quotedIn(uri, new Set(keys)), hiddenLanes }));
    return recordings.get(id)!;
  }

  async function offered(kind: PictureKind, noted: readonly number[]): Promise<Quotation[]> {
    return isBundled(uri) ? [] : offeredQuotations(trace, quoting([]), kind, noted);
  }

  async function lookOf(picture: StoredPicture): Promise<Look> {
    const { kind, settings } = picture.marker;
    const parsed = parseSettings(settings);
    if (parsed === undefined || parsed.quoted !== undefined) return { kind, settings };
    return { kind, settings: JSON.stringify({ ...parsed, quoted: quotedBy(picture, await offered(kind, [])) }) };
  }
}

/** Returns the keys of the texts that a picture quotes. */
export function quotedBy({ svg, marker }: StoredPicture, offered: readonly Quotation[]): readonly string[] {
  return parseSettings(marker.settings)?.quoted ?? drawnQuotations(svg, offered);
}
