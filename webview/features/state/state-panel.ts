/**
 * <fl-state-panel>: the state of every node at the current step.
 *
 * Properties:
 * - `nodes`: the states at this step, in a stable order
 * - `previous`: the states at the preceding event (also when stepping backwards), for highlighting changes
 * - `current`: the id of the current event's node, or '' for none
 * - `comparable`: whether each node has the "What can it see?" button
 * - `pins`: the fields drawn along the lanes; undefined disables pinning
 * - `followsStep`: whether the list scrolls to the change of each step
 * - `broken`: the fields that violate an invariant
 * - `total`: the number of nodes, if `nodes` is only a subset
 * - `run`: the run number; a change resets the card heights
 *
 * Events: `show-perspective` {node}, `pin-field` {node, path}
 *
 * The layout is stable while stepping: cards keep their order and never shrink during a run, space for markers is
 * always reserved, and expanded values stay expanded. With many nodes, only the trees near the viewport are rendered.
 */
import { LitElement, html, nothing } from 'lit';
import type { PropertyValues, TemplateResult } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import type { NodeState } from '../../../src/rpc/messages';
import type { Pin } from '../../store/run/run-pins';
import { splitJsonPointer } from '../../../src/trace/state/field-changes';
import { emit } from '../../ui/emit';
import type { BrokenFields } from '../checks/invariants-list';
import { glyph } from '../../ui/glyphs';
import { panelStyles } from '../../ui/styles/panel-styles';
import { stateStyles } from './state-styles';
import { truncatedLine } from '../../../src/base/wording/text';
import { valuesEqual } from '../../ui/value-tree/value-diff';
import '../../ui/value-tree/value-tree';

const STATUS_LABELS = { up: 'up', paused: 'paused', crashed: 'crashed' } as const;
/** With at least this many nodes, an overview appears above the cards and trees render lazily. */
const MANY_NODES = 4;
/** Trees within this margin around the viewport are rendered. */
const RENDER_MARGIN = '80px 0px';
/** Number of trees rendered before the IntersectionObserver first reports. */
const INITIAL_TREES = 4;
const NEIGHBOUR_TREES = 8;

export class StatePanel extends LitElement {
  static override properties = {
    nodes: { attribute: false },
    previous: { attribute: false },
    current: {},
    comparable: { type: Boolean },
    reading: { type: Boolean },
    total: { type: Number },
    pins: { attribute: false },
    followsStep: { type: Boolean },
    broken: { attribute: false },
    run: { type: Number },
    closed: { state: true },
    near: { state: true },
  };
  declare nodes: readonly NodeState[];
  declare previous: readonly NodeState[] | undefined;
  declare current: string;
  declare comparable: boolean;
  /** True while the trace is loading, so states may still arrive. */
  declare reading: boolean;
  declare total: number;
  declare pins: readonly Pin[] | undefined;
  declare followsStep: boolean;
  declare broken: BrokenFields | undefined;
  declare run: number;
  declare closed: ReadonlySet<string>;
  /** Ids of the nodes whose cards are near the viewport. Used only with many nodes. */
  declare near: ReadonlySet<string>;
  readonly #heights = new Map<Element, number>();
  #width = 0;
  #resizeObserver: ResizeObserver | undefined;
  /** Tracks which cards are near the viewport. */
  #visibilityObserver: IntersectionObserver | undefined;
  /** One-shot observer that measures the element to scroll to. */
  #revealObserver: IntersectionObserver | undefined;
  #hasPrerenderedTrees = false;
  /** The current node at the last update of the states; initially ''. */
  #lastCurrent = '';
  /** Cached, because looking it up would force a style recalculation at every step. */
  #scroller: Element | undefined;

  constructor() {
    super();
    this.nodes = [];
    this.previous = undefined;
    this.current = '';
    this.comparable = false;
    this.reading = false;
    this.total = 0;
    this.pins = undefined;
    this.followsStep = true;
    this.broken = undefined;
    this.run = 0;
    this.closed = new Set();
    this.near = new Set();
  }

  override connectedCallback(): void {
    super.connectedCallback();
    this.#resizeObserver = new ResizeObserver((entries) => this.#keepHeights(entries));
    this.requestUpdate();
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#resizeObserver?.disconnect();
    this.#resizeObserver = undefined;
    this.#visibilityObserver?.disconnect();
    this.#visibilityObserver = undefined;
    this.#revealObserver?.disconnect();
    this.#scroller = undefined;
  }

