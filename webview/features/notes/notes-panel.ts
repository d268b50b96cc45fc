/**
 * <fl-notes-panel>: the notes on the current event, the chapter page that they link to, and a list of all notes. The
 * element needs a height, because the page scrolls inside it.
 *
 * Properties:
 * - `notes`, `current`: all notes of the scenario, and the index of the current event
 * - `row`: the events of the current row of a story, whose notes are all shown
 * - `page`, `anchor`: the chapter page, and the heading to scroll to ('' for the top)
 * - `loading`, `problem`: whether the page is loading, and why it failed to load ('' if it did not)
 * - `reveals`: a counter; when it changes, the page is scrolled into view
 * - `terms`: the glossary terms that get a tooltip
 * - `about`: the chapter sections that mention the open scenario
 * - `fixed`: whether the scenario's own notes are read-only
 * - `writing`: the note editor, shown at the top
 *
 * Slot `states`: content below the page, or above it in the single-column layout
 *
 * Events: `go` {index}, `open-link` {href, base} (except for links within the page), `show-page` {see},
 * `answer-question` {question, how}
 */
import { LitElement, css, html, nothing } from 'lit';
import type { PropertyValues, TemplateResult } from 'lit';
import type {
  Answered,
  NotePage,
  PinnedNote,
  Question,
  SectionAbout,
  SectionScenario,
} from '../../../src/rpc/messages';
import type { Term } from '../../../src/trace/labels/terms';
import { emit } from '../../ui/emit';
import { glyph } from '../../ui/glyphs';
import { renderBlocks, renderLink } from './note-blocks';
import type { BlockOptions } from './note-blocks';
import { linkedScenarios } from './note-links';
import { sectionsOf } from './note-sections';
import { questionCard, questionStyles } from './question-card';
import type { QuestionCardState } from './question-card';
import { createTermTip, termStyles } from './term-tip';
import { noteStyles } from './note-styles';
import { panelStyles } from '../../ui/panel-styles';
import { isOwnNote, nameNote } from '../../../src/rpc/named-note';
import type { NamedNote } from '../../../src/rpc/named-note';
import {
  describeNoteTarget,
  addNoteButton,
  noteAppliesTo,
  noteActionButtons,
  noteTemplate,
  pinnedNoteStyles,
} from './pinned-notes';
import { shortString } from '../../../src/diagram/labels/plain-text';
import { grouped } from '../../../src/base/count';
import { stepLabel } from '../../ui/step-label';

/** Maximum number of events linked below a section. The list of all notes has the rest. */
const MAX_EVENTS = 8;

