/** The text of a what-if: a self-contained copy of a scenario, without the claims that hold only for the original run. */
import { standaloneText, withoutSections } from '../parse/standalone';
import type { Draft } from './draft';
import type { Gesture } from './gesture';

const ABOUT_THE_ORIGINAL = ['faultline', 'title', 'about', 'notes', 'compare', 'verdict', 'panels'];

/** Whether a gesture changes the run, as opposed to its notes or expectations. */
export function changesRun(gesture: Gesture): boolean {
  return !gesture.do.startsWith('expect') && !gesture.do.endsWith('-note');
}

/** Returns the text of a scenario that needs no other file, with its comments if it extends none. */
export function selfContainedText({ text, files, scenario }: Draft): string {
  return (scenario.extended ?? []).length === 0 ? text : (standaloneText(text, files) ?? text);
}

/** Returns a text with the same run as the draft. `name` identifies the original in the title. */
export function whatIfText(draft: Draft, name: string, keepsExpectations = false): string {
  const text = selfContainedText(draft);
  const rest = withoutSections(text, [...ABOUT_THE_ORIGINAL, ...(keepsExpectations ? [] : ['expect'])]);
  if (rest === undefined) return text;
  return `faultline: 1\ntitle: ${JSON.stringify(`What-if copy of ${name}`)}\n${rest}`;
}

/** Adds a note that refers to the original's chapter page. A section describes the topic, so it holds for any run. */
export function withChapterPage(whatIf: string, { scenario, text }: Draft): string {
  const see = scenario.notes.find((note) => note.see !== undefined)?.see;
  // `whatIfText` returns a text that it cannot edit unchanged, with its notes.
  if (see === undefined || whatIf === text) return whatIf;
  return `${whatIf.trimEnd()}\nnotes:\n  - see: ${JSON.stringify(see)}\n`;
}
