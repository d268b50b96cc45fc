/**
 * <fl-events-list>: a virtualized, accessible table of all events in the trace.
 *
 * Properties:
 * - `source`: provides the events and their details; assign a new object for a new run
 * - `count`, `current`: the number of events so far, and the index of the current one
 * - `rows`: the visible events, or undefined if all are visible
 * - `empty`: the message to show when there are no rows
 * - `found`: tests whether an event matches the search; assign a new function when the matches change
 * - `timed`: whether the trace has timestamps
 * - `revision`: change it to re-render the rows after details have loaded
 * - `open`: the list is open-ended, so the user can step past its last row to events that are still hidden
 *
 * Events: `go` {index}; `beyond` {to: 'forward' | 'last'} when stepping past the end of an `open` list
 *
 * Keyboard: arrows, Page Up/Down, Home and End go to events. The grid keeps the focus and uses `aria-activedescendant`,
 * because rows are removed when they scroll out of view.
 */
import { LitElement, html, nothing } from 'lit';
import type { PropertyValues, TemplateResult } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import { eventOfRow, rowCount, rowsBefore } from '../../../src/diagram/structure/rows';
import type { Rows } from '../../../src/diagram/structure/rows';
import type { EventDetail } from '../../../src/trace/trace';
import { emit } from '../../ui/emit';
import { eventSentence } from '../../../src/diagram/labels/event-labels';
import type { EventRef } from '../../../src/diagram/labels/event-labels';
import { glyph } from '../../ui/glyphs';
import type { Glyph } from '../../ui/glyphs';
import { panelStyles } from '../../ui/styles/panel-styles';
import { eventsListStyles } from './events-list-styles';
import { truncatedLine } from '../../../src/base/wording/text';
import { rowWindow, scrollTopFor } from './row-window';
import { stepNumber } from '../../ui/step-label';
import { formatMoment } from '../../../src/base/wording/time';

export interface EventsSource {
  ref(index: number): EventRef;
  /** Returns the detail of an event if it has loaded. */
  detail(index: number): EventDetail | undefined;
  /** Returns the text of a row that represents a fold. */
  folded?(index: number): string | undefined;
  /** Returns extra information that the diagram shows, such as a message's fate or a node's role; '' for none. */
  annotation?(index: number): string;
  /** Requests the details of the events in [from, to). `revision` changes when they arrive. */
  prefetch(from: number, to: number): void;
}

const ROW_PX = 24;
/** Rows have two lines in a narrow panel. */
const NARROW_ROW_PX = 44;
const NARROW_PX = 420;

export class EventsList extends LitElement {
  static override properties = {
    source: { attribute: false },
    count: { type: Number },
    rows: { attribute: false },
    empty: { attribute: false },
    found: { attribute: false },
    open: { type: Boolean },
    current: { type: Number },
    timed: { type: Boolean },
    revision: { type: Number },
    viewPx: { state: true },
    scrollPx: { state: true },
    narrow: { state: true },
  };
  declare source: EventsSource | undefined;
  declare count: number;
  declare rows: Rows | undefined;
  declare empty: string;
  declare found: ((event: number) => boolean) | undefined;
  declare open: boolean;
  declare current: number;
  declare timed: boolean;
  declare revision: number;
  declare viewPx: number;
  declare scrollPx: number;
  declare narrow: boolean;
  #resizeObserver: ResizeObserver | undefined;
  #prefetchFrame = 0;

  constructor() {
    super();
    this.source = undefined;
    this.count = 0;
    this.rows = undefined;
    this.empty = '';
    this.found = undefined;
    this.open = false;
    this.current = 0;
    this.timed = true;
    this.revision = 0;
    this.viewPx = 0;
    this.scrollPx = 0;
    this.narrow = false;
  }

  override connectedCallback(): void {
    super.connectedCallback();
    this.#resizeObserver = new ResizeObserver(() => this.#measure());
    void this.updateComplete.then(() => {
      const scroller = this.#scroller;
      if (scroller) this.#resizeObserver?.observe(scroller);
    });
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#resizeObserver?.disconnect();
    cancelAnimationFrame(this.#prefetchFrame);
  }

  get #scroller(): HTMLElement | null {
    return this.renderRoot.querySelector<HTMLElement>('.grid');
  }

