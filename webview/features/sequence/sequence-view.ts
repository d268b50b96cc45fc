/**
 * <fl-sequence-view>: a Mermaid sequence diagram of the messages around the current step.
 *
 * Properties:
 * - `source`: the Mermaid source, or '' for none
 * - `from`, `to`, `total`: the range of lines shown (`to` is exclusive), where a line is a message or a note
 * - `highlight`: the index of the current line within that range, or -1
 * - `active`: whether the view is visible; Mermaid loads and runs only then
 * - `problem`: why there is no source, or ''
 *
 * Events: `sequence-drawn` {ms} after a new diagram is on screen
 *
 * The old diagram stays until the new one is ready, and of the sources set meanwhile only the last is drawn. The
 * highlight is stripped from the source and drawn separately, so that moving it does not rerun Mermaid.
 */
import { LitElement, html } from 'lit';
import type { PropertyValues, TemplateResult } from 'lit';
import { glyph } from '../../ui/glyphs';
import { renderMermaid } from '../../ui/mermaid-picture';
import { panelStyles } from '../../ui/panel-styles';
import { sequenceStyles } from '../../ui/sequence-styles';
import { grouped } from '../../../src/base/count';

const SVG_NS = 'http://www.w3.org/2000/svg';
/** Height of the sticky lane heads. */
const HEADS_PX = 48;

export class SequenceView extends LitElement {
  static override properties = {
    source: {},
    from: { type: Number },
    to: { type: Number },
    total: { type: Number },
    highlight: { type: Number },
    active: { type: Boolean },
    problem: {},
    svg: { state: true },
    failure: { state: true },
  };
  declare source: string;
  declare from: number;
  declare to: number;
  declare total: number;
  declare highlight: number;
  declare active: boolean;
  declare problem: string;
  declare svg: SVGSVGElement | undefined;
  declare failure: string;
  #drawing = false;
  /** The source that produced `svg` or `failure`. */
  #drawnSource = '';

  constructor() {
    super();
    this.source = '';
    this.from = 0;
    this.to = 0;
    this.total = 0;
    this.highlight = -1;
    this.active = false;
    this.problem = '';
    this.svg = undefined;
    this.failure = '';
  }

  protected override updated(changed: PropertyValues<this>): void {
    if (this.active && withoutHighlight(this.source) !== this.#drawnSource) void this.#draw();
    if (changed.has('highlight') || changed.has('svg') || changed.has('active')) this.#drawHighlight();
    if (changed.has('svg')) this.#stickHeads();
  }

  protected override render(): TemplateResult {
    const problem = this.problem || this.failure;
    if (problem) {
      return html`<div class="problem" role="alert">
        <p>${glyph('warning')} <strong>This part can’t be shown as a sequence diagram.</strong></p>
        <pre tabindex="0" role="region" aria-label="What went wrong">${problem}</pre>
        <p class="quiet">The diagram and the event list show the same messages.</p>
      </div>`;
    }
    if (this.source === '') return html`<p class="empty">No messages to show.</p>`;
    const label = this.#rangeLabel();
    return html`
      <p class="window quiet">${label}</p>
      <div class="scroller" tabindex="0" role="region" aria-label=${`Sequence diagram. ${label}`} @scroll=${this.#stickHeads}>
        ${this.svg ?? html`<p class="empty">Drawing…</p>`}
      </div>
    `;
  }

  #rangeLabel(): string {
    const { from, to, total } = this;
    if (from === 0 && to >= total)
      return total === 1 ? 'The whole trace: 1 line' : `The whole trace: ${grouped(total)} lines`;
    return `Lines ${grouped(from + 1)}–${grouped(to)} of ${grouped(total)}, around the current step`;
  }

  async #draw(): Promise<void> {
    if (this.#drawing) return;
    this.#drawing = true;
    try {
      while (this.active && withoutHighlight(this.source) !== this.#drawnSource) {
        const source = withoutHighlight(this.source);
        const started = performance.now();
        const result = source === '' ? { picture: undefined } : await renderDiagram(source, this);
        // Discard the result if the source has changed meanwhile.
        if (source !== withoutHighlight(this.source)) continue;
        this.#drawnSource = source;
        this.svg = 'picture' in result ? result.picture : undefined;
        this.failure = 'failure' in result ? result.failure : '';
        await this.updateComplete;
        this.dispatchEvent(new CustomEvent('sequence-drawn', { detail: { ms: performance.now() - started } }));
      }
    } finally {
      this.#drawing = false;
    }
  }

