/**
 * <fl-runs-table>: the results of all runs of a table, shown above the diagram. Two parameters give a grid. Otherwise
 * it is a strip with one column per value, in which runs with the same result share a cell.
 *
 * Events: `open-run` {run}, `stop-runs`, `run-again`, `leave-runs` (Escape)
 */
import { LitElement, html, nothing } from 'lit';
import type { PropertyValues, TemplateResult } from 'lit';
import type { TableRun, TableState } from '../../../src/rpc/table';
import { countText, grouped } from '../../../src/base/wording/count';
import { glyph } from '../../ui/glyphs';
import { moveInGrid } from '../../ui/keyboard/grid-keys';
import { panelStyles } from '../../ui/styles/panel-styles';
import { runsStyles } from './runs-styles';
import { truncatedLine } from '../../../src/base/wording/text';

/** The runs in one column that have the same result. */
interface ResultGroup {
  readonly word: string;
  readonly bad: boolean;
  readonly runs: readonly number[];
}

export class RunsTable extends LitElement {
  static override properties = { state: { attribute: false }, hovered: { state: true }, chosen: { state: true } };
  declare state: TableState | undefined;
  /** Index of the hovered or focused run, or -1. */
  declare hovered: number;
  /** Whether the table is collapsed, once the user has clicked it. */
  declare chosen: boolean | undefined;
  readonly #narrow = matchMedia('(width < 600px)');

  constructor() {
    super();
    this.state = undefined;
    this.hovered = -1;
    this.chosen = undefined;
    this.addEventListener('click', () => (this.chosen = this.collapsed));
  }

  override connectedCallback(): void {
    super.connectedCallback();
    this.#narrow.onchange = () => this.requestUpdate();
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#narrow.onchange = null;
  }

  /** A narrow editor and a scenario on a path need the space for the diagram. */
  get collapsed(): boolean {
    return this.chosen ?? (this.#narrow.matches || this.state?.isOnPath === true);
  }

  /** Scrolls the cell of the current run into view. */
  protected override updated(changed: PropertyValues<this>): void {
    const previous = changed.get('state') as TableState | undefined;
    const hasMoved = changed.has('state') && previous?.current !== this.state?.current;
    if (!hasMoved && !changed.has('chosen')) return;
    const cell = this.renderRoot.querySelector('.cell.current')?.getBoundingClientRect();
    const table = this.renderRoot.querySelector('.scroll');
    if (cell === undefined || table === null) return;
    const viewport = table.getBoundingClientRect();
    if (cell.left < viewport.left || cell.right > viewport.right)
      table.scrollLeft += (cell.left + cell.right - viewport.left - viewport.right) / 2;
    if (cell.top < viewport.top || cell.bottom > viewport.bottom)
      table.scrollTop += (cell.top + cell.bottom - viewport.top - viewport.bottom) / 2;
  }

  protected override render(): TemplateResult | typeof nothing {
    const { state } = this;
    if (state === undefined) return nothing;
    return html`<section aria-label="Every run" @keydown=${this.#onKey}>
      ${this.#header(state)}
      ${this.collapsed ? nothing : html`<div class="scroll">${state.columns.length > 0 ? this.#table(state) : this.#strip(state)}</div>${this.#caption(state)}`}
    </section>`;
  }

  readonly #onKey = (event: KeyboardEvent): void => {
    if (event.key === 'Escape') {
      event.preventDefault();
      this.#dispatch('leave-runs');
    } else moveInGrid(event, this.renderRoot as ShadowRoot);
  };

  #header({ going, runs, total, leftOut, verdicts, title }: TableState): TemplateResult {
    const bad = runs.filter((run) => run.bad).length;
    // An unmet expectation refers to the cells, so a collapsed table shows only the number of failures.
    const unmet = this.collapsed && bad > 0 ? [] : verdicts.filter(({ ok }) => !ok);
    const varied = [title.rows, title.columns].filter((axis) => axis !== '').join(' and ');
    return html`<div class="head">
      <button class="title" aria-expanded=${this.collapsed ? 'false' : 'true'}
        @click=${() => (this.chosen = !this.collapsed)}>${glyph(this.collapsed ? 'right' : 'down')}<strong>${countText(total, 'run')}</strong></button>
      ${varied === '' ? nothing : html`<span class="varied quiet" title=${varied}>that vary ${varied}</span>`}
      ${
        going
          ? html`<progress max=${total} .value=${runs.length} aria-label="Finished runs"></progress><span
            class="quiet">${grouped(runs.length)} of ${grouped(total)}</span><button class="action" @click=${() => this.#dispatch('stop-runs')}>Stop</button>`
          : html`<span class=${bad > 0 ? 'bad' : 'good'}>${glyph(bad > 0 ? 'lost' : 'ok')}${bad > 0 ? countText(bad, 'failure') : 'No failure'}</span>
            ${
              runs.length < total
                ? html`<span class="quiet">stopped after ${grouped(runs.length)}</span><button class="action" @click=${() => this.#dispatch('run-again')}>Run Again</button>`
                : nothing
            }`
      }
      ${leftOut > 0 ? html`<span class="quiet">${grouped(leftOut)} left out; <code>limits: { runs }</code> allows more</span>` : nothing}
      ${unmet.map(({ words, detail }) => html`<span class="bad">${glyph('lost')}${truncatedLine(words, 100)}: ${truncatedLine(detail, 120)}</span>`)}
    </div>`;
  }

  #table(state: TableState): TemplateResult {
    const runByCell = new Map(state.runs.map((run, i) => [`${run.row} ${run.column}`, i]));
    return html`<table aria-label=${`Results of ${countText(state.total, 'run')}, by ${state.title.rows} and ${state.title.columns}`}>
      <thead><tr><th class="corner">${state.title.rows} <span class="quiet">\\ ${state.title.columns}</span></th>${state.columns.map(
        (label) => html`<th scope="col">${truncatedLine(label, 40)}</th>`,
      )}</tr></thead>
      <tbody>${state.rows.map(
        (label, row) => html`<tr><th scope="row">${truncatedLine(label, 60)}</th>
        ${state.columns.map((_, column) => {
          const run = runByCell.get(`${row} ${column}`);
          return html`<td>${run === undefined ? nothing : this.#cell(state, { ...state.runs[run]!, runs: [run] })}</td>`;
        })}</tr>`,
      )}</tbody>
    </table>`;
  }

  #strip(state: TableState): TemplateResult {
    const columns = state.rows.map((_, row) => groupsOf(state.runs, row));
    const lineCount = Math.max(1, ...columns.map(({ length }) => length));
    const isCrash = state.runs.length > 0 && state.hasCrashRows === true;
    return html`<table class="strip" aria-label=${`Results of ${countText(state.total, 'run')}, by ${state.title.rows}`}>
      <thead><tr><th class="corner">${state.title.rows}</th>${state.rows.map(
        (label, row) =>
          html`<th scope="col" title=${label}>${isCrash ? row : truncatedLine(label, 30)}<span class="unseen">${isCrash ? label : ''}</span></th>`,
      )}</tr></thead>
      <tbody>${Array.from(
        { length: lineCount },
        (_, line) =>
          html`<tr><td></td>${columns.map((groups) => html`<td>${groups[line] === undefined ? nothing : this.#cell(state, groups[line])}</td>`)}</tr>`,
      )}</tbody>
    </table>`;
  }

  #cell(state: TableState, { word, bad, runs }: ResultGroup): TemplateResult {
    const isCurrent = runs.includes(state.current);
    // Repeated clicks cycle through the runs of a cell.
    const next = runs[(runs.indexOf(state.current) + 1) % runs.length]!;
    const onHover = (): void => {
      this.hovered = next;
    };
    const isTabStop = state.current < 0 ? runs.includes(0) : isCurrent;
    return html`<button class="cell ${bad ? 'bad' : 'good'} ${isCurrent ? 'current' : ''}" tabindex=${isTabStop ? 0 : -1} aria-current=${isCurrent ? 'true' : nothing}
      aria-label=${`${word}${runs.length > 1 ? ` ${runs.length} times` : ''}${bad ? ', failure' : ''}: ${describeRun(state, next)}`}
      @focus=${onHover} @mouseenter=${onHover} @click=${() => this.#dispatch('open-run', { run: next })}
      >${bad ? glyph('lost') : nothing}${truncatedLine(word, 30)}${runs.length > 1 ? html` <span class="count">×${runs.length}</span>` : nothing}</button>`;
  }

