/**
 * <fl-note-editor>: the form for a note on the diagram: one text box. Its target, author and preview are folded.
 *
 * Properties:
 * - `draft`: the note being edited
 * - `lanes`, `current`: the lane names, and the event of the current step
 * - `words`: descriptions of the draft's first and last event
 * - `blocks`: the parsed text, in response to `preview-note`
 * - `file`, `ignored`: the file that gets the note or '', and whether it is private
 * - `needsFolder`: whether the note can be saved only after a folder is opened
 * - `proposesName`: whether the author is a proposal, which the user must see
 * - `keeps`: whether saving first keeps the what-if
 * - `reopened`: whether the text is from a cancelled form. Its target is then not folded
 * - `saving`, `warning`: whether a save is in progress, and a message if it has failed
 *
 * Events: `change-note` {change}, `preview-note` {text}, `save-note`, `cancel-note`, `discard-note`, `delete-note`,
 * `open-folder`
 */
import { LitElement, css, html, nothing } from 'lit';
import type { PropertyValues, TemplateResult } from 'lit';
import type { Block } from '../../../src/rpc/messages';
import type { EditedNote, NoteDraft } from '../../store/notes/note-draft';
import { emit } from '../../ui/emit';
import { glyph } from '../../ui/glyphs';
import { renderBlocks } from './note-blocks';
import { noteStyles } from './note-styles';
import { panelStyles } from '../../ui/styles/panel-styles';
import { shortcutKey, shortcutLabel } from '../../ui/keyboard/shortcut-key';
import { truncatedLine } from '../../../src/base/wording/text';
import { fieldStyles } from '../../ui/styles/form-styles';

const TARGET_OPTIONS: readonly (readonly [NoteDraft['on'], string])[] = [
  ['event', 'A step'],
  ['stretch', 'Several steps'],
  ['lane', 'A lifeline'],
  ['whole', 'The whole run'],
];

export class NoteEditor extends LitElement {
  static override properties = {
    draft: { attribute: false },
    lanes: { attribute: false },
    words: { attribute: false },
    blocks: { attribute: false },
    file: {},
    ignored: { type: Boolean },
    needsFolder: { type: Boolean },
    warning: {},
    saving: { type: Boolean },
    reopened: { type: Boolean },
    proposesName: { type: Boolean },
    keeps: { type: Boolean },
    current: { type: Number },
    unfolded: { state: true },
  };
  declare draft: EditedNote;
  declare lanes: readonly string[];
  declare words: readonly [string, string];
  declare blocks: readonly Block[] | undefined;
  declare file: string;
  declare ignored: boolean;
  declare needsFolder: boolean;
  declare warning: string;
  declare saving: boolean;
  declare reopened: boolean;
  declare proposesName: boolean;
  declare keeps: boolean;
  declare current: number;
  declare unfolded: boolean;
  /** True if the draft had no author. The field then stays in place while the user fills it. */
  #asksName = false;
  /** Set if the user has not just chosen the event of the draft. That event is then not folded. */
  #eventLabel = '';

  constructor() {
    super();
    this.draft = { on: 'whole', event: 0, until: 0, lane: '', text: '', author: '', date: '' };
    this.lanes = [];
    this.words = ['', ''];
    this.blocks = undefined;
    this.file = '';
    this.ignored = false;
    this.needsFolder = false;
    this.warning = '';
    this.saving = false;
    this.reopened = false;
    this.proposesName = false;
    this.keeps = false;
    this.current = 0;
    this.unfolded = false;
  }

  /** Renders the form and focuses the text area, with the caret at the end. Returns false if the form is hidden. */
  focusText(): boolean {
    this.performUpdate();
    const field = this.renderRoot.querySelector('textarea');
    field?.focus({ preventScroll: true });
    field?.setSelectionRange(field.value.length, field.value.length);
    this.scrollIntoView({ block: 'end' });
    return field !== null && this.shadowRoot?.activeElement === field;
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    const { author, usesDefaultAuthor, editing, on } = this.draft;
    const awaitedAuthor = changed.get('draft')?.usesDefaultAuthor === true;
    const canPlaceName = !this.hasUpdated || awaitedAuthor;
    if (canPlaceName) this.#asksName = (author === '' || this.proposesName) && !usesDefaultAuthor && !editing;
    if (this.hasUpdated) return;
    if (this.reopened) this.#eventLabel = 'This draft is pinned to ';
    else if (editing && on === 'event') this.#eventLabel = 'Attach to ';
    // The user still has to choose the last step or the lane.
    this.unfolded = on === 'stretch' || on === 'lane' || (this.reopened && on === 'whole');
  }

