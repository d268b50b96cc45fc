/** `faultline explain` for a scenario: prints why it violates an invariant, what prevents that, and its steps. */
import { basename } from 'node:path';
import { performance } from 'node:perf_hooks';
import { baseName } from '../../base/files/relative-path';
import type { SteppedRun } from '../../why/step-report';
import { stepLine, stepReport, stepReportLines } from '../../why/step-report';
import { runToEnd } from '../../base/job';
import { bookFigureLine } from '../../notes/book/figure-line';
import { originalsOf } from '../../notes/course/namesake';
import { eventOfNote } from '../../notes/user/span-location';
import type { PinnedNote } from '../../rpc/messages';
import { notesOfRun } from '../../scenario/narration';
import { sectionOfStep } from '../../rpc/note-section';
import type { DesignChange, Suspect } from '../../rpc/why';
import { runUnjudged } from '../../scenario/run/run';
import { unmatchedProblems } from '../../scenario/run/unmatched';
import { sameOutcomeOf } from '../../scenario/same-outcome';
import type { Scenario } from '../../scenario/scenario';
import { eventCaption } from '../../trace/labels/caption';
import { sentenceOf } from '../../trace/lesson';
import { labelOf } from '../../trace/trace';
import { createLab } from '../../why/experiment';
import { stateOutcome } from '../../why/outcome/wording';
import { fileValues, hasParams } from '../../why/parameters';
import { violationEvents, writtenVerdict } from '../../why/property';
import { NO_REMEDIES } from '../../why/remedies';
import { diagnose, reportFrom, whyLines, withRemedies } from '../../why/report';
import type { WhyReport } from '../../why/report';
import { runSections } from '../../why/run-sections';
import { stepsOf } from '../../why/steps';
import type { Steps } from '../../why/steps';
import type { Args, Option } from '../args';
import { gallery } from '../inputs/bundled';
import { codeProblemText } from '../output/code-problems';
import { EXIT, formatLines, inputError, printDiagnostic, reportProblems } from '../output/io';
import type { ExitStatus, Io } from '../output/io';
import { needsSearch } from '../search/needs-search';
import { pagedLines } from '../output/paged';
import { readScenario } from '../inputs/read-scenarios';
import type { NamedScenario } from '../inputs/read-scenarios';
import { withWhatIfVerdict } from '../output/run-verdict';

export const STEP_OPTION: Option = {
  name: 'step',
  value: 'N',
  summary: 'For a scenario: explain this step, with its note and the state of the nodes.',
};

/** The time limit for the searches of all remedies of a user's code. */
const REMEDY_SECONDS = 60;
/** A longer diagnosis is not printed early, because paging could truncate it. */
const MAX_EARLY_BYTES = 6_000;

interface Explained extends Omit<SteppedRun, 'notes'> {
  readonly scenario: Scenario;
  readonly source: NamedScenario;
}

export async function explainScenario(args: Args, io: Io): Promise<ExitStatus> {
  const source = readScenario(args.files[0]!, args, io);
  if (source === undefined) return EXIT.wrongInput;
  const { scenario } = source;
  const { trace, end } = runUnjudged(scenario);
  if (end.error !== undefined) printDiagnostic(io, codeProblemText(source, 'error', end.error));
  else reportProblems(io, source.displayPath, unmatchedProblems(source.text, scenario, trace));
  const steps = stepsOf(
    trace,
    notesOfRun(scenario, trace).map((note) => eventOfNote(note, trace)),
  );
  const requested = args.value('step');
  const step = requested === undefined ? undefined : /^\d+$/.test(requested) ? Number(requested) : 0;
  if (step !== undefined && (step < 1 || step > steps.count)) {
    const range = steps.count === 0 ? 'this run has no steps' : `the steps are 1 to ${steps.count}`;
    return inputError(io, `--step cannot be "${requested}"; ${range}`);
  }
  const run = { source, scenario, trace, steps };
  const stopped = end.reason === 'error' || end.reason === 'limit' ? end.text : undefined;
  const first = stopped === undefined ? [] : [`The run ended early: ${stopped}`, ''];
  let printedLength = 0;
  const printEarly = async (diagnosis: readonly string[]): Promise<void> => {
    const text = formatLines([...first, ...diagnosis]);
    if (!args.has('json') && Buffer.byteLength(text) <= MAX_EARLY_BYTES) {
      await io.out(text);
      printedLength = text.length;
    }
    if (process.stderr.isTTY) printDiagnostic(io, `Searching for remedies, for up to ${REMEDY_SECONDS} s…`);
  };
  const { json, lines } =
    step === undefined ? await explainRun(run, end.error !== undefined, printEarly) : await explainStep(run, step);
  if (args.has('json')) await io.out(`${JSON.stringify({ ...json(), stopped }, undefined, 2)}\n`);
  else await io.out(pagedLines(lines(first), args).slice(printedLength));
  return end.error === undefined ? EXIT.ok : EXIT.wrongInput;
}

