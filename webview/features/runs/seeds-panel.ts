/**
 * <fl-seeds-panel>: the results of running a scenario with many seeds: how often each expectation and invariant held,
 * and the distribution of each measurement.
 *
 * Properties:
 * - `state`: the progress and results
 * - `seed`: the seed of the run on screen
 *
 * Events: `run-seeds` {runs}, `stop-seeds`, `find-seed`, `open-seed` {seed}
 */
import { LitElement, html, nothing, svg } from 'lit';
import type { TemplateResult } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import type { HeldRow, SeedsResult, SeedsState, StatRow } from '../../../src/rpc/seeds';
import { grouped, groupedCountText } from '../../../src/base/wording/count';
import { formatTime } from '../../../src/base/wording/time';
import { glyph } from '../../ui/glyphs';
import { panelStyles } from '../../ui/styles/panel-styles';
import { truncatedLine } from '../../../src/base/wording/text';
import { seedsStyles } from './seeds-styles';

const MAX_RUNS = 100_000;
/** Number of failing seeds shown before the list is expanded. */
const COLLAPSED_SEEDS = 8;
const CHART_WIDTH = 120;
const CHART_HEIGHT = 30;

export class SeedsPanel extends LitElement {
  static override properties = {
    state: { attribute: false },
    seed: { type: Number },
    problem: { state: true },
    expanded: { state: true },
  };
  declare state: SeedsState | undefined;
  declare seed: number | undefined;
  declare problem: string;
  declare expanded: ReadonlySet<string>;

  constructor() {
    super();
    this.state = undefined;
    this.seed = undefined;
    this.problem = '';
    this.expanded = new Set();
  }

  protected override render(): TemplateResult {
    const { state } = this;
    return html`${this.#form(state)}
      ${state?.problem === undefined ? nothing : html`<p class="problem" role="alert">${glyph('warning')}<span>${truncatedLine(state.problem, 300)}</span></p>`}
      ${
        state?.stale === true && state.result !== undefined
          ? html`<p class="stale" role="status">${glyph('warning')}<span>The scenario has changed since. Run it again for new results.</span></p>`
          : nothing
      }
      ${
        state?.result === undefined
          ? state?.going === true
            ? nothing
            : html`<p class="empty">One run shows that something can happen. Many runs with different seeds show how often.</p>`
          : this.#result(state.result, state)
      }`;
  }