  protected override updated(changed: PropertyValues<this>): void {
    const isStale = changed.has('unfolded') || (changed.has('draft') && changed.get('draft')?.text !== this.draft.text);
    if (this.unfolded && isStale) emit(this, 'preview-note', { text: this.draft.text });
    // Any write to the field ends the browser's undo step, so write only text that was changed elsewhere.
    const field = this.renderRoot.querySelector('textarea');
    if (changed.has('draft') && field && field.value !== this.draft.text) field.value = this.draft.text;
    // An error, a file name and a late name field make the form taller.
    const hasNewError = changed.has('warning') && this.warning !== '';
    const hasNewFile = changed.get('file') === '';
    const hasNewNameField = this.#asksName && changed.get('draft')?.usesDefaultAuthor === true;
    if (hasNewError || hasNewFile || hasNewNameField) this.scrollIntoView({ block: 'end' });
  }

  protected override render(): TemplateResult {
    const { draft } = this;
    return html`<form aria-label=${draft.editing ? 'Edit a note' : 'Write a note'} @submit=${this.#onSubmit} @keydown=${this.#onKey}>
      <textarea
        rows="3"
        aria-label="Text of the note, in Markdown"
        aria-describedby="help"
        placeholder="Write a note. You can use Markdown."
        @input=${this.#onInput}
      ></textarea>
      ${this.#eventLabel !== '' && draft.on === 'event' ? this.#eventField(this.#eventLabel, 'event', this.words[0]) : nothing}
      ${this.#asksName ? this.#authorField() : nothing}
      <details ?open=${this.unfolded} @toggle=${(event: Event) => (this.unfolded = (event.target as HTMLDetailsElement).open)}>
        <summary>More options</summary>
        ${this.#targetFields()}
        ${this.#asksName || draft.usesDefaultAuthor ? nothing : this.#authorField()}
        <div id="preview" role="group" aria-label="Preview" tabindex="0">${this.unfolded ? this.#preview() : nothing}</div>
      </details>
      <div class="buttons">
        <p class="problem" role="alert">${this.warning ? html`${glyph('warning')}<span>${this.warning}</span>` : nothing}</p>
        <button class="action main" type="submit" ?disabled=${this.saving || draft.text.trim() === ''}>Save</button>
        ${this.needsFolder ? html`<button class="action" type="button" @click=${() => emit(this, 'open-folder', {})}>Open Folder…</button>` : nothing}
        <button class="action" type="button" @click=${() => emit(this, 'cancel-note', {})}>Cancel</button>
        ${this.reopened ? html`<button class="action" type="button" @click=${() => emit(this, 'discard-note', {})}>Discard Draft</button>` : nothing}
        ${draft.editing ? html`<button class="action" type="button" @click=${() => emit(this, 'delete-note', {})}>Delete the Note</button>` : nothing}
        ${draft.editing && !draft.editing.note.side ? nothing : this.#privacyField()}
        <span class="quiet" id="help">${this.#help()}</span>
      </div>
    </form>`;
  }

