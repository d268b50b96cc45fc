/** The legend of a chapter: how to read a diagram, and the signs that the chapter's diagrams use. */
import { signsIn } from '../../diagram/legend-glyphs';
import type { LegendSign } from '../../diagram/legend-glyphs';
import { htmlText } from '../../notes/markdown/html-text';
import type { Html } from '../deck';
import { paragraphHtml } from './html';

const LANES = 'Each vertical line is the lifeline of one node, such as a client or a server. Time runs downward.';

const BAR = { className: 'operation client-0', d: 'M-4 -14h8v28h-8z', x: 0, y: 0 };
const POINT = { className: 'operation-place', d: 'M0 -7a7 7 0 0 1 0 14a7 7 0 0 1 0 -14z', x: 0, y: 0 };

/** A reader of a link has no manual, so these texts are longer than those of the editor's legend. */
const TEXTS: { readonly [sign: string]: readonly [name: string, description: string] } = {
  event: ['Event', 'A node does something without a message.'],
  message: ['Message', 'It has the colour of the client that caused it. A minor message is pale.'],
  'lost message': ['Lost message', 'The word at the cross gives the reason.'],
  state: ['Stored value', 'It has the colour of its writer.'],
  entry: ['Entry', 'It is hollow until it is safe, and red if it is lost.'],
  'role or lease': ['Role or lease', 'It lasts as long as its block.'],
  waiting: ['Waiting', 'The node is paused, blocked, or waits for a timeout.'],
  down: ['Crash', 'The node is down until the dashed block ends.'],
  partition: ['Network partition', 'It blocks the messages that would cross it.'],
  votes: ['Votes or responses', 'Each is granted, missing or refused.'],
  'clock or check': ['Clock or check', 'It shows a clock reading or a comparison.'],
  result: ['Result', 'The result is circled. Its label has ✕ for a failure, and ✓ for a remedy.'],
  'in flight': ['Message in flight', 'It has been sent, but not yet delivered.'],
  highlight: ['Highlight', 'It marks what the text of the step is about.'],
  point: ['Linearization point', 'An operation takes effect here. The points are numbered in order.'],
};

/** `pictures` is the markup of all diagrams. */
export function legendHtml(pictures: Html): Html {
  const drawn = [...new Set(pictures.match(/(?<=<g class=")[^"]+/g))];
  // The pictures are stills, which may lack the signs of a step.
  const ofSteps = drawn.some((name) => name.startsWith('message')) ? ['envelope', 'highlight spot'] : [];
  const signs = signsIn([...drawn, ...ofSteps]).map(({ name, shapes }) => itemHtml(name, shapes));
  const number = '<text class="operation-number" y="3.5" text-anchor="middle">1</text>';
  const points = drawn.includes(POINT.className) ? [itemHtml('point', [BAR, POINT], number)] : [];
  return `${paragraphHtml(LANES)}<ul class="p-signs">${[...signs, ...points].join('')}</ul>`;
}

function itemHtml(sign: string, shapes: LegendSign['shapes'], text = ''): Html {
  const [name, description] = TEXTS[sign]!;
  const paths = shapes.map(
    ({ className, d, x, y }) => `<path class="${className}" d="${d}" transform="translate(${x} ${y})"/>`,
  );
  const sample = `<svg class="p-picture" viewBox="-30 -14 60 28" fill="none" aria-hidden="true">${paths.join('')}${text}</svg>`;
  return `<li>${sample}<span><b>${htmlText(name)}.</b> ${htmlText(description)}</span></li>`;
}
