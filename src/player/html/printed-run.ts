/**
 * The pictures of one run for paper. Each is drawn only if the handout has it and the cache lacks it, and the run is
 * laid out at most once. The drawing code gets a run without the texts around its pictures, because that run is the key.
 */
import type { DiagramView } from '../../base/diagram-view';
import { memoize } from '../../base/structures/memoize';
import { lookOfSentence, shownSentence } from '../../diagram/content/result/sentence';
import type { FigureBlock } from '../../formats/svg/figures';
import { footBlock } from '../../formats/svg/foot';
import { HEADS_PX } from '../../formats/svg/lane-headers';
import type { SvgNote } from '../../formats/svg/options';
import { htmlText } from '../../notes/markdown/html-text';
import { causeHighlight } from '../../trace/highlight';
import { titleOf } from '../../trace/trace';
import type { Html, Note, Question, Run } from '../deck';
import type { ResultCache } from '../results/result-cache';
import { stepOfClosingState } from '../run/closing-state';
import { openRun, withNotes } from '../run/open-run';
import type { OpenRun } from '../run/open-run';
import { svgHtml } from './html';
import { printedQuestionPictures } from './printed-question';
import { sequenceHtml } from './printed-sequence';
import { systemHtml } from './printed-system';

const WIDTH_PX = 480;
const SIDE_PX = 320;

/** What the text beside the pictures needs from their layout. */
interface LayoutFacts {
  readonly title: string;
  readonly heightPx: number;
  readonly lanesRemark: string;
  /** Absent if the drawn steps have no result. */
  readonly verdict: Html | undefined;
}

/** A picture that the run lacks is ''. */
export interface PrintedRun {
  readonly run: Run;
  readonly view: DiagramView | undefined;
  /** The notes whose numbers are in the diagram, which may have no time axis. */
  readonly numbered: readonly Note[];
  facts(): LayoutFacts;
  /** Returns the time of an event's step, or else its caption. */
  timeOf(event: number): string;
  messages(name: string): Html;
  panels(name: string): Html;
  closingState(): Html;
  system(): Html;
  readonly questionPicture: (question: Question) => Html;
}

export function printedRun(
  run: Run,
  view: DiagramView | undefined,
  listed: readonly Note[],
  cache: ResultCache,
): PrintedRun {
  const drawnEvents = new Set(run.events);
  const numbered = listed.filter(({ event, letter }) => drawnEvents.has(event) && letter === undefined);
  const badges = numbered.map(({ event }): SvgNote => ({ event, text: '' }));
  const notes = run.notes.flatMap(({ event, letter }) => (event < 0 ? [] : { event, letter, html: '' }));
  const bare: Run = { ...run, notes: [], questions: [], sections: undefined, why: '', whatIf: undefined };
  const layOut = memoize<void, OpenRun>(() => openRun(withNotes(bare, notes), WIDTH_PX, { notes: badges }));
  const once = <T>(inputs: readonly unknown[], draw: (open: OpenRun) => T): T =>
    cache.once([bare, notes, badges, ...inputs], () => draw(layOut()));
  const asked = run.questions.map(({ lastShown }) => ({ lastShown }));
  return {
    run,
    view,
    numbered,
    facts: () => once(['facts'], layoutFactsOf),
    timeOf: (event) =>
      once(['time', event], ({ steps, stepOf, captionOf }) => steps[stepOf(event)]!.time || captionOf(stepOf(event))),
    messages: (name) =>
      view === 'sequence'
        ? once(['sequence', name], (open) => sequenceHtml(name, open, WIDTH_PX, badges))
        : once(['space-time', name], (open) => spaceTimeHtml(name, open)),
    panels: (name) => once(['panels', name], (open) => blockHtml(name, open.panels(WIDTH_PX), WIDTH_PX)),
    closingState: () =>
      once(['state'], (open) =>
        blockHtml('State at the end', open.figures(stepOfClosingState(open), SIDE_PX), SIDE_PX),
      ),
    system: () => once(['system', asked], (open) => systemHtml(open, asked)),
    questionPicture: printedQuestionPictures(bare, cache),
  };
}

function layoutFactsOf({ trace, heightPx, lanesRemark, point, scene }: OpenRun): LayoutFacts {
  const sentence = point === undefined ? undefined : shownSentence(scene);
  const verdict =
    sentence && `<p class="p-sheet-verdict ${lookOfSentence(sentence)}" dir="auto">${htmlText(sentence.text)}</p>`;
  return { title: titleOf(trace), heightPx, lanesRemark, verdict };
}

function spaceTimeHtml(name: string, open: OpenRun): Html {
  const cause = open.point === undefined ? undefined : causeHighlight(shownSentence(open.scene)!);
  const content = open.draw(open.steps.length - 1, cause);
  const diagram = `${open.heads()}<g transform="translate(0 ${HEADS_PX})">${content}</g>`;
  const [foot, footY] = [footBlock(open.layOutFoot(open.widthPx), Infinity), open.heightPx + HEADS_PX];
  return svgHtml(name, open.widthPx, footY + foot.heightPx, diagram + foot.draw(footY));
}

function blockHtml(name: string, block: FigureBlock | undefined, widthPx: number): Html {
  return block === undefined || block.heightPx === 0 ? '' : svgHtml(name, widthPx, block.heightPx, block.draw(0));
}