  #help(): string {
    if (this.saving) return 'Saving…';
    if (this.needsFolder) return 'To save this draft, open a folder, and then this scenario again';
    const action = `${shortcutLabel('Ctrl+Enter')} ${this.keeps ? 'keeps the what-if and saves the note' : 'saves'}`;
    if (this.file === '') return action;
    return `${action} in ${this.file}${this.ignored ? ' (private: exports omit this file)' : ''}`;
  }

  #targetFields(): TemplateResult {
    const { on, lane, editing } = this.draft;
    return html`<div class="pin">
      <label
        >Pinned to
        <select @change=${(event: Event) => this.#change({ on: (event.target as HTMLSelectElement).value as NoteDraft['on'] })}>
          ${editing ? html`<option value="kept" ?selected=${on === 'kept'}>As it is: ${truncatedLine(editing.about, 60)}</option>` : nothing}
          ${TARGET_OPTIONS.map(([value, label]) => html`<option value=${value} ?selected=${on === value}>${label}</option>`)}
        </select>
      </label>
      ${
        on === 'lane'
          ? html`<label>Lifeline <select @change=${(event: Event) => this.#change({ lane: (event.target as HTMLSelectElement).value })}>${this.lanes.map(
              (name) => html`<option value=${name} ?selected=${name === lane}>${truncatedLine(name, 60)}</option>`,
            )}</select></label>`
          : nothing
      }
      ${on === 'event' && this.#eventLabel === '' ? this.#eventField('', 'event', this.words[0]) : nothing}
      ${on === 'stretch' ? html`${this.#eventField('From ', 'event', this.words[0])}${this.#eventField('Up to ', 'until', this.words[1])}` : nothing}
    </div>`;
  }

  #eventField(label: string, which: 'event' | 'until', description: string): TemplateResult {
    return html`<div class="event">
      <span class="quiet words">${label}${description}</span>
      ${this.draft[which] === this.current ? nothing : html`<button class="see" type="button" @click=${() => this.#change({ [which]: this.current })}>Use the Current Step</button>`}
    </div>`;
  }

  #privacyField(): TemplateResult {
    const { isPrivate } = this.draft;
    return html`<label class=${isPrivate === undefined ? 'pending' : ''} title="Git ignores a private note, and exports omit it"><input type="checkbox" .checked=${isPrivate === true}
      @change=${(event: Event) => this.#change({ isPrivate: (event.target as HTMLInputElement).checked })} />Private</label>`;
  }

  #authorField(): TemplateResult {
    return html`<div class="signed">
      <label>${this.draft.editing ? 'Author' : 'Your name'} <input type="text" maxlength="60" autocomplete="off" placeholder="Optional"
        .value=${this.draft.author} @input=${(event: Event) => this.#change({ author: (event.target as HTMLInputElement).value })} /></label>
    </div>`;
  }

  #preview(): TemplateResult {
    if (this.draft.text.trim() === '') return html`<p class="quiet">There is nothing to preview yet.</p>`;
    if (this.blocks === undefined) return html`<p class="quiet">Reading the text…</p>`;
    return html`<div class="written">${renderBlocks(this.blocks, { onLink: () => undefined })}</div>`;
  }

  #change(change: Partial<EditedNote>): void {
    emit(this, 'change-note', { change });
  }

  readonly #onInput = (event: Event): void => {
    const { value, selectionEnd } = event.target as HTMLTextAreaElement;
    this.#change({ text: value });
    // The field grows, and the buttons would cover its last line.
    if (selectionEnd === value.length) this.scrollIntoView({ block: 'end' });
  };

  readonly #onSubmit = (event: Event): void => {
    event.preventDefault();
    this.#save();
  };

  readonly #onKey = (event: KeyboardEvent): void => {
    if (event.isComposing) return;
    if (event.key === 'Escape') {
      event.preventDefault();
      emit(this, 'cancel-note', {});
    } else if (['Enter', 's'].includes(shortcutKey(event)) && (event.ctrlKey || event.metaKey)) {
      event.preventDefault();
      // VS Code would also run its own command for Ctrl+S.
      event.stopPropagation();
      this.#save();
    }
  };

  #save(): void {
    // Read the field: `draft` receives the latest input only with the next render.
    const text = this.renderRoot.querySelector('textarea')?.value ?? this.draft.text;
    if (!this.saving && text.trim() !== '') emit(this, 'save-note', {});
  }

  static override styles = [
    panelStyles,
    noteStyles,
    fieldStyles,
    css`
    form {
      display: flex;
      flex-direction: column;
      gap: 6px;
      padding: 8px 12px 0;
    }
    label {
      display: inline-flex;
      align-items: center;
      gap: 6px;
      min-width: 0;
    }
    /* The checkbox keeps its place, so that nothing moves when it appears. */
    .pending {
      visibility: hidden;
    }
    label select {
      flex: 1;
      min-width: 0;
      max-width: 100%;
    }
    .pin,
    .signed,
    .event,
    .buttons {
      display: flex;
      flex-wrap: wrap;
      align-items: center;
      gap: 4px 12px;
      min-width: 0;
    }
    .event {
      flex-basis: 100%;
    }
    .event .words {
      flex: 1 1 12ch;
      min-width: 0;
      overflow-wrap: anywhere;
    }
    textarea {
      min-width: 0;
      min-height: 26px;
      padding: 1px 5px;
      font: inherit;
      color: var(--vscode-input-foreground, var(--vscode-foreground));
      background: var(--vscode-input-background, transparent);
      border: 1px solid var(--vscode-contrastBorder, var(--vscode-input-border, var(--vscode-dropdown-border, var(--vscode-checkbox-border, var(--line)))));
      border-radius: 2px;
    }
    .signed input[type='text'] {
      width: 20ch;
    }
    textarea {
      display: block;
      width: 100%;
      field-sizing: content;
      min-height: calc(3lh + 12px);
      max-height: 25vh;
      resize: vertical;
      padding: 5px 7px;
      line-height: 1.45;
    }
    ::placeholder {
      color: var(--vscode-input-placeholderForeground, var(--vscode-descriptionForeground));
      opacity: 1;
    }
    summary {
      line-height: 24px;
      cursor: pointer;
    }
    details > div {
      margin-top: 6px;
    }
    #preview {
      max-height: 40vh;
      overflow: auto;
      padding: 4px 2px;
      overflow-wrap: anywhere;
    }
    .buttons .problem {
      flex-basis: 100%;
      margin: 0;
      overflow-wrap: anywhere;
    }
    /* An error needs the space of the help text. */
    .problem:not(:empty) ~ #help,
    .problem:empty {
      display: none;
    }
    button.main,
    button.main:hover {
      color: var(--vscode-button-foreground);
      background: var(--vscode-button-background);
    }
    button.main:hover:enabled {
      background: var(--vscode-button-hoverBackground);
    }
    #help {
      flex: 1 1 20ch;
      overflow-wrap: anywhere;
    }
    /* The error and the buttons stay visible in a short panel. */
    .buttons {
      position: sticky;
      bottom: 0;
      padding-block: 6px;
      background: var(--vscode-editor-background);
    }
  `,
  ];
}

if (!customElements.get('fl-note-editor')) customElements.define('fl-note-editor', NoteEditor);

declare global {
  interface HTMLElementTagNameMap {
    'fl-note-editor': NoteEditor;
  }
}
