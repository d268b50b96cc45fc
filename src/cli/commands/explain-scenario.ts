/** `faultline explain` for a scenario: prints its steps, why it violates an invariant, and what prevents that. */
import type { SteppedRun } from '../../why/step-report';
import { stepLine, stepReport, stepReportLines } from '../../why/step-report';
import { runToEnd } from '../../base/job';
import { pinNote } from '../../notes/own/pins';
import type { DesignChange, Suspect } from '../../rpc/why';
import { runScenario } from '../../scenario/run/run';
import type { Scenario } from '../../scenario/scenario';
import { eventCaption } from '../../trace/labels/caption';
import { labelOf } from '../../trace/trace';
import { fileValues, hasParams } from '../../why/parameters';
import { violationEvents } from '../../why/property';
import { reportOf, whyLines } from '../../why/report';
import type { WhyReport } from '../../why/report';
import { stepsOf } from '../../why/steps';
import type { Steps } from '../../why/steps';
import type { Args, Option } from '../args';
import { findInput, isScenario } from '../input';
import { EXIT, formatLines, reportError } from '../io';
import type { ExitStatus, Io } from '../io';
import { readScenarios } from '../read-scenarios';

export const SCENARIO_OPTIONS: readonly Option[] = [
  { name: 'step', value: 'N', summary: 'For a scenario: explain this step, with its note and the state of the nodes.' },
  { name: 'seed', value: 'N', summary: 'For a scenario: use this seed.' },
  { name: 'set', value: 'NAME=VALUE', repeatable: true, summary: 'For a scenario: set a parameter.' },
];

/** The text lists at most this many steps. */
const MAX_LISTED_STEPS = 500;

interface Explained extends SteppedRun {
  readonly scenario: Scenario;
}

export function namesScenario({ files }: Args): boolean {
  const input = files.length === 1 ? findInput(files[0]!) : undefined;
  return input !== undefined && 'path' in input && isScenario(input.path);
}

export async function explainScenario(args: Args, io: Io): Promise<ExitStatus> {
  const scenario = readScenarios(args, io)?.[0]?.scenario;
  if (scenario === undefined) return EXIT.wrongInput;
  const { trace, end } = runScenario({ ...scenario, expect: [] });
  const notes = scenario.notes.map((note) => pinNote(note, trace));
  const steps = stepsOf(
    trace,
    notes.map(({ event }) => event),
  );
  const requested = args.value('step');
  const step = requested === undefined ? undefined : /^\d+$/.test(requested) ? Number(requested) : 0;
  if (step !== undefined && (step < 1 || step > steps.count)) {
    const range = steps.count === 0 ? 'this run has no steps' : `the steps are 1 to ${steps.count}`;
    reportError(io, `--step cannot be "${requested}"; ${range}`);
    return EXIT.wrongInput;
  }
  const run = { scenario, trace, steps, notes };
  const { json, lines } = step === undefined ? explainRun(run) : explainStep(run, step);
  const stopped = end.reason === 'error' || end.reason === 'limit' ? end.text : undefined;
  if (args.has('json')) await io.out(`${JSON.stringify({ ...json(), stopped }, undefined, 2)}\n`);
  else await io.out(formatLines([...lines(), ...(stopped ? ['', `The run ended early: ${stopped}`] : [])]));
  return EXIT.ok;
}

interface Output {
  json(): object;
  lines(): string[];
}

function explainRun(run: Explained): Output {
  const { scenario, trace, steps } = run;
  const report = runToEnd(reportOf(scenario, trace, steps));
  const numbers = (count: number): number[] => Array.from({ length: count }, (_, k) => k + 1);
  const others = violationEvents(trace).filter((event) => event !== report.violation?.event);
  return {
    json: () => ({ steps: numbers(steps.count).map((step) => stepJson(steps, step)), ...reportJson(run, report) }),
    lines: () => [
      scenario.title,
      '',
      ...numbers(Math.min(steps.count, MAX_LISTED_STEPS)).map((step) => stepLine(run, step)),
      ...(steps.count > MAX_LISTED_STEPS ? [`… and ${steps.count - MAX_LISTED_STEPS} more; --json lists all.`] : []),
      ...(steps.count === 0 ? ['Nothing happens in this run.'] : []),
      '',
      ...whyLines(report, steps),
      ...commandLines(run, report),
      ...(others.length === 0 ? [] : ['', 'Other violations, which --step explains']),
      ...others.map(
        (event) => `- Step ${steps.stepOf(event)}, ${labelOf(trace, event)}: ${eventCaption(trace, event)}.`,
      ),
    ],
  };
}

function explainStep(run: Explained, step: number): Output {
  const { steps } = run;
  const report = runToEnd(stepReport(run, step));
  const { why, answer, notes, nodes } = report;
  return {
    json: () => ({
      steps: [stepJson(steps, step)],
      ...(why === undefined ? { causes: [], remedies: [] } : reportJson(run, why)),
      chain: answer.sentences.map(({ event, text }) => ({ step: steps.stepOf(event), event, text })),
      notes,
      nodes,
    }),
    lines: () => stepReportLines(run, report),
  };
}

function stepJson(steps: Steps, step: number): object {
  return { step, event: steps.eventOf(step), text: steps.captionOf(step) };
}

/** Lists the arguments that show each remedy, in place of the editor's links. */
function commandLines({ scenario: { world } }: Explained, report: WhyReport): string[] {
  const changes = report.violation === undefined ? report.safeguards : report.remedies.changes;
  const lines = changes.flatMap(({ action, params, scenario }) => {
    const flags = Object.entries(fileValues(world, params)).map(([name, value]) => `--set ${name}=${String(value)}`);
    const ways = [flags.join(' '), scenario && `faultline explain ${scenario.split('/').at(-1)}`].filter(Boolean);
    return ways.length === 0 ? [] : [`${action}: ${ways.join(', or ')}`];
  });
  return lines.length === 0 ? [] : ['', ...lines];
}

function reportJson({ scenario: { world }, steps }: Explained, report: WhyReport): object {
  const changeJson = ({ lead, text, params, violates, scenario }: DesignChange): object => {
    const values = fileValues(world, params);
    const [param, value] = Object.entries(values)[0] ?? [];
    return { param, value, params: values, violates, text: `${lead} ${text}`, scenario: scenario?.split('/').at(-1) };
  };
  if (report.violation === undefined)
    return { causes: [], remedies: [], safeguards: report.safeguards.map(changeJson) };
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
    remarks: [...causes.remarks, ...remedies.remarks],
  };
}
