/**
 * <fl-value-tree>: a record as a keyboard-navigable tree.
 *
 * Properties:
 * - `value`, `label`: the record and its accessible name
 * - `previous`: the record at the previous step; differences are marked at any depth
 * - `changed`: the top-level fields to mark if there is no `previous`
 * - `empty`: the text to show if there are no fields
 * - `formerly`: the prefix for previous values (default `was`)
 * - `plain`: omits the gutter for change markers
 * - `pinned`: the paths of the pinned fields; if set, each row has a pin button (or P)
 * - `breaks`: maps a top-level field to the invariant that it violates
 * - `away`: the tree is off screen; it renders nothing but keeps its expansion state
 * - `brief`: shows fewer entries of long lists
 *
 * Events: `pin` {path}, `tree-toggle` (bubbles) when the user expands or collapses a row
 *
 * Keyboard: one tab stop, with the usual tree navigation by arrows, Home and End. These keys do not reach the page,
 * which would step. Expansion is tracked by path, so it persists while stepping, also in growing lists.
 */
import { LitElement, html, nothing } from 'lit';
import type { PropertyValues, TemplateResult } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import type { PlainObject } from '../../../src/trace/trace';
import { glyph } from '../glyphs';
import { panelStyles } from '../styles/panel-styles';
import { valueTreeStyles } from './value-tree-styles';
import { grouped } from '../../../src/base/wording/count';
import { DEFAULT_CHILD_LIMIT, BRIEF_CHILD_LIMIT, rowName, valueRows } from './value-rows';
import type { ChangeMark, ValueRow } from './value-rows';

const EMPTY_RECORD: PlainObject = Object.freeze({});
const SHOW_MORE_STEP = 100;
const MARK_LABELS: { readonly [M in ChangeMark]: string } = {
  none: '',
  changed: 'changed',
  added: 'new',
  inside: 'changed inside',
};

export class ValueTree extends LitElement {
  static override properties = {
    value: { attribute: false },
    previous: { attribute: false },
    changed: { attribute: false },
    label: {},
    empty: {},
    brief: { type: Boolean },
    away: { type: Boolean, reflect: true },
    pinned: { attribute: false },
    breaks: { attribute: false },
    formerly: {},
    plain: { type: Boolean, reflect: true },
    active: { state: true },
    maxChars: { state: true },
  };
  declare value: PlainObject;
  declare previous: PlainObject | undefined;
  declare changed: readonly string[];
  declare label: string;
  declare empty: string;
  declare brief: boolean;
  declare away: boolean;
  declare pinned: readonly string[] | undefined;
  declare breaks: ReadonlyMap<string, string> | undefined;
  declare formerly: string;
  declare plain: boolean;
  /** Path of the row that is the tab stop. */
  declare active: string;
  /** Number of characters of a value that fit on a line. Quantized, so that resizing rarely re-renders the rows. */
  declare maxChars: number;
  #resizeObserver: ResizeObserver | undefined;
  readonly #open = new Map<string, boolean>();
  readonly #childLimits = new Map<string, number>();
  #rows: readonly ValueRow[] = [];

  constructor() {
    super();
    this.value = EMPTY_RECORD;
    this.previous = undefined;
    this.changed = [];
    this.label = 'Fields';
    this.empty = 'No fields.';
    this.brief = false;
    this.away = false;
    this.pinned = undefined;
    this.breaks = undefined;
    this.formerly = 'was';
    this.plain = false;
    this.active = '';
    this.maxChars = 64;
  }

