/** Omits the remarks whose notes are private from an export, unless the document records the decision to publish them. */
import { decisionsIn } from '../../notes/remarks/decisions';
import { DocumentDraft } from '../../notes/remarks/document-draft';
import { remarksIn } from '../../notes/remarks/inserted-remarks';
import type { InsertedRemark } from '../../notes/remarks/inserted-remarks';
import type { Environment } from '../environment';

export interface PrivateRemarks {
  readonly omitted: readonly InsertedRemark[];
  readonly kept: readonly InsertedRemark[];
}

/** `visible` is `written` without its Obsidian comments. The resulting text keeps its line numbers. */
export async function withoutPrivateRemarks(
  environment: Environment,
  visible: string,
  written: string,
): Promise<PrivateRemarks & { readonly markdown: string }> {
  const remarks = remarksIn(visible);
  const copies = remarks.length === 0 ? [] : ((await environment.privateRemarks?.(remarks)) ?? []);
  const { isPublished } = decisionsIn(written);
  const [omitted, kept] = [copies.filter((remark) => !isPublished(remark)), copies.filter(isPublished)];
  if (omitted.length === 0) return { markdown: visible, omitted, kept };
  const draft = new DocumentDraft(visible);
  // A remark can quote another one.
  for (const remark of omitted.toReversed()) draft.blank(remark);
  return { markdown: draft.text(), omitted, kept };
}

/** Returns the letters of a picture that only omitted remarks have. */
export function lettersOnlyOf(omitted: readonly InsertedRemark[], markdown: string): (path: string) => string[] {
  const remarks = omitted.length === 0 ? [] : remarksIn(markdown);
  return (path) => {
    const own = remarks.filter(({ picture }) => picture?.path === path);
    const shown = own.filter(({ line }) => !omitted.some((remark) => remark.line === line));
    return own.flatMap(({ letter }) =>
      letter === undefined || shown.some((each) => each.letter === letter) ? [] : letter,
    );
  };
}
