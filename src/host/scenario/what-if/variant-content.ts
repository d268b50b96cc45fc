/** The text and the name of a variant's file. Independent of VS Code. */
import { linkNoteText } from '../../../base/wording/link-note';
import { createDigest } from '../../../base/hash';
import { linkPath, markdownText } from '../../../notes/markdown/markdown-text';
import { BUNDLED_PREFIX } from '../../../notes/user/notes-title';
import { runName, whatIfAbout } from '../../../notes/user/run-name';
import { selfContained } from '../../../scenario/edit/what-if';
import type { Draft } from '../../../scenario/edit/draft';
import { applyToDraft } from '../../../scenario/edit/edit-scenario';
import { variantText } from '../../../scenario/edit/variant';
import { linkingNotes } from '../../../scenario/parse/copied-sections';
import type { LiveRun } from '../../view/feed';
import { draftWith } from './kept-what-if';
import type { KeptWhatIf } from './kept-what-if';
import { withoutRefutedInheritance } from './refuted-inheritance';

export interface Original {
  readonly path: string;
  /** The path from the variant to the original, unless that was deleted. */
  readonly link: string | undefined;
  /** The original as it is saved, if the variant can extend it. */
  readonly base: Draft | undefined;
}

export interface VariantContent {
  readonly name: string;
  readonly text: string;
  readonly isExtension: boolean;
}

const HASH_DIGITS = 8;
/** A date, as in `outage-20261123`, has as many digits as a hash. */
const DATE = String.raw`(?:19|20)\d\d(?:0[1-9]|1[0-2])[0-3]\d`;
/** A name that is in use also gets a number. */
const HASH_SUFFIX = new RegExp(`-(?!${DATE})[0-9a-f]{${HASH_DIGITS}}(?:-\\d+)?$`);
const MAX_NAME_WORDS = 5;
/** With these limits, the name of the variant and those of its notes files fit into 255 bytes. */
const MAX_ORIGINAL_CHARS = 40;
const MAX_CHANGE_CHARS = 36;
const STOP_WORD = /^(?:the|a|an|is|of|from|to|at|by|for|after|and|which)$/;

/** Returns the file of a what-if that changes the run. */
export function whatIfContent({ draft, change }: KeptWhatIf, original: Original): VariantContent {
  const [chapterNote, ...pinned] = draft.value.notes ?? [];
  const note = { ...chapterNote, ...linkNoteOf(original) };
  const about = whatIfAbout(original.path);
  const linked = draftWith(draft, {
    ...draft.value,
    about,
    notes: Object.keys(note).length === 0 ? [] : [note, ...pinned],
  });
  return contentOf(linked, change, original, ['about', 'verdict']);
}

/**
 * Returns the file of a run that keeps its statements: a copy, a failing run, or a run with more expectations. A variant
 * of another run needs its `run`.
 */
export function copyContent(draft: Draft, change: string, original: Original, run?: LiveRun): VariantContent {
  const copy = selfContained(draft);
  const content = contentOf(withLinkNote(copy, original), change, original, []);
  if (run === undefined || content.isExtension) return content;
  const own = withoutRefutedInheritance(draft, copy, run);
  return contentOf(withLinkNote(own, original), change, { ...original, base: undefined }, []);
}

function withLinkNote(copy: Draft, original: Original): Draft {
  const { notes = [] } = copy.value;
  const see = linkingNotes(copy.scenario)[0]?.see;
  const note = linkNoteOf(original);
  const linked =
    note && applyToDraft(copy, { do: 'insert', path: ['notes'], at: notes.length, value: { see, ...note } });
  return linked?.ok ? linked.draft : copy;
}

function linkNoteOf({ path, link }: Original): { readonly text: string } | undefined {
  if (link === undefined) return undefined;
  const href = link.startsWith(BUNDLED_PREFIX) ? link : linkPath(link);
  return { text: linkNoteText(`[${markdownText(runName(path).normalize())}](${href})`) };
}

function contentOf(copy: Draft, change: string, { path, base }: Original, ownKeys: readonly string[]): VariantContent {
  const basePath = base?.files?.at;
  const extending =
    base && basePath !== undefined
      ? variantText(base, copy, basePath, `${basePath}.scenario.yaml`, ownKeys)
      : undefined;
  const digest = createDigest();
  // The copy determines the run, also if the text inherits a part of it.
  digest.update(copy.text + (extending ?? ''));
  const name = `${readableName(path, change)}-${digest.hex().slice(0, HASH_DIGITS)}.scenario.yaml`;
  return { name, text: extending ?? copy.text, isExtension: extending !== undefined };
}

/** Example: `reply-lost-timeout-150ms`. */
function readableName(path: string, change: string): string {
  const words = change.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? ['variant'];
  const changeName = words.filter((word) => !STOP_WORD.test(word)).slice(0, MAX_NAME_WORDS);
  const originalName = runName(path).normalize().replace(HASH_SUFFIX, '');
  return `${prefixOf(originalName, MAX_ORIGINAL_CHARS)}-${prefixOf(changeName.join('-'), MAX_CHANGE_CHARS)}`;
}

function prefixOf(name: string, maxChars: number): string {
  return Array.from(name).slice(0, maxChars).join('').replace(/-$/, '');
}
