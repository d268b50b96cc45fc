/** One step as text, for `faultline explain --step` and for assistants: its note, its causes and the nodes' state. */
import { withByline } from '../base/wording/byline';
import { isLinkNote } from '../base/wording/link-note';
import { locationRemark } from '../base/wording/note-location';
import { formatTime } from '../base/wording/time';
import type { PinnedNote } from '../rpc/messages';
import type { WhyAnswer } from '../rpc/why';
import type { Scenario } from '../scenario/scenario';
import { fieldLabel } from '../trace/labels/field-labels';
import { proseValue } from '../trace/labels/wording';
import { statesOf } from '../trace/state/state-index';
import { coversStep, scriptNoteOf } from '../trace/stops';
import { KIND } from '../trace/trace';
import type { PlainObject, Trace } from '../trace/trace';
import { violationAt } from './property';
import { answerLines, reportOf, whyLines } from './report';
import type { WhyReport } from './report';
import type { Steps } from './steps';
import { answerWhy } from './why';

export interface SteppedRun {
  /** Absent for a recording. */
  readonly scenario?: Scenario | undefined;
  readonly trace: Trace;
  readonly steps: Steps;
  readonly notes: readonly PinnedNote[];
}

interface StepReport {
  readonly step: number;
  /** The result of the experiments, if the step is a violation. */
  readonly why: WhyReport | undefined;
  readonly answer: WhyAnswer;
  readonly notes: readonly string[];
  readonly nodes: readonly {
    readonly id: string;
    readonly role: string;
    readonly status: string;
    readonly state: PlainObject;
  }[];
}

const EVENTS_PER_SLICE = 5_000;

export function* stepReport(run: SteppedRun, step: number): Generator<void, StepReport> {
  const { scenario, trace, steps } = run;
  const event = steps.eventOf(step);
  const isViolation = scenario !== undefined && trace.kind[event] === KIND.violation;
  const why = isViolation ? yield* reportOf(scenario, trace, steps, violationAt(scenario, trace, event)) : undefined;
  const answer = why?.violation === undefined ? answerWhy(trace, event, steps.isShown) : why.answer;
  const notes = notesOfStep(run, step).map(({ text }) => text!);
  const states = statesOf(trace);
  while (!states.update(EVENTS_PER_SLICE)) yield;
  const nodes = states.at(steps.endOf(step)).map(({ id, role, status, state }) => ({ id, role, status, state }));
  return { step, why, answer, notes, nodes };
}

function notesOfStep({ notes, steps }: SteppedRun, step: number): SteppedRun['notes'] {
  return notes
    .filter((note) => note.text !== undefined && !isLinkNote(note))
    .filter((note) => coversStep(scriptNoteOf(note, 'note', { first: 1, stepOf: steps.stepOf }), step));
}

function noteLines(note: PinnedNote): string[] {
  const lines = withByline(note.text!.trim(), note).split('\n');
  const remark = locationRemark(note);
  return remark === undefined ? lines : [...lines, `(${remark})`];
}

/** `see` is the chapter note of the step. */
export function stepReportLines(
  run: SteppedRun,
  { step, why, answer, nodes }: StepReport,
  see: string | undefined,
): string[] {
  return [
    stepLine(run, step).trimStart(),
    ...notesOfStep(run, step).flatMap((note) => ['', ...noteLines(note)]),
    ...(why === undefined ? answerLines(answer, run.steps) : ['', ...whyLines(why, run.steps)]),
    '',
    'State',
    ...nodes.map(({ id, role, status, state }) => {
      const fields = Object.entries(state).map(([field, value]) => `${fieldLabel(field)}: ${proseValue(value, field)}`);
      return `- ${id} (${role}${status === 'up' ? '' : `, ${status}`}) ${fields.join('; ')}`.trimEnd();
    }),
    ...(see === undefined ? [] : ['', `Chapter note: faultline notes ${see}`]),
  ];
}

export function stepLine({ steps }: Pick<SteppedRun, 'steps'>, step: number): string {
  const number = String(step).padStart(String(steps.count).length);
  return `${number}. ${formatTime(steps.timeOf(step))}: ${steps.captionOf(step)}`;
}
