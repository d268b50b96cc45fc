/** The picture on the printed card of a question. */
import { px } from '../../formats/svg/xml';
import type { Html, Question, Run } from '../deck';
import type { ResultCache } from '../results/result-cache';
import { questionPictures } from './question-picture';
import type { QuestionPicture } from './question-picture';

/** Two cards of this size fit one sheet. */
const PICTURE = { widthPx: 540, heightPx: 460 };
/** A card shows only the end of a longer run, which would be illegible on one sheet. */
const MAX_PICTURE_PX = 1200;

/** `run` must have no notes, because a card has no remarks for their letters. */
export function printedQuestionPictures(run: Run, cache: ResultCache): (question: Question) => Html {
  const pictureAt = questionPictures(run, PICTURE, 1);
  return ({ lastShown, isAfterResult, highlight }) => {
    const moment = { lastShown, isAfterResult, highlight };
    return cache.once([run, 'question', moment], () => pictureHtml(pictureAt(moment)));
  };
}

function pictureHtml({ widthPx, heightPx, headsPx, heads, body }: QuestionPicture): Html {
  const shownPx = Math.min(heightPx, MAX_PICTURE_PX);
  const [width, height] = [px(widthPx), px(shownPx)];
  const rows = `<svg y="${headsPx}" width="${width}" height="${height}" viewBox="0 ${px(heightPx - shownPx)} ${width} ${height}">${body}</svg>`;
  const viewBox = `0 0 ${px(Math.max(widthPx, PICTURE.widthPx))} ${px(headsPx + shownPx)}`;
  const omission = shownPx < heightPx ? '<p><small>The start of the run is not shown.</small></p>' : '';
  return `<svg class="p-picture" role="img" aria-label="Diagram of the question" viewBox="${viewBox}">${heads}${rows}</svg>${omission}`;
}
