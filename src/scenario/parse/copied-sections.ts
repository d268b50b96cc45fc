/** Marks the chapter notes that a copy of a bundled scenario has kept, although its parameters select another method. */
import { describesOtherMethod, divideBySetup } from '../bundled-texts';
import type { Scenario, ScenarioNote } from '../scenario';

/** A new scenario has this comment directly above the `see` of its original. */
export const COPIED_SECTION_COMMENT = '# The chapter note of the original.';

/** A `see` that the user wrote always applies. `text` is the text of the scenario's own file. */
export function withCopiedSections(scenario: Scenario, text: string): Scenario {
  const isCopied = ({ text: sentences, span }: ScenarioNote): boolean =>
    sentences === undefined
      ? span.start < text.length && lineBefore(text, span.start).includes(COPIED_SECTION_COMMENT)
      : divideBySetup(sentences, scenario).outdated !== '';
  const notes = scenario.notes.map((note): ScenarioNote => {
    const isOfOtherMethod = note.see !== undefined && describesOtherMethod(note.see, scenario.world) && isCopied(note);
    return isOfOtherMethod ? { ...note, isOfOtherMethod } : note;
  });
  return { ...scenario, notes };
}

/** Returns the notes that link to a chapter note on this setup. */
export function linkingNotes({ notes }: Pick<Scenario, 'notes'>): (ScenarioNote & { readonly see: string })[] {
  return notes.flatMap(({ see, ...note }) => (see === undefined || note.isOfOtherMethod ? [] : { ...note, see }));
}

function lineBefore(text: string, offset: number): string {
  const end = text.lastIndexOf('\n', offset);
  return end <= 0 ? '' : text.slice(text.lastIndexOf('\n', end - 1) + 1, end);
}