  protected override updated(changed: PropertyValues<this>): void {
    if (changed.has('run')) this.#resetHeights();
    this.#observeSizes();
    this.#observeVisibility();
    if (changed.has('nodes') && this.followsStep) void this.#revealChange();
  }

  /**
   * Scrolls the step's change into view, by the minimum distance, within this list only and without moving the focus.
   * If nothing changed but the current node is a different one, scrolls to that node.
   */
  async #revealChange(): Promise<void> {
    // The states can arrive later than the step.
    const { current } = this;
    // Until its first layout, the list is positioned at the first node.
    const isOtherNode = (this.#lastCurrent || this.nodes[0]?.id) !== current;
    if (this.#lastCurrent !== '' || !isOtherNode) this.#lastCurrent = current;
    const previousById = new Map(this.previous?.map((node) => [node.id, node]));
    const changed = this.nodes.filter((node) => hasChanged(node, previousById.get(node.id)));
    const isCurrent = ({ id }: NodeState): boolean => id === this.current;
    const index = this.nodes.indexOf(
      (changed.find(isCurrent) ?? changed[0] ?? (isOtherNode ? this.nodes.find(isCurrent) : undefined))!,
    );
    const card = index < 0 ? undefined : this.renderRoot.querySelectorAll('.card')[index];
    const scroller = (this.#scroller ??= scrollerOf(this));
    if (!card || !scroller || (this.previous === undefined && !isOtherNode)) return;
    const tree = card.querySelector('fl-value-tree');
    if (tree?.away === true) await this.#renderTreesAround(index);
    await tree?.updateComplete;
    const header = card.querySelector('header')!;
    const row = this.closed.has(this.nodes[index]!.id)
      ? null
      : changed.length === 0
        ? card
        : tree?.renderRoot.querySelector('.item.changed, .item.added, .item.inside');
    const overview = this.renderRoot.querySelector('.overview');
    // An IntersectionObserver reports positions after the regular layout. Reading them directly would force another.
    this.#revealObserver?.disconnect();
    const observer = (this.#revealObserver = new IntersectionObserver(
      (entries) => {
        observer.disconnect();
        this.#recheckPrerenderedTrees();
        const rectOf = (element: Element): DOMRectReadOnly | undefined =>
          entries.find(({ target }) => target === element)?.boundingClientRect;
        const viewport = entries[0]?.rootBounds;
        const head = rectOf(header);
        const mark = rectOf(row ?? header);
        if (!viewport || !head || !mark || head.height === 0) return;
        this.#lastCurrent ||= current;
        // The user has scrolled on to the next section of the pane.
        if (rectOf(this)!.bottom < viewport.top + viewport.height / 2) return;
        const top = viewport.top + (overview === null ? 0 : (rectOf(overview)?.height ?? 0));
        if (head.top >= top && mark.bottom <= viewport.bottom) return;
        // Include the node's name if both fit, and otherwise only the change.
        const from = mark.bottom - head.top <= viewport.bottom - top ? head.top : mark.top;
        scroller.scrollTop += from < top ? from - top : Math.min(from - top, mark.bottom - viewport.bottom);
      },
      { root: scroller },
    ));
    for (const each of new Set([this, header, row ?? header, ...(overview === null ? [] : [overview])]))
      observer.observe(each);
  }

  /** Renders the trees around a card before scrolling to it, because later growth above would shift it. */
  async #renderTreesAround(index: number): Promise<void> {
    const around = this.nodes.slice(Math.max(0, index - NEIGHBOUR_TREES), index + NEIGHBOUR_TREES).map(({ id }) => id);
    if (this.nodes.length >= MANY_NODES) this.near = new Set([...this.near, ...around]);
    this.#hasPrerenderedTrees = true;
    await this.updateComplete;
    await Promise.all(Array.from(this.renderRoot.querySelectorAll('fl-value-tree'), (tree) => tree.updateComplete));
  }

  /** The observer reports only changes, so a prerendered tree that never came into view would not be released. */
  #recheckPrerenderedTrees(): void {
    if (!this.#hasPrerenderedTrees) return;
    this.#hasPrerenderedTrees = false;
    this.#visibilityObserver?.disconnect();
    this.#observeVisibility();
  }

