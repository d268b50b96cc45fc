/** The first and the last page of a chapter, and its links within the site. */
import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import { unsafeHTML } from 'lit/directives/unsafe-html.js';
import { lookOfSentence } from '../../src/diagram/content/sentence';
import type { Page } from '../../src/player/deck';
import { kindOfFlags } from '../../src/trace/sentence';
import { SKIPPED } from './player';
import type { Player } from './player';

type View = TemplateResult | typeof nothing;

export const LEGEND_TITLE = 'How to read the diagrams';
export const SUMMARY_TITLE = 'Summary';

/** The site adds these links to the head of a chapter. An exported file has none. */
function siteLink(relation: 'index' | 'next'): HTMLLinkElement | null {
  return document.querySelector<HTMLLinkElement>(`link[rel=${relation}]`);
}

/** Returns the action of the Next button on the summary. */
export function exitOf(player: Player): { readonly name: string; follow(): void } {
  const [next, index] = [siteLink('next'), siteLink('index')];
  const link = next ?? index;
  if (link === null) return { name: 'Contents', follow: () => player.showPage(player.home) };
  return { name: next === null ? link.title : 'Next chapter', follow: () => location.assign(link.href) };
}

export function indexLink(): View {
  const link = siteLink('index');
  return link === null ? nothing : html`<a href=${link.href}>${link.title}</a>`;
}

export function legendTemplate({ deck }: Player): TemplateResult {
  const controls = matchMedia('(pointer: coarse)').matches
    ? 'Tap Next or the diagram to see the next step.'
    : 'Press → for the next step, and ← for the previous one.';
  return html`<div class="p-legend">${unsafeHTML(deck.legend)}
    <p>${controls} Each scenario stops once, and asks you to predict what happens next.</p></div>`;
}

export function summaryTemplate(player: Player): TemplateResult {
  const next = siteLink('next');
  const pages = player.deck.pages.filter(({ origin }) => origin === undefined);
  return html`<div class="p-closing-page">
    ${missedTemplate(player)}
    <h2>What the scenarios showed</h2>
    <ul class="p-sentences">${pages.map(sentenceItem)}</ul>
    <nav aria-label="Chapters" class="p-site" ?hidden=${siteLink('index') === null}>
      ${next && html`<a href=${next.href}>Next: ${next.title}</a>`}${indexLink()}
    </nav>
  </div>`;
}

/** The link opens the last step. */
function sentenceItem({ id, title, run }: Page): View {
  if (run?.decisive === undefined) return nothing;
  const { verdict } = run.decisive;
  return html`<li class=${lookOfSentence({ kind: kindOfFlags(run.decisive) })}>
    <a href="#${id}/end">${title.split(': ')[0]}</a> ${verdict}</li>`;
}

function missedTemplate(player: Player): View {
  const asked = player.deck.pages.flatMap((page, index) =>
    (page.run?.questions ?? [])
      .filter((each) => player.answers.has(each))
      .map((question) => ({ page, index, question })),
  );
  if (asked.length === 0) return nothing;
  const missed = asked.filter(({ question }) => !player.resultOf(question).isRight);
  if (missed.length === 0) return html`<p>You have missed no question.</p>`;
  return html`<h2>Missed questions</h2>
    <ul class="p-missed">${missed.map(
      ({ page, index, question }) =>
        html`<li><button @click=${() => player.askAgain(index, question)}>
          <b>${question.title ?? page.title}</b>
          <span>${player.answers.get(question) === SKIPPED ? 'Skipped. Answer it now' : 'Answer again'}</span>
        </button></li>`,
    )}</ul>`;
}
