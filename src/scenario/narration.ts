/**
 * The narration of a scenario: the sentences that its author wrote about its run. They are outdated while the run fails
 * an expectation, and no output shows them as true then.
 */
import { isLinkNote } from '../base/wording/link-note';
import type { OutdatedNarration } from '../trace/lesson-types';
import type { Trace } from '../trace/trace';
import { introductionOf } from './about';
import type { Scenario, ScenarioNote } from './scenario';

/** Returns undefined if the scenario states nothing about its run. */
export function narrationOf(scenario: Scenario): OutdatedNarration | undefined {
  const { title, notes, world } = scenario;
  // The expectations of a test are requirements on the code. Its title and its description apply while it fails, too.
  const isTest = world.model.sources !== undefined || scenario.foundBy !== undefined;
  // A file name, a generated title and a question state nothing.
  const hasTitle = !isTest && title === world.title && title !== '' && !title.endsWith('?');
  const introduction = introductionOf(scenario);
  const hasAbout = !isTest && introduction !== undefined && introduction !== world.model.summary;
  const texts = [...(hasTitle ? [title] : []), ...(hasAbout ? [introduction] : [])];
  texts.push(...notes.filter(isNarration).map(({ text }) => text!));
  return texts.length === 0 ? undefined : { title: hasTitle ? world.model.title : title, hasAbout, texts };
}

/** Returns the notes that a run shows. An outdated one loses its text, but keeps its event and its chapter note. */
export function notesOfRun({ notes }: Pick<Scenario, 'notes'>, trace: Trace): readonly ScenarioNote[] {
  if (trace.lesson?.outdatedNarration?.() === undefined) return notes;
  return notes.map((note) => (isNarration(note) ? { ...note, text: undefined, highlight: undefined } : note));
}

/** Returns the text that introduces a run, unless it is outdated. */
export function introductionOfRun(scenario: Scenario, trace: Trace): string | undefined {
  return trace.lesson?.outdatedNarration?.()?.hasAbout === true ? undefined : introductionOf(scenario);
}

/** A note with an author or a date is a reader's, although it is in the scenario's file. */
function isNarration(note: ScenarioNote): boolean {
  return Boolean(note.text) && (note.author ?? note.date) === undefined && !isLinkNote(note);
}
