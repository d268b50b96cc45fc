/** The text of a what-if: a self-contained copy of a scenario, without the claims that hold only for the original run. */
import { standaloneText, withoutSections } from '../parse/standalone';
import { openDraft } from './draft';
import type { Draft } from './draft';
import { editScenario } from './edit-scenario';

const ABOUT_THE_ORIGINAL = ['faultline', 'title', 'about', 'notes', 'compare', 'verdict', 'panels'];
/** The comment at the top of a file, which describes its run. */
const LEADING_COMMENT = /^\uFEFF?(?:\s*(?:#.*|---)\r?\n)+/;

/** Returns the text of a scenario that needs no other file, with its comments if it extends none. */
export function selfContainedText({ text, files, scenario }: Draft): string {
  return (scenario.extended ?? []).length === 0 ? text : (standaloneText(text, files) ?? text);
}

/** Returns a draft with the same run that extends no file. */
export function selfContained(draft: Draft): Draft {
  const text = selfContainedText(draft);
  const opened = text === draft.text ? undefined : openDraft(text, draft.models, draft.files);
  return opened?.ok ? opened.draft : draft;
}

/** Returns a text with the same run and the same expectations as the draft, under another title. */
export function whatIfText(draft: Draft, title: string): string {
  const rest =
    withoutSections(selfContainedText(draft), ABOUT_THE_ORIGINAL) ??
    withoutSections(standaloneText(draft.text, draft.files)!, ABOUT_THE_ORIGINAL)!;
  return `faultline: 1\ntitle: ${JSON.stringify(title)}\n${rest.replace(LEADING_COMMENT, '')}`;
}

/**
 * Returns the text of a what-if for a file of its own, without the expectations at the indices `unmet`. It refers to the
 * original's chapter page, because a section describes the topic and so holds for any run.
 */
export function keptText(draft: Draft, title: string, unmet: readonly number[]): string {
  const paths = unmet.toReversed().map((index) => ['expect', index]);
  const edited = editScenario(selfContained(draft), { do: 'remove', paths });
  const text = whatIfText(edited.ok ? edited.draft : draft, title);
  const see = draft.scenario.notes.find((note) => note.see !== undefined)?.see;
  return see === undefined ? text : `${text.trimEnd()}\nnotes:\n  - see: ${JSON.stringify(see)}\n`;
}