export class NotesPanel extends LitElement {
  static override properties = {
    notes: { attribute: false },
    current: { type: Number },
    row: { attribute: false },
    page: { attribute: false },
    anchor: {},
    loading: { type: Boolean },
    problem: {},
    reveals: { type: Number },
    terms: { attribute: false },
    about: { attribute: false },
    writing: { attribute: false },
    fixed: { type: Boolean },
    listOpen: { state: true },
  };
  declare notes: readonly PinnedNote[];
  declare current: number;
  declare row: readonly number[] | undefined;
  declare page: NotePage | undefined;
  declare anchor: string;
  declare loading: boolean;
  declare problem: string;
  declare reveals: number;
  declare terms: readonly Term[];
  declare about: readonly SectionAbout[];
  declare writing: unknown;
  declare fixed: boolean;
  declare listOpen: boolean;
  /** Keys of the expanded scenario lists and answers. */
  readonly #expanded = new Set<string>();
  readonly #choices = new Map<string, number>();
  readonly #answers = new Map<string, Answered>();
  readonly #tip = createTermTip(
    () => this.requestUpdate(),
    (anchor) => emit(this, 'show-page', { see: `glossary#${anchor}` }),
  );

  constructor() {
    super();
    this.notes = [];
    this.current = -1;
    this.page = undefined;
    this.anchor = '';
    this.loading = false;
    this.problem = '';
    this.terms = [];
    this.about = [];
    this.writing = nothing;
    this.fixed = false;
    this.listOpen = false;
  }

  protected override willUpdate(): void {
    this.#tip.setTerms(this.terms);
  }

  protected override updated(changed: PropertyValues<this>): void {
    if (changed.has('page') || changed.has('anchor')) this.#scrollTo(this.anchor);
    // Below Why and in a narrow window, the page starts outside the visible part of the side area.
    if (changed.get('reveals') !== undefined)
      this.renderRoot.querySelector('.page, .empty')?.scrollIntoView({ block: 'nearest' });
    if (changed.has('notes') && !changed.has('current')) this.#revealAddedNote(changed.get('notes') ?? []);
    this.#tip.reposition(this.renderRoot, this);
  }

  protected override render(): TemplateResult {
    const currentNotes = this.notes.filter((note) => noteAppliesTo(note, this.#events));
    return html`
      <div class="top">
        ${this.writing}${currentNotes.map((note) => this.#pinned(note, currentNotes.length === 1))}<slot name="caption"></slot>${this.#list(currentNotes.length === 1 ? currentNotes[0] : undefined)}
      </div>
      ${this.#page()}<slot name="states"></slot>${this.#tip.box()}
    `;
  }

  /** Scrolls to a newly added note, which comes after the event's other notes and may be out of view. */
  #revealAddedNote(previous: readonly PinnedNote[]): void {
    const count = (notes: readonly PinnedNote[]): number =>
      notes.filter((note) => noteAppliesTo(note, this.#events)).length;
    if (count(this.notes) <= count(previous)) return;
    const top = this.renderRoot.querySelector('.top')!;
    const last = [...top.querySelectorAll<HTMLElement>('.pinned')].at(-1);
    if (last !== undefined) top.scrollTop = last.offsetTop - 6;
  }

  /** Returns the reference used to edit a note, or undefined if the note is read-only. */
  #editRefOf(note: PinnedNote): NamedNote | undefined {
    return this.fixed && note.side !== true ? undefined : nameNote(this.notes, this.notes.indexOf(note));
  }

  get #events(): readonly number[] {
    return this.row ?? [this.current];
  }

  /** The actions of a sole note are in the row below it instead. */
  #pinned(note: PinnedNote, isOnly: boolean): TemplateResult {
    const isOwn = isOwnNote(note, this.fixed);
    return html`<div class=${isOwn ? 'pinned own' : 'pinned'} role="note">
      <div>
        ${isOwn ? html`<span class="own-label">${glyph('pencil')}${note.author === undefined ? 'Your note' : 'A reader’s note'}</span>` : nothing}
        ${noteTemplate(note, isOnly ? undefined : this.#editRefOf(note), this, this.#sectionLink(note.see))}
      </div>
    </div>`;
  }

  /** Renders a link to a note's chapter section, unless that section is already shown. */
  #sectionLink(see: string | undefined): TemplateResult | typeof nothing {
    if (see === undefined || see === `${this.page?.page}#${this.anchor}`) return nothing;
    return html`<button class="see" @click=${() => this.#showPage(see)}>${glyph('page')}${formatPageRef(see)}</button>`;
  }

  /**
   * Renders the row with the Add button and the collapsible list of all notes. One row leaves more space for the page.
   */
  #list(onlyNote: PinnedNote | undefined): TemplateResult {
    const own = this.notes.filter((note) => isOwnNote(note, this.fixed)).length;
    const count = `(${grouped(this.notes.length)}${own > 0 && own < this.notes.length ? `, ${grouped(own)} added` : ''})`;
    const named = onlyNote && this.#editRefOf(onlyNote);
    return html`<div class="all">
      <div class="ways">
        ${this.current >= 0 ? addNoteButton(this) : nothing}
        ${
          this.notes.length + this.about.length === 0
            ? nothing
            : html`<button class="row" aria-expanded=${String(this.listOpen)} @click=${() => (this.listOpen = !this.listOpen)}>
              ${glyph(this.listOpen ? 'down' : 'right')}<span>${this.notes.length === 0 ? 'Related sections' : html`All notes here <span class="quiet">${count}</span>`}</span>
            </button>`
        }
        ${named === undefined ? nothing : html`<span class="acts">${noteActionButtons(onlyNote!, named, this)}</span>`}
      </div>
      ${this.listOpen ? html`${this.notes.length > 0 ? this.#allNotes() : nothing}${this.#relatedSections()}` : nothing}
    </div>`;
  }

  #relatedSections(): TemplateResult | typeof nothing {
    if (this.about.length === 0) return nothing;
    return html`<p class="quiet group" id="about">Related sections</p>
      <ul aria-labelledby="about">
        ${this.about.map(
          ({ see, title, of }) => html`<li>
            <button class="row" aria-current=${see === `${this.page?.page}#${this.anchor}` ? 'true' : nothing} @click=${() => this.#showPage(see)}>
              ${glyph('page')}<span class="words">${title}</span><span class="quiet at">${of}</span>
            </button>
          </li>`,
        )}
      </ul>`;
  }

  #allNotes(): TemplateResult {
    return html`<ul tabindex="-1">
            ${this.notes.map((note) => {
              const current = note.event >= 0 && this.#events.includes(note.event);
              return html`<li>
                <button class="row" aria-current=${current ? 'true' : nothing} @click=${() => this.#choose(note)}>
                  ${glyph(current ? 'changed' : isOwnNote(note, this.fixed) ? 'pencil' : note.text ? 'note' : 'page')}
                  <span class="words">${shortString(note.text ?? formatPageRef(note.see ?? ''), 140)}</span>
                  <span class="quiet at">${describeNoteTarget(note)}</span>
                </button>
              </li>`;
            })}
          </ul>`;
  }

  #page(): TemplateResult {
    const { page } = this;
    if (this.problem) return html`<p class="empty" role="alert">${glyph('warning')} ${this.problem}</p>`;
    if (page === undefined) {
      if (this.loading) return html`<p class="empty">Opening the page…</p>`;
      return html`<p class="empty">
        ${
          this.notes.length > 0
            ? 'No chapter note belongs to this event. Choose one of the notes above.'
            : 'No notes are pinned to this trace. A scenario pins them under “notes:”.'
        }
      </p>`;
    }
    const options: BlockOptions = {
      ...this.#options(page.page),
      anchor: this.anchor,
      question: (question) => this.#question(question, page.page),
    };
    const scenarios = linkedScenarios(page);
    return html`<div class="page" tabindex="0" role="region" aria-label=${`Chapter note: ${page.title}`} aria-busy=${String(this.loading)} @scroll=${() => this.#tip.close()}>
      <article>
        ${sectionsOf(page.blocks).map(
          ({ anchor, blocks, scenarios }) =>
            html`${renderBlocks(blocks, options)}${scenarios === undefined ? nothing : renderBlocks([scenarios], options)}${anchor === undefined ? nothing : this.#sectionFooter(anchor)}`,
        )}
      </article>
      ${
        scenarios.length === 0
          ? nothing
          : html`<nav aria-label="Scenarios on this page">
            <h4 class="l2">Scenarios on this page</h4>
            <ul>${scenarios.map(({ href, title }) => html`<li>${renderLink(href, title, options)}</li>`)}</ul>
          </nav>`
      }
    </div>`;
  }

  #options(base: string): BlockOptions {
    return {
      onLink: (href) => this.#followLink(href, base),
      anchor: '',
      term: (anchor, text) => this.#tip.button(anchor, text),
    };
  }

  /** Renders the footer of a section: its scenarios, and the events of the current run that link to it. */
  #sectionFooter(anchor: string): TemplateResult | typeof nothing {
    const section = this.page?.sections?.find((each) => each.anchor === anchor);
    const see = `${this.page?.page}#${anchor}`;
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
                  html`<button class="see" aria-current=${this.#events.includes(event) ? 'true' : nothing} @click=${() => emit(this, 'go', { index: event })}>${stepLabel(event)}</button>`,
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
      ${here ? html`<span class="on-screen">${glyph('scenario')}${title}</span>` : renderLink(href, title, this.#options(this.page?.page ?? ''))}
      <span class="quiet">${progress === 'stepped' ? glyph('ok') : nothing} ${status}</span>
    </li>`;
  }

  #question(question: Question, base: string): TemplateResult {
    const { id } = question;
    const state: QuestionCardState = {
      answered: this.#answers.get(id) ?? this.page?.answers?.[id],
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
      this.#options(base),
    );
  }

  #answer(question: string, how: Answered): void {
    this.#expanded.add(question);
    const previous = this.#answers.get(question) ?? this.page?.answers?.[question];
    if (previous !== 'right' && !(previous === 'wrong' && how === 'seen')) this.#answers.set(question, how);
    emit(this, 'answer-question', { question, how });
    this.requestUpdate();
  }

  #resetQuestion(question: string): void {
    this.#expanded.delete(question);
    this.#choices.delete(question);
    this.requestUpdate();
  }

  #toggleExpanded(key: string): void {
    if (!this.#expanded.delete(key)) this.#expanded.add(key);
    this.requestUpdate();
  }

  /** Collapses the list of notes if it is hiding the page. */
  #revealPage(): void {
    if (this.renderRoot.querySelector('.page')?.clientHeight === 0) this.listOpen = false;
  }

  #choose(note: PinnedNote): void {
    this.#revealPage();
    if (note.event >= 0) emit(this, 'go', { index: note.event });
    if (note.see) this.#showPage(note.see);
  }

  #showPage(see: string): void {
    const [page = '', anchor = ''] = see.split('#');
    this.#revealPage();
    // The page is already open, and requesting it again would lose the scroll position.
    if (page === this.page?.page && anchor === this.anchor) void this.updateComplete.then(() => this.#scrollTo(anchor));
    else emit(this, 'show-page', { see });
  }

  #followLink(href: string, base = this.page?.page ?? ''): void {
    if (!href.startsWith('#')) return emit(this, 'open-link', { href, base });
    const anchor = safeDecode(href.slice(1));
    this.#scrollTo(anchor);
    this.#heading(anchor)?.focus({ preventScroll: true });
  }

  #heading(anchor: string): HTMLElement | undefined {
    const headings = [...this.renderRoot.querySelectorAll<HTMLElement>('[data-anchor]')];
    return anchor === '' ? undefined : headings.find((heading) => heading.dataset['anchor'] === anchor);
  }

  // Scrolls only the page. `scrollIntoView` would also scroll the side area, which the user may be reading.
  #scrollTo(anchor: string): void {
    const page = this.renderRoot.querySelector<HTMLElement>('.page');
    if (!page) return;
    const heading = this.#heading(anchor);
    page.scrollTop = heading ? heading.offsetTop - page.offsetTop - 6 : 0;
  }

  static override styles = [
    panelStyles,
    noteStyles,
    pinnedNoteStyles,
    termStyles,
    questionStyles,
    css`
    :host {
      display: flex;
      flex-direction: column;
      height: 100%;
      min-height: 0;
      position: relative;
      container: notes / var(--notes-size, size);
    }
    .page {
      border-top: 1px solid var(--line);
    }
    slot {
      display: contents;
    }
  `,
  ];
}

/** Formats `ch8/unreliable-networks#lost-reply` as `unreliable networks: lost reply`. */
function formatPageRef(see: string): string {
  const [page = '', anchor = ''] = see.split('#');
  const name = page.slice(page.lastIndexOf('/') + 1).replace(/-/g, ' ');
  return anchor ? `${name}: ${anchor.replace(/-/g, ' ')}` : name;
}

function safeDecode(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

if (!customElements.get('fl-notes-panel')) customElements.define('fl-notes-panel', NotesPanel);

declare global {
  interface HTMLElementTagNameMap {
    'fl-notes-panel': NotesPanel;
  }
}
