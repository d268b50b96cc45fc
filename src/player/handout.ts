/** Renders a deck without steps, for printing and for file previews that run no scripts. */
import type { FigureBlock } from '../formats/svg/figures';
import { HEADS_PX } from '../formats/svg/steps';
import { px } from '../formats/svg/xml';
import { htmlText } from '../notes/html-text';
import type { Deck, Html, Page, Question, Run, TimelineSteps } from './deck';
import { paragraphHtml } from './html';
import { openRun } from './open-run';

const WIDTH_PX = 480;

export function* handoutOf({ title, pages }: Deck): Generator<void, Html> {
  let html = `<h1>${htmlText(title)}</h1>`;
  for (const page of pages) {
    html += pageHtml(page);
    yield;
  }
  return html;
}

function pageHtml({ title, html, omissions, run, timeline }: Page): Html {
  const body = timeline ? timelineHtml(timeline) + html : html + (run ? runHtml(run) : '');
  return `<section><h2>${htmlText(title)}</h2>${body}${omissions.map(paragraphHtml).join('')}</section>\n`;
}

function runHtml(run: Run): Html {
  const open = openRun(run, WIDTH_PX);
  const { widthPx, heightPx, steps } = open;
  const { under, over } = open.draw(steps.length - 1);
  const diagram = `${open.heads([])}<g transform="translate(0 ${HEADS_PX})">${under}${over}</g>`;
  const blockHtml = (name: string, block: FigureBlock | undefined): Html =>
    block === undefined || block.heightPx === 0 ? '' : svgHtml(name, WIDTH_PX, block.heightPx, block.draw(0));
  const notes = run.notes
    .toSorted((a, b) => a.event - b.event)
    .map((note) => {
      const step = open.stepOfNote(note);
      const place = note.event < 0 ? '' : [steps[step]!.time, open.captionOf(step)].filter(Boolean).join(': ');
      return `<div class="p-note">${place === '' ? '' : `<p><b>${htmlText(place)}</b></p>`}${note.html}</div>`;
    });
  return [
    blockHtml('Overview', open.panels(WIDTH_PX)),
    svgHtml('Space-time diagram', widthPx, heightPx + HEADS_PX, diagram),
    paragraphHtml(open.lanesRemark),
    blockHtml('State at the end', open.figures(steps.length - 1, WIDTH_PX, false)),
    ...notes,
    ...run.questions.map(questionHtml),
  ].join('');
}

function questionHtml({ ask, choices }: Question): Html {
  const items = choices.map(({ html, right, reason }) => `<li>${right ? `<b>✓ ${html}</b>${reason}` : html}</li>`);
  return `<blockquote>${ask}<ol>${items.join('')}</ol></blockquote>`;
}

function timelineHtml({ heads, headsPx, widthPx, heightPx, steps }: TimelineSteps): Html {
  const bars = `<svg x="${headsPx}" width="${px(widthPx)}" height="${px(heightPx)}">${steps[0]!.svg}</svg>`;
  const picture = svgHtml('Timeline', headsPx + widthPx, heightPx, `<g class="timeline">${heads}${bars}</g>`);
  return paragraphHtml(steps[0]!.caption) + picture;
}

function svgHtml(name: string, widthPx: number, heightPx: number, content: Html): Html {
  return `<svg class="p-picture" role="img" aria-label="${name}" viewBox="0 0 ${px(widthPx)} ${px(heightPx)}">${content}</svg>`;
}
