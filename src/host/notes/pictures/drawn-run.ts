/** What *Insert* and *Refresh* need of a scenario or a recording. */
import type { TextDocument, Uri } from 'vscode';
import type { SvgLetter } from '../../../formats/svg/options';
import type { PictureMarker } from '../../../notes/user/inserted-picture';
import type { PinnedNote } from '../../../rpc/messages';
import type { Quotation } from '../../../sharing/quotations';
import type { SharedTrace } from '../../../trace/shared-trace';
import type { Trace } from '../../../trace/trace';
import type { StoredPicture } from './picture-file';

export type Look = Pick<PictureMarker, 'kind' | 'settings'>;

/** A document, which may not exist yet. */
export type DocumentText = Pick<TextDocument, 'uri' | 'isUntitled'> & { getText(): string };

export interface DrawnRun {
  readonly source: PictureMarker['source'];
  readonly uri: Uri;
  /** False if neither the document nor the picture may name the file. */
  readonly isLinked: boolean;
  /** The start of a picture's file name. */
  readonly name: string;
  readonly title: string;
  readonly trace: Trace;
  /** The reference to the part of a recording, as the picture stores it. */
  readonly part?: string | undefined;
  /** The source of every text that the document gets. */
  readonly shared: SharedTrace;
  /** The notes of a scenario. */
  readonly notes: readonly PinnedNote[];
  /** False for an event outside the subtree that the picture shows. */
  includes(event: number): boolean;
  /** The plain text below the picture, or ''. */
  readonly caption: string;
  /** Returns the look in which a stored picture of the run is drawn again. It quotes no further text. */
  lookOf(picture: StoredPicture): Promise<Look>;
  /** Returns the report of a recording with the quotations of a look, if the recording has an analysis. */
  readonly reportIn?: (look: Look) => Promise<string | undefined>;
  /** Rejects with a message for the user. */
  draw(look: Look, letters: readonly SvgLetter[]): Promise<string>;
}

export interface InsertedRun extends DrawnRun {
  /** The key of the run, unless the document already has a picture of it. */
  readonly key: string;
  /** The Markdown that links to a recording. */
  readonly link?: string | undefined;
  /** The rule of a lesson, or the report of a recording. */
  readonly quote: string | undefined;
  /** The recorded texts that the picture and the report can quote. */
  readonly quotations: readonly Quotation[];
  isShownBy(picture: StoredPicture): boolean;
}

/** An insertion first draws its picture to find the visible letters, and usually writes that same picture. */
export function cachedDraw(draw: DrawnRun['draw']): DrawnRun['draw'] {
  const drawings = new Map<string, Promise<string>>();
  return (look, letters) => {
    const key = JSON.stringify([look.kind, look.settings, letters]);
    if (!drawings.has(key)) drawings.set(key, draw(look, letters));
    return drawings.get(key)!;
  };
}
