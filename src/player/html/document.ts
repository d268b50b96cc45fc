/** Writes a deck and its player as one HTML file. The policy allows only the embedded code, and no network. */
import { strToU8 } from 'fflate';
import { DARK, LIGHT, RULES } from '../../diagram/style';
import { htmlText } from '../../notes/markdown/html-text';
import type { Deck } from '../deck';
import type { Environment } from '../../workspace/environment';
import { NO_CACHE } from '../results/result-cache';
import type { ResultCache } from '../results/result-cache';
import { handoutParts } from './handout';
import { base64Of } from './html';
import { legendHtml } from './legend';
import { linkWorker } from './link-worker';
import { summaryTablesHtml } from './summary-html';

export interface DocumentHost extends Pick<Environment, 'complete'> {
  /** Returns the text of a file in `dist`. */
  readBuilt(name: string): Promise<string>;
  sha256(bytes: Uint8Array): Promise<ArrayBuffer>;
  /** The runtime's gzip is several times as fast as one in JavaScript. It must store no modification time. */
  gzip(text: string): Promise<Uint8Array>;
}

/** The colours follow the system or, in a webview, the theme of VS Code. Print is always light. */
const THEMES = `:root{${LIGHT};color-scheme:light}
@media screen and (prefers-color-scheme:dark){:root{${DARK};color-scheme:dark}}
:root:has(.vscode-dark,.vscode-high-contrast){${DARK};color-scheme:dark}
:root:has(.vscode-light,.vscode-high-contrast-light){${LIGHT};color-scheme:light}`;

/** A webview always runs scripts and cannot print, so it never shows the handout. */
export type PlayerTarget = 'file' | 'webview';

export async function playerHtml(
  deck: Deck,
  { readBuilt, sha256, gzip, complete }: DocumentHost,
  target: PlayerTarget = 'file',
  pictures: ResultCache = NO_CACHE,
): Promise<string> {
  const script = await readBuilt('player.js');
  const style = `${THEMES}\n${RULES}\n${await readBuilt('player.css')}`;
  const worker = deck.pages.some(({ run }) => run?.whatIf !== undefined) ? await linkWorker(readBuilt) : undefined;
  const source = async (text: string): Promise<string> =>
    `'sha256-${base64Of(new Uint8Array(await sha256(strToU8(text))))}'`;
  const policy = [
    "default-src 'none'",
    `script-src ${await source(script)}`,
    `style-src ${await source(style)}`,
    'img-src data:',
    ...(worker === undefined ? [] : ['worker-src blob:']),
    "base-uri 'none'",
    "form-action 'none'",
  ];
  // The legend of a chapter lists the signs in the handout's diagrams.
  const handout = target === 'file' || deck.isChapter ? await complete(handoutParts(deck, pictures)) : undefined;
  const printed = target === 'file' ? handout!.pages + (await complete(handout!.appendix())) : '';
  const spaceTimeHandout = async (): Promise<string> =>
    deck.view === 'sequence'
      ? (await complete(handoutParts({ ...deck, view: undefined }, pictures))).pages
      : handout!.pages;
  const legend = deck.isChapter ? legendHtml(await spaceTimeHandout()) : undefined;
  const legendSection =
    legend === undefined
      ? ''
      : `<section class="p-printed-legend"><h2>How to read the diagrams</h2>${legend}</section>`;
  const packed = async (id: string, text: string): Promise<string> =>
    `<script type="text/plain" id="${id}">${base64Of(await gzip(text))}</script>`;
  const [packedDeck, packedWorker] = await Promise.all([
    packed('deck', JSON.stringify({ ...deck, legend })),
    worker === undefined ? '' : packed('worker', worker),
  ]);
  // The player starts before the browser parses the handout and the worker.
  return `<!doctype html>
<html lang="en"><head><meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy.join('; ')}">
<meta name="viewport" content="width=device-width, initial-scale=1"><meta name="referrer" content="no-referrer">
<title>${htmlText(deck.title)}</title><link rel="icon" href="data:,"><style>${style}</style></head><body>
<div id="player"></div>
${packedDeck}
<script>${script}</script>
<main id="handout">${target === 'file' ? printed + legendSection + summarySection(deck) : ''}</main>
${packedWorker}
</body></html>
`;
}

/** The summary answers the lessons' questions, so it is last. */
function summarySection({ title, summary }: Deck): string {
  if (summary === undefined) return '';
  return `<section class="p-printed-summary"><h1>Summary: <span class="p-deck-title">${htmlText(title)}</span></h1>${summaryTablesHtml(summary)}</section>`;
}
