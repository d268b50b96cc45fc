/**
 * <fl-study-passages>: the best passage of the reader's study notes, with its file and heading. Its later lines and the
 * other passages are folded. `--passage-lines` limits the folded text. A bare term has only its source.
 *
 * Properties: `quoted`, with at least one passage
 *
 * Events: `open-passage` {index}, `exclude-file` {index}, `open-link` {href, base}
 */
import { LitElement, css, html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import { countText } from '../../../src/base/wording/count';
import type { QuotedPassage, QuotedPassages } from '../../../src/rpc/messages';
import { emit } from '../../ui/emit';
import { glyph } from '../../ui/glyphs';
import { panelStyles } from '../../ui/styles/panel-styles';
import { renderBlocks } from './note-blocks';
import { noteStyles } from './note-styles';

const HINT_TOOLTIP = 'Wrong passage? To show another one, put the cursor into it, and run Faultline: Insert Diagram…';

class StudyPassages extends LitElement {
  static override properties = {
    quoted: { attribute: false },
    isUnfolded: { type: Boolean, reflect: true, attribute: 'unfolded' },
    isClipped: { state: true },
    showsOthers: { type: Boolean, reflect: true, attribute: 'shows-others' },
  };
  declare quoted: QuotedPassages;
  declare isUnfolded: boolean;
  /** Whether the folded text hides some of its lines. */
  declare isClipped: boolean;
  declare showsOthers: boolean;
  readonly #resizes = new ResizeObserver(() => this.#measure());

  constructor() {
    super();
    this.isUnfolded = this.isClipped = this.showsOthers = false;
  }

  override connectedCallback(): void {
    super.connectedCallback();
    this.#resizes.observe(this);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#resizes.disconnect();
  }

  protected override willUpdate(): void {
    this.toggleAttribute('bare', this.quoted.passages[0]!.blocks.length === 0);
  }

  /** A new text can have more lines without changing the folded size. Observing again measures it after the layout. */
  protected override updated(): void {
    this.#resizes.disconnect();
    this.#resizes.observe(this);
  }

  #measure(): void {
    const text = this.renderRoot.querySelector('.folded');
    if (!this.isUnfolded) this.isClipped = text !== null && text.scrollHeight > text.clientHeight + 1;
  }

  protected override render(): TemplateResult {
    const { passages, total, isGuess = false } = this.quoted;
    const [best, ...others] = passages;
    const unlisted = total - passages.length;
    const otherPassages = (this.showsOthers ? others : []).map(
      (passage, k) =>
        html`<div class="other"><div class="head">${this.#source(passage, k + 1)}${this.#excludeButton(k + 1)}</div>${this.#text(passage, k + 1, false)}</div>`,
    );
    return html`<section aria-label="From your study notes" title=${isGuess ? HINT_TOOLTIP : nothing}>
      <div class="head">${this.#source(best!, 0)}${this.#othersButton(total - 1)}${this.#foldButton()}${this.#excludeButton(0)}</div>
      ${this.#text(best!, 0, !this.isUnfolded)}
      ${otherPassages}
      ${this.showsOthers && unlisted > 0 ? html`<p class="other">${countText(unlisted, 'more passage')} not shown</p>` : nothing}
    </section>`;
  }

  #source({ file, path, heading, line }: QuotedPassage, index: number): TemplateResult {
    const section = heading === '' ? '' : ` › ${heading}`;
    const hint = index === 0 && this.quoted.isGuess === true ? `\n${HINT_TOOLTIP}` : '';
    return html`<button class="source" title="${path}${section}. Open line ${line + 1} to the side${hint}" @click=${() => this.#open(index)}>${glyph('note')}<span>${file}${section}</span></button>`;
  }

  #excludeButton(index: number): TemplateResult {
    const label = 'Don’t show passages from this file';
    return html`<button class="toggle" title=${label} aria-label=${label} @click=${() => emit(this, 'exclude-file', { index })}>✕</button>`;
  }

  #foldButton(): TemplateResult | typeof nothing {
    if (!this.isClipped && !this.isUnfolded) return nothing;
    const label = this.isUnfolded ? 'Fold the passage' : 'Unfold the passage';
    return html`<button class="toggle fold" title=${label} aria-label=${label} aria-expanded=${String(this.isUnfolded)} @click=${() => (this.isUnfolded = !this.isUnfolded)}>${glyph('down')}</button>`;
  }

  #othersButton(count: number): TemplateResult | typeof nothing {
    if (count === 0) return nothing;
    const label = countText(count, 'more passage');
    return html`<button class="toggle" title=${label} aria-label=${label} aria-expanded=${String(this.showsOthers)}
      @click=${() => (this.showsOthers = !this.showsOthers)}>${this.showsOthers ? '−' : '+'}${count}</button>`;
  }

  #text({ term, blocks }: QuotedPassage, index: number, isFolded: boolean): TemplateResult | typeof nothing {
    if (blocks.length === 0) return nothing;
    const onLink = (href: string): void => emit(this, 'open-link', { href, base: '' });
    const link =
      term === undefined
        ? nothing
        : html`<p><button class="term" @click=${() => this.#open(index)}>${term}</button></p>`;
    return html`<div class="written ${isFolded ? 'folded' : ''}" dir="auto" @click=${(click: Event) => this.#onTextClick(click, index)}>${link}${renderBlocks(blocks, { onLink })}</div>`;
  }

  /** A click on the text opens its line too, unless it follows a link or ends a selection. */
  #onTextClick({ target }: Event, index: number): void {
    const isControl = (target as Element).closest('a, button') !== null;
    if (!isControl && String(getSelection() ?? '') === '') this.#open(index);
  }

  #open(index: number): void {
    emit(this, 'open-passage', { index });
  }

  static override styles = [
    panelStyles,
    noteStyles,
    css`
      :host {
        margin: 8px 12px 0;
        overflow-wrap: anywhere;
      }
      section {
        padding: 0 8px min(4px, var(--passage-lines, 3) * 4px);
        border-inline-start: 3px solid var(--vscode-charts-purple, var(--vscode-focusBorder));
        background: var(--vscode-textBlockQuote-background);
      }
      .head {
        display: flex;
        margin-inline-end: -6px;
        font-size: 0.88em;
      }
      .head button {
        display: flex;
        align-items: center;
        gap: 4px;
        min-height: 24px;
        white-space: nowrap;
      }
      .source {
        min-width: 0;
        margin-inline-end: auto;
      }
      .source span {
        overflow: hidden;
        text-overflow: ellipsis;
      }
      .head .toggle {
        flex: none;
        justify-content: center;
        min-width: 24px;
        font-weight: 600;
      }
      .head .toggle:hover {
        background: var(--vscode-toolbar-hoverBackground);
      }
      .fold[aria-expanded='true'] svg {
        rotate: 180deg;
      }
      .toggle,
      .term {
        color: var(--vscode-textLink-foreground);
      }
      .term,
      .source:hover {
        text-decoration: underline;
        text-underline-offset: 2px;
      }
      .term {
        border: 0;
      }
      .written {
        cursor: pointer;
      }
      .written :is(p, ul, ol),
      .written li > :is(p, ul, ol) {
        margin: 0;
      }
      .written:not(.folded) > p + p {
        margin-top: 6px;
      }
      .folded {
        display: -webkit-box;
        -webkit-box-orient: vertical;
        -webkit-line-clamp: max(1, var(--passage-lines, 3));
        max-height: calc(var(--passage-lines, 3) * 1.5em);
        overflow: hidden;
      }
      .other {
        margin-top: 6px;
        border-top: 1px solid var(--line);
      }
    `,
  ];
}

if (!customElements.get('fl-study-passages')) customElements.define('fl-study-passages', StudyPassages);
