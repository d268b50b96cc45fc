/**
 * Parses a scenario and runs it in slices, then evaluates its expectations and pins its notes.
 *
 * This module connects the host to the core. It is loaded with the first scenario rather than on activation, because
 * the models and the YAML parser make up most of the bundle. Independent of VS Code.
 */
import type { Model } from '../../../kernel/api/model';
import type { CodeProblem } from '../../../kernel/api/user-code';
import { eventSources } from '../../../kernel/user-code';
import type { World } from '../../../kernel/world';
import { MODELS } from '../../../models/registry';
import type { DocumentInfo, PinnedNote, Verdict } from '../../../rpc/messages';
import { markOutdated } from '../../../rpc/outdated-narration';
import { remedyTitleOf } from '../../../scenario/bundled-remedy';
import { startJudging } from '../../../scenario/run/expect';
import type { JudgeJob } from '../../../scenario/run/expect';
import type { Files } from '../../../scenario/parse/extend';
import { parseScenario } from '../../../scenario/parse/parse';
import { createReport } from '../../../scenario/parse/report';
import type { ScenarioRun } from '../../../scenario/run/run';
import { bookFigureLine } from '../../../notes/book/figure-line';
import { introductionOf } from '../../../scenario/about';
import { narrationOfOtherSetup, notesToShow } from '../../../scenario/narration';
import { sameOutcomeOf } from '../../../scenario/same-outcome';
import type { ParsedScenario, Scenario } from '../../../scenario/scenario';
import { reachesLimit } from '../../../trace/run-limit';
import { unmatchedProblems } from '../../../scenario/run/unmatched';
import { pinNote, unmatched } from '../../../notes/user/pins';
import type { PinWarning } from '../../../notes/user/pins';
import type { Problem } from '../../../base/problem';
import type { TraceHeader } from '../../../trace/trace';
import type { CodeError, RunCode } from '../../view/run-code';
import { simulate } from '../../code/simulate';
import { newRun } from '../../view/feed';
import type { LiveRun } from '../../view/feed';
import { inSlices } from '../../slices';
import type { Cancellation } from '../../slices';
import { runCoverageOf } from '../../../scenario/run/unchecked';
import { shownLessonOf } from './shown-lesson';

/** The fields of `DocumentInfo` that come from the document rather than from the scenario. */
export type Writability = Pick<
  DocumentInfo,
  | 'readOnly'
  | 'bundled'
  | 'scenarioId'
  | 'tried'
  | 'isFailingRun'
  | 'isWhatIf'
  | 'experiment'
  | 'preview'
  | 'previewBar'
>;

/** Steps of a history check per call, which take a few milliseconds. */
const CHECKS_PER_SLICE = 2_000;

/** Returns the warnings that a run produces, located in the scenario's text. */
export function problemsOf({ run, warnings }: Finished, scenario: Scenario, text: string): Problem[] {
  // A run that an error or a limit ended early does not show whether a fault or a note matches.
  if (run.code?.error !== undefined || reachesLimit(run.trace)) return [];
  const report = createReport(text, scenario.extended);
  for (const { span, message } of warnings) report.warn('unmatched-note', span, message);
  for (const [index, { ok, undecided, text: expectation }] of run.verdicts.entries())
    if (!ok && !undecided)
      report.warn('unmet-expectation', scenario.expect[index]!.span, `the run does not meet “${expectation}”`);
  return [...unmatchedProblems(text, scenario, run.trace), ...report.problems()];
}

/** Parses a scenario against all bundled models. */
export function readScenario(text: string, files?: Files): ParsedScenario {
  return parseScenario(text, MODELS, files);
}

/** A finished run, and warnings for the notes that match none of its events. */
export interface Finished {
  readonly run: LiveRun;
  readonly warnings: readonly PinWarning[];
}

/**
 * Runs a scenario. Calls `onGrown` with the run after each slice and once more when it has finished. Resolves to
 * undefined if cancelled.
 */
