/**
 * <fl-sequence-view>: a sequence diagram, with a highlight on the current step.
 *
 * Properties:
 * - `diagram`: the diagram of a run
 * - `source`: the Mermaid source of an author's diagram, or ''
 * - `label`: the accessible name
 * - `range`: which part of the run is shown, or '' for all of it
 * - `highlight`: the ascending indices of the highlighted lines, where a line is a message or a note
 * - `ticks`: the highlighted votes, which stand for their lines
 * - `signs`: the colours, block labels and crosses of an author's diagram
 * - `heads`: the facts of each lane at the current step
 * - `story`: the scene and the rows of the run, from which its foot is derived
 * - `last`: the last event that has happened
 * - `isEnding`: whether the view scrolls to the result instead of the highlight
 * - `noted`: the indices of the lines with a reader's note
 * - `active`: whether the view is visible; Mermaid loads and runs only then
 * - `problem`: why there is no source, or ''
 *
 * Events: `sequence-drawn` {ms} after Mermaid's diagram is on screen; `sequence-resized` {widthPx};
 * `sequence-arranged` {excessPx} with the height that the tightest spacing still lacks; `sequence-overflowed` if the
 * diagram is wider than the view at its smallest scale
 *
 * The old diagram stays until the new one is ready, and of the sources set meanwhile only the last is drawn. Mermaid
 * runs only for a new source. Other signs complete a copy of its picture.
 */
import { LitElement, css, html, nothing } from 'lit';
import type { PropertyValues, TemplateResult } from 'lit';
import type { HeadFacts } from '../../../src/diagram/content/heads/head-facts';
import type { SequenceSigns } from '../../../src/diagram/content/sequence/signs';
import type { SequenceDiagram } from '../../../src/diagram/content/sequence/rows';
import { layOutFoot } from '../../../src/diagram/foot/foot';
import type { Foot } from '../../../src/diagram/foot/foot';
import { layOutSequenceAbove } from '../../../src/diagram/foot/sequence-space';
import type { SequenceHighlight } from '../../../src/diagram/sequence/highlight';
import { sequenceHit } from '../../../src/diagram/sequence/hit';
import type { SequenceHit } from '../../../src/diagram/sequence/hit';
import { unionOf } from '../../../src/diagram/sequence/layout/metrics';
import type { Box, Fonts } from '../../../src/diagram/sequence/layout/metrics';
import { MAX_FITTED_ROWS, MIN_SCALE, layOutSequence } from '../../../src/diagram/sequence/layout/plan';
import type { SequenceLayout } from '../../../src/diagram/sequence/layout/plan';
import { nearestLine } from '../../../src/diagram/sequence/layout/row-boxes';
import type { RowBox } from '../../../src/diagram/sequence/layout/row-boxes';
import type { SequenceMotion } from '../../../src/diagram/sequence/motion';
import { zoomOf } from '../../ui/css-zoom';
import { createFootElement } from '../../ui/foot/foot-element';
import { glyph } from '../../ui/glyphs';
import { renderMermaid } from '../../ui/mermaid/mermaid-picture';
import { panelStyles } from '../../ui/styles/panel-styles';
import { sequenceStyles } from '../../ui/mermaid/sequence-styles';
import { measuredFonts } from '../../ui/sequence/fonts';
import { pictureStyles } from '../../ui/sequence/picture-styles';
import type { FootStory } from './foot-source';
import { runPicture } from './run-picture';
import { completePicture } from './sequence-picture';
import type { Picture } from './sequence-picture';
import { signStyles } from './sign-styles';

/** The width is reported in these steps, so that a small resize does not run Mermaid again. */
const WIDTH_STEP_PX = 40;
/** The space that stays visible around the current lines. */
const MARGIN_PX = 48;
/** The same at an ending, where the cause and the result may need the whole height. */
const MIN_MARGIN_PX = 4;
const LINE_LIST = {
  attribute: false,
  hasChanged: (next: unknown, old: unknown): boolean => String(next) !== String(old),
};

