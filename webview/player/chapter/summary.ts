/** The closing page of a chapter: its tables, the readers' notes and each lesson's rule. */
import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import { unsafeHTML } from 'lit/directives/unsafe-html.js';
import { addTo } from '../../../src/base/structures/collections';
import { summaryTablesHtml } from '../../../src/player/html/summary-html';
import type { CellLink } from '../../../src/player/html/summary-html';
import type { ChapterSummary, LessonRule, ScenarioNotes } from '../../../src/player/summary';
import { withInlineMarkup } from '../../ui/text/inline-markup';

type View = TemplateResult | typeof nothing;

export const SUMMARY_TITLE = 'Summary';
export const TEST_TITLE = 'Test yourself';

export interface SummaryActions {
  readonly linkOf: CellLink;
  openTest(): void;
  /** Replaces the navigation of a link, which opens the last step of its page in the player. */
  open?(list: 'notes' | 'rules', id: string): void;
}

export function summarySections(summary: ChapterSummary, actions: SummaryActions): TemplateResult {
  const { tables, notes, rules } = summary;
  return html`${sectionLinks(summary, actions)}${unsafeHTML(summaryTablesHtml(tables, actions.linkOf))}
    ${notesTemplate(notes, actions)}
    <h2 id="p-rules" tabindex="-1">Takeaways</h2>
    ${rulesTemplate(rules, actions)}`;
}

/** The tables fill several screens, so the sections after them have links. */
function sectionLinks({ notes }: ChapterSummary, actions: SummaryActions): TemplateResult {
  return html`<nav class="p-summary-links" aria-label="Sections of the summary">
    <button class="p-link" @click=${actions.openTest}>${TEST_TITLE}</button>
    ${notes.length === 0 ? nothing : sectionLink('Notes', 'p-notes')}${sectionLink('Takeaways', 'p-rules')}
  </nav>`;
}

function sectionLink(label: string, id: string): TemplateResult {
  const reveal = (): void => {
    const heading = document.getElementById(id)!;
    heading.scrollIntoView();
    heading.focus();
  };
  return html`<button class="p-link" @click=${reveal}>${label}</button>`;
}

function rulesTemplate(rules: readonly LessonRule[], actions: SummaryActions): TemplateResult {
  const sections = new Map<string, LessonRule[]>();
  for (const rule of rules) addTo(sections, rule.section ?? 'Other lessons', rule);
  return html`<div class="p-rules">${[...sections].map(
    ([title, own]) => html`<h3>${title}</h3><ul>${own.map((each) => ruleItem(each, actions))}</ul>`,
  )}</div>`;
}

function notesTemplate(notes: readonly ScenarioNotes[], actions: SummaryActions): View {
  if (notes.length === 0) return nothing;
  return html`<h2 id="p-notes" tabindex="-1">Notes</h2>
    <ul class="p-summary-notes">${notes.map(
      (each) => html`<li>${linkTemplate('notes', each, actions)}${unsafeHTML(each.html)}</li>`,
    )}</ul>`;
}

function ruleItem(lesson: LessonRule, actions: SummaryActions): TemplateResult {
  return html`<li>${linkTemplate('rules', lesson, actions)}: ${withInlineMarkup(lesson.rule)}</li>`;
}

function linkTemplate(
  list: 'notes' | 'rules',
  { id, name }: ScenarioNotes | LessonRule,
  actions: SummaryActions,
): TemplateResult {
  const open = (click: MouseEvent): void => {
    if (actions.open === undefined) return;
    click.preventDefault();
    actions.open(list, id);
  };
  return html`<a href="#${id}/end" @click=${open}>${name}</a>`;
}
