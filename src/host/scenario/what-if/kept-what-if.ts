/**
 * The content of a kept what-if. It depends only on the original scenario and the changed one, and not on the author,
 * the time or the gestures, so two members who keep the same what-if write the same file. Independent of VS Code.
 */
import { truncateText } from '../../../base/wording/text';
import { ruleFor } from '../../../notes/user/event-rule';
import { asChangedRun, changedTitle } from '../../../scenario/changed-run';
import { withCanonicalOrder, withCanonicalSettings } from '../../../scenario/edit/canonical';
import { isSameScenario } from '../../../scenario/edit/change';
import { controlsOfCopy } from '../../../scenario/edit/control-changes';
import { openDraft } from '../../../scenario/edit/draft';
import type { Draft } from '../../../scenario/edit/draft';
import { scenarioText } from '../../../scenario/edit/variant';
import { withoutStatements } from '../../../scenario/edit/what-if';
import { linkingNotes } from '../../../scenario/parse/copied-sections';
import { setupHash } from '../../../scenario/same-outcome';
import type { Scenario } from '../../../scenario/scenario';
import type { HighlightValue } from '../../../scenario/schema/highlight';
import { MAX_VERDICT_CHARS } from '../../../scenario/schema/limits';
import type { ScenarioValue } from '../../../scenario/schema/scenario';
import { quickHash } from '../../../trace/hash';
import type { Highlight } from '../../../trace/highlight';
import { outcomeWithSetup } from '../../../scenario/tasks';
import { sentenceOf } from '../../../trace/lesson';
import { storyEvents } from '../../../trace/story/story';
import type { Trace } from '../../../trace/trace';
import { MAX_STORY_EVENTS } from '../../../why/drawn-events';
import { ruleOf } from '../../../why/outcome/protection';
import { withOutcome } from '../../../why/outcome/ring';
import { addedChoices, appliesToChange } from '../../../why/parameters';
import { NEVER } from '../../slices';
import type { Cancellation } from '../../slices';
import type { LiveRun } from '../../view/feed';
import { outcomeWithTrace } from '../run/outcomes';
import type { OutcomeWithTrace } from '../run/outcomes';
import { runLive } from '../run/scenario-run';
import { describeAllChanges } from '../../../why/setup/describe-change';
import { keptExpectations, withAcceptedViolations, withRuleFirst } from './kept-expectations';

export interface KeptWhatIf {
  /** A scenario that extends no file. Its notes have no text, and name its section of the chapter notes. */
  readonly draft: Draft;
  /** All differences from the original, in words. */
  readonly change: string;
}

const MAX_QUOTED_TITLE_CHARS = 60;

type VerdictValue = NonNullable<ScenarioValue['verdict']>;
type EventRuleValue = NonNullable<VerdictValue['at']>;

interface Version {
  readonly draft: Draft;
  readonly run: LiveRun;
}

/** Resolves to undefined if cancelled. */
export async function keptWhatIf(
  original: Draft,
  edited: Draft,
  cancellation: Cancellation = NEVER,
): Promise<KeptWhatIf | undefined> {
  const version = await canonicalVersion(original, edited, cancellation);
  const originalRun = version && (await runOf(original.scenario, cancellation));
  if (version === undefined || originalRun === undefined) return undefined;
  const { draft, run } = version;
  const found = await outcomeWithTrace(run, originalRun, cancellation);
  const whatIf = await runOf({ ...asChangedRun(edited.scenario, ''), world: draft.scenario.world }, cancellation);
  // A cancelled outcome is incomplete, so the file would differ from that of another member.
  if (cancellation.isCancellationRequested || whatIf === undefined) return undefined;
  const verdict: Pick<ScenarioValue, 'verdict'> =
    found === undefined || run.trace.length === 0 ? {} : keptVerdict(found);
  const change = describeAllChanges(original, draft);
  const [world, old] = [draft.scenario.world, original.scenario.world];
  const added = addedChoices(world, old).filter((choice) => appliesToChange(choice, world, old));
  // One value can add several choices, as an isolation level does. The one for the original's rule names the section.
  const [rule] = ruleOf({ scenario: original.scenario, trace: originalRun.trace }).properties;
  const remedy = added.find(({ protects }) => protects.includes(rule!)) ?? added[0];
  // A section of the original describes the topic, and so applies to any run without a remedy.
  const see = remedy?.see ?? linkingNotes(original.scenario)[0]?.see;
  const expectations = withRuleFirst(keptExpectations(draft, run), run, originalRun);
  const isFailure = verdict.verdict === undefined || verdict.verdict.remedy === false;
  const value: ScenarioValue = {
    ...draft.value,
    title: changedTitle(draft.scenario, change, topicOf(original.scenario)),
    controls: controlsOfCopy(original, draft),
    expect: isFailure ? expectations : withAcceptedViolations(expectations, run),
    ...verdict,
    notes: see === undefined ? [] : [{ see }, ...storyPins(whatIf, found).map((at) => ({ at, see }))],
  };
  return { draft: withSetupHash(draftWith(draft, value)), change };
}

/** The verdict records its setup, so that a later edit hides it. The hash would not cover a user's code. */
function withSetupHash(draft: Draft): Draft {
  const { value, scenario } = draft;
  if (value.verdict === undefined || scenario.world.model.sources !== undefined) return draft;
  return draftWith(draft, { ...value, verdict: { ...value.verdict, setup: setupHash(scenario.world) } });
}