  #drawHighlight(): void {
    const { svg } = this;
    if (!svg) return;
    for (const old of svg.querySelectorAll('.band')) old.remove();
    for (const old of svg.querySelectorAll('.current')) old.classList.remove('current');
    const line = linesOf(svg)[this.highlight];
    if (!line) return;
    const parts = [line, ...textsBefore(line)];
    for (const part of parts) part.classList.add('current');
    const box = parts.map((part) => part.getBBox()).reduce(union);
    const view = svg.viewBox.baseVal;
    const band = document.createElementNS(SVG_NS, 'rect');
    band.setAttribute('class', 'band');
    for (const [name, value] of [
      ['x', view.x + 1],
      ['y', box.y - 4],
      ['width', view.width - 2],
      ['height', box.height + 10],
    ] as const) {
      band.setAttribute(name, String(value));
    }
    svg.prepend(band);
    this.#reveal(band, line);
  }

  // Scrolls the line into view, by the minimum distance and without scrolling any ancestor.
  #reveal(band: SVGRectElement, line: SVGGraphicsElement): void {
    const scroller = this.#scroller;
    if (!scroller) return;
    const viewport = scroller.getBoundingClientRect();
    const { top, bottom } = band.getBoundingClientRect();
    const { left, right } = line.getBoundingClientRect();
    const margin = 24;
    // Half the width of a lane head, so that the names at both ends are readable.
    const sideMargin = 70;
    if (top < viewport.top + HEADS_PX) scroller.scrollTop += top - viewport.top - HEADS_PX - margin;
    else if (bottom > viewport.bottom) scroller.scrollTop += bottom - viewport.bottom + margin;
    if (left < viewport.left || right - left + 2 * sideMargin > viewport.width)
      scroller.scrollLeft += left - viewport.left - sideMargin;
    else if (right > viewport.right) scroller.scrollLeft += right - viewport.right + sideMargin;
  }

  get #scroller(): HTMLElement | null {
    return this.renderRoot.querySelector<HTMLElement>('.scroller');
  }

  readonly #stickHeads = (): void => {
    const scroller = this.#scroller;
    const heads = this.svg?.querySelector('.heads');
    if (!scroller || !heads) return;
    const scrolledPx = Math.max(0, scroller.getBoundingClientRect().top - this.svg!.getBoundingClientRect().top);
    heads.setAttribute('transform', `translate(0 ${scrolledPx})`);
  };

  static override styles = [panelStyles, sequenceStyles];
}

async function renderDiagram(source: string, host: HTMLElement): ReturnType<typeof renderMermaid> {
  const result = await renderMermaid(source, host);
  if ('picture' in result) groupHeads(result.picture);
  return result;
}

/** Removes the `rect … end` block that highlights a line. Text from a trace never starts a line, so it cannot match. */
function withoutHighlight(source: string): string {
  return source.replace(/^ *(?:rect .*|end)\n/gm, '');
}

/** Returns messages and notes in source order. Mermaid draws the notes first, but numbers both in that order. */
function linesOf(svg: SVGSVGElement): SVGGraphicsElement[] {
  const number = (line: Element): number => Number(line.getAttribute('data-id')?.replace(/\D/g, '') ?? 0);
  return [...svg.querySelectorAll<SVGGraphicsElement>('[data-et="message"], [data-et="note"]')].sort(
    (a, b) => number(a) - number(b),
  );
}

/** Moves the lane heads into one group on top, which is translated on scroll to make them sticky. */
function groupHeads(svg: SVGSVGElement): void {
  const heads = document.createElementNS(SVG_NS, 'g');
  heads.setAttribute('class', 'heads');
  const background = document.createElementNS(SVG_NS, 'rect');
  const view = svg.viewBox.baseVal;
  for (const [name, value] of [
    ['x', view.x],
    ['y', view.y],
    ['width', view.width],
    ['height', HEADS_PX],
  ] as const) {
    background.setAttribute(name, String(value));
  }
  heads.append(background, ...svg.querySelectorAll('[data-et="participant"]'));
  svg.append(heads);
}

/** Returns the labels of a message, which Mermaid emits directly before its arrow. */
function textsBefore(line: Element): SVGGraphicsElement[] {
  const found: SVGGraphicsElement[] = [];
  for (
    let node = line.previousElementSibling;
    node?.classList.contains('messageText');
    node = node.previousElementSibling
  ) {
    found.push(node as SVGGraphicsElement);
  }
  return found;
}

// The result of `getBBox` has no `right` or `bottom`.
function union(a: DOMRect, b: DOMRect): DOMRect {
  const x = Math.min(a.x, b.x);
  const y = Math.min(a.y, b.y);
  return new DOMRect(x, y, Math.max(a.x + a.width, b.x + b.width) - x, Math.max(a.y + a.height, b.y + b.height) - y);
}

if (!customElements.get('fl-sequence-view')) customElements.define('fl-sequence-view', SequenceView);

declare global {
  interface HTMLElementTagNameMap {
    'fl-sequence-view': SequenceView;
  }
}