  #observeVisibility(): void {
    const scroller = (this.#scroller ??= scrollerOf(this));
    if (this.nodes.length < MANY_NODES || scroller === undefined) return;
    this.#visibilityObserver ??= new IntersectionObserver(
      (entries) => {
        const near = new Set(this.near);
        for (const { target, isIntersecting } of entries) {
          const id = (target as HTMLElement).dataset['node']!;
          if (isIntersecting) near.add(id);
          else near.delete(id);
        }
        this.near = near;
      },
      { root: scroller, rootMargin: RENDER_MARGIN },
    );
    for (const card of this.renderRoot.querySelectorAll('.card')) this.#visibilityObserver.observe(card);
  }

  // Re-observing an element reports its size again, which is needed only if its height is unknown.
  #observeSizes(): void {
    for (const body of this.renderRoot.querySelectorAll('fl-value-tree')) {
      if (!this.#heights.has(body)) this.#resizeObserver?.unobserve(body);
      this.#resizeObserver?.observe(body);
    }
  }

  protected override render(): TemplateResult {
    if (this.nodes.length === 0)
      return html`<p class="empty">${this.reading ? 'The trace is still loading. The states follow.' : 'No node has a state yet.'}</p>`;
    const previousById = new Map(this.previous?.map((node) => [node.id, node]));
    return html`
      ${this.nodes.length >= MANY_NODES ? this.#overview(previousById) : nothing}
      <div class="cards" @tree-toggle=${this.#resetHeights}>
        ${repeat(
          this.nodes,
          (node) => node.id,
          (node, i) => this.#card(node, previousById.get(node.id), i),
        )}
      </div>
      ${this.total > this.nodes.length ? html`<p class="empty">There are ${this.total - this.nodes.length} more nodes. Step to an event of theirs to see their state.</p>` : nothing}
    `;
  }

  #overview(previousById: ReadonlyMap<string, NodeState>): TemplateResult {
    const closed = this.nodes.every((node) => this.closed.has(node.id));
    return html`<nav class="overview" aria-label="Nodes">
      ${repeat(
        this.nodes,
        (node) => node.id,
        (node, i) => {
          const changedSuffix = hasChanged(node, previousById.get(node.id)) ? ', changed' : '';
          return html`<button
          class="chip ${node.id === this.current ? 'current' : ''} ${changedSuffix ? 'changed' : ''}"
          aria-current=${node.id === this.current ? 'true' : nothing}
          title=${`${node.id}: ${node.role || 'node'}, ${STATUS_LABELS[node.status]}${changedSuffix}`}
          @click=${() => this.#reveal(node.id, i)}
        >
          ${changedSuffix ? glyph('changed') : nothing}<bdi>${truncatedLine(node.id, 24)}</bdi>${
            node.status === 'up' ? nothing : glyph(node.status)
          }${node.status === 'up' && changedSuffix === '' ? nothing : html`<span class="unseen">${node.status === 'up' ? '' : `, ${STATUS_LABELS[node.status]}`}${changedSuffix}</span>`}
        </button>`;
        },
      )}
      <button class="chip all" @click=${() => (this.closed = closed ? new Set() : new Set(this.nodes.map((node) => node.id)))}>
        ${closed ? 'Open all' : 'Close all'}
      </button>
    </nav>`;
  }

  #card(node: NodeState, before: NodeState | undefined, i: number): TemplateResult {
    const closed = this.closed.has(node.id);
    // An off-screen card renders only its name, for keyboard navigation. The overview shows the rest.
    const offScreen =
      this.nodes.length >= MANY_NODES && !(this.near.size === 0 ? i < INITIAL_TREES : this.near.has(node.id));
    return html`<section data-node=${node.id} class="card ${node.id === this.current ? 'current' : ''} ${node.status}" aria-labelledby="name-${i}">
      <header>
        <h3>
          <button class="title" id="card-${i}" aria-expanded=${String(!closed)} @click=${() => this.#toggle(node.id)}>
            ${offScreen ? nothing : glyph(closed ? 'right' : 'down')}<bdi class="name" id="name-${i}">${truncatedLine(node.id, 60)}</bdi>
          </button>
        </h3>
        ${offScreen ? nothing : this.#roleAndStatus(node, before)}
      </header>
      <fl-value-tree
        ?hidden=${closed}
        ?away=${offScreen}
        .value=${node.state}
        .previous=${before?.state}
        .changed=${node.changed}
        .pinned=${this.pins?.filter((pin) => pin.node === node.id).map(({ path }) => path)}
        @pin=${(event: CustomEvent<{ readonly path: string }>) => emit(this, 'pin-field', { node: node.id, path: event.detail.path })}
        .breaks=${this.broken?.get(node.id)}
        .label=${`State of ${node.id}`}
        .empty=${'No fields yet.'}
        .brief=${this.nodes.length >= MANY_NODES}
        @contextmenu=${(event: Event) => this.#setMenuContext(event, node.id)}
      ></fl-value-tree>
    </section>`;
  }

  /** Sets the context of VS Code's menu to the clicked field. It goes on the host, as VS Code ignores shadow DOM. */
  #setMenuContext(event: Event, node: string): void {
    const row = event
      .composedPath()
      .find((each): each is HTMLElement => each instanceof HTMLElement && each.matches('.item[data-path]'));
    const field = row && splitJsonPointer(row.dataset['path']!)[0];
    if (field === undefined) delete this.dataset['vscodeContext'];
    else
      this.dataset['vscodeContext'] = JSON.stringify({
        webviewSection: 'field',
        run: this.run,
        node,
        field,
        preventDefaultContextMenuItems: true,
      });
  }

  #roleAndStatus(node: NodeState, before: NodeState | undefined): TemplateResult {
    const roleChanged = before !== undefined && before.role !== node.role;
    const statusChanged = before !== undefined && before.status !== node.status;
    return html`${
      node.role
        ? html`<span class="badge ${roleChanged ? 'changed' : ''}"
            >${roleChanged ? glyph('changed') : nothing}<bdi>${truncatedLine(node.role, 40)}</bdi>${
              roleChanged ? html`<span class="unseen">, changed, was ${before.role}</span>` : nothing
            }</span
          >`
        : nothing
    }
      <span class="status ${node.status} ${statusChanged ? 'changed' : ''}"
        >${glyph(node.status)}${STATUS_LABELS[node.status]}${statusChanged ? html`<span class="unseen">, changed</span>` : nothing}</span
      >
      ${
        this.comparable
          ? html`<button
            class="see"
            title="What can ${node.id} see?"
            aria-label="What can ${node.id} see?"
            @click=${() => emit(this, 'show-perspective', { node: node.id })}
          >
            ${glyph('eye')}
          </button>`
          : nothing
      }`;
  }

  #toggle(id: string): void {
    const closed = new Set(this.closed);
    if (!closed.delete(id)) closed.add(id);
    this.closed = closed;
  }

  #reveal(id: string, i: number): void {
    if (this.closed.has(id)) this.#toggle(id);
    void this.#renderTreesAround(i).then(() => {
      const title = this.renderRoot.querySelector<HTMLElement>(`#card-${i}`);
      title?.closest('.card')?.scrollIntoView({ block: 'nearest' });
      title?.focus({ preventScroll: true });
    });
  }

  // A card keeps its maximum height, so that the cards below it do not move when a field disappears.
  #keepHeights(entries: readonly ResizeObserverEntry[]): void {
    const width = this.clientWidth;
    if (width !== this.#width) {
      this.#width = width;
      this.#resetHeights();
      this.#observeSizes();
      return;
    }
    for (const { target, contentRect } of entries) {
      if (contentRect.height <= (this.#heights.get(target) ?? 0)) continue;
      this.#heights.set(target, contentRect.height);
      (target as HTMLElement).style.minHeight = `${contentRect.height}px`;
    }
  }

  readonly #resetHeights = (): void => {
    for (const element of this.#heights.keys()) (element as HTMLElement).style.minHeight = '';
    this.#heights.clear();
  };

  static override styles = [panelStyles, stateStyles];
}

/** Returns the nearest scrollable ancestor. */
function scrollerOf(element: Element): Element | undefined {
  for (let ancestor = element.parentElement; ancestor !== null; ancestor = ancestor.parentElement) {
    if (/auto|scroll/.test(getComputedStyle(ancestor).overflowY)) return ancestor;
  }
  return undefined;
}

function hasChanged(node: NodeState, before: NodeState | undefined): boolean {
  if (before === undefined) return node.changed.length > 0;
  return node.role !== before.role || node.status !== before.status || !valuesEqual(node.state, before.state);
}

if (!customElements.get('fl-state-panel')) customElements.define('fl-state-panel', StatePanel);

declare global {
  interface HTMLElementTagNameMap {
    'fl-state-panel': StatePanel;
  }
}
