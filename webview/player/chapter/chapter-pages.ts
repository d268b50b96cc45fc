/** The first and the last page of a chapter, and its links within the site. */
import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import { unsafeHTML } from 'lit/directives/unsafe-html.js';
import type { Page } from '../../../src/player/deck';
import type { CellLink } from '../../../src/player/html/summary-html';
import type { LessonRule, ScenarioNotes } from '../../../src/player/summary';
import { cellFragment, followFragment } from '../address';
import type { Player } from '../player';
import { summarySections } from './summary';

type View = TemplateResult | typeof nothing;

export const LEGEND_TITLE = 'How to read the diagrams';

/** The site adds these links to the head of a chapter. An exported file has none. */
export function siteLink(relation: 'index' | 'next'): HTMLLinkElement | null {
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
    ? 'Tap Next or the diagram to continue.'
    : 'Press Next, Enter or Space to continue. The keys ← and → move one step.';
  return html`<div class="p-legend">${unsafeHTML(deck.legend)}
    <p>${controls} Each lesson asks you one question.</p></div>`;
}

export function summaryTemplate(player: Player): TemplateResult {
  const next = siteLink('next');
  const { pages } = player.deck;
  const openTest = (): void => followFragment(player, '#test');
  const summary = { tables: player.deck.summary!, notes: pages.flatMap(notesOf), rules: pages.flatMap(ruleOf) };
  return html`<div class="p-closing-page">
    ${summarySections(summary, { openTest, linkOf: cellLinks(player) })}
    <nav aria-label="Chapters" class="p-site" ?hidden=${siteLink('index') === null}>
      ${next && html`<a href=${next.href}>Next: ${next.title}</a>`}${indexLink()}
    </nav>
  </div>`;
}

/** A lesson opens at its start, because its ending would skip its question and mark it as read. */
function cellLinks(player: Player): CellLink {
  return ({ run, lesson }) => {
    if (run !== undefined) return player.cellRunOf(run) && cellFragment(run);
    return player.deck.pages.some(({ id }) => id === lesson) ? `#${lesson}/1` : undefined;
  };
}

function ruleOf({ id, lesson, section }: Page): LessonRule[] {
  return lesson === undefined ? [] : [{ id, name: lesson.name, section, rule: lesson.ending.rule }];
}

function notesOf({ id, title, run }: Page): ScenarioNotes[] {
  const cards = run?.notes.filter(({ byline }) => byline !== undefined) ?? [];
  return cards.length === 0 ? [] : [{ id, name: title, html: cards.map((card) => card.html).join('') }];
}
