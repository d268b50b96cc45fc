/**
 * The picture of a question, for the screen and for paper. It ends at the question, and has no sign of the result. An
 * answer does not change it, because many questions suppose another run.
 */
import { fitPanels } from '../../diagram/panels/panels';
import { FIGURE_RULER } from '../../formats/svg/figures';
import { HEADS_PX } from '../../formats/svg/lane-headers';
import { drawPanels } from '../../formats/svg/panels';
import type { StepHighlight } from '../../trace/highlight';
import type { Html, Question, Run } from '../deck';
import { fitRun, zoomedToFit } from '../run/fit-run';
import type { ScaledRun, Size } from '../run/fit-run';
import { openRun } from '../run/open-run';
import type { OpenRun } from '../run/open-run';

/** The sizes are in the units of the SVG. `heightPx` excludes the heads. */
export interface QuestionPicture extends Size {
  readonly scale: number;
  /** 0 for a main picture. */
  readonly headsPx: number;
  readonly heads: Html;
  readonly body: Html;
  /** The text alternative. */
  readonly description: string;
}

/** The end of the picture, and its marks. */
type Moment = Pick<Question, 'lastShown' | 'isAfterResult' | 'highlight'>;

/** The space below the last event, for the messages in flight and their labels. */
const FUTURE_PX = 64;
/** A main picture scrolls before its text becomes smaller than a label in VS Code. */
const MIN_PANEL_SCALE = 1;

export function questionPicture(run: Run, moment: Moment, size: Size, maxScale: number): QuestionPicture {
  return questionPictures(run, size, maxScale)(moment);
}

/** The pictures share one layout, which the first of them computes. */
export function questionPictures(run: Run, size: Size, maxScale: number): (moment: Moment) => QuestionPicture {
  if (run.panels?.isMain === true) {
    let open: OpenRun | undefined;
    return (moment) => mainPicture((open ??= openRun(run, size.widthPx)), moment, size, maxScale);
  }
  let fitted: ScaledRun | undefined;
  return (moment) => spaceTimePicture((fitted ??= fitRun(run, size, maxScale)), moment, size);
}

/** The moment of a rule card: the whole story, with the cause of its result highlighted. */
export function endingMoment({ events, decisive }: Run): Moment {
  return { lastShown: events.at(-1)!, isAfterResult: true, highlight: decisive?.highlight };
}

/** As in its lesson, a question about the result shows its whole step. A delivery would otherwise lack its effect. */
export function lastEventOf({ steps, stepOf }: OpenRun, moment: Moment): number {
  return moment.isAfterResult ? steps[stepOf(moment.lastShown)]!.last : moment.lastShown;
}

export function highlightOf({ highlight, lastShown }: Moment): StepHighlight {
  return { events: [], ...highlight, current: lastShown };
}

function spaceTimePicture(open: ScaledRun, moment: Moment, size: Size): QuestionPicture {
  const { run } = open;
  const last = lastEventOf(open, moment);
  const heightPx = Math.min(open.heightPx, open.steps[open.stepOf(moment.lastShown)]!.futureY + FUTURE_PX);
  const pastSteps = open.steps.filter(({ events }) => events.every((event) => event <= last && event < resultOf(run)));
  return {
    widthPx: open.widthPx,
    heightPx,
    scale: zoomedToFit({ ...open, heightPx }, size).scale,
    headsPx: HEADS_PX,
    heads: open.heads(last),
    body: open.drawUntil(last, highlightOf(moment), false),
    get description() {
      return pastSteps.map((step) => open.captionOf(open.steps.indexOf(step))).join(' ');
    },
  };
}

/** The caption of this event can state the verdict. */
function resultOf({ decisive }: Run): number {
  return decisive?.event ?? Infinity;
}

function mainPicture(open: OpenRun, moment: Moment, size: Size, maxScale: number): QuestionPicture {
  const { run, scene, trace } = open;
  const layout = fitPanels({ scene, ruler: FIGURE_RULER }, run.panels!, size, maxScale, MIN_PANEL_SCALE);
  const now = { last: lastEventOf(open, moment), us: trace.t[moment.lastShown]! };
  const shown = layout.panels.filter((panel) => panel.until?.(now) !== undefined);
  return {
    widthPx: layout.widthPx,
    heightPx: Math.max(0, ...shown.map(({ y, height }) => y + height + 1)),
    scale: layout.scale,
    headsPx: 0,
    heads: '',
    body: `<g class="page-figure">${drawPanels(scene, layout, { now, highlight: highlightOf(moment), showsResult: false })}</g>`,
    description: shown.map((panel) => panel.until!(now)!.description).join(' '),
  };
}
