/**
 * The narration of a scenario: the sentences that its author wrote about its run. All are outdated while the run fails
 * an expectation, and so is each one that was written for another setup. No output shows them as true then.
 */
import { isLinkNote, withShownLink } from '../base/wording/link-note';
import type { OutdatedNarration } from '../trace/lesson-types';
import type { Trace } from '../trace/trace';
import { introductionOf } from './about';
import { divideBySetup } from './bundled-texts';
import type { DividedText } from './bundled-texts';
import type { Expectation, HighlightSpec, Included, Scenario, ScenarioNote } from './scenario';

export interface ShownNote extends ScenarioNote {
  /** The text in the file, if the run shows another one. */
  readonly writtenText?: string;
}

/**
 * Returns the texts that the run refutes. `fails` says whether it fails one of the given expectations. An expectation
 * that a variant inherits was written for the base's run, so it says nothing about the variant's own texts.
 */
export function refutedNarration(
  scenario: Scenario,
  fails: (expectations: readonly Expectation[]) => boolean,
): OutdatedNarration | undefined {
  const whole = outdatedTexts(scenario, 'the scenario’s texts describe another run', whollyOutdated);
  if (whole === undefined) return undefined;
  const base = baseWithOtherRun(scenario);
  const inherited = scenario.expect.filter(({ span }) => base !== undefined && span.start >= base.start);
  const own = scenario.expect.filter((expectation) => !inherited.includes(expectation));
  if (own.length > 0 && fails(own)) return whole;
  if (inherited.length === 0 || !fails(inherited)) return undefined;
  return outdatedTexts(scenario, 'the inherited texts describe another run', (text) =>
    base?.variantTexts?.includes(text.trim()) ? divided(text, scenario) : whollyOutdated(text),
  );
}

/** Returns the nearest extended file that describes another run than the scenario's. */
export function baseWithOtherRun({ extended }: Scenario): Included | undefined {
  return extended?.find(({ variantTexts }) => variantTexts !== undefined);
}

/** Returns the texts that were written for another setup. */
export function narrationOfOtherSetup(scenario: Scenario): OutdatedNarration | undefined {
  return outdatedTexts(scenario, 'texts that were written for another setup', (text) => divided(text, scenario));
}

/** A stale `verdict.setup` dates all texts of its file. */
function divided(text: string, scenario: Scenario): DividedText {
  return scenario.staleVerdictSpan === undefined ? divideBySetup(text, scenario) : whollyOutdated(text);
}

function whollyOutdated(text: string): DividedText {
  return { current: '', outdated: text };
}

/** Returns the verdict without the words of a bundled scenario with another setup, unless no sentence remains. */
export function verdictOfSetup(scenario: Scenario): Scenario['verdict'] {
  const { verdict } = scenario;
  // A hash proves that the verdict was stored for this setup.
  if (verdict === undefined || verdict.hasSetupHash) return verdict;
  const { result, highlight, ...rest } = verdict;
  const text = divideBySetup(verdict.text, scenario).current;
  if (text === '') return undefined;
  const hasResult = result !== undefined && divideBySetup(result, scenario).outdated === '';
  const hasHighlight = highlight !== undefined && (text === verdict.text || hasPhrase(text, highlight));
  return { ...rest, text, ...(hasResult && { result }), ...(hasHighlight && { highlight }) };
}

function outdatedTexts(
  scenario: Scenario,
  reason: string,
  divide: (text: string) => DividedText,
): OutdatedNarration | undefined {
  const { title, notes, world, verdict } = scenario;
  // The expectations of a test are requirements on the code. Its title and its description apply while it fails, too.
  const isTest = world.model.sources !== undefined || scenario.foundBy !== undefined;
  // A file name, a generated title and a question state nothing.
  const isStatement = !isTest && title === world.title && title !== '' && !title.endsWith('?');
  const about = introductionOf(scenario);
  const ofTitle = isStatement ? divide(title) : undefined;
  const ofAbout = !isTest && about !== undefined && about !== world.model.summary ? divide(about) : undefined;
  const ofNotes = notes.filter(isNarration).map(({ text }) => ({ written: text!, ...divide(text!) }));
  const ofVerdict = verdict?.hasSetupHash === false ? divideBySetup(verdict.text, scenario) : undefined;
  const texts = [ofTitle, ofAbout, ...ofNotes, ofVerdict].flatMap((text) => text?.outdated || []);
  if (texts.length === 0) return undefined;
  return {
    title: ofTitle?.outdated ? ofTitle.current || world.model.title : title,
    ...(ofAbout?.outdated ? { about: ofAbout.current } : {}),
    notes: ofNotes.flatMap(({ written, current, outdated }) => (outdated === '' ? [] : { written, current })),
    texts,
    reason,
  };
}

/** Returns the notes that a run shows. */
export function notesOfRun({ notes }: Pick<Scenario, 'notes'>, trace: Trace): readonly ShownNote[] {
  return notesToShow(notes, trace.lesson?.outdatedNarration?.());
}

/** A note loses its outdated sentences, but keeps its event. It keeps its chapter note unless the method has changed. */
export function notesToShow(
  notes: readonly ScenarioNote[],
  outdated: OutdatedNarration | undefined,
): readonly ShownNote[] {
  const currentTexts = new Map(outdated?.notes.map(({ written, current }) => [written, current]));
  return notes.map((stored) => {
    const { see: _see, ...unlinked } = stored;
    const note = stored.isOfOtherMethod ? unlinked : stored;
    const { text: writtenText = '', highlight } = note;
    const text = (isNarration(note) ? currentTexts.get(writtenText) : undefined) ?? withShownLink(writtenText);
    if (text === writtenText) return note;
    if (text === '') return { ...note, text: undefined, highlight: undefined };
    return { ...note, text, writtenText, highlight: highlight && hasPhrase(text, highlight) ? highlight : undefined };
  });
}

/** A highlight belongs to the sentence that has its phrase. */
function hasPhrase(text: string, { phrase }: HighlightSpec): boolean {
  return phrase !== undefined && text.includes(phrase);
}

/** Returns the text that introduces a run, without its outdated sentences. */
export function introductionOfRun(scenario: Scenario, trace: Trace): string | undefined {
  return (trace.lesson?.outdatedNarration?.()?.about ?? introductionOf(scenario)) || undefined;
}

/** A note with an author or a date is a reader's, although it is in the scenario's file. */
export function isNarration(note: ScenarioNote): boolean {
  return Boolean(note.text) && (note.author ?? note.date) === undefined && !isLinkNote(note);
}
