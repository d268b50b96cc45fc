/**
 * <fl-clock-facts>: the reading of each clock at the current event, and the event's causal relation to the marked one.
 *
 * Properties:
 * - `readings`: the readings at the current event; nothing is rendered without them
 * - `marked`: the event to compare with
 * - `isMarked`: whether the current event is the marked one
 *
 * Events: `go` {index}, `mark-event` {index}
 */
import { LitElement, css, html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import type { Relation } from '../../../src/trace/clocks/order';
import type { OrderSign } from '../../../src/diagram/labels/clock-labels';
import { emit } from '../../ui/emit';
import { eventSentence } from '../../../src/diagram/labels/event-labels';
import type { EventRef } from '../../../src/diagram/labels/event-labels';
import { glyph } from '../../ui/glyphs';
import { panelStyles } from '../../ui/styles/panel-styles';
import { truncatedLine } from '../../../src/base/wording/text';
import { stepLabel } from '../../ui/step-label';

/** Formatted readings. A reading is absent if no process observes the event, or if it is not computed yet. */
export interface ClockReadings {
  readonly event: number;
  readonly wall?: string;
  readonly lamport?: string;
  readonly vector?: string;
  readonly hybrid?: string;
  /** Skew between the clocks of the two lanes that the user compares. */
  readonly skew?: string;
  /** Explains why there are no readings. */
  readonly unavailableReason?: string;
}
export interface MarkedEventComparison {
  readonly event: EventRef;
  readonly readings: ClockReadings;
  /** Causal relation of the marked event to the current one. */
  readonly relation: Relation;
  /** True if the logical clocks of the story do not show the relation. */
  readonly needsEverything?: boolean;
  /** Comparison operators between the marked event's readings and the current event's. */
  readonly signs: {
    readonly wall?: OrderSign;
    readonly lamport?: OrderSign;
    readonly vector?: OrderSign;
    readonly hybrid?: OrderSign;
  };
}

const CLOCKS = [
  ['wall', 'Wall'],
  ['lamport', 'Lamport'],
  ['vector', 'Vector'],
  ['hybrid', 'Hybrid'],
] as const;

export class ClockFacts extends LitElement {
  static override properties = {
    readings: { attribute: false },
    marked: { attribute: false },
    isMarked: { attribute: false },
  };
  declare readings: ClockReadings | undefined;
  declare marked: MarkedEventComparison | undefined;
  declare isMarked: boolean;

  constructor() {
    super();
    this.readings = undefined;
    this.marked = undefined;
    this.isMarked = false;
  }

  protected override render(): TemplateResult | typeof nothing {
    const { readings, marked } = this;
    if (readings === undefined) return nothing;
    return html`<section aria-labelledby="title">
      ${marked === undefined ? this.#readingsList(readings) : this.#comparison(marked)}
      <p class="actions">
        <button class="action" aria-pressed=${String(this.isMarked)} @click=${() => emit(this, 'mark-event', { index: readings.event })}>
          ${glyph('eye')}${this.isMarked ? 'Stop comparing with this event' : 'Compare other events with this one'}
        </button>
      </p>
    </section>`;
  }

  #readingsList(readings: ClockReadings): TemplateResult {
    return html`<h3 id="title">Clocks</h3>
      ${
        readings.unavailableReason === undefined
          ? html`<dl>
            ${[...CLOCKS, ['skew', 'Two nodes'] as const].map(([key, name]) => (readings[key] === undefined ? nothing : html`<div><dt>${name}</dt><dd><bdi>${readings[key]}</bdi></dd></div>`))}
          </dl>`
          : html`<p class="quiet">${readings.unavailableReason}</p>`
      }`;
  }

  #comparison({ event, readings, relation, signs, needsEverything }: MarkedEventComparison): TemplateResult {
    const number = stepLabel(event.index);
    const rows = CLOCKS.flatMap(([key, name]) =>
      signs[key] === undefined
        ? []
        : [{ name, theirs: readings[key] ?? '', sign: signs[key], own: this.readings?.[key] ?? '' }],
    );
    return html`<h3 id="title">Compared with ${number}</h3>
      <button class="row" title=${`Go to ${number}`} @click=${() => emit(this, 'go', { index: event.index })}>
        ${glyph('same')}<span class="words"><bdi>${truncatedLine(eventSentence(event), 160)}</bdi></span>
      </button>
      <p class="relation"><b>${RELATION_SYMBOLS[relation]}</b> ${describeRelation(relation, number)}</p>
      ${needsEverything ? html`<p class="quiet">These logical clocks count only the key events, which do not show this. Press Y to count every event.</p>` : nothing}
      ${
        rows.length === 0
          ? nothing
          : html`<table>
            <thead><tr><th scope="col">Clock</th><th scope="col">${number}</th><th scope="col"><span class="unseen">compared</span></th><th scope="col">this</th></tr></thead>
            <tbody>
              ${rows.map(
                ({ name, theirs, sign, own }) => html`<tr class=${contradictsCausality(sign, relation) ? 'wrong' : ''}>
                  <th scope="row">${name}</th>
                  <td>${theirs}</td>
                  <td class="sign">${sign}</td>
                  <td>${own}${contradictsCausality(sign, relation) ? html`<span class="says">${glyph('lost')} says the opposite</span>` : nothing}</td>
                </tr>`,
              )}
            </tbody>
          </table>`
      }`;
  }

  static override styles = [
    panelStyles,
    css`
      section {
        max-width: 720px;
        padding: 0 10px 10px;
      }
      h3 {
        margin: 0 0 2px;
      }
      dl {
        display: grid;
        grid-template-columns: fit-content(45%) minmax(0, 1fr);
        gap: 2px 12px;
      }
      dl > div {
        display: contents;
      }
      dt {
        color: var(--vscode-descriptionForeground);
      }
      dd,
      td {
        overflow-wrap: anywhere;
      }
      .actions {
        margin-top: 6px;
      }
      .relation {
        margin: 4px 0;
        text-wrap: pretty;
      }
      .row {
        margin-inline: -6px;
        width: calc(100% + 12px);
      }
      .words {
        flex: 1;
        min-width: 0;
        overflow-wrap: anywhere;
      }
      table {
        border-collapse: collapse;
        width: 100%;
      }
      th {
        font-weight: 400;
        text-align: start;
        color: var(--vscode-descriptionForeground);
      }
      th,
      td {
        padding: 2px 8px 2px 0;
        vertical-align: top;
        border-top: 1px solid var(--line);
      }
      thead th {
        border-top: none;
      }
      .sign {
        text-align: center;
        font-family: var(--mono);
      }
      .wrong .sign,
      .says {
        font-weight: 600;
      }
      .says {
        display: block;
      }
      .says svg {
        color: var(--vscode-errorForeground);
      }
    `,
  ];
}

const RELATION_SYMBOLS: { readonly [R in Relation]: string } = { before: '→', after: '←', concurrent: '‖', same: '=' };

function describeRelation(relation: Relation, number: string): string {
  switch (relation) {
    case 'before':
      return `The event in ${number} happened before this one: it could have influenced it.`;
    case 'after':
      return `The event in ${number} happened after this one: this one could have influenced it.`;
    case 'concurrent':
      return `Concurrent: neither the event in ${number} nor this one could have influenced the other.`;
    case 'same':
      return 'This is the event itself.';
  }
}

/** Returns true if a clock orders two events opposite to their causal order. */
function contradictsCausality(sign: OrderSign, relation: Relation): boolean {
  return (relation === 'before' && sign === '>') || (relation === 'after' && sign === '<');
}

if (!customElements.get('fl-clock-facts')) customElements.define('fl-clock-facts', ClockFacts);

declare global {
  interface HTMLElementTagNameMap {
    'fl-clock-facts': ClockFacts;
  }
}
