/**
 * <fl-perspective-panel>: compares what one node observed in this run and in other runs, row by row. The node cannot
 * distinguish runs whose columns are equal.
 *
 * Properties:
 * - `table`, `loading`: the comparison, and whether it has been requested but not received
 * - `nodes`, `node`: the selectable nodes, and the selected one
 * - `beside`: the node to compare with, or '' to compare with other runs
 * - `named`: whether the scenario names other runs to compare with
 *
 * Events: `show-perspective` {node, beside}, `go` {index}, `see-as` {node}
 */
import { LitElement, css, html, nothing } from 'lit';
import type { PropertyValues, TemplateResult } from 'lit';
import type { PerspectiveTable } from '../../../src/rpc/messages';
import { emit } from '../../ui/emit';
import { glyph } from '../../ui/glyphs';
import { panelStyles } from '../../ui/styles/panel-styles';
import { selectStyles } from '../../ui/styles/select-styles';
import { truncatedLine } from '../../../src/base/wording/text';
import { grouped } from '../../../src/base/wording/count';
import { stepLabel } from '../../ui/step-label';

/** Number of rows per page, and of context rows before a first difference that is beyond the first page. */
const PAGE_ROWS = 200;
const CONTEXT_ROWS = 12;

export class PerspectivePanel extends LitElement {
  static override properties = {
    table: { attribute: false },
    loading: { type: Boolean },
    nodes: { attribute: false },
    node: {},
    beside: {},
    named: { type: Boolean },
    from: { state: true },
    to: { state: true },
  };
  declare table: PerspectiveTable | undefined;
  declare loading: boolean;
  declare nodes: readonly string[];
  declare node: string;
  declare beside: string;
  declare named: boolean;
  declare from: number;
  declare to: number;

  constructor() {
    super();
    this.table = undefined;
    this.loading = false;
    this.nodes = [];
    this.node = '';
    this.beside = '';
    this.named = false;
    this.from = 0;
    this.to = PAGE_ROWS;
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (!changed.has('table')) return;
    const first = this.table?.firstDifference ?? -1;
    this.from = first >= PAGE_ROWS ? first - CONTEXT_ROWS : 0;
    this.to = this.from + PAGE_ROWS;
  }

