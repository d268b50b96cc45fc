/**
 * <fl-settings-panel>: form controls for the settings of the scenario.
 *
 * Properties:
 * - `page`, `run`: the settings, and the run that they belong to; a new run confirms the submitted values
 * - `problems`: validation errors by setting id
 *
 * Events: `set-value` {id, value?} (no value restores the default), `forget-problem` {id}, `show-line` {line}
 *
 * Enter or blur submits a value, and Escape reverts it. A rejected value stays in its field, with the error below.
 */
import { LitElement, html, nothing } from 'lit';
import type { PropertyValues, TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import { repeat } from 'lit/directives/repeat.js';
import type { Setting, SettingsPage, SettingsSection } from '../../../src/rpc/settings';
import { glyph } from '../../ui/glyphs';
import { withInlineCode } from '../../ui/text/inline-code';
import { panelStyles } from '../../ui/styles/panel-styles';
import { truncatedLine } from '../../../src/base/wording/text';
import { settingsStyles } from '../../ui/styles/form-styles';

export class SettingsPanel extends LitElement {
  static override properties = {
    page: { attribute: false },
    run: { type: Number },
    problems: { attribute: false },
  };
  declare page: SettingsPage | undefined;
  declare run: number;
  declare problems: ReadonlyMap<string, string>;
  /** Field values that are not in the scenario text, or not yet. */
  readonly #typed = new Map<string, string>();
  /** Ids of the typed values that have been submitted. */
  readonly #sent = new Set<string>();

  constructor() {
    super();
    this.page = undefined;
    this.run = -1;
    this.problems = new Map();
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (!changed.has('run')) return;
    for (const id of this.#sent) if (!this.problems.has(id)) this.#typed.delete(id);
    this.#sent.clear();
  }

  protected override render(): TemplateResult {
    if (this.page === undefined) return html`<p class="empty">Reading the scenario…</p>`;
    return html`${repeat(
      this.page.sections,
      ({ id }) => id,
      (section) => this.#section(section),
    )}`;
  }

  #section({ id, title, settings, others }: SettingsSection): TemplateResult {
    return html`<section aria-labelledby="section-${id}">
      <h3 id="section-${id}">${truncatedLine(title, 60)}</h3>
      ${repeat(
        settings,
        (each) => each.id,
        (each) => this.#setting(each),
      )}
      ${
        others.length === 0
          ? nothing
          : html`<ul class="others" aria-label="Said in the text">
            ${others.map(
              ({ words, line }) => html`<li>
              <bdi>${truncatedLine(words, 160)}</bdi>
              <button class="link" aria-label=${`Show line ${line}: ${truncatedLine(words, 80)}`}
                @click=${() => this.dispatchEvent(new CustomEvent('show-line', { detail: { line } }))}>Show Line</button>
            </li>`,
            )}
          </ul>`
      }
    </section>`;
  }

  #setting(setting: Setting): TemplateResult {
    const { id, label, summary, control, written, part } = setting;
    const name = elementIdOf(id);
    const problem = this.problems.get(id);
    const range = 'range' in control ? control.range : '';
    const description = [
      summary,
      range === '' ? '' : `${range.slice(0, 1).toUpperCase()}${range.slice(1)}.`,
      setting.default === undefined ? '' : `Default: ${setting.default === '' ? 'nothing' : setting.default}.`,
    ].filter((text) => text !== '');
    const canReset = written && setting.default !== undefined;
    return html`<div class="setting ${part ? 'part' : ''} ${problem === undefined ? '' : 'wrong'}">
      <div class="line">
        ${control.kind === 'boolean' ? html`${this.#field(setting)}<label for=${name}>${label}</label>` : html`<label for=${name}>${label}</label>${this.#field(setting)}`}
        ${
          canReset
            ? html`<button class="back" title=${`Remove it from the text, so that the default applies: ${setting.default}`}
              aria-label=${`${label}: back to the default, ${setting.default}`} @click=${() => this.#reset(id)}>${glyph('undo')}</button>`
            : nothing
        }
      </div>
      ${problem === undefined ? nothing : html`<p class="problem" id="${name}-problem" role="alert">${glyph('warning')}<span>${truncatedLine(problem, 300)}</span></p>`}
      <p class="about" id="${name}-about">${withInlineCode(description.join(' '))}</p>
    </div>`;
  }

  #field(setting: Setting): TemplateResult {
    const { id, control } = setting;
    const name = elementIdOf(id);
    const value = this.#typed.get(id) ?? setting.value;
    const hasProblem = this.problems.has(id);
    const describedBy = hasProblem ? `${name}-problem ${name}-about` : `${name}-about`;
    const invalid = hasProblem ? 'true' : nothing;
    switch (control.kind) {
      case 'boolean':
        return html`<input type="checkbox" id=${name} .checked=${live(value === 'true')} aria-describedby=${describedBy} aria-invalid=${invalid}
          @change=${(event: Event) => this.#commit(setting, String((event.target as HTMLInputElement).checked))} />`;
      case 'choice':
        return html`<select id=${name} aria-describedby=${describedBy} aria-invalid=${invalid} @change=${(event: Event) => this.#commit(setting, (event.target as HTMLSelectElement).value)}>
          ${control.choices.map((choice) => html`<option value=${choice.value} .selected=${live(choice.value === value)}>${choice.label}</option>`)}
        </select>`;
      default:
        return html`<input type="text" class=${control.kind} id=${name} .value=${live(value)} spellcheck="false" autocomplete="off"
          inputmode=${control.kind === 'text' || control.kind === 'duration' ? 'text' : 'decimal'} aria-describedby=${describedBy} aria-invalid=${invalid}
          @input=${(event: Event) => this.#type(id, (event.target as HTMLInputElement).value)}
          @keydown=${(event: KeyboardEvent) => this.#onKey(event, setting)}
          @blur=${(event: Event) => this.#commit(setting, (event.target as HTMLInputElement).value)} />`;
    }
  }

  #type(id: string, text: string): void {
    this.#typed.set(id, text);
    this.#sent.delete(id);
  }

  #onKey(event: KeyboardEvent, setting: Setting): void {
    if (event.key === 'Enter') this.#commit(setting, (event.target as HTMLInputElement).value);
    else if (event.key === 'Escape' && this.#typed.delete(setting.id)) {
      this.dispatchEvent(new CustomEvent('forget-problem', { detail: { id: setting.id } }));
      this.requestUpdate();
    } else return;
    event.preventDefault();
  }

  #commit({ id, value }: Setting, text: string): void {
    // Do not submit the same value again on blur.
    if (this.#sent.has(id) && this.#typed.get(id) === text) return;
    if (text === value) {
      this.#typed.delete(id);
      if (this.problems.has(id)) this.dispatchEvent(new CustomEvent('forget-problem', { detail: { id } }));
      return;
    }
    this.#typed.set(id, text);
    this.#send(id, text);
  }

  #reset(id: string): void {
    this.#typed.delete(id);
    this.#send(id, undefined);
    // The reset button disappears, so move the focus to the field.
    this.renderRoot.querySelector<HTMLElement>(`#${CSS.escape(elementIdOf(id))}`)?.focus();
  }

  #send(id: string, value: string | undefined): void {
    this.#sent.add(id);
    this.dispatchEvent(new CustomEvent('set-value', { detail: value === undefined ? { id } : { id, value } }));
  }

  static override styles = [panelStyles, settingsStyles];
}

/** Returns the element id of a setting. An id must not contain whitespace. */
function elementIdOf(id: string): string {
  return `set-${id.replace(/\s/g, '_')}`;
}

if (!customElements.get('fl-settings-panel')) customElements.define('fl-settings-panel', SettingsPanel);

declare global {
  interface HTMLElementTagNameMap {
    'fl-settings-panel': SettingsPanel;
  }
}
