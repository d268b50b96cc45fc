/**
 * <fl-chapter-page>: one section of a chapter page with its subsections, or the whole page.
 *
 * Properties:
 * - `page`, `anchor`: the page, and the heading of the section ('' for the whole page)
 * - `isBrief`: shows only the heading and the first paragraph
 * - `terms`: the glossary terms that get a tooltip
 * - `notes`, `events`: all notes of the run, and the events of the current step
 *
 * Events: `go` {index}, `open-link` {href, base}, `show-page` {see}, `answer-question` {question, how}
 */
import { LitElement, css, html, nothing } from 'lit';
import type { PropertyValues, TemplateResult } from 'lit';
import { guard } from 'lit/directives/guard.js';
import type { Answered, NotePage, PinnedNote, Question, SectionScenario } from '../../../src/rpc/messages';
import { leadOf } from '../../../src/rpc/note-section';
import type { Term } from '../../../src/trace/labels/terms';
import { excerptTemplate } from '../../ui/column-layout/excerpt';
import { emit } from '../../ui/emit';
import { glyph } from '../../ui/glyphs';
import { panelStyles } from '../../ui/styles/panel-styles';
import { stepLabel } from '../../ui/step-label';
import { renderBlocks, renderInline, renderLink } from './note-blocks';
import type { BlockOptions } from './note-blocks';
import { linkedScenarios } from './note-links';
import { sectionsAt, sectionsOf } from './note-sections';
import type { NoteSection } from './note-sections';
import { noteStyles } from './note-styles';
import { questionCard, questionStyles } from './question-card';
import type { QuestionCardState } from './question-card';
import { createTermTip, termStyles } from './term-tip';

/** Max number of events linked below a section. The *Notes* tab has the rest. */
const MAX_EVENTS = 8;

