/**
 * <fl-operations-panel>: a table of client operations and the result of the consistency check: a linearization order,
 * or the operation that fits in no order.
 *
 * Properties:
 * - `page`: the rows to show
 * - `step`: the current event; later operations are dimmed
 * - `specification`: the id of the specification to check against, or '' for none
 * - `found`, `searching`: the result of the check, and whether it is still running
 * - `placings`: the linearization points
 * - `whenOf`: formats the time of an event; returns '' if the trace has no timestamps
 *
 * Events: `go` {index}, `choose-object` {id}, `stop-search`, `turn-page` {from} (-1 is the page around the step)
 *
 * Keyboard: the table is one tab stop. Arrows, Home and End move between cells, and Enter goes to a cell's event.
 */
import { LitElement, html, nothing } from 'lit';
import type { PropertyValues, TemplateResult } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import type { ConsistencyResult, OperationRow, OperationsPage } from '../../../src/rpc/operations';
import type { LinearizationMarks } from '../../store/run/placings';
import { emit } from '../../ui/emit';
import { glyph } from '../../ui/glyphs';
import { moveInGrid } from '../../ui/keyboard/grid-keys';
import { operationsStyles } from './operations-styles';
import { panelStyles } from '../../ui/styles/panel-styles';
import { selectStyles } from '../../ui/styles/select-styles';
import { missedLabel } from '../../../src/diagram/draw/operations';
import { shortText, truncatedLine } from '../../../src/base/wording/text';
import { grouped } from '../../../src/base/wording/count';
import { stepLabel } from '../../ui/step-label';

const STATUS_LABELS = { ok: 'ok', fail: 'failed', unknown: 'outcome unknown', open: 'not returned' } as const;
/** Label of the option that disables the check. */
const NO_SPECIFICATION_LABEL = 'Nothing';

export class OperationsPanel extends LitElement {
  static override properties = {
    page: { attribute: false },
    step: { type: Number },
    specification: {},
    found: { attribute: false },
    searching: { type: Boolean },
    placings: { attribute: false },
    whenOf: { attribute: false },
  };
  declare page: OperationsPage | undefined;
  declare step: number;
  declare specification: string;
  declare found: ConsistencyResult | undefined;
  declare searching: boolean;
  declare placings: LinearizationMarks | undefined;
  declare whenOf: (event: number) => string;

  constructor() {
    super();
    this.page = undefined;
    this.step = 0;
    this.specification = '';
    this.found = undefined;
    this.searching = false;
    this.placings = undefined;
    this.whenOf = () => '';
  }

  protected override updated(_changed: PropertyValues): void {
    // Roving tabindex: make sure that one cell is a tab stop.
    const root = this.renderRoot;
    if (root.querySelector('table button[tabindex="0"]') === null)
      root.querySelector('table button')?.setAttribute('tabindex', '0');
  }

  protected override render(): TemplateResult {
    const { page } = this;
    if (page === undefined) return html`<p class="empty">Reading the operations…</p>`;
    if (page.total === 0) return html`<p class="empty">This run has no client operations.</p>`;
    return html`${this.#specificationSelect(page)}${this.#verdict()}${this.#table(page)}${this.#pager(page)}`;
  }