  #form(state: SeedsState | undefined): TemplateResult {
    const running = state?.going === true;
    return html`<div class="form">
      <label for="runs">Seeds</label>
      <input type="text" inputmode="numeric" id="runs" .value=${String(state?.runs ?? 100)}
        aria-describedby=${this.problem === '' ? nothing : 'runs-problem'} aria-invalid=${this.problem === '' ? nothing : 'true'}
        @keydown=${(event: KeyboardEvent) => event.key === 'Enter' && this.#run()} @input=${() => (this.problem = '')} />
      ${running ? html`<button class="action" @click=${() => this.#dispatch('stop-seeds')}>Stop</button>` : html`<button class="action" @click=${() => this.#run()}>Run</button>`}
      <button class="action" title="Tries one seed after another until a run violates an invariant or does not meet an expectation" @click=${() => this.#dispatch('find-seed')}>Find a Seed…</button>
      ${
        running
          ? html`<span class="going"><progress max=${state.runs} .value=${state.done} aria-label="Finished runs"></progress><span>${grouped(state.done)} of ${grouped(state.runs)}</span></span>`
          : nothing
      }
    </div>
    ${this.problem === '' ? nothing : html`<p class="problem" id="runs-problem" role="alert">${glyph('warning')}<span>${this.problem}</span></p>`}`;
  }

  #result(result: SeedsResult, state: SeedsState): TemplateResult {
    const { runs, from, to, held, stats } = result;
    const stoppedNote =
      !state.going && runs < state.runs ? `, stopped early (${grouped(state.runs)} were planned)` : '';
    const rowsOfKind = (kind: HeldRow['kind']): readonly HeldRow[] => held.filter((row) => row.kind === kind);
    const list = (kind: HeldRow['kind']): TemplateResult =>
      html`<ul>${repeat(
        rowsOfKind(kind),
        (row) => row.words,
        (row) => this.#heldRow(row, runs),
      )}</ul>`;
    const group = (title: string, kind: HeldRow['kind']): TemplateResult | typeof nothing =>
      rowsOfKind(kind).length === 0
        ? nothing
        : html`<section aria-labelledby=${kind}><h3 id=${kind}>${title}</h3>${list(kind)}</section>`;
    return html`<div class=${state.stale ? 'old' : ''}>
      <p class="quiet">${groupedCountText(runs, 'run')}, seeds ${from} to ${to}${stoppedNote}</p>
      ${group('Invariants never violated', 'invariant')}${group('Expectations met', 'expectation')}
      ${
        rowsOfKind('event').length === 0
          ? nothing
          : html`<details><summary>Expectations about events</summary><p class="quiet">A correct run with another seed can have other events.</p>${list('event')}</details>`
      }
      ${
        stats.length === 0
          ? nothing
          : html`<section aria-labelledby="numbers"><h3 id="numbers">Measurements</h3><ul>${repeat(
              stats,
              ({ name }) => name,
              (row) => this.#statRow(row),
            )}</ul></section>`
      }
    </div>`;
  }

  #heldRow({ kind, words, held, seeds }: HeldRow, runs: number): TemplateResult {
    const alwaysHeld = held === runs;
    const share = runs === 0 ? 0 : held / runs;
    const key = `${kind} ${words}`;
    const open = this.expanded.has(key);
    const shown = open ? seeds : seeds.slice(0, COLLAPSED_SEEDS);
    const more = runs - held - shown.length;
    return html`<li class="held">
      <span class="words">${glyph(alwaysHeld ? 'ok' : held === 0 ? 'lost' : 'inside')}<bdi>${truncatedLine(words, 200)}</bdi></span>
      <span class="measure"><span class="bar" aria-hidden="true"><span class="fill" style="width:${(share * 100).toFixed(2)}%"></span></span><span
        class="number">${grouped(held)} of ${grouped(runs)}<span class="quiet"> · ${percent(share)}</span></span></span>
      ${
        alwaysHeld
          ? nothing
          : html`<span class="seeds"><span class="quiet">${kind === 'event' ? 'Differs' : 'Failed'} with seed</span>
        ${shown.map(
          (seed) =>
            html`<button class="seed ${seed === this.seed ? 'current' : ''}" aria-current=${seed === this.seed ? 'true' : nothing}
              aria-label=${`Show the run with seed ${seed}`} @click=${() => this.#dispatch('open-seed', { seed })}>${seed}</button>`,
        )}
        ${
          more > 0 && shown.length < seeds.length
            ? html`<button class="seed" @click=${() => this.#expand(key)}>${grouped(more)} more</button>`
            : more > 0
              ? html`<span class="quiet">and ${grouped(more)} more</span>`
              : nothing
        }</span>`
      }
    </li>`;
  }

  #statRow(row: StatRow): TemplateResult {
    const { name, min, median, p95, max, counts } = row;
    const format = (value: number): string => formatValue(name, value);
    const maxCount = Math.max(...counts);
    const barWidth = CHART_WIDTH / counts.length;
    const xOf = (value: number): number =>
      row.width === 0
        ? 0
        : Math.min(
            CHART_WIDTH,
            ((value - row.from + (hasIntegerBuckets(row) ? 0.5 : 0)) / (row.width * counts.length)) * CHART_WIDTH,
          );
    const quantiles: readonly (readonly [string, number])[] = [
      ['least', min],
      ['median', median],
      ['95 %', p95],
      ['most', max],
    ];
    return html`<li class="stat">
      <span class="name"><bdi>${truncatedLine(name, 60)}</bdi></span>
      <svg class="chart" viewBox="0 -2 ${CHART_WIDTH} ${CHART_HEIGHT + 4}" preserveAspectRatio="none" role="img"
        aria-label=${`${name} in ${grouped(row.runs)} runs: from ${format(min)} to ${format(max)}; half of them at most ${format(median)}`}>
        ${counts.map((count, i) => {
          const height = count === 0 ? 0 : Math.max(1.5, (count / maxCount) * CHART_HEIGHT);
          return svg`<rect class="column" x=${i * barWidth + Math.min(0.5, barWidth * 0.1)} y=${CHART_HEIGHT - height}
            width=${Math.max(0.5, barWidth - Math.min(1, barWidth * 0.2))} height=${height}><title>${formatBucket(row, i)}: ${groupedCountText(count, 'run')}</title></rect>`;
        })}
        <path class="base" d="M0 ${CHART_HEIGHT}H${CHART_WIDTH}" />
        <path class="median" d="M${xOf(median)} -2V${CHART_HEIGHT + 2}" />
      </svg>
      <dl>${quantiles.map(([title, value]) => html`<div><dt>${title}</dt><dd>${format(value)}</dd></div>`)}</dl>
    </li>`;
  }

  #run(): void {
    const text = this.renderRoot.querySelector<HTMLInputElement>('#runs')!.value.trim();
    const runs = /^\d{1,9}$/.test(text) ? Number(text) : 0;
    this.problem = runs >= 1 && runs <= MAX_RUNS ? '' : `Enter a whole number from 1 to ${grouped(MAX_RUNS)}`;
    if (this.problem === '') this.#dispatch('run-seeds', { runs });
  }

  #expand(key: string): void {
    this.expanded = new Set([...this.expanded, key]);
  }

  #dispatch(name: string, detail: object = {}): void {
    this.dispatchEvent(new CustomEvent(name, { detail }));
  }

  static override styles = [panelStyles, seedsStyles];
}

/** Formats a fraction, without rounding to 100 % or 0 % unless that is exact. */
function percent(share: number): string {
  if (share > 0.999 && share < 1) return '> 99.9 %';
  if (share < 0.001 && share > 0) return '< 0.1 %';
  return `${(share * 100).toFixed(1)} %`;
}

function formatValue(name: string, value: number): string {
  if (/Us$|^virtualTime$/.test(name)) return formatTime(value);
  return Number.isInteger(value) ? grouped(value) : String(Number(value.toPrecision(4)));
}

function formatBucket(row: StatRow, i: number): string {
  const from = row.from + i * row.width;
  const to = from + row.width - (hasIntegerBuckets(row) ? 1 : 0);
  return from === to ? formatValue(row.name, from) : `${formatValue(row.name, from)} to ${formatValue(row.name, to)}`;
}

function hasIntegerBuckets({ from, width }: StatRow): boolean {
  return Number.isInteger(from) && Number.isInteger(width);
}

if (!customElements.get('fl-seeds-panel')) customElements.define('fl-seeds-panel', SeedsPanel);

declare global {
  interface HTMLElementTagNameMap {
    'fl-seeds-panel': SeedsPanel;
  }
}