/** The part of a title after its colon states the outcome. A title without a colon may do so too, so it is quoted. */
function topicOf({ title }: Scenario): string {
  const colon = title.indexOf(': ');
  return colon > 0 ? title.slice(0, colon) : `Variant of “${truncateText(title, MAX_QUOTED_TITLE_CHARS)}”`;
}

/** Applies each normalization that keeps the events of the run. */
async function canonicalVersion(
  original: Draft,
  edited: Draft,
  cancellation: Cancellation,
): Promise<Version | undefined> {
  const settings = withoutStatements(withCanonicalSettings(original, edited));
  let version = await versionOf(draftWith(edited, settings), cancellation);
  if (version === undefined) return undefined;
  for (const normalize of normalizationsOf(version.draft)) {
    const value = normalize(original, version);
    if (isSameScenario(value, version.draft.value)) continue;
    const candidate = await versionOf(draftWith(edited, value), cancellation);
    if (candidate === undefined) return undefined;
    if (isSameRun(candidate.run.trace, version.run.trace)) version = candidate;
  }
  return version;
}

/** A written outcome belongs to one order of the lists, and may belong to one `until`. */
function normalizationsOf({ scenario }: Draft): (typeof withMinimalUntil)[] {
  const outcome = outcomeWithSetup(scenario.world);
  if (outcome === undefined) return [withMinimalUntil, withSortedLists];
  return outcome.change?.setsUntil === true ? [] : [withMinimalUntil];
}

/** A gesture can extend `until`, and a later gesture can make that unnecessary. */
function withMinimalUntil({ value, scenario }: Draft, { draft, run: { trace } }: Version): ScenarioValue {
  if (draft.scenario.world.untilUs <= scenario.world.untilUs) return draft.value;
  const lastEventUs = Math.ceil((trace.t[trace.length - 1] ?? 0) / 1_000) * 1_000;
  const until = lastEventUs > scenario.world.untilUs ? lastEventUs : value.until;
  return { ...draft.value, until } as ScenarioValue;
}

function withSortedLists(original: Draft, { draft }: Version): ScenarioValue {
  return withCanonicalOrder(original.value, draft.value);
}

/** A run that is too long to hash counts as different. */
function isSameRun(one: Trace, other: Trace): boolean {
  const hash = quickHash(one);
  return hash !== undefined && hash === quickHash(other);
}

/** Returns the events that only the notes and the panels of the original keep in the story of the what-if. */
function storyPins(whatIf: LiveRun, found: OutcomeWithTrace | undefined): EventRuleValue[] {
  if (found === undefined || whatIf.trace.length > MAX_STORY_EVENTS) return [];
  const noted = whatIf.notes.map(({ event }) => event).filter((event) => event >= 0);
  const drawn = storyEvents(withOutcome(whatIf.trace, found.outcome), noted);
  const pinned: number[] = [];
  let story = new Set(storyEvents(found.trace));
  for (const event of [...noted, ...drawn]) {
    if (story.has(event)) continue;
    pinned.push(event);
    story = new Set(storyEvents(found.trace, pinned));
  }
  return pinned.map((event) => ruleFor(found.trace, event) as EventRuleValue);
}

function keptVerdict({ trace, outcome }: OutcomeWithTrace): Pick<ScenarioValue, 'verdict'> {
  const { event, text, kind, result, highlight } = sentenceOf(trace)!;
  const verdict = {
    // A text that is too long loses the assumptions of the model first.
    text: text.length <= MAX_VERDICT_CHARS ? text : truncateText(outcome.bar!.text, MAX_VERDICT_CHARS),
    at: ruleFor(trace, event),
    // An empty result is stored too, because a missing one defaults to the caption of the event.
    ...(result !== undefined && { result }),
    ...(highlight && { highlight: keptHighlight(highlight, trace) }),
    ...(kind === 'failure' && { remedy: false }),
    ...(kind === 'neutral' && { neutral: true }),
  };
  return { verdict: verdict as VerdictValue };
}

/** A variant has no panels, so it omits the marks of a figure. */
function keptHighlight({ phrase, events, votes = [], values = [] }: Highlight, trace: Trace): HighlightValue {
  const at = (event: number): object => ruleFor(trace, event);
  return {
    ...(phrase !== undefined && { phrase }),
    ...(events.length > 0 && { events: events.map(at) }),
    ...(votes.length > 0 && { votes: votes.map(({ event, voters }) => ({ at: at(event), voters })) }),
    ...(values.length > 0 && { values: values.map(({ event, text }) => ({ at: at(event), ...(text && { text }) })) }),
  } as HighlightValue;
}

async function versionOf(draft: Draft, cancellation: Cancellation): Promise<Version | undefined> {
  const run = await runOf(asChangedRun(draft.scenario, ''), cancellation);
  return run && { draft, run };
}

/** Resolves to undefined if cancelled. */
export async function runOf(scenario: Scenario, cancellation: Cancellation): Promise<LiveRun | undefined> {
  const finished = await runLive(scenario, { bundled: false, readOnly: false }, cancellation, () => {});
  if (finished !== undefined) finished.run.scenario = scenario;
  return finished?.run;
}

/** Returns a draft of `value`, with the model and the files of `draft`. */
export function draftWith({ scenario, models, files }: Draft, value: ScenarioValue): Draft {
  const opened = openDraft(scenarioText(value, scenario.world.model), models, files);
  if (!opened.ok) throw new Error(`the what-if cannot be written as a scenario: ${opened.message}`);
  return opened.draft;
}