export class SequenceView extends LitElement {
  static override shadowRootOptions = { ...LitElement.shadowRootOptions, delegatesFocus: true };
  static override properties = {
    source: {},
    label: {},
    range: {},
    highlight: LINE_LIST,
    ticks: LINE_LIST,
    noted: LINE_LIST,
    diagram: { attribute: false },
    signs: { attribute: false },
    heads: {
      attribute: false,
      hasChanged: (next: unknown, old: unknown): boolean => JSON.stringify(next) !== JSON.stringify(old),
    },
    story: { attribute: false },
    last: { attribute: false },
    isEnding: { attribute: false },
    active: { type: Boolean },
    problem: {},
    rendered: { state: true },
    failure: { state: true },
  };
  declare source: string;
  declare label: string;
  declare range: string;
  declare highlight: readonly number[];
  declare ticks: SequenceHighlight['ticks'];
  declare noted: readonly number[];
  declare diagram: SequenceDiagram | undefined;
  declare signs: SequenceSigns | undefined;
  declare heads: readonly HeadFacts[];
  declare story: FootStory | undefined;
  declare last: number;
  declare isEnding: boolean;
  declare active: boolean;
  declare problem: string;
  /** Mermaid's picture, which is never modified. */
  declare rendered: SVGSVGElement | undefined;
  declare failure: string;
  #drawing = false;
  /** The source that produced `rendered` or `failure`. */
  #renderedSource = '';
  /** The diagram or the signs as text, because a new response often has equal ones. */
  #signsText = '';
  #motion: SequenceMotion | undefined;
  #fonts: Fonts | undefined;
  #picture: Picture | undefined;
  #foot: Foot | undefined;
  readonly #footElement = createFootElement();
  /** The size for which `#picture` is arranged, or undefined if it is outdated. */
  #arrangedSize: string | undefined;
  readonly #resizes = new ResizeObserver(() => {
    const widthPx = Math.floor(this.clientWidth / WIDTH_STEP_PX) * WIDTH_STEP_PX;
    if (widthPx > 0) this.dispatchEvent(new CustomEvent('sequence-resized', { detail: { widthPx } }));
    if (!this.active || !this.#isCurrent || widthPx === 0) return;
    const isResized = this.#arrangedSize !== String(this.#availableSize());
    if (isResized) this.#arrangedSize = undefined;
    // The sentence of an ending reduces the height after the step.
    if (isResized || this.isEnding) this.requestUpdate();
    this.#stickHeads();
    if (!isResized) this.#reportOverflow();
  });

  constructor() {
    super();
    this.source = '';
    this.label = 'Sequence diagram';
    this.range = '';
    this.highlight = [];
    this.ticks = [];
    this.heads = [];
    this.noted = [];
    this.last = -1;
    this.isEnding = false;
    this.active = false;
    this.problem = '';
    this.rendered = undefined;
    this.failure = '';
  }

  override connectedCallback(): void {
    super.connectedCallback();
    this.#resizes.observe(this);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#resizes.disconnect();
  }

  /** Returns the index of the line at a point of the viewport, or -1. */
  lineAt(clientX: number, clientY: number): number {
    const visible = this.#visibleRange();
    if (visible === undefined) return -1;
    const { x, y } = new DOMPoint(clientX, clientY).matrixTransform(visible.toPicture);
    return y < visible.top ? -1 : nearestLine(this.#lines, x, y);
  }

  /** Undefined for an author's diagram. */
  get layout(): SequenceLayout | undefined {
    return this.diagram && this.#picture?.layout;
  }

  /** Returns what the diagram of a run has at a point of the viewport. */
  hitAt(clientX: number, clientY: number): SequenceHit | undefined {
    const [layout, visible] = [this.layout, this.#visibleRange()];
    if (layout === undefined || visible === undefined || layout.lanes.count === 0) return undefined;
    const { x, y } = new DOMPoint(clientX, clientY).matrixTransform(visible.toPicture);
    return sequenceHit(layout, x, y < visible.top ? 0 : y);
  }

  /** Converts a point of the viewport to the picture. */
  toPicture(clientX: number, clientY: number): DOMPoint {
    return new DOMPoint(clientX, clientY).matrixTransform(this.#picture?.svg.getScreenCTM()?.inverse());
  }

  /** Converts a point of the picture to the viewport. */
  toClient(x: number, y: number): DOMPoint {
    return new DOMPoint(x, y).matrixTransform(this.#picture?.svg.getScreenCTM() ?? undefined);
  }

  /** Sets a frame of a motion, or undefined for the still picture. It is no reactive state, because a render scrolls. */
  setMotion(motion: SequenceMotion | undefined): void {
    this.#motion = motion;
    // The properties of the same step are set after this call.
    queueMicrotask(() => this.isUpdatePending || this.#showStep());
  }

  /** Returns the range of lines in the viewport. `to` is exclusive. */
  linesOnScreen(): { readonly from: number; readonly to: number } {
    const { top = -Infinity, bottom = Infinity } = this.#visibleRange() ?? {};
    return {
      from: Math.max(
        0,
        this.#lines.findIndex((line) => line.bottom > top),
      ),
      to: this.#lines.findLastIndex((line) => line.top < bottom) + 1,
    };
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    const hasResponse = changed.has('signs') || changed.has('diagram');
    const signsText = hasResponse ? JSON.stringify(this.diagram ?? this.signs ?? '') : this.#signsText;
    if (changed.has('rendered') || changed.has('story') || signsText !== this.#signsText)
      this.#arrangedSize = undefined;
    this.#signsText = signsText;
  }

  protected override updated(changed: PropertyValues<this>): void {
    if (this.source === '' && this.diagram === undefined) this.#picture?.svg.remove();
    if (!this.active) return;
    if (!this.#isCurrent) return void this.#draw();
    if ((this.diagram ?? this.rendered) === undefined || this.#scroller === null) return;
    const isNew = this.#arrangedSize === undefined || this.#picture?.svg.isConnected !== true;
    if (isNew) this.#arrange();
    // Scroll first, while the layout is still clean.
    this.#revealSubject();
    this.#updateCauseButton();
    this.#showStep();
    if (isNew) this.#stickHeads();
    if (isNew) this.#reportOverflow();
    const excessPx = this.layout?.excessPx;
    if (excessPx !== undefined && (isNew || changed.has('diagram')))
      this.dispatchEvent(new CustomEvent('sequence-arranged', { detail: { excessPx }, bubbles: true }));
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
    return html`
      ${this.range === '' ? nothing : html`<p class="window quiet">${this.range}</p>`}
      <div class="scroller" tabindex="0" role="region" aria-label=${this.label}
        aria-busy=${!this.#isCurrent} @scroll=${this.#onScroll}>
        ${this.source === '' || this.rendered !== undefined ? nothing : html`<p class="empty">Drawing…</p>`}
      </div>
      ${this.diagram && this.#footElement.element}
      <button class="cause-above" hidden @click=${this.#revealCause}>↑ Show the cause</button>
    `;
  }

  async #draw(): Promise<void> {
    if (this.#drawing) return;
    this.#drawing = true;
    try {
      while (this.active && !this.#isCurrent) {
        const { source } = this;
        const started = performance.now();
        const result = source === '' ? { picture: undefined } : await renderMermaid(source, this);
        // Discard the result if the source has changed meanwhile.
        if (source !== this.source) continue;
        this.#renderedSource = source;
        this.rendered = 'picture' in result ? result.picture : undefined;
        this.failure = 'failure' in result ? result.failure : '';
        this.requestUpdate();
        await this.updateComplete;
        this.dispatchEvent(new CustomEvent('sequence-drawn', { detail: { ms: performance.now() - started } }));
      }
    } finally {
      this.#drawing = false;
    }
  }

  #arrange(): void {
    const [widthPx, heightPx] = this.#availableSize();
    if (this.diagram === undefined) {
      const svg = this.rendered!.cloneNode(true) as SVGSVGElement;
      this.#mount(svg);
      this.#picture = completePicture(svg, this.signs);
    } else {
      this.#fonts ??= measuredFonts(getComputedStyle(this).fontFamily);
      const plain = layOutSequence(this.diagram, { widthPx, heightPx }, this.#fonts);
      const foot = this.story && layOutFoot(this.story.scene, this.story.moments, widthPx);
      const above = foot && layOutSequenceAbove(foot, this.diagram, { widthPx, heightPx }, plain, this.#fonts);
      this.#foot = above && foot;
      const picture = runPicture(above?.layout ?? plain, this.#picture);
      this.#mount(picture.svg);
      this.#picture = picture;
    }
    const { style, viewBox } = this.#picture.svg;
    style.minWidth = `${MIN_SCALE * viewBox.baseVal.width}px`;
    this.#arrangedSize = String([widthPx, heightPx]);
  }

  #reportOverflow(): void {
    const minWidthPx = MIN_SCALE * (this.#picture?.svg.viewBox.baseVal.width ?? 0);
    const widthPx = this.#scroller?.clientWidth ?? 0;
    if (widthPx > 0 && minWidthPx > widthPx)
      this.dispatchEvent(new CustomEvent('sequence-overflowed', { bubbles: true }));
  }

  #mount(svg: SVGSVGElement): void {
    if (svg.isConnected) return;
    this.#picture?.svg.remove();
    this.#scroller!.prepend(svg);
  }

  #showStep(): void {
    if (this.#arrangedSize === undefined) return;
    const { heads, highlight: rows, isEnding, noted, ticks } = this;
    this.#footElement.show(this.#foot, this.last);
    const badges = noted.map((row) => ({ row }));
    this.#picture?.show({ badges, heads, highlight: { rows, ticks }, isEnding, motion: this.#motion });
  }

  /** Returns the width and the height as far as the picture depends on them. A long picture is slow to arrange. */
  #availableSize(): [number, number] {
    const [scroller, diagram] = [this.#scroller, this.diagram];
    if (scroller === null || diagram === undefined) return [0, 0];
    // Both sizes are rounded, and a fraction of a pixel would add a scrollbar.
    const [widthPx, heightPx] = [scroller.clientWidth - 1, scroller.offsetHeight - 1];
    const isLong = (diagram.whole ?? diagram.rows).length > MAX_FITTED_ROWS;
    return isLong ? [widthPx - (widthPx % WIDTH_STEP_PX), 0] : [widthPx, heightPx];
  }

  /** Returns the part of the picture below the heads, in its coordinates. */
  #visibleRange(): { readonly top: number; readonly bottom: number; readonly toPicture: DOMMatrix } | undefined {
    const [scroller, picture] = [this.#scroller, this.#picture];
    const toPicture = this.#isCurrent ? picture?.svg.getScreenCTM()?.inverse() : undefined;
    if (!scroller || !toPicture) return undefined;
    const { top, bottom } = scroller.getBoundingClientRect();
    const yOf = (clientY: number): number => new DOMPoint(0, clientY).matrixTransform(toPicture).y;
    return { top: yOf(top) + picture!.headsPx, bottom: yOf(bottom), toPicture };
  }

  get #isCurrent(): boolean {
    return this.source === this.#renderedSource;
  }

  get #lines(): readonly RowBox[] {
    return this.#picture?.boxes ?? [];
  }

  #boxesOf(lines: readonly number[]): RowBox[] {
    return lines.flatMap((line) => this.#lines[line] ?? []);
  }

  /** Reveals ranges in ascending priority. An ending starts at the top, so that it shows what precedes the result. */
  #revealSubject(): void {
    const highlighted = this.#boxesOf(this.highlight);
    const result = this.#boxesOf(this.diagram?.result?.lines ?? []);
    const ranges = [highlighted, highlighted.slice(-1)];
    if (this.isEnding) ranges.unshift(result.length > 0 ? this.#lines.slice(0, 1) : this.#lines.slice(-1));
    if (this.isEnding || result.includes(highlighted.at(-1)!)) ranges.push(result, result.slice(-1));
    for (const lines of ranges) if (lines.length > 0) this.#reveal(lines[0]!, lines.at(-1)!);
    if (this.isEnding && highlighted.length > 0 && result.length > 0) this.#revealTogether([...highlighted, ...result]);
  }

  /** Gives up the margins, if that shows all of the lines. */
  #revealTogether(lines: readonly RowBox[]): void {
    const [box, visible] = [unionOf(lines), this.#visibleRange()];
    if (visible === undefined || box.bottom - box.top + 2 * MIN_MARGIN_PX > visible.bottom - visible.top) return;
    this.#reveal({ ...lines.at(-1)!, top: box.top }, box, MIN_MARGIN_PX);
  }

  /** Scrolls lines into view, by the minimum distance and without scrolling any ancestor. The first has priority. */
  #reveal(first: RowBox, last: Box, marginPx = MARGIN_PX): void {
    const [scroller, matrix] = [this.#scroller, this.#picture?.svg.getScreenCTM()];
    if (!scroller || !matrix) return;
    const viewport = scroller.getBoundingClientRect();
    const start = new DOMPoint(first.left - marginPx, first.top - this.#picture!.headsPx - marginPx).matrixTransform(
      matrix,
    );
    const end = new DOMPoint(first.right + marginPx, last.bottom + marginPx).matrixTransform(matrix);
    const zoom = zoomOf(scroller);
    scroller.scrollBy(
      horizontalScroll(start.x, end.x, viewport, first.isNote) / zoom,
      Math.min(start.y - viewport.top, Math.max(0, end.y - viewport.bottom)) / zoom,
    );
  }

  /** Returns the highlighted lines of an ending that are behind the heads or above them. */
  #causesAbove(): RowBox[] {
    if (!this.isEnding) return [];
    const { top = -Infinity } = this.#visibleRange() ?? {};
    return this.#boxesOf(this.highlight).filter((line) => line.top + MIN_MARGIN_PX < top);
  }

  /** The button is no reactive state, because a render would undo the reader's scrolling. */
  #updateCauseButton(): void {
    this.renderRoot.querySelector('.cause-above')?.toggleAttribute('hidden', this.#causesAbove().length === 0);
  }

  readonly #revealCause = (click: MouseEvent): void => {
    // The click must not select the line beneath the button.
    click.stopPropagation();
    const causes = this.#causesAbove();
    if (causes.length > 0) this.#reveal(causes[0]!, causes.at(-1)!);
    this.#scroller?.focus({ preventScroll: true });
  };

  readonly #onScroll = (): void => {
    this.#updateCauseButton();
    this.#stickHeads();
  };

  get #scroller(): HTMLElement | null {
    return this.renderRoot.querySelector<HTMLElement>('.scroller');
  }

  readonly #stickHeads = (): void => {
    const [scroller, scale] = [this.#scroller, this.#picture?.svg.getScreenCTM()?.d];
    if (scroller && scale)
      this.#picture!.svg.lastElementChild?.setAttribute(
        'transform',
        `translate(0 ${(scroller.scrollTop * zoomOf(scroller)) / scale})`,
      );
  };

  static override styles = [
    panelStyles,
    sequenceStyles,
    signStyles,
    pictureStyles,
    css`
:host {
position: relative;
}
.cause-above {
position: absolute;
top: 49px;
left: 8px;
padding: 3px 8px;
border: 1px solid var(--outline);
border-radius: 4px;
background: var(--highlight, var(--ground));
color: var(--ink);
font: inherit;
cursor: pointer;
}
.cause-above[hidden] {
display: none;
}
.scroller {
scrollbar-gutter: stable;
}
:host(.on-draggable) .scroller > svg {
cursor: grab;
}
:host(.dragging) {
cursor: grabbing;
}
:host(.on-lifeline) .scroller > svg {
cursor: cell;
}
.scroller > svg {
max-width: 100%;
overflow: visible;
height: auto;
cursor: pointer;
user-select: none;
}
`,
  ];
}

/** A message that is wider than the view is centred on its label. A divider across the view causes no scrolling. */
function horizontalScroll(left: number, right: number, viewport: DOMRect, isNote: boolean): number {
  const [toLeft, toRight] = [left - viewport.left, right - viewport.right];
  if (right - left <= viewport.width) return Math.min(toLeft, Math.max(0, toRight));
  return isNote ? Math.max(toLeft, Math.min(0, toRight)) : (toLeft + toRight) / 2;
}

if (!customElements.get('fl-sequence-view')) customElements.define('fl-sequence-view', SequenceView);

declare global {
  interface HTMLElementTagNameMap {
    'fl-sequence-view': SequenceView;
  }
}