  #specificationSelect({ fitting }: OperationsPage): TemplateResult | typeof nothing {
    const { specification } = this;
    if (fitting.length === 0 && specification === '') return nothing;
    const options =
      fitting.some(({ id }) => id === specification) || specification === ''
        ? fitting
        : [...fitting, { id: specification, title: specification }];
    return html`<p class="choice">
      <label for="object">Check against</label>
      <select id="object" @change=${(event: Event) => this.#dispatch('choose-object', { id: (event.target as HTMLSelectElement).value })}>
        <option value="" ?selected=${specification === ''}>${NO_SPECIFICATION_LABEL}</option>
        ${options.map(({ id, title }) => html`<option value=${id} ?selected=${id === specification}>${title}</option>`)}
      </select>
      ${this.searching ? html`<span class="quiet">Looking for an order…</span><button class="action" @click=${() => this.#dispatch('stop-search', {})}>Stop</button>` : nothing}
    </p>`;
  }

  #verdict(): TemplateResult | typeof nothing {
    const { found } = this;
    if (found === undefined) return nothing;
    const uncheckedNote =
      found.others.length === 0
        ? nothing
        : html`<p class="quiet">Not checked, because ${found.title} has no such operations: ${truncatedLine(found.others.join(', '), 120)}.</p>`;
    if (found.verdict === 'undecided' && found.holes !== undefined) {
      return html`<div class="verdict">${glyph('warning')}<div
        ><p><strong>No verdict.</strong> A verdict needs the whole history, and parts of this one are missing. ${found.holes.join(' ')}</p></div></div>`;
    }
    if (found.verdict === 'kept')
      return html`<div class="verdict">${glyph('ok')}<div><p><strong>Kept:</strong> every user got what ${found.title} promises.</p></div></div>`;
    if (found.verdict === 'broken') {
      const link = (event: number, text: string) =>
        html`<button class="inline" title=${`Go to ${stepLabel(event)}`} @click=${() => this.#go(event)}><bdi>${truncatedLine(text, 160)}</bdi></button>`;
      return html`<div class="verdict">${glyph('lost')}<div><p><strong>Broken:</strong> ${link(found.read, found.operation)} misses ${link(found.missed, found.missedOperation)}.</p></div></div>`;
    }
    if (found.verdict === 'cycle') {
      const { anomaly, steps, title } = found;
      return html`<div class="verdict">${glyph('lost')}<div>
        <p><strong>Broken:</strong> ${anomaly}, which ${title} does not allow.${steps.length > 1 ? ' Each of these would have to come before the next, and the last before the first:' : ''}</p>
        <ol>${steps.map(
          ({ invoke, words, why }) =>
            html`<li><button class="inline" title=${`Go to ${stepLabel(invoke)}`}
              @click=${() => this.#go(invoke)}><bdi>${truncatedLine(words, 160)}</bdi></button>${why === '' ? nothing : html` <span class="quiet"><bdi>${truncatedLine(why, 160)}</bdi></span>`}</li>`,
        )}</ol>
      </div></div>`;
    }
    if (found.verdict === 'undecided' && found.reason !== undefined)
      return html`<div class="verdict">${glyph('warning')}<div><p><strong>Undecided:</strong> ${truncatedLine(found.reason, 300)}.</p></div></div>`;
    if (found.verdict === 'undecided') {
      const after = found.states > 0 ? ` after ${grouped(found.states)} states` : '';
      return html`<div class="verdict">${glyph('warning')}<div
        ><p><strong>${found.stopped ? 'Stopped' : 'Undecided'}${after}.</strong> There are too many orders to try.</p>${uncheckedNote}</div></div>`;
    }
    if (found.verdict === 'linearizable') {
      const count = found.operations;
      return html`<div class="verdict">${glyph('ok')}<div>
        <p><strong>Linearizable:</strong> ${found.title} that does ${count === 1 ? 'this operation' : `these ${grouped(count)} operations one after another`} gives the same answers.
          The numbers in the diagram and in the table show one possible order.</p>
        ${uncheckedNote}${this.#order(found, 'In this order')}
      </div></div>`;
    }
    const { operation, last, object, state, could } = found;
    return html`<div class="verdict">${glyph('lost')}<div>
      <p><strong>Not linearizable:</strong>
        <button class="inline" title=${`Go to ${stepLabel(found.unplaced)}`} @click=${() => this.#go(found.unplaced)}><bdi>${truncatedLine(operation, 160)}</bdi></button>
        has no place in any order.</p>
      <p>${
        last === undefined
          ? `At the start ${object} ${state}.`
          : html`What came before it can be explained. After <bdi>${truncatedLine(last, 120)}</bdi>, ${truncatedLine(object, 60)} ${truncatedLine(state, 120)}.`
      }
        ${
          could === undefined
            ? nothing
            : could.length === 0
              ? 'Nothing it could have returned would fit: it should not have succeeded.'
              : `It could have returned ${joinWithOr(could.map((value) => shortText(value, 40)))}.`
        }</p>
      ${uncheckedNote}${this.#order(found, 'The order up to there')}
    </div></div>`;
  }

  #order(
    { words, wordsFrom, invoke }: Extract<ConsistencyResult, { invoke: Int32Array }>,
    title: string,
  ): TemplateResult | typeof nothing {
    if (words.length === 0) return nothing;
    const after = invoke.length - wordsFrom - words.length;
    return html`<details>
      <summary>${title}</summary>
      <ol start=${wordsFrom + 1}>
        ${words.map((text, k) => html`<li><button class="inline" @click=${() => this.#go(invoke[wordsFrom + k]!)}><bdi>${truncatedLine(text, 120)}</bdi></button></li>`)}
      </ol>
      ${after > 0 ? html`<p class="quiet">and ${grouped(after)} more</p>` : nothing}
    </details>`;
  }

  #table({ rows, from, total }: OperationsPage): TemplateResult {
    const hasOrder = this.found?.verdict === 'linearizable' && this.placings !== undefined;
    return html`<table @keydown=${(event: KeyboardEvent) => moveInGrid(event, this.renderRoot)} aria-label=${`Operations ${grouped(from + 1)} to ${grouped(from + rows.length)} of ${grouped(total)}`}>
      <thead>
        <tr>
          ${hasOrder ? html`<th scope="col" class="no" title="Place in the order"><span aria-hidden="true">№</span><span class="unseen">Place in the order</span></th>` : nothing}
          <th scope="col">Client</th><th scope="col">Operation and result</th>
        </tr>
      </thead>
      <tbody>${repeat(
        rows,
        (row) => row.invoke,
        (row) => this.#row(row, hasOrder),
      )}</tbody>
    </table>`;
  }

  #row(row: OperationRow, hasOrder: boolean): TemplateResult {
    const { invoke, returned, client, call, status, result } = row;
    const { step } = this;
    const point = this.placings?.placeOf(invoke);
    const violation = this.#violationLabel(invoke);
    const isViolation = violation !== undefined;
    const isCurrent = invoke === step || returned === step;
    const ahead = invoke > step;
    const hasReturned = returned >= 0 && returned <= step;
    const [start, end] = [this.whenOf(invoke), returned < 0 ? '' : this.whenOf(returned)];
    const classes = [
      ahead ? 'ahead' : hasReturned ? '' : 'going',
      isViolation ? 'wrong' : '',
      isCurrent ? 'current' : '',
    ].join(' ');
    return html`<tr class=${classes} aria-current=${isCurrent ? 'step' : nothing}>
      ${hasOrder ? html`<td class="no">${point === undefined ? html`<span class="quiet" title="It may never have taken effect">–</span>` : point.number}</td>` : nothing}
      <th scope="row"><bdi>${truncatedLine(client, 24)}</bdi></th>
      <td>
        <button tabindex="-1" title=${`Go to ${stepLabel(invoke)}, where it begins`} @click=${() => this.#go(invoke)}>
          ${isViolation ? glyph('lost') : nothing}<bdi>${call}</bdi>${isViolation ? html`<span class="says">${violation}</span>` : nothing}
        </button>
        <span class="result ${hasReturned ? '' : 'ahead'}">
        ${
          returned < 0
            ? html`<span class="quiet">? ${STATUS_LABELS[status]}</span>`
            : html`<button tabindex="-1" class=${status} title=${`Go to ${stepLabel(returned)}, where it returns`} @click=${() => this.#go(returned)}>
              → ${
                status === 'ok'
                  ? nothing
                  : html`<span class="status">${status === 'unknown' ? '? ' : glyph('lost')}${STATUS_LABELS[status]}</span> `
              }<bdi>${result === '' ? (status === 'ok' ? 'ok' : '') : truncatedLine(result, 60)}</bdi>
            </button>`
        }
        </span>
        <div class="time">${start === '' ? stepLabel(invoke) : start} – ${returned < 0 ? '?' : end === '' ? stepLabel(returned) : end}${
          ahead ? html`<span class="unseen">, not started yet</span>` : nothing
        }</div>
      </td>
    </tr>`;
  }

  #violationLabel(invoke: number): string | undefined {
    const { cycle, unplaced, missed } = this.placings ?? {};
    const inCycle = cycle?.get(invoke);
    if (inCycle !== undefined) return `in the cycle, ${inCycle.number}`;
    if (unplaced !== invoke && missed !== invoke) return undefined;
    return missed === undefined ? 'has no place' : missedLabel(missed === invoke);
  }

  #pager({ rows, from, total }: OperationsPage): TemplateResult | typeof nothing {
    if (rows.length >= total) return nothing;
    const pageButton = (to: number, label: string, enabled: boolean) =>
      html`<button class="action" ?disabled=${!enabled} @click=${() => this.#dispatch('turn-page', { from: to })}>${label}</button>`;
    return html`<p class="pages">
      <span class="quiet">${grouped(from + 1)} to ${grouped(from + rows.length)} of ${grouped(total)}</span>
      ${pageButton(Math.max(0, from - rows.length), 'Earlier', from > 0)}${pageButton(from + rows.length, 'Later', from + rows.length < total)}${pageButton(-1, 'At the step', true)}
    </p>`;
  }

  #go(event: number): void {
    emit(this, 'go', { index: event });
  }

  #dispatch(name: string, detail: object): void {
    this.dispatchEvent(new CustomEvent(name, { detail }));
  }

  static override styles = [panelStyles, selectStyles, operationsStyles];
}

function joinWithOr(names: readonly string[]): string {
  return names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} or ${names[names.length - 1]}`;
}

if (!customElements.get('fl-operations-panel')) customElements.define('fl-operations-panel', OperationsPanel);

declare global {
  interface HTMLElementTagNameMap {
    'fl-operations-panel': OperationsPanel;
  }
}