export async function runLive(
  scenario: Scenario,
  writability: Writability,
  cancellation: Cancellation,
  onGrown: (run: LiveRun) => void,
): Promise<Finished | undefined> {
  let growing: LiveRun | undefined;
  const liveRunOf = ({ trace }: ScenarioRun): LiveRun => {
    growing ??= newRun(infoOf(scenario, trace.header, writability), trace);
    if (scenario.sessions !== undefined) growing.sessions = scenario.sessions;
    return growing;
  };
  const simulation = await simulate(scenario, cancellation, (partial) => onGrown(liveRunOf(partial)));
  if (simulation === undefined) return undefined;
  const run = liveRunOf(simulation);

  // Each verdict and each note scans the whole trace, so each is a separate unit of work.
  const verdicts: Verdict[] = [];
  const notes: PinnedNote[] = [];
  const { expect } = scenario;
  const coverage = runCoverageOf(simulation.world);
  let judgeJob: JudgeJob | undefined;
  let shownNotes: Scenario['notes'] | undefined;
  // The lesson would judge the expectations again.
  const outdatedNarration = (): DocumentInfo['outdated'] =>
    verdicts.every(({ ok }) => ok) ? narrationOfOtherSetup(scenario) : simulation.trace.lesson?.outdatedNarration?.();
  const completed = await inSlices(() => {
    const at = verdicts.length + notes.length;
    if (at < expect.length) {
      judgeJob ??= startJudging(expect[at]!, simulation.trace, coverage);
      if (judgeJob.advance(CHECKS_PER_SLICE)) {
        verdicts.push(verdictOf(judgeJob));
        judgeJob = undefined;
      }
    } else if (at < expect.length + scenario.notes.length) {
      shownNotes ??= notesToShow(scenario.notes, outdatedNarration());
      notes.push(pinNote(shownNotes[at - expect.length]!, simulation.trace));
    }
    return verdicts.length + notes.length === expect.length + scenario.notes.length;
  }, cancellation);
  if (!completed) return undefined;

  const outdated = outdatedNarration();
  if (outdated !== undefined) markOutdated(run.info, outdated);
  run.verdicts = verdicts;
  run.notes = notes;
  run.restored = simulation.world.restored;
  run.unchecked = [...coverage.unchecked].map(([invariant, reason]) => ({ invariant, reason }));
  if (scenario.world.model.sources !== undefined) run.code = codeOf(simulation.world);
  run.over = true;
  onGrown(run);
  return { run, warnings: scenario.notes.flatMap((note, i) => unmatched(note, notes[i]!) ?? []) };
}

/** Whether two models are bundled, or come from the same source text. */
export function isSameCode(one: Model | undefined, other: Model): boolean {
  return one === other || JSON.stringify(one?.sources) === JSON.stringify(other.sources);
}

function codeOf(world: World): RunCode {
  const located = ({ location, message }: CodeProblem): CodeError => ({ ...location, message });
  const error = world.over?.error;
  const [model, answer] = world.spec.model.sources?.entries ?? [];
  return {
    puzzleFile: answer === undefined ? undefined : model,
    lines: new Map(eventSources(world).map((source) => [source.event, source])),
    error: error && located(error),
    warnings: world.warnings.map(located),
  };
}

function infoOf(scenario: Scenario, header: TraceHeader, writability: Writability): DocumentInfo {
  const { title, covers, compare, world } = scenario;
  const about = introductionOf(scenario);
  const bookFigure = bookFigureLine(scenario);
  const sameOutcome = sameOutcomeOf(scenario);
  const lesson = shownLessonOf(writability.scenarioId ?? '');
  const specification = scenario.expect.flatMap((each) =>
    each.kind === 'linearizable' || each.kind === 'notLinearizable'
      ? [each.object ?? each.specification]
      : each.kind === 'session' || each.kind === 'notSession'
        ? [each.guarantee]
        : each.kind === 'isolation' || each.kind === 'notIsolation'
          ? [each.level]
          : [],
  )[0];
  return {
    title,
    ...(about === undefined ? {} : { about }),
    ...(bookFigure === undefined ? {} : { bookFigure }),
    ...(sameOutcome === undefined ? {} : { sameOutcome }),
    kind: 'scenario',
    header,
    modelTitle: world.model.title,
    ...(remedyTitleOf(world) === title && { hasRemedyTitle: true }),
    ...(world.model.sources === undefined ? {} : { hasCode: true }),
    covers,
    clients: world.nodes.flatMap(({ id, role }) =>
      Object.values(world.model.operations).some((operation) => operation.role === role) ? [id] : [],
    ),
    ...(world.workload.length === 0 && { hasNoWorkload: true }),
    ...(scenario.controls && { hasControls: true }),
    ...writability,
    ...(lesson && { lesson }),
    invariants: world.model.invariants.map(({ id, summary, when }) => ({ id, summary, atEnd: when === 'end' })),
    ...(specification === undefined ? {} : { specification }),
    ...(compare ? { compare: { node: compare.node } } : {}),
  };
}

function verdictOf({ verdict }: JudgeJob): Verdict {
  const { text, ok, undecided, event, detail } = verdict!;
  return {
    text: detail === undefined ? text : `${text} (${detail})`,
    ok,
    ...(undecided === undefined ? {} : { undecided }),
    event,
  };
}