interface Output {
  json(): object;
  lines(first: readonly string[]): Iterable<string>;
}

/** Receives the leading lines of a report, before the searches for its remedies start. */
type OnDiagnosis = (lines: readonly string[]) => Promise<void>;

async function reportInStages({ scenario, trace, steps }: Explained, onDiagnosis: OnDiagnosis): Promise<WhyReport> {
  const lab = createLab(scenario, trace);
  const diagnosis = reportFrom(runToEnd(diagnose(lab)), trace, steps);
  const isOwnCode = scenario.world.model.sources !== undefined;
  if (isOwnCode && diagnosis.violation !== undefined) await onDiagnosis(whyLines(diagnosis, steps));
  const endMs = performance.now() + REMEDY_SECONDS * 1_000;
  return runToEnd(withRemedies({ ...lab, isStopped: () => performance.now() > endMs }, diagnosis));
}

async function explainRun(run: Explained, hasCodeError: boolean, onDiagnosis: OnDiagnosis): Promise<Output> {
  const { scenario, trace, steps } = run;
  const violations = violationEvents(trace);
  // A run that ends with an error does not show that the invariants hold.
  const hasVerdict = !hasCodeError || violations.length > 0;
  const report: WhyReport = hasVerdict ? await reportInStages(run, onDiagnosis) : { safeguards: [] };
  const others = violations.filter((event) => event !== report.violation?.event);
  const isUnsearched = hasVerdict && report.violation === undefined && needsSearch(scenario);
  const bookFigure = bookFigureLine(scenario)?.first;
  const sameOutcome = sameOutcomeOf(scenario);
  return {
    json: () => ({
      steps: Array.from({ length: steps.count }, (_, k) => stepJson(steps, k + 1)),
      ...reportJson(run, report),
      outcome: report.outcome && stateOutcome(report.outcome),
      bookFigure,
      sameOutcome,
    }),
    *lines(first) {
      yield* first;
      if (hasVerdict) yield* [...whyLines(report, steps, verdictText(run)), ...commandLines(run, report), ''];
      if (isUnsearched) yield* ['Only this run has been checked. `faultline explore` searches for a failure.', ''];
      if (others.length > 0) yield 'Other violations, which --step explains';
      for (const event of others)
        yield `- Step ${steps.stepOf(event)}, ${labelOf(trace, event)}: ${eventCaption(trace, event)}.`;
      if (others.length > 0) yield '';
      if (bookFigure !== undefined) yield* [bookFigure, ''];
      if (sameOutcome !== undefined)
        yield* [sameOutcome, 'See `faultline docs performance#checked-on-real-systems`.', ''];
      yield steps.count === 0 ? 'Nothing happens in this run.' : 'Steps';
      for (let step = 1; step <= steps.count; step++) yield stepLine(run, step);
    },
  };
}

/** Returns the text of the result bar, for a bundled model. The report states the violation of any other run. */
function verdictText({ source, scenario, trace }: Explained): string | undefined {
  if (scenario.world.model.sources !== undefined) return undefined;
  const judged = withWhatIfVerdict(source, trace);
  return (judged === trace ? writtenVerdict(scenario, trace) : sentenceOf(judged))?.text;
}

