/** Reads an embedded run, and lays it out for a screen. */
import { countText } from '../../base/wording/count';
import { runToEnd } from '../../base/job';
import { shownSentence } from '../../diagram/content/result/sentence';
import { createJsonlReader } from '../../formats/jsonl/read';
import { layOutFigures } from '../../formats/svg/figures';
import type { FigureBlock } from '../../formats/svg/figures';
import { layOutPanelsBlock } from '../../formats/svg/panels';
import { layOutSteps } from '../../formats/svg/steps';
import type { SteppedPicture, StepsLayout } from '../../formats/svg/steps';
import { captionSourceOf, stepCaption } from '../../trace/labels/caption';
import type { Lesson } from '../../trace/lesson';
import { kindOfFlags } from '../../trace/sentence';
import { setOriginFacts } from '../../trace/trace';
import type { Trace } from '../../trace/trace';
import type { Note, Question, Run } from '../deck';
import { withAuthoredSteps } from './authored-steps';
import { lettersOfNotes } from '../../formats/svg/letters';

/** Steps are zero-based. */
export interface OpenRun extends SteppedPicture {
  readonly run: Run;
  readonly trace: Trace;
  /** Says which nodes have no lane, or is ''. */
  readonly lanesRemark: string;
  /** The step of the run's verdict or of its first violation. */
  readonly point: number | undefined;
  captionOf(step: number): string;
  /** If the caption would repeat the result bar, this one states the violation. */
  captionBesideResult(step: number): string;
  stepOfQuestion(question: Question): number;
  figures(step: number, widthPx: number, stepping?: Stepping): FigureBlock;
  panels(widthPx: number): FigureBlock | undefined;
}

/** The max number of steps that decide the shape of the figures. */
const MAX_SHAPING_STEPS = 12;

/** The state of a reader who steps through the figures. A still picture has none. */
interface Stepping {
  /** Before a prediction, figures omit what only an observer knows, and the results of other seeds. */
  readonly hidesOutcome: boolean;
  readonly lastShown?: number | undefined;
}

/** A run has several layouts, and is parsed once. */
const traces = new WeakMap<Run, Trace>();

export function openRun(run: Run, widthPx: number, layout: StepsLayout = {}): OpenRun {
  const trace = parsedTraceOf(run);
  const { authored } = run;
  const rows = layOutSteps(trace, { ...partOf(run), letters: lettersOfNotes(run.notes), ...layout }, widthPx);
  const picture = authored === undefined ? rows : withAuthoredSteps(rows, authored);
  const { scene, steps, stepOf, omittedLanes } = picture;
  const source = captionSourceOf(
    trace,
    run.notes.map(({ event }) => event),
  );
  const spreads = new Map(run.spreads);
  const stride = Math.ceil(steps.length / MAX_SHAPING_STEPS);
  const otherSteps = steps.filter((_, k) => (steps.length - 1 - k) % stride === 0).map(({ last }) => last);
  const sentence = shownSentence(scene);
  const hasSentence =
    sentence !== undefined && sentence.event >= run.events[0]! && sentence.event <= steps.at(-1)!.last;
  const captionOf = (step: number): string => {
    if (authored !== undefined) return authored.steps[step]!.caption;
    const { events } = steps[step]!;
    return run.folds.find(({ event }) => event === events[0])?.caption ?? stepCaption(source, events);
  };
  return {
    ...picture,
    point: hasSentence ? stepOf(sentence.event) : undefined,
    run,
    trace,
    lanesRemark: omittedLanes === 0 ? '' : `Not drawn: ${countText(omittedLanes, 'other node')}.`,
    captionOf,
    captionBesideResult(step) {
      const caption = captionOf(step);
      if (caption !== sentence?.text) return caption;
      return stepCaption({ ...source, sentence: () => undefined }, steps[step]!.events);
    },
    stepOfQuestion: ({ lastShown }) => stepOf(lastShown),
    figures: (step, pagePx, stepping) =>
      runToEnd(
        layOutFigures(
          trace,
          scene,
          {
            ...(stepping && { otherSteps }),
            ...(stepping?.hidesOutcome ? { viewer: { isObserver: false } } : { spreads }),
          },
          Math.min(steps[step]!.last, stepping?.lastShown ?? Infinity),
          pagePx,
          steps[step]!.time,
        ),
      ),
    panels: (pagePx) => run.panels && layOutPanelsBlock(scene, run.panels, pagePx),
  };
}

export function partOf({
  events,
  folds,
  everything,
  hiddenLanes = [],
}: Run): Pick<Run, 'events' | 'folds'> & StepsLayout {
  return { events, folds, hiddenLanes, laneOwners: everything === true ? [] : undefined };
}

/** The copy shares the parsed trace. */
export function withNotes(run: Run, notes: readonly Note[]): Run {
  const copy = { ...run, notes };
  traces.set(copy, parsedTraceOf(run));
  return copy;
}

function parsedTraceOf(run: Run): Trace {
  if (!traces.has(run)) traces.set(run, traceOf(run));
  return traces.get(run)!;
}

function traceOf({ jsonl, authored, decisive, recoveries, panels, order }: Run): Trace {
  const reader = createJsonlReader();
  reader.feed(jsonl);
  reader.finish();
  while (!reader.step());
  const lesson: Lesson = {
    sentence: () => decisive && { ...decisive, text: decisive.verdict, kind: kindOfFlags(decisive) },
    recoveries: () => recoveries,
    panels: () => panels,
    order: () => order,
  };
  if (authored !== undefined) setOriginFacts(reader.trace, { kind: 'story', labels: new Map(authored.labels) });
  return { ...reader.trace, lesson };
}
