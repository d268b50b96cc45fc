/**
 * <fl-notes-panel>: all notes of a run, the reader's first, and the chapter sections that discuss it.
 *
 * Properties:
 * - `notes`, `events`: all notes of the run, and the events of the current step
 * - `about`: the related chapter sections
 * - `fixed`: whether the scenario's own notes are read-only
 *
 * Its children are shown after the reader's notes.
 *
 * Events: `show-page` {see}, and those of <fl-note-card>
 */
import { LitElement, css, html, nothing } from 'lit';
import type { PropertyValues, TemplateResult } from 'lit';
import { guard } from 'lit/directives/guard.js';
import type { PinnedNote, SectionAbout } from '../../../src/rpc/messages';
import { nameNote } from '../../../src/rpc/named-note';
import { emit } from '../../ui/emit';
import { glyph } from '../../ui/glyphs';
import { panelStyles } from '../../ui/styles/panel-styles';
import './note-card';
import { notesAt } from '../../store/steps/step-notes';
import { describeNoteTarget } from './pinned-notes';

/** The number of cards that a list shows at first, and adds on request. */
const PAGE_SIZE = 50;

class NotesPanel extends LitElement {
  static override properties = {
    notes: { attribute: false },
    events: { attribute: false },
    about: { attribute: false },
    fixed: { type: Boolean },
    limit: { state: true },
  };
  declare notes: readonly PinnedNote[];
  declare events: readonly number[];
  declare about: readonly SectionAbout[];
  declare fixed: boolean;
  declare limit: number;

  constructor() {
    super();
    this.notes = [];
    this.events = [];
    this.about = [];
    this.fixed = false;
    this.limit = PAGE_SIZE;
  }

  protected override updated(changed: PropertyValues<this>): void {
    // A note that was just saved can be far down the list.
    if (this.notes.length > (changed.get('notes')?.length ?? Infinity)) void this.#revealCurrent();
  }

  protected override render(): TemplateResult {
    // An orphaned note has no step from which to reach it, so it comes first.
    const own = this.notes
      .filter(({ isInNotesFile }) => isInNotesFile)
      .sort((a, b) => Number(!a.was) - Number(!b.was) || a.event - b.event);
    const authors = this.notes.filter(({ isInNotesFile, text }) => !isInNotesFile && text);
    return html`${
      own.length === 0
        ? html`<p class="quiet">You have no notes on this run. Press A to add one to the current step.</p>`
        : this.#list(own.some(({ author }) => author) ? 'Readers’ notes' : 'Your notes', own)
    }
      <slot></slot>${authors.length === 0 ? nothing : this.#list('Notes of the scenario', authors)}${this.#related()}`;
  }

  #list(title: string, notes: readonly PinnedNote[]): TemplateResult {
    const current = new Set(notesAt(notes, this.events));
    const shown = notes.filter((note, k) => k < this.limit || current.has(note));
    const card = (note: PinnedNote): TemplateResult => {
      // A new reference would render the card again at every step.
      const named = guard([this.notes, note, this.fixed], () =>
        this.fixed && note.isInNotesFile !== true ? undefined : nameNote(this.notes, this.notes.indexOf(note)),
      );
      return html`<li aria-current=${current.has(note) ? 'step' : nothing}><fl-note-card .note=${note} .target=${describeNoteTarget(note)} .named=${named}></fl-note-card></li>`;
    };
    return html`<h2>${title}</h2><ul>${shown.map(card)}</ul>
      ${shown.length === notes.length ? nothing : html`<button class="row" @click=${() => (this.limit += PAGE_SIZE)}>${notes.length - shown.length} more</button>`}`;
  }

  #related(): TemplateResult | typeof nothing {
    if (this.about.length === 0) return nothing;
    const item = ({ see, title, of }: SectionAbout): TemplateResult =>
      html`<li><button class="row" @click=${() => emit(this, 'show-page', { see })}>${glyph('page')}<span>${title} <span class="quiet">${of}</span></span></button></li>`;
    return html`<h2>Related sections</h2><ul class="related">${this.about.map(item)}</ul>`;
  }

  async #revealCurrent(): Promise<void> {
    const cards = this.renderRoot.querySelector('ul')?.querySelectorAll<LitElement>('[aria-current] fl-note-card');
    const card = [...(cards ?? [])].at(-1);
    await card?.updateComplete;
    card?.scrollIntoView({ block: 'nearest' });
  }

  static override styles = [
    panelStyles,
    css`
      :host {
        padding-bottom: 12px;
      }
      h2,
      p {
        margin: 8px 12px 0;
      }
      ul {
        list-style: none;
      }
      [aria-current] {
        box-shadow: inset 3px 0 var(--vscode-focusBorder);
      }
      .related {
        padding-inline: 6px;
      }
    `,
  ];
}

if (!customElements.get('fl-notes-panel')) customElements.define('fl-notes-panel', NotesPanel);
