/**
 * Places the chapter note and the figure of a column, once for each run and size. The note starts below the highest
 * text after the introduction, and has the sentences that fit. The figure is at the foot, or lower if it would hide
 * the first lines of the note. It follows an introduction or an ending that needs its place.
 */
import { createExcerptFit } from './excerpt';
import { highestPx } from './probe';

/** The texts of the stops that have a chapter note. */
export interface ColumnTexts {
  readonly introductions: readonly unknown[];
  readonly steps: readonly unknown[];
}

export interface ColumnContent {
  /** Identifies the stop. A new one scrolls to the top. An ending has the same key in each what-if. */
  readonly key: string;
  /** The values on which `texts` depends. */
  readonly inputs: readonly unknown[];
  texts(): ColumnTexts;
  readonly isIntroduction: boolean;
  /** True while the controls have changed the run, so that they must not move. */
  readonly isWhatIf: boolean;
  /** Whether the steps quote the reader's study notes, also if this stop does not. */
  readonly hasPassage?: boolean;
}

/** The figure's place at the ending of the original run. */
interface EndingPlace {
  /** Identifies the ending and the size of the column. */
  readonly key: string;
  readonly top: number;
  /** True from the first what-if, whose ending and figure can have other heights. */
  isHeld: boolean;
}

/** The heading and the first lines of a chapter note: in lines, and as a share of the column. */
const MIN_NOTE = { lines: 6.5, share: 0.31 };
/** The height of a folded passage with its source. */
const PASSAGE_LINES = 5.5;
/** With less room, only the title of a figure would be visible, so the figure follows by scrolling. */
const MIN_FIGURE_PX = 64;
const FIGURE_PADDING_PX = 8;
/** One very long text moves the note at its own stop, instead of hiding it at all others. */
const MAX_TEXT_SHARE = 0.6;
/** If the introduction needs a larger share of the window, its font is smaller, which leaves room for the figure. */
const LONG_TEXT_SHARE = 0.32;

const layouts = new WeakMap<HTMLElement, (content: ColumnContent) => void>();

/** Call after each render of `columnParts`. */
export function layOutColumn(column: HTMLElement, content: ColumnContent): void {
  if (!layouts.has(column)) layouts.set(column, createLayout(column));
  layouts.get(column)!(content);
}