async function explainStep(explained: Explained, step: number): Promise<Output> {
  const { source, scenario, trace, steps } = explained;
  // Only a step shows the texts of the notes, which need the parser of Markdown.
  const pinned = (await import('../../notes/user/pins')).pinNotes(scenario, trace).notes;
  // The notes were written for the file's own run.
  const run = { ...explained, notes: source.overrides.length === 0 ? pinned : [] };
  const see = chapterNoteOf(run, step, pinned);
  const report = runToEnd(stepReport(run, step));
  const { why, answer, notes, nodes } = report;
  return {
    json: () => ({
      steps: [stepJson(steps, step)],
      ...(why === undefined ? { causes: [], remedies: [] } : reportJson(run, why)),
      chain: answer.sentences.map(({ event, text }) => ({ step: steps.stepOf(event), event, text })),
      notes,
      see,
      nodes,
    }),
    lines: (first) => [...first, ...stepReportLines(run, report, see)],
  };
}

function chapterNoteOf(
  { source, scenario, trace, steps }: Explained,
  step: number,
  notes: readonly PinnedNote[],
): string | undefined {
  const sections = runSections(scenario, trace, originalsOf(gallery(), basename(source.path), scenario));
  return sectionOfStep(notes, sections, steps.eventsOf(step));
}

function stepJson(steps: Steps, step: number): object {
  return { step, event: steps.eventOf(step), text: steps.captionOf(step) };
}

/** Lists the arguments that show each remedy, in place of the editor's links. */
function commandLines({ scenario: { world } }: Explained, report: WhyReport): string[] {
  const changes = report.violation === undefined ? report.safeguards : report.remedies.changes;
  const lines = changes.flatMap(({ action, params, scenario }) => {
    const flags = Object.entries(fileValues(world, params)).map(([name, value]) => `--set ${name}=${String(value)}`);
    const ways = [flags.join(' '), scenario && `faultline explain ${baseName(scenario)}`].filter(Boolean);
    return ways.length === 0 ? [] : [`${action}: ${ways.join(', or ')}`];
  });
  return lines.length === 0 ? [] : ['', ...lines];
}

function reportJson(run: Explained, report: WhyReport): object {
  const {
    scenario: { world },
    trace,
    steps,
  } = run;
  const changeJson = ({ lead, text, params, violates, scenario }: DesignChange): object => {
    const values = fileValues(world, params);
    const [param, value] = Object.entries(values)[0] ?? [];
    return {
      param,
      value,
      params: values,
      violates,
      text: `${lead} ${text}`,
      scenario: scenario && baseName(scenario),
    };
  };
  if (report.violation === undefined) {
    const remedies = report.safeguards.filter(({ isRemedy }) => isRemedy).map(changeJson);
    const safeguards = report.safeguards.filter(({ isRemedy }) => !isRemedy).map(changeJson);
    const remarks = report.caveats?.length ? report.caveats : undefined;
    if (report.recovered === undefined) return { causes: [], remedies, safeguards, remarks };
    // A violation that a longer run resolves is still in the trace, so it has the fields of any other violation.
    const causes = { needed: [], notNeeded: [], remarks: [] };
    const recovered = reportFrom({ violation: report.recovered, causes, remedies: NO_REMEDIES }, trace, steps);
    return { ...reportJson(run, recovered), remarks: report.recoveries, recovers: true, safeguards };
  }
  const { violation, answer, causes, remedies } = report;
  const suspectJson = ({ kind, text, event, removal }: Suspect): object => ({
    kind,
    text,
    ...('index' in removal && { index: removal.index }),
    ...(event >= 0 && { step: steps.stepOf(event) }),
  });
  return {
    violation: { invariant: violation.id, step: steps.stepOf(violation.event), text: violation.text },
    chain: answer.sentences.map(({ event, text }) => ({ step: steps.stepOf(event), event, text })),
    causes: causes.needed.map((cause) => ({
      ...suspectJson(cause),
      text: `${cause.text}. ${cause.proof}.`,
      ...(cause.remove.length > 1 && { together: true }),
    })),
    notNeeded: causes.notNeeded.map(suspectJson),
    remedies: remedies.changes.filter(hasParams).map(changeJson),
    otherRemedies: remedies.changes.filter((each) => !hasParams(each)).map(changeJson),
    remarks: [...(answer.lead ?? []), ...causes.remarks, ...remedies.remarks],
  };
}