class ChapterPage extends LitElement {
  static override properties = {
    page: { attribute: false },
    anchor: {},
    isBrief: { attribute: false },
    terms: { attribute: false },
    notes: { attribute: false },
    events: { attribute: false },
  };
  declare page: NotePage;
  declare anchor: string;
  declare isBrief: boolean;
  declare terms: readonly Term[];
  declare notes: readonly PinnedNote[];
  declare events: readonly number[];
  /** Keys of the expanded scenario lists and answers. */
  readonly #expanded = new Set<string>();
  readonly #choices = new Map<string, number>();
  readonly #answers = new Map<string, Answered>();
  /** Counts the changes of the three collections above. */
  #revision = 0;
  readonly #tip = createTermTip(
    () => this.requestUpdate(),
    (anchor) => emit(this, 'show-page', { see: `glossary#${anchor}` }),
  );

  constructor() {
    super();
    this.anchor = '';
    this.isBrief = false;
    this.terms = [];
    this.notes = [];
    this.events = [];
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    this.#tip.setTerms(this.terms);
    // Lit can reuse the button of an open tooltip for a term of the new section.
    if (changed.has('page') || changed.has('anchor') || changed.has('isBrief')) this.#tip.close();
  }

  protected override updated(): void {
    this.#tip.reposition(this.renderRoot, this);
  }

  protected override render(): TemplateResult {
    const { page, anchor, terms } = this;
    const all = sectionsOf(page.blocks);
    const shown = sectionsAt(all, anchor);
    const options: BlockOptions = {
      ...this.#options(),
      topLevel: shown[0]?.level ?? 1,
      question: (question) => this.#question(question),
    };
    if (this.isBrief) return this.#brief(shown[0]!, options);
    // The text does not depend on the step, so only the footers render again.
    const section = ({ anchor: own, blocks, scenarios }: NoteSection): TemplateResult =>
      html`${guard([page, anchor, terms, this.#revision], () =>
        renderBlocks(scenarios === undefined ? blocks : [...blocks, scenarios], options),
      )}${own === undefined ? nothing : this.#sectionFooter(own)}`;
    return html`<article class="written" aria-label=${`Chapter note: ${page.title}`}>${shown.map(section)}</article>
      ${shown.length < all.length ? html`<button class="see" @click=${() => emit(this, 'show-page', { see: page.page })}>${glyph('page')}Whole page: ${page.title}</button>` : this.#scenarioList()}
      ${this.#tip.box()}`;
  }

  #brief({ blocks }: NoteSection, options: BlockOptions): TemplateResult {
    const { page, anchor, terms } = this;
    const heading = blocks.filter(({ kind }) => kind === 'heading');
    const lead = leadOf(blocks).find((block) => block.kind === 'paragraph');
    const text = guard([page, anchor, terms], () => [
      renderBlocks(heading, options),
      lead && excerptTemplate(renderInline(lead.inline, options)),
    ]);
    return html`<article class="written" part="excerpt" aria-label=${`Chapter note: ${page.title}`}>${text}</article>${this.#tip.box()}`;
  }

  #scenarioList(): TemplateResult | typeof nothing {
    const scenarios = linkedScenarios(this.page);
    if (scenarios.length === 0) return nothing;
    return html`<nav aria-label="Scenarios on this page">
      <h3 class="l2">Scenarios on this page</h3>
      <ul>${scenarios.map(({ href, title }) => html`<li>${renderLink(href, title, this.#options())}</li>`)}</ul>
    </nav>`;
  }

  #options(): BlockOptions {
    return {
      onLink: (href) => emit(this, 'open-link', { href, base: this.page.page }),
      term: (anchor, text) => this.#tip.button(anchor, text),
    };
  }

  /** Renders the footer of a section: its scenarios, and the events of the current run that link to it. */
  #sectionFooter(anchor: string): TemplateResult | typeof nothing {
    const section = this.page.sections?.find((each) => each.anchor === anchor);
    const see = `${this.page.page}#${anchor}`;
    const pinned = this.notes.filter((note) => note.see === see && note.event >= 0);
    if (section === undefined && pinned.length === 0) return nothing;
    const key = `section ${see}`;
    const open = this.#expanded.has(key);
    const stepped = section?.scenarios.filter(({ progress }) => progress === 'stepped').length ?? 0;
    return html`<div class="after">
      ${
        section === undefined
          ? nothing
          : html`<button class="row" aria-expanded=${String(open)} @click=${() => this.#toggleExpanded(key)}>
            ${glyph(open ? 'down' : 'right')}<span
              >Scenarios for this section <span class="quiet">(${stepped > 0 ? `${stepped} of ` : ''}${section.scenarios.length}${stepped > 0 ? ' stepped through' : ''})</span></span
            >
          </button>`
      }
      ${section !== undefined && open ? html`<ul>${section.scenarios.map((scenario) => this.#scenario(scenario))}</ul>` : nothing}
      ${
        pinned.length === 0
          ? nothing
          : html`<p class="events">
            <span class="quiet">In this run:</span>
            ${pinned
              .slice(0, MAX_EVENTS)
              .map(
                ({ event }) =>
                  html`<button class="see" aria-current=${this.events.includes(event) ? 'true' : nothing} @click=${() => emit(this, 'go', { index: event })}>${stepLabel(event)}</button>`,
              )}${pinned.length > MAX_EVENTS ? html`<span class="quiet">and ${pinned.length - MAX_EVENTS} more</span>` : nothing}
          </p>`
      }
    </div>`;
  }

  #scenario({ href, title, progress, here }: SectionScenario): TemplateResult {
    const status = [
      ...(here ? ['on screen'] : []),
      ...(progress === 'new' ? [] : [progress === 'stepped' ? 'stepped through' : 'opened']),
    ].join(' · ');
    return html`<li>
      ${here ? html`<span class="on-screen">${glyph('scenario')}${title}</span>` : renderLink(href, title, this.#options())}
      <span class="quiet">${progress === 'stepped' ? glyph('ok') : nothing} ${status}</span>
    </li>`;
  }

  #question(question: Question): TemplateResult {
    const { id } = question;
    const state: QuestionCardState = {
      answered: this.#answers.get(id) ?? this.page.answers?.[id],
      open: this.#expanded.has(id),
      chosen: this.#choices.get(id) ?? -1,
    };
    return questionCard(
      question,
      state,
      {
        choose: (choice) => {
          this.#choices.set(id, choice);
          this.#answer(id, question.choices[choice]?.right === true ? 'right' : 'wrong');
        },
        toggle: () => {
          if (state.open) this.#resetQuestion(id);
          else this.#answer(id, 'seen');
        },
      },
      this.#options(),
    );
  }

  #answer(question: string, how: Answered): void {
    this.#expanded.add(question);
    const previous = this.#answers.get(question) ?? this.page.answers?.[question];
    if (previous !== 'right' && !(previous === 'wrong' && how === 'seen')) this.#answers.set(question, how);
    emit(this, 'answer-question', { question, how });
    this.#changed();
  }

  #resetQuestion(question: string): void {
    this.#expanded.delete(question);
    this.#choices.delete(question);
    this.#changed();
  }

  #toggleExpanded(key: string): void {
    if (!this.#expanded.delete(key)) this.#expanded.add(key);
    this.#changed();
  }

  #changed(): void {
    this.#revision++;
    this.requestUpdate();
  }

  static override styles = [
    panelStyles,
    noteStyles,
    termStyles,
    questionStyles,
    css`
      :host {
        position: relative;
        padding: 8px 12px 16px;
        overflow-wrap: break-word;
      }
      article {
        max-width: 76ch;
      }
      [part='excerpt'] h3 {
        margin-inline-end: var(--excerpt-link-width, 0);
        margin-bottom: 0;
      }
      .written[part='excerpt'] p {
        margin-top: var(--excerpt-gap, 6px);
      }
      .after {
        margin: 0 0 6px -6px;
      }
      .written .after :is(p, ul) {
        margin: 0;
      }
      .written .after ul {
        list-style: none;
        padding-inline-start: 28px;
      }
      .after .events {
        padding-inline-start: 6px;
      }
      .after .events .see {
        margin-inline-end: 4px;
      }
      .after [aria-current] {
        font-weight: 600;
      }
      .on-screen svg {
        margin-inline-end: 3px;
      }
      nav {
        margin-top: 20px;
        border-top: 1px solid var(--line);
      }
      nav ul {
        list-style: none;
      }
      nav li {
        min-height: 24px;
      }
    `,
  ];
}

if (!customElements.get('fl-chapter-page')) customElements.define('fl-chapter-page', ChapterPage);