function createLayout(column: HTMLElement): (content: ColumnContent) => void {
  const part = (selector: string): HTMLElement => column.querySelector(selector)!;
  const setLength = (name: string, px: number): void => column.style.setProperty(name, `${px}px`);
  const fitExcerpt = createExcerptFit(part('.column-note'));
  let content: ColumnContent | undefined;
  let measured: { readonly size: string; readonly textPx: number } | undefined;
  let endingPlace: EndingPlace | undefined;
  let isEnding = false;
  /** True after a change at the ending, whose controls must stay under the pointer. */
  let isOrderHeld = false;
  let hadFeedback = false;
  let isScrolled = false;
  // An observer forces no layout at a step, and includes the components that render later.
  const observer = new ResizeObserver(place);
  for (const element of [column, ...column.children, part('.column-text'), part('.column-note')])
    observer.observe(element);
  column.addEventListener('scroll', () => (isScrolled = column.scrollTop > 0));

  return (next) => {
    const previous = content;
    content = next;
    const wasEnding = isEnding;
    isEnding = column.dataset['screen'] === 'ending';
    const hasNewInputs = next.inputs.some((input, k) => input !== previous?.inputs[k]);
    if (hasNewInputs) measured = undefined;
    const hasChanged = hasNewInputs || next.isWhatIf !== previous?.isWhatIf;
    isOrderHeld = next.isWhatIf && wasEnding && isEnding && (isOrderHeld || hasChanged);
    if (hasChanged || isEnding !== wasEnding) place();
    // Another chapter note can have the same size. A new observation always calls `place`.
    observer.unobserve(column);
    observer.observe(column);
    const hasMoved = next.key !== previous?.key;
    if (hasMoved && (isScrolled || hadFeedback)) column.scrollTop = 0;
    const hasFeedback = column.querySelector('.feedback') !== null;
    if (hasFeedback && (hasMoved || !hadFeedback)) revealFeedback();
    hadFeedback = hasFeedback;
  };

  function place(): void {
    const { offsetWidth: widthPx, clientHeight: heightPx } = column;
    if (widthPx === 0) return;
    setLength('--column-width', widthPx);
    const size = `${widthPx} ${window.innerHeight}`;
    const figurePx = part('.column-figure').offsetHeight;
    const endingKey = isEnding && figurePx > 0 ? `${content!.key} ${size}` : undefined;
    const heldTop = holdEndingPlace(endingKey);
    const figureTop = heldTop ?? findFigureTop(size, heightPx, figurePx);
    setLength('--figure-top', figureTop);
    setLength('--figure-bottom', heightPx - figureTop - figurePx);
    // A rounded height would move a held figure.
    const sheetPx = parseFloat(getComputedStyle(part('.column-sheet')).height);
    const overlaps = figurePx > 0 && sheetPx - figureTop > FIGURE_PADDING_PX;
    column.classList.toggle('overlaps', overlaps);
    if (!isOrderHeld) orderEnding(heightPx);
    if (heldTop !== undefined) return;
    setLength('--ending-height', isEnding && overlaps ? sheetPx + figurePx : 0);
    if (endingKey !== undefined) recordEndingPlace(endingKey, overlaps ? sheetPx : figureTop);
  }

  /** Each change of a control gives a new run, so an ending measures the texts of the steps only to place a figure. */
  function findFigureTop(size: string, heightPx: number, figurePx: number): number {
    if (isEnding && figurePx === 0) return heightPx;
    if (measured?.size !== size) measured = { size, textPx: fitTexts(column, content!.texts()) };
    const textPx = Math.min(measured.textPx, MAX_TEXT_SHARE * heightPx);
    const linePx = parseFloat(getComputedStyle(column).lineHeight);
    const notePx = Math.max(MIN_NOTE.lines * linePx, MIN_NOTE.share * heightPx);
    const passagePx = content!.hasPassage === true ? PASSAGE_LINES * linePx : 0;
    const roomPx = Math.min(figurePx, heightPx - textPx - passagePx - notePx);
    const hasRoom = roomPx >= Math.min(figurePx, MIN_FIGURE_PX);
    // An ending has no chapter note, so it can have room for a figure that the steps leave out of view.
    const fallbackPx = isEnding ? Math.min(figurePx, heightPx) : 0;
    setLength('--text-height', Math.round(textPx));
    return fitNoteAbove(Math.round(heightPx - (hasRoom ? roomPx : fallbackPx)));
  }

  /** Shortens the chapter note, and returns the figure's top. Only an introduction moves the figure down. */
  function fitNoteAbove(figureTop: number): number {
    if (column.dataset['screen'] !== 'step') return figureTop;
    const note = part('.column-note');
    fitExcerpt(figureTop - note.offsetTop);
    return content!.isIntroduction ? Math.max(figureTop, note.offsetTop + note.offsetHeight) : figureTop;
  }

  /** Returns the figure's top if a control has been used at this ending. */
  function holdEndingPlace(key: string | undefined): number | undefined {
    if (endingPlace === undefined || endingPlace.key !== key) return undefined;
    endingPlace.isHeld ||= content!.isWhatIf;
    return endingPlace.isHeld ? endingPlace.top : undefined;
  }

  /** An expanded section does not count, because it would leave a gap when it is collapsed. */
  function recordEndingPlace(key: string, top: number): void {
    const isExpanded = part('.column-sheet').querySelector('[aria-expanded=true], details[open]') !== null;
    if (!isExpanded) endingPlace = { key, top, isHeld: false };
  }

  /** Puts the controls before the advice if they would be out of view. An expanded chapter note does not count. */
  function orderEnding(heightPx: number): void {
    if (column.querySelector('.column-note [aria-expanded=true]') !== null) return;
    const control = [...column.querySelectorAll<HTMLElement>('.value-control, .task-buttons')].at(-1);
    const abovePx = part('.column-text').offsetHeight + part('.column-note').offsetHeight;
    const isCut = control !== undefined && abovePx + control.offsetTop + control.offsetHeight > heightPx;
    column.classList.toggle('controls-first', isCut);
  }

  function revealFeedback(): void {
    const { offsetTop, offsetHeight } = part('.feedback');
    const neededPx = Math.min(offsetTop, offsetTop + offsetHeight - column.clientHeight);
    if (neededPx > column.scrollTop) column.scrollTop = neededPx;
  }
}

/** Selects the size of the introduction, and returns the height of the highest other text. */
function fitTexts(column: HTMLElement, { introductions, steps }: ColumnTexts): number {
  column.classList.remove('long-text');
  column.classList.toggle('long-text', highestPx(column, introductions) > LONG_TEXT_SHARE * window.innerHeight);
  return highestPx(column, steps);
}