  get #rowPx(): number {
    return this.narrow ? NARROW_ROW_PX : ROW_PX;
  }

  protected override updated(changed: PropertyValues<this>): void {
    if (
      changed.has('current') ||
      changed.has('viewPx') ||
      changed.has('narrow') ||
      changed.has('source') ||
      changed.has('rows')
    )
      this.#reveal();
    const { from, to } = this.#window();
    // Request only rows that are still visible in the next frame: dragging the scrollbar passes thousands of rows.
    cancelAnimationFrame(this.#prefetchFrame);
    if (to > from) this.#prefetchFrame = requestAnimationFrame(() => this.#prefetch(from, to));
  }

  protected override render(): TemplateResult {
    const { heightPx, from, to, topPx } = this.#window();
    const rows: EventRef[] = [];
    for (let row = from; row < to && this.source; row++) rows.push(this.source.ref(eventOfRow(this.rows, row)));
    const active = rows.some(({ index }) => index === this.current);
    return html`<div
      class="grid ${this.narrow ? 'narrow' : ''}"
      role="grid"
      aria-label=${this.rows === undefined ? 'All events' : 'Visible events'}
      aria-rowcount=${this.#total + 1}
      aria-colcount="4"
      aria-activedescendant=${active ? `row-${this.current}` : nothing}
      tabindex="0"
      @keydown=${this.#onKey}
      @scroll=${this.#onScroll}
    >
      <div class="head" role="row" aria-rowindex="1">
        <span role="columnheader" class="no">Step</span><span role="columnheader" class="time">Time</span
        ><span role="columnheader" class="node">Node</span><span role="columnheader" class="what">What happens</span>
      </div>
      <div class="whole" role="rowgroup" style="height:${heightPx}px">
        <div class="rows" role="presentation" style="transform:translateY(${topPx}px)">
          ${repeat(
            rows,
            (event) => event.index,
            (event, k) => this.#row(event, from + k),
          )}
        </div>
      </div>
      ${this.#total === 0 ? html`<p class="empty">${this.empty !== '' ? this.empty : this.count === 0 ? 'No events.' : 'All events are hidden.'}</p>` : nothing}
    </div>`;
  }

  #row(event: EventRef, row: number): TemplateResult {
    const { index } = event;
    const isCurrent = index === this.current;
    const found = this.found?.(index) === true;
    const unknown = event.unknownTo !== undefined;
    const glyphName = unknown ? undefined : KIND_GLYPHS[event.kind];
    const text = truncatedLine(this.source?.folded?.(index) ?? eventSentence(event, this.source?.detail(index)), 200);
    const annotation = truncatedLine(this.source?.annotation?.(index) ?? '', 300);
    return html`<div
      class="item ${isCurrent ? 'chosen' : ''} ${found ? 'found' : ''} ${index > this.current ? 'ahead' : ''}"
      role="row"
      id="row-${index}"
      aria-rowindex=${row + 2}
      aria-selected=${String(isCurrent)}
      style="height:${this.#rowPx}px"
      @click=${() => this.#go(index)}
    >
      <span role="gridcell" class="no">${isCurrent ? glyph('right') : nothing}${stepNumber(index)}${found ? html`<span class="spoken"> found</span>` : nothing}</span>
      <span role="gridcell" class="time">${this.timed && !unknown ? formatMoment(event.t) : '–'}</span>
      <span role="gridcell" class="node"><bdi>${truncatedLine(event.node, 60)}</bdi></span>
      <span role="gridcell" class="what ${unknown ? 'unknown' : event.kind}" title=${annotation === '' ? text : `${text}; ${annotation}`}
        ><span class="sign">${glyphName ? glyph(glyphName) : nothing}</span><bdi>${text}</bdi>${
          annotation === ''
            ? nothing
            : html`<span class="aside"><span class="spoken">; </span><bdi>${annotation}</bdi></span>`
        }</span
      >
    </div>`;
  }

  get #total(): number {
    return rowCount(this.rows, this.count);
  }

  /** Requests the details of a range of rows, split wherever many hidden events lie between two rows. */
  #prefetch(from: number, to: number): void {
    for (let row = from; row < to; row++) {
      const start = eventOfRow(this.rows, row);
      while (row + 1 < to && eventOfRow(this.rows, row + 1) - eventOfRow(this.rows, row) < 32) row++;
      this.source?.prefetch(start, eventOfRow(this.rows, row) + 1);
    }
  }

  #window() {
    return rowWindow(this.#total, this.#rowPx, this.scrollPx, this.viewPx);
  }

  #measure(): void {
    const scroller = this.#scroller;
    if (!scroller) return;
    // The sticky header covers part of the viewport.
    const head = this.renderRoot.querySelector<HTMLElement>('.head')?.offsetHeight ?? 0;
    this.viewPx = Math.max(0, scroller.clientHeight - head);
    this.narrow = scroller.clientWidth < NARROW_PX;
  }

  readonly #onScroll = (): void => {
    this.scrollPx = this.#scroller?.scrollTop ?? 0;
  };

  #reveal(): void {
    const scroller = this.#scroller;
    if (!scroller || this.viewPx === 0) return;
    const target = scrollTopFor(
      Math.min(rowsBefore(this.rows, this.current), Math.max(0, this.#total - 1)),
      this.#total,
      this.#rowPx,
      scroller.scrollTop,
      this.viewPx,
    );
    if (target !== scroller.scrollTop) scroller.scrollTop = target;
    this.scrollPx = scroller.scrollTop;
  }

  #go(index: number): void {
    if (index !== this.current) emit(this, 'go', { index });
  }

  readonly #onKey = (event: KeyboardEvent): void => {
    if (event.ctrlKey || event.altKey || event.metaKey || event.shiftKey) return;
    const page = Math.max(1, Math.floor(this.viewPx / this.#rowPx) - 1);
    const last = this.#total - 1;
    const row = rowsBefore(this.rows, this.current);
    // If the current event is hidden, it lies between two rows.
    const after = rowsBefore(this.rows, this.current + 1);
    const moves: { readonly [key: string]: number } = {
      ArrowDown: after,
      ArrowUp: row - 1,
      ArrowRight: after,
      ArrowLeft: row - 1,
      PageDown: row + page,
      PageUp: row - page,
      Home: 0,
      End: last,
    };
    const to = moves[event.key];
    if (to === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    if (this.open && (event.key === 'End' || to > last))
      return void emit(this, 'beyond', { to: event.key === 'End' ? 'last' : 'forward' });
    if (last >= 0) this.#go(eventOfRow(this.rows, Math.max(0, Math.min(last, to))));
  };

  static override styles = [panelStyles, eventsListStyles];
}

const KIND_GLYPHS: { readonly [kind: string]: Glyph } = {
  lose: 'lost',
  violation: 'warning',
  crash: 'crashed',
  pause: 'paused',
  note: 'note',
  decide: 'ok',
};

if (!customElements.get('fl-events-list')) customElements.define('fl-events-list', EventsList);

declare global {
  interface HTMLElementTagNameMap {
    'fl-events-list': EventsList;
  }
}