  protected override render(): TemplateResult {
    const { table } = this;
    return html`
      ${this.nodes.length > 1 ? this.#selectors() : nothing}
      ${
        table === undefined || table.columns.length === 0
          ? html`<p class="empty">${this.loading ? 'Looking for what the node can see…' : EXPLANATION}</p>`
          : html`${this.#verdict(table)}${this.#table(table)}`
      }
    `;
  }

  #selectors(): TemplateResult {
    return html`<p class="choice">
      <label for="node">Seen by</label>
      <select id="node" @change=${(event: Event) => this.#select((event.target as HTMLSelectElement).value, this.beside)}>
        ${this.nodes.map((node) => html`<option value=${node} ?selected=${node === this.node}>${truncatedLine(node, 60)}</option>`)}
      </select>
      <label for="beside">beside</label>
      <select id="beside" @change=${(event: Event) => this.#select(this.node, (event.target as HTMLSelectElement).value)}>
        <option value="" ?selected=${this.beside === ''}>${this.named ? 'its view of other runs' : 'nothing else'}</option>
        ${this.nodes.filter((node) => node !== this.node).map((node) => html`<option value=${node} ?selected=${node === this.beside}>${truncatedLine(node, 60)}</option>`)}
      </select>
      <button class="action" @click=${() => emit(this, 'see-as', { node: this.node })}>${glyph('eye')}See the run as it does</button>
    </p>`;
  }

  #select(node: string, beside: string): void {
    emit(this, 'show-perspective', beside === '' || beside === node ? { node } : { node, beside });
  }

  #verdict(table: PerspectiveTable): TemplateResult {
    const { firstDifference: first, node } = table;
    const columns = comparableColumns(table);
    if (table.beside !== undefined) return this.#nodeVerdict(table, table.beside);
    if (columns.length === 1) {
      return html`<p class="verdict"><span>All that <bdi>${node}</bdi> sees of this run. It names no other scenario to compare it with.</span></p>`;
    }
    if (first < 0) {
      return html`<p class="verdict">
        ${glyph('same')}<span><strong><bdi>${node}</bdi> cannot tell ${columns.length === 2 ? 'these two runs' : `these ${columns.length} runs`} apart.</strong>
          It sees the same events in each.</span>
      </p>`;
    }
    return html`<p class="verdict">
      ${glyph('differs')}<span><strong><bdi>${node}</bdi> can tell them apart from row ${grouped(first + 1)} on.</strong>
        ${describeCommonPrefix(first)}</span>
    </p>`;
  }

  #nodeVerdict({ node, firstDifference: first }: PerspectiveTable, beside: string): TemplateResult {
    return first < 0
      ? html`<p class="verdict">${glyph('same')}<span
          ><strong><bdi>${node}</bdi> and <bdi>${beside}</bdi> saw the same, event for event.</strong> A program could not tell which of the two it runs on.</span></p>`
      : html`<p class="verdict">${glyph('differs')}<span
          ><strong><bdi>${node}</bdi> and <bdi>${beside}</bdi> saw different things from row ${grouped(first + 1)} on.</strong> ${describeCommonPrefix(first)}</span></p>`;
  }

  #table(table: PerspectiveTable): TemplateResult {
    const { columns, firstDifference: first } = table;
    const count = Math.max(...columns.map((column) => column.rows.length));
    const to = Math.min(this.to, count);
    const rows: number[] = [];
    for (let i = this.from; i < to; i++) rows.push(i);
    const comparable = comparableColumns(table);
    return html`
      ${this.from > 0 ? this.#moreButton(`Show the ${grouped(this.from)} equal rows before`, () => (this.from = 0)) : nothing}
      <div class="wide" role="region" aria-label="What ${table.node} sees" tabindex="0">
        <table style="--columns:${columns.length}">
          <thead>
            <tr>
              <th scope="col" class="no"><span class="unseen">Row</span></th>
              ${columns.map(
                (column) => html`<th scope="col">
                  <bdi>${truncatedLine(column.title, 90)}</bdi>${
                    column.problem === undefined
                      ? nothing
                      : html`<span class="problem">${glyph('warning')}<span><span class="unseen">Cannot be compared: </span>${truncatedLine(column.problem, 300)}</span></span>`
                  }
                </th>`,
              )}
            </tr>
          </thead>
          <tbody>
            ${rows.map((i) => {
              const differs = comparable.some(({ rows: column }) => column[i] !== comparable[0]!.rows[i]);
              return html`<tr class=${`${differs ? 'differs' : ''} ${i === first ? 'first' : ''}`}>
                <th scope="row" class="no">
                  ${grouped(i + 1)}${differs ? glyph('differs') : nothing}<span class="unseen"
                    >${i === first ? ', first difference' : differs ? ', differs' : ''}</span
                  >
                </th>
                ${columns.map((column) => {
                  const cell = column.rows[i];
                  const event = column.events?.[i] ?? -1;
                  if (cell)
                    return html`<td>${event < 0 ? html`<bdi>${truncatedLine(cell, 300)}</bdi>` : this.#link(cell, event)}</td>`;
                  if (cell === '') return html`<td class="quiet">–<span class="unseen"> nothing</span></td>`;
                  return html`<td class="quiet">${comparable.includes(column) ? 'nothing more' : '–'}</td>`;
                })}
              </tr>`;
            })}
            ${count === 0 ? html`<tr><th scope="row" class="no"></th><td colspan=${columns.length} class="quiet">It sees nothing.</td></tr>` : nothing}
          </tbody>
        </table>
      </div>
      ${to < count ? this.#moreButton(`Show ${grouped(Math.min(PAGE_ROWS, count - to))} more of ${grouped(count - to)}`, () => (this.to += PAGE_ROWS)) : nothing}
    `;
  }

  #link(text: string, event: number): TemplateResult {
    return html`<button class="go" title=${`Go to ${stepLabel(event)}`} @click=${() => emit(this, 'go', { index: event })}><bdi>${truncatedLine(text, 300)}</bdi></button>`;
  }

  #moreButton(text: string, onClick: () => void): TemplateResult {
    return html`<p class="more"><button class="action" @click=${onClick}>${text}</button></p>`;
  }

  static override styles = [
    panelStyles,
    selectStyles,
    css`
      .choice {
        display: flex;
        flex-wrap: wrap;
        align-items: center;
        gap: 4px 8px;
        padding: 8px 10px 0;
      }
      .go {
        width: 100%;
        min-height: 24px;
        padding: 0;
        font: inherit;
        color: inherit;
        text-align: start;
        background: none;
        border: none;
        cursor: pointer;
        overflow-wrap: anywhere;
      }
      .go:hover {
        text-decoration: underline;
      }
      .verdict {
        display: flex;
        gap: 8px;
        padding: 8px 10px;
        text-wrap: pretty;
      }
      .verdict svg {
        margin-top: 3px;
      }
      .wide {
        overflow-x: auto;
      }
      table {
        width: 100%;
        min-width: calc(48px + var(--columns) * 130px);
        table-layout: fixed;
        border-collapse: collapse;
      }
      th,
      td {
        padding: 3px 8px;
        text-align: start;
        vertical-align: top;
        overflow-wrap: anywhere;
        border-bottom: 1px solid var(--line);
      }
      td + td,
      thead th + th + th {
        border-inline-start: 1px solid var(--line);
      }
      .problem {
        display: flex;
        gap: 4px;
        margin-top: 2px;
        font-weight: normal;
      }
      .problem svg {
        margin-top: 2px;
      }
      .no {
        width: 48px;
        padding-inline: 8px 2px;
        color: var(--vscode-descriptionForeground);
        font-weight: normal;
        font-variant-numeric: tabular-nums;
        white-space: nowrap;
      }
      .no svg {
        margin-inline-start: 3px;
        color: var(--vscode-foreground);
      }
      .differs td {
        background: color-mix(in srgb, var(--mark) 14%, transparent);
      }
      .first > * {
        border-top: 2px solid var(--mark);
      }
      .more {
        padding: 8px 10px;
      }
    `,
  ];
}

/** Returns the columns that could be compared. */
function comparableColumns({ columns }: PerspectiveTable): PerspectiveTable['columns'] {
  return columns.filter(({ problem }) => problem === undefined);
}

const EXPLANATION =
  'Compare what one node saw in this run with what it saw in other runs. A node knows only its own messages, timers and clocks. ' +
  'It cannot observe the delivery of a message that it sent. Choose a node with the eye beside its name.';

/** Describes the common prefix of columns that first differ at row `first`. */
function describeCommonPrefix(first: number): string {
  if (first === 0) return 'They differ from the start.';
  return first === 1 ? 'Only the first row is the same.' : `The first ${grouped(first)} rows are the same.`;
}

if (!customElements.get('fl-perspective-panel')) customElements.define('fl-perspective-panel', PerspectivePanel);

declare global {
  interface HTMLElementTagNameMap {
    'fl-perspective-panel': PerspectivePanel;
  }
}
