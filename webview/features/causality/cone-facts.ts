/**
 * <fl-cone-facts>: the sizes of an event's past and future cones, with a button that draws them.
 *
 * Properties:
 * - `sizes`: undefined while they are being computed
 * - `cones`: whether the cones are shown
 *
 * Events: `toggle-cones`
 */
import { LitElement, css, html } from 'lit';
import type { TemplateResult } from 'lit';
import { emit } from '../../ui/emit';
import { glyph } from '../../ui/glyphs';
import { panelStyles } from '../../ui/styles/panel-styles';
import { grouped } from '../../../src/base/wording/count';

export interface ConeSizes {
  readonly before: { readonly events: number; readonly nodes: number };
  readonly after: { readonly events: number; readonly nodes: number };
  readonly concurrent: number;
}

export class ConeFacts extends LitElement {
  static override properties = { sizes: { attribute: false }, cones: { type: Boolean } };
  declare sizes: ConeSizes | undefined;
  declare cones: boolean;

  constructor() {
    super();
    this.sizes = undefined;
    this.cones = false;
  }

  protected override render(): TemplateResult {
    return html`<section aria-labelledby="title">
      <h3 id="title">Causal past and future</h3>
      <p>${this.sizes === undefined ? html`<span class="quiet">Computing…</span>` : describeCones(this.sizes)}</p>
      <p class="actions">
        <button class="action" aria-pressed=${String(this.cones)} title="X" @click=${() => emit(this, 'toggle-cones', {})}>${glyph('eye')}Show in the diagram</button>
      </p>
    </section>`;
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
      p {
        text-wrap: pretty;
      }
      .actions {
        display: flex;
        flex-wrap: wrap;
        gap: 4px 12px;
        margin-top: 4px;
      }
    `,
  ];
}

/** Example: `31 events on 4 nodes could have affected it. It could affect 12 events on 3 nodes. …` */
function describeCones({ before, after, concurrent }: ConeSizes): string {
  const nodeCount = (nodes: number): string => (nodes === 1 ? 'one node' : `${grouped(nodes)} nodes`);
  const eventCount = (events: number): string => (events === 1 ? 'One event' : `${grouped(events)} events`);
  const first =
    before.events === 0
      ? 'No event can have affected it.'
      : `${eventCount(before.events)} on ${nodeCount(before.nodes)} could have affected it.`;
  const second =
    after.events === 0
      ? 'It can have affected none.'
      : `It could affect ${after.events === 1 ? 'one event' : `${grouped(after.events)} events`} on ${nodeCount(after.nodes)}.`;
  const third =
    concurrent === 0
      ? 'None is concurrent with it.'
      : concurrent === 1
        ? 'One is concurrent with it.'
        : `${grouped(concurrent)} are concurrent with it.`;
  return `${first} ${second} ${third}`;
}

if (!customElements.get('fl-cone-facts')) customElements.define('fl-cone-facts', ConeFacts);

declare global {
  interface HTMLElementTagNameMap {
    'fl-cone-facts': ConeFacts;
  }
}