  override connectedCallback(): void {
    super.connectedCallback();
    this.#resizeObserver = new ResizeObserver(([entry]) => {
      const characters = ((entry?.contentRect.width ?? 0) - 110) / 7;
      this.maxChars = [96, 64, 44, 32].find((step) => characters >= step) ?? 24;
    });
    this.#resizeObserver.observe(this);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#resizeObserver?.disconnect();
  }

  protected override willUpdate(_changed: PropertyValues): void {
    if (this.away) return;
    this.#rows = valueRows(this.value, {
      previous: this.previous,
      changed: this.changed,
      isOpen: (path, suggested) => {
        const isOpen = this.#open.get(path);
        // Keep a row that opened by default open, or it would collapse when its content shrinks.
        if (isOpen === undefined && suggested) this.#open.set(path, true);
        return isOpen ?? suggested;
      },
      shown: (path) => this.#childLimitOf(path),
      maxChars: this.maxChars,
    });
    if (!this.#rows.some((row) => row.path === this.active)) this.active = this.#rows[0]?.path ?? '';
  }

  protected override render(): TemplateResult | typeof nothing {
    if (this.away) return nothing;
    if (this.#rows.length === 0) return html`<p class="fieldless quiet">${this.empty}</p>`;
    return html`<div class="tree" role="tree" aria-label=${this.label} @keydown=${this.#onKey}>
      ${repeat(
        this.#rows,
        (row) => row.path,
        (row) => (row.hidden === undefined ? this.#valueRow(row) : this.#gapRow(row)),
      )}
    </div>`;
  }

  #valueRow(row: ValueRow): TemplateResult {
    const changeLabel = [
      MARK_LABELS[row.mark],
      row.previousText === undefined ? '' : `${this.formerly} ${row.previousText}`,
      row.removed === undefined ? '' : `${grouped(row.removed)} removed`,
    ]
      .filter(Boolean)
      .join(', ');
    return html`<div
      class="item ${row.mark}"
      role="treeitem"
      data-path=${row.path}
      aria-level=${row.depth}
      aria-posinset=${row.position}
      aria-setsize=${row.size}
      aria-expanded=${row.expandable ? String(row.open) : nothing}
      aria-selected=${row.path === this.active ? 'true' : 'false'}
      tabindex=${row.path === this.active ? 0 : -1}
      style="--depth:${row.depth - 1}"
      @click=${() => this.#onClick(row)}
    >
      <span class="line">
        ${
          row.mark === 'none'
            ? nothing
            : html`<span class="mark"
          title=${changeLabel || nothing}>${glyph(row.mark)}</span>`
        }${row.expandable ? html`<span class="twist">${glyph(row.open ? 'down' : 'right')}</span>` : nothing}
        <span class="text"
          ><bdi class="name">${rowName(row.name)}</bdi><span class="tone-sign">: </span>${row.tokens.map(
            (token) =>
              html`<bdi class="tone-${token.tone} ${token.changed && row.mark === 'inside' ? 'hot' : ''}">${token.text}</bdi>`,
          )}${row.previousText === undefined ? nothing : html`<span class="was" aria-hidden="true"> (${this.formerly} ${row.previousText})</span>`}${
            row.removed === undefined || row.previousText !== undefined
              ? nothing
              : html`<span class="was" aria-hidden="true"> (${grouped(row.removed)} removed)</span>`
          }${
            changeLabel ? html`<span class="unseen">, ${changeLabel}</span>` : nothing
          }${this.#violationMarker(row)}</span
        >${this.#pinButton(row)}
      </span>
      ${row.full === undefined ? nothing : html`<span class="full">${row.full}</span>`}
    </div>`;
  }

  #violationMarker({ depth, name }: ValueRow): TemplateResult | typeof nothing {
    const broken = depth === 1 ? this.breaks?.get(name) : undefined;
    if (broken === undefined) return nothing;
    const label = `shows that “${broken}” is violated`;
    return html`<span class="breaks" title=${label}>${glyph('lost')}</span><span class="unseen">, ${label}</span>`;
  }

  #pinButton({ path, name }: ValueRow): TemplateResult | typeof nothing {
    if (this.pinned === undefined) return nothing;
    const pinned = this.pinned.includes(path);
    const title = `${pinned ? 'Hide' : 'Show'} ${name} along the lifeline (P)`;
    return html`<button class="pin ${pinned ? 'pinned' : ''}" tabindex="-1" title=${title} aria-hidden="true" @click=${(
      event: Event,
    ) => {
      event.stopPropagation();
      this.#emitPin(path);
    }}>${glyph('pin')}</button>${pinned ? html`<span class="unseen">, drawn along the lifeline</span>` : nothing}`;
  }

  #emitPin(path: string): void {
    this.dispatchEvent(new CustomEvent('pin', { detail: { path } }));
  }

  #gapRow(row: ValueRow): TemplateResult {
    return html`<div
      class="item gap"
      role="treeitem"
      data-path=${row.path}
      aria-level=${row.depth}
      aria-selected=${row.path === this.active ? 'true' : 'false'}
      tabindex=${row.path === this.active ? 0 : -1}
      style="--depth:${row.depth - 1}"
      @click=${() => this.#onClick(row)}
    >
      <span class="line"
        ><span class="twist">${glyph('right')}</span
        ><span class="text">${grouped(row.hidden!)} more, show</span></span
      >
    </div>`;
  }

  #onClick(row: ValueRow): void {
    this.active = row.path;
    // Ignore the click that ends a text selection.
    const selection = this.ownerDocument.getSelection();
    if (selection && !selection.isCollapsed) return;
    this.#toggle(row);
  }

  #toggle(row: ValueRow): void {
    if (!row.expandable) return;
    if (row.hidden !== undefined) {
      const list = row.path.slice(0, row.path.indexOf('\u0000'));
      this.#childLimits.set(list, this.#childLimitOf(list) + SHOW_MORE_STEP);
    } else {
      this.#open.set(row.path, !row.open);
    }
    this.requestUpdate();
    this.dispatchEvent(new CustomEvent('tree-toggle', { bubbles: true, composed: true }));
  }

  readonly #onKey = (event: KeyboardEvent): void => {
    if (event.ctrlKey || event.altKey || event.metaKey) return;
    const index = this.#rows.findIndex((row) => row.path === this.active);
    const row = this.#rows[index];
    if (!row) return;
    switch (event.key) {
      case 'ArrowDown':
        this.#focus(index + 1);
        break;
      case 'ArrowUp':
        this.#focus(index - 1);
        break;
      case 'Home':
        this.#focus(0);
        break;
      case 'End':
        this.#focus(this.#rows.length - 1);
        break;
      case 'ArrowRight':
        if (row.expandable && !row.open) this.#toggle(row);
        else if (this.#rows[index + 1]?.depth === row.depth + 1) this.#focus(index + 1);
        break;
      case 'ArrowLeft':
        if (row.open) this.#toggle(row);
        else this.#focus(this.#parentOf(index));
        break;
      case 'p':
        if (this.pinned === undefined || row.hidden !== undefined) return;
        this.#emitPin(row.path);
        break;
      case 'Enter':
      case ' ':
        this.#toggle(row);
        break;
      default:
        return;
    }
    event.preventDefault();
    event.stopPropagation();
  };

  #childLimitOf(path: string): number {
    return this.#childLimits.get(path) ?? (this.brief ? BRIEF_CHILD_LIMIT : DEFAULT_CHILD_LIMIT);
  }

  #parentOf(index: number): number {
    const depth = this.#rows[index]!.depth;
    let parent = index - 1;
    while (parent >= 0 && this.#rows[parent]!.depth >= depth) parent -= 1;
    return parent;
  }

  #focus(index: number): void {
    const row = this.#rows[index];
    if (!row) return;
    this.active = row.path;
    void this.updateComplete.then(() => this.renderRoot.querySelector<HTMLElement>('[tabindex="0"]')?.focus());
  }

  static override styles = [panelStyles, valueTreeStyles];
}

if (!customElements.get('fl-value-tree')) customElements.define('fl-value-tree', ValueTree);

declare global {
  interface HTMLElementTagNameMap {
    'fl-value-tree': ValueTree;
  }
}
