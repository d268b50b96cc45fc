/**
 * The narration of a scenario: the sentences that its author wrote about its run. All are outdated while the run fails
 * an expectation, and so is each one that was written for another setup. No output shows them as true then.
 */
import { isLinkNote } from '../base/wording/link-note';
import type { OutdatedNarration } from '../trace/lesson-types';
import type { Trace } from '../trace/trace';
import { introductionOf } from './about';
import { describesOtherSetup } from './bundled-texts';
import type { Scenario, ScenarioNote } from './scenario';

/** Returns the whole narration, for a run that fails an expectation. Returns undefined if the scenario states nothing. */
export function refutedNarration(scenario: Scenario): OutdatedNarration | undefined {
  return outdatedTexts(scenario, 'the scenario’s texts describe another run', () => true);
}

/** Returns the texts that were written for another setup. A stale `verdict.setup` dates all texts of its file. */
export function narrationOfOtherSetup(scenario: Scenario): OutdatedNarration | undefined {
  const isOutdated = (text: string): boolean =>
    scenario.staleVerdictSpan !== undefined || describesOtherSetup(text, scenario.world);
  return outdatedTexts(scenario, 'texts that were written for another setup', isOutdated);
}

/** Whether the verdict is that of a bundled scenario with another setup. A hash proves that it was stored for this one. */
export function hasVerdictOfOtherSetup({ verdict, world }: Scenario): boolean {
  return verdict !== undefined && !verdict.hasSetupHash && describesOtherSetup(verdict.text, world);
}

function outdatedTexts(
  scenario: Scenario,
  reason: string,
  isOutdated: (text: string) => boolean,
): OutdatedNarration | undefined {
  const { title, notes, world, verdict } = scenario;
  // The expectations of a test are requirements on the code. Its title and its description apply while it fails, too.
  const isTest = world.model.sources !== undefined || scenario.foundBy !== undefined;
  // A file name, a generated title and a question state nothing.
  const hasTitle = !isTest && title === world.title && title !== '' && !title.endsWith('?') && isOutdated(title);
  const about = introductionOf(scenario);
  const hasAbout = !isTest && about !== undefined && about !== world.model.summary && isOutdated(about);
  const texts = [
    ...(hasTitle ? [title] : []),
    ...(hasAbout ? [about] : []),
    ...notes.flatMap((note) => (isNarration(note) && isOutdated(note.text!) ? note.text! : [])),
    ...(hasVerdictOfOtherSetup(scenario) ? [verdict!.text] : []),
  ];
  return texts.length === 0 ? undefined : { title: hasTitle ? world.model.title : title, hasAbout, texts, reason };
}

/** Returns the notes that a run shows. */
export function notesOfRun({ notes }: Pick<Scenario, 'notes'>, trace: Trace): readonly ScenarioNote[] {
  return withoutOutdatedTexts(notes, trace.lesson?.outdatedNarration?.());
}

/** An outdated note loses its text, but keeps its event and its chapter note. */
export function withoutOutdatedTexts(
  notes: readonly ScenarioNote[],
  outdated: OutdatedNarration | undefined,
): readonly ScenarioNote[] {
  if (outdated === undefined) return notes;
  const texts = new Set(outdated.texts);
  return notes.map((note) =>
    isNarration(note) && texts.has(note.text!) ? { ...note, text: undefined, highlight: undefined } : note,
  );
}

/** Returns the text that introduces a run, unless it is outdated. */
export function introductionOfRun(scenario: Scenario, trace: Trace): string | undefined {
  return trace.lesson?.outdatedNarration?.()?.hasAbout === true ? undefined : introductionOf(scenario);
}

/** A note with an author or a date is a reader's, although it is in the scenario's file. */
function isNarration(note: ScenarioNote): boolean {
  return Boolean(note.text) && (note.author ?? note.date) === undefined && !isLinkNote(note);
}
