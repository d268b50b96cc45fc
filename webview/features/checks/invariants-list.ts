/**
 * <fl-invariants-list>: the invariants of the protocol and their status at the current step, with the details and
 * evidence of each violation.
 *
 * Events: `go` {index}
 */
import { LitElement, css, html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import { emit } from '../../ui/emit';
import { glyph } from '../../ui/glyphs';
import { withInlineCode } from '../../ui/text/inline-code';
import { panelStyles } from '../../ui/styles/panel-styles';
import { truncatedLine } from '../../../src/base/wording/text';
import { grouped } from '../../../src/base/wording/count';
import { stepLabel } from '../../ui/step-label';

export interface InvariantStatus {
  readonly id: string;
  readonly summary: string;
  /**
   * - `later`: checked only at the end of the run
   * - `unchecked`: not checked in this run; `detail` is the reason
   * - `again`: was violated, and holds again
   * - `violated`: was violated, and the trace does not record whether it was restored
   */
  readonly state: 'holds' | 'broken' | 'violated' | 'again' | 'later' | 'unchecked';
  /** The event from which the invariant holds again. */
  readonly restoredAt?: number;
  /** The last violation up to the step, the number of violations, and the last one's description and evidence. */
  readonly event: number;
  readonly count: number;
  readonly detail: string;
  readonly evidence: readonly { readonly index: number; readonly text: string }[];
  /** The state fields that the evidence events set. */
  readonly fields: readonly { readonly node: string; readonly name: string }[];
}

/** Maps a node to its fields that violate an invariant, and each field to the id of that invariant. */
export type BrokenFields = ReadonlyMap<string, ReadonlyMap<string, string>>;

const STATE_GLYPHS = {
  holds: 'ok',
  broken: 'lost',
  violated: 'lost',
  again: 'ok',
  later: 'none',
  unchecked: 'none',
} as const;
const STATE_LABELS = {
  holds: 'holds up to here',
  broken: 'violated',
  violated: 'was violated; the trace does not record whether it holds again',
  again: 'holds again',
  later: 'checked at the end of the run',
  unchecked: 'not checked',
} as const;

export class InvariantsList extends LitElement {
  static override properties = { invariants: { attribute: false } };
  declare invariants: readonly InvariantStatus[];

  constructor() {
    super();
    this.invariants = [];
  }

  protected override render(): TemplateResult {
    return html`<ul>${repeat(
      this.invariants,
      ({ id }) => id,
      (each) => this.#invariant(each),
    )}</ul>`;
  }

  #invariant({ id, summary, state, event, restoredAt, count, detail, evidence }: InvariantStatus): TemplateResult {
    return html`<li class=${state}>
      ${glyph(STATE_GLYPHS[state])}
      <div>
        <p><b><bdi>${truncatedLine(id, 60)}</bdi></b> <span class=${state === 'broken' || state === 'violated' ? 'wrong' : 'quiet'}>${STATE_LABELS[state]}${
          state === 'unchecked' ? withInlineCode(`: ${detail}`) : nothing
        }</span>${
          restoredAt === undefined || restoredAt < 0
            ? nothing
            : html` <span class="quiet">since</span> <button class="link" @click=${() => emit(this, 'go', { index: restoredAt })}>${stepLabel(restoredAt)}</button>`
        }</p>
        ${summary === '' ? nothing : html`<p class="quiet">${withInlineCode(truncatedLine(summary, 300))}</p>`}
        ${
          event < 0
            ? nothing
            : html`<p>
                <button class="link" @click=${() => emit(this, 'go', { index: event })}>${
                  state === 'again' ? 'Was violated at' : 'Violated at'
                } ${stepLabel(event)}</button>${count > 1 ? `, the last of ${grouped(count)}` : ''}${
                  detail === '' ? nothing : html`: <bdi>${truncatedLine(detail, 400)}</bdi>`
                }
              </p>
              ${
                evidence.length === 0
                  ? nothing
                  : html`<p class="quiet">Shown by</p>
                <ul>
                  ${evidence.map(
                    (
                      each,
                    ) => html`<li class="evidence"><button class="row" title=${`Go to ${stepLabel(each.index)}`} @click=${() => emit(this, 'go', { index: each.index })}>
                    <span class="quiet">${stepLabel(each.index)}</span><span class="words"><bdi>${truncatedLine(each.text, 200)}</bdi></span>
                  </button></li>`,
                  )}
                </ul>`
              }`
        }
      </div>
    </li>`;
  }

  static override styles = [
    panelStyles,
    css`
      ul {
        list-style: none;
      }
      :host {
        padding-bottom: 4px;
      }
      li {
        display: flex;
        gap: 8px;
        padding: 4px 10px;
        text-wrap: pretty;
        overflow-wrap: anywhere;
      }
      li > svg {
        margin-top: 4px;
      }
      li.broken > svg,
      li.violated > svg {
        color: var(--vscode-errorForeground);
      }
      .wrong {
        font-weight: 600;
      }
      li.evidence {
        padding: 0;
      }
      .link {
        color: var(--vscode-textLink-foreground);
        text-decoration: underline;
        text-underline-offset: 2px;
      }
      .row {
        margin-inline: -6px;
      }
    `,
  ];
}

if (!customElements.get('fl-invariants-list')) customElements.define('fl-invariants-list', InvariantsList);

declare global {
  interface HTMLElementTagNameMap {
    'fl-invariants-list': InvariantsList;
  }
}
