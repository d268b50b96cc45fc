/**
 * The narration of a scenario: the sentences that its author wrote about its run. All are outdated while the run fails
 * an expectation, and so is each one that was written for another setup. No output shows them as true then.
 */
import { isLinkNote } from '../base/wording/link-note';
import type { OutdatedNarration } from '../trace/lesson-types';
import type { Trace } from '../trace/trace';
import { introductionOf } from './about';
import { describesOtherSetup } from './bundled-texts';
import type { Expectation, Scenario, ScenarioNote } from './scenario';

/**
 * Returns the texts that the run refutes. `fails` says whether it fails one of the given expectations. An expectation
 * that a variant inherits was written for the base's run, so it says nothing about the variant's own texts.
 */
export function refutedNarration(
  scenario: Scenario,
  fails: (expectations: readonly Expectation[]) => boolean,
): OutdatedNarration | undefined {
  const whole = outdatedTexts(scenario, 'the scenario’s texts describe another run', () => true);
  if (whole === undefined) return undefined;
  const base = scenario.extended?.find(({ variantTexts }) => variantTexts !== undefined);
  const inherited = scenario.expect.filter(({ span }) => base !== undefined && span.start >= base.start);
  const own = scenario.expect.filter((expectation) => !inherited.includes(expectation));
  if (own.length > 0 && fails(own)) return whole;
  if (inherited.length === 0 || !fails(inherited)) return undefined;
  const isOutdated = (text: string): boolean =>
    !base?.variantTexts?.includes(text.trim()) || hasOtherSetup(scenario, text);
  return outdatedTexts(scenario, 'the inherited texts describe another run', isOutdated);
}

/** Returns the texts that were written for another setup. */
export function narrationOfOtherSetup(scenario: Scenario): OutdatedNarration | undefined {
  return outdatedTexts(scenario, 'texts that were written for another setup', (text) => hasOtherSetup(scenario, text));
}

/** A stale `verdict.setup` dates all texts of its file. */
function hasOtherSetup(scenario: Scenario, text: string): boolean {
  return scenario.staleVerdictSpan !== undefined || describesOtherSetup(text, scenario.world);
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