  #caption(state: TableState): TemplateResult {
    const run = state.runs[this.hovered] === undefined ? state.current : this.hovered;
    return html`<p class="words quiet">${
      run < 0
        ? 'Select a result to see its run. Its settings are written into the scenario.'
        : html`<strong>${state.runs[run]!.word}</strong>: ${describeRun(state, run)}`
    }</p>`;
  }

  #dispatch(name: string, detail: object = {}): void {
    this.dispatchEvent(new CustomEvent(name, { detail }));
  }

  static override styles = [panelStyles, runsStyles];
}

if (!customElements.get('fl-runs-table')) customElements.define('fl-runs-table', RunsTable);

/** Groups the runs of a column by result, failures first. */
function groupsOf(runs: readonly TableRun[], row: number): readonly ResultGroup[] {
  const groups = new Map<string, { readonly word: string; readonly bad: boolean; readonly runs: number[] }>();
  runs.forEach((run, i) => {
    if (run.row !== row) return;
    const group = groups.get(run.word);
    if (group === undefined) groups.set(run.word, { word: run.word, bad: run.bad, runs: [i] });
    else group.runs.push(i);
  });
  return [...groups.values()].sort((a, b) => Number(b.bad) - Number(a.bad));
}

/** Example: `laptop’s crash point 2, list: sum 650; unsynced write 1 of 2 survives`. */
function describeRun({ title, rows, hasCrashRows, columns, runs }: TableState, run: number): string {
  const { row, column, label } = runs[run]!;
  const first = `${title.rows} ${hasCrashRows ? `${row}, ` : ''}${rows[row]}`;
  const second = columns.length > 0 ? `${title.columns} ${columns[column]}` : label === rows[row] ? '' : label;
  return second === '' ? first : `${first}; ${second}`;
}
