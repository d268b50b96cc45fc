/**
 * A remark without a letter and without a comment. Its label has the author, and can have the location.
 *
 *     > **Remark by Anna (step 3, “The reply is lost”):** Why does alice retry?
 */
import { REMARK_LOCATION } from '../notes/markdown/quote-labels';

export interface UncommentedLabel {
  readonly author: string | undefined;
  readonly location: string | undefined;
}

const NOTE_REFERENCE = /(?<=^steps? [^,]+), (?:at|after|before) note \d+/;
const OLD_LABEL = /^(?:Remark by (.+)|My remark):$/;

/** Returns undefined for any other label. */
export function parseUncommentedLabel(label: string): UncommentedLabel | undefined {
  const match = OLD_LABEL.exec(label.replace(REMARK_LOCATION, ''));
  if (match === null) return undefined;
  return { author: match[1], location: REMARK_LOCATION.exec(label)?.[1]?.replace(NOTE_REFERENCE, '') };
}
