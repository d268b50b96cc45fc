/** Quotes a passage of study notes as the first note of a diagram. */
import { memoize } from '../../base/structures/memoize';
import type { Gallery } from '../../notes/course/gallery';
import { namesakeOf } from '../../notes/course/namesake';
import { htmlText } from '../../notes/markdown/html-text';
import { quotationOf } from '../../notes/matching/quotation';
import { createStudyReader } from '../../notes/matching/study-passages';
import type { StudyPassage } from '../../notes/matching/study-passages';
import { parseBlock } from '../../notes/user/block';
import { PUZZLES } from '../../puzzles/catalogue';
import type { Html } from '../deck';
import type { Environment } from '../../workspace/environment';
import { blocksHtml } from '../html/blocks-html';
import { paragraphHtml } from '../html/html';
import type { MarkdownSource } from '../markdown/markdown-source';
import type { RunReference } from '../markdown/outline';
import type { Slide } from '../markdown/paginate';

/** Returns the passage of a slide's diagram, or '' if there is none or the slide shows it anyway. */
export type SlideQuoter = (slide: Slide) => Html;

/** The side area of a projector has room for this much text above the summary. */
const MAX_NOTE_CHARS = 400;

export const studyReaderOf = memoize((gallery: Gallery) => createStudyReader(gallery, PUZZLES));

export function passageNote(passage: StudyPassage): Html {
  const { heading, term = '', blocks } = quotationOf(passage, MAX_NOTE_CHARS);
  const source = `<p class="p-byline"><b>From the notes</b>${heading === '' ? '' : ` · ${htmlText(heading)}`}</p>`;
  return `<div class="p-card p-passage">${source}${paragraphHtml(term)}${blocksHtml(blocks)}</div>`;
}

/** Only study notes are quoted. In any other document, the author has laid out the slides. */
export async function createSlideQuoter(
  { gallery, edition, studyPathOf }: Environment,
  file: string,
  { markdown, linesOf }: Pick<MarkdownSource, 'markdown' | 'linesOf'>,
): Promise<SlideQuoter> {
  const path = await studyPathOf?.(file, markdown);
  if (path === undefined) return () => '';
  const notes = studyReaderOf(gallery)(markdown, path, edition);
  return ({ run, leaves }) => {
    if (run?.source === undefined) return '';
    const lines = linesOf(run.source);
    const figure = notes.figures.find(({ end }) => end === lines?.end);
    const passage = figure && notes.illustratedBy(figure, namesakeOf(gallery, runPathOf(run) ?? ''));
    if (passage === undefined) return '';
    const isOnSlide = leaves.some(({ block }) => linesOf(block)?.end === figure?.illustrated.end);
    const addsText = passage.block.isHeading ? passage.below.length > 0 : !isOnSlide;
    return addsText ? passageNote(passage) : '';
  };
}

export function runPathOf(reference: RunReference): string | undefined {
  if (reference.kind === 'link') return reference.path;
  if (reference.kind === 'picture') return reference.scenario;
  const scenario = reference.kind === 'block' ? parseBlock(reference.text).block?.scenario : undefined;
  return scenario !== undefined && 'path' in scenario ? scenario.path : undefined;
}
