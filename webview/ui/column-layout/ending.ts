/**
 * Places the figure of an ending. If space is short, the rule first gets a smaller font. Then the figure covers the
 * links, and during a what-if also the advice. If it still does not fit, it follows the text, and is cut between rows.
 */
import { rowEndsPx } from './figure-rows';
import { fitPassage } from './passage';

export interface EndingState {
  /** Identifies the ending and the size of the column. */
  readonly key: string;
  readonly isWhatIf: boolean;
  /** True after a change at the ending, whose controls must stay under the pointer. */
  readonly holdsControls: boolean;
}

interface EndingPlace {
  /** The figure's top in a column that is not scrolled. */
  readonly top: number;
  /** The figure's top in the scrolled content. It is below `top` if the figure covers text. */
  readonly flowTop: number;
  readonly boxPx: number;
  readonly coversText: boolean;
  /** A what-if keeps this height of the content, so that it does not move a scrolled column. */
  readonly scrollPx: number;
}

/** With less room, only the title of a figure would be visible, so the figure follows by scrolling. */
export const MIN_FIGURE_PX = 64;
const EXPANDED = '[aria-expanded=true], details[open], fl-study-passages:is([unfolded], [shows-others])';
const READERS_TEXTS = '[role=note], fl-note-card, .variants';

export function createEndingLayout(column: HTMLElement): (state: EndingState) => EndingPlace {
  const part = (selector: string): HTMLElement => column.querySelector(selector)!;
  const bottomOf = (selector: string): number => part(selector).offsetTop + part(selector).offsetHeight;
  const shows = (selector: string): boolean =>
    [...part('.column-sheet').querySelectorAll<HTMLElement>(selector)].some(({ offsetHeight }) => offsetHeight > 0);
  let original: (EndingPlace & { readonly key: string }) | undefined;

  return ({ key, isWhatIf, holdsControls }) => {
    const heightPx = column.clientHeight;
    const figurePx = part('.figure-content').offsetHeight;
    const isExpanded = shows(EXPANDED);
    const hasPassage = shows('fl-study-passages');
    if (hasPassage) fitPassage(column, 0);
    if (!holdsControls && !isExpanded) fitRule(heightPx - figurePx);
    if (hasPassage) fitPassage(column, figurePx === 0 ? Infinity : heightPx - figurePx - bottomOf('.column-rest'));
    const held = isWhatIf && original?.key === key ? original : undefined;
    const textPx = bottomOf('.column-rest');
    const rowEnds = rowEndsPx(part('.figure-content'));
    // The figure's box has the height of its highest step, so its last row can end earlier.
    const maxTop = heightPx - (rowEnds.at(-1) ?? figurePx);
    const mayCover = figurePx > 0 && !isExpanded && !shows(READERS_TEXTS);
    const coveringTop = mayCover ? coveringTops(isWhatIf).findLast((each) => each <= maxTop) : undefined;
    const footTop = Math.max(textPx, Math.min(maxTop, held?.top ?? heightPx - figurePx));
    const top = textPx <= maxTop ? footTop : (coveringTop ?? topBetweenRows(rowEnds, textPx, heightPx));
    const flowTop = Math.max(top, textPx, held?.flowTop ?? 0);
    const boxPx = figurePx === 0 ? 0 : heightPx - Math.min(top, maxTop);
    const place = { top, flowTop, boxPx, coversText: top < textPx, scrollPx: held?.scrollPx ?? flowTop + boxPx };
    // An expanded section would leave a gap when it is collapsed.
    if (!isWhatIf && !isExpanded) original = { ...place, key };
    return place;
  };

  function fitRule(roomPx: number): void {
    column.classList.remove('full-ending');
    const neededPx = shows(READERS_TEXTS) ? part('.column-rest').offsetTop : bottomOf('.column-rest');
    column.classList.toggle('full-ending', neededPx > roomPx);
  }

  /** Returns the tops at which the figure and the actions cut no paragraph. A what-if does not change the advice. */
  function coveringTops(isWhatIf: boolean): number[] {
    const advice = isWhatIf ? ['.experiments', '.practice > p'] : [];
    const actionsPx = part('.column-actions').offsetHeight;
    return [...advice, '.practice', '.column-note'].filter(shows).map((selector) => bottomOf(selector) + actionsPx);
  }
}

/** Returns the first top after the text at which the column's edge is between two rows of the figure, or above it. */
function topBetweenRows(rowEnds: readonly number[], textPx: number, heightPx: number): number {
  const visiblePx = rowEnds.findLast((end) => end >= MIN_FIGURE_PX && textPx + end <= heightPx) ?? 0;
  return Math.max(textPx, heightPx - visiblePx);
}
