/**
 * <fl-verdict-list>: the scenario's expectations, and whether each is met. Renders nothing if there are none.
 *
 * Events: `go` {index}
 */
import { LitElement, css, html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import type { Verdict } from '../../../src/rpc/messages';
import { emit } from '../../ui/emit';
import { glyph } from '../../ui/glyphs';
import { withInlineCode } from '../../ui/text/inline-code';
import { panelStyles } from '../../ui/styles/panel-styles';
import { stepLabel } from '../../ui/step-label';

type Status = 'met' | 'unmet' | 'undecided';
const GLYPHS = { met: 'ok', unmet: 'lost', undecided: 'none' } as const;
const LABELS = { met: 'met', unmet: 'not met', undecided: 'not checked' } as const;

/** Counts the expectations. One that is not decided yet does not count as met. */
export function countVerdicts(verdicts: readonly Verdict[]): {
  readonly met: number;
  readonly undecided: number;
  readonly status: Status;
} {
  const count = (status: Status): number => verdicts.filter((verdict) => statusOf(verdict) === status).length;
  const undecided = count('undecided');
  return { met: count('met'), undecided, status: count('unmet') > 0 ? 'unmet' : undecided > 0 ? 'undecided' : 'met' };
}

function statusOf({ ok, undecided }: Verdict): Status {
  return undecided ? 'undecided' : ok ? 'met' : 'unmet';
}

export class VerdictList extends LitElement {
  static override properties = { verdicts: { attribute: false } };
  declare verdicts: readonly Verdict[];

  constructor() {
    super();
    this.verdicts = [];
  }

  protected override render(): TemplateResult | typeof nothing {
    const { verdicts } = this;
    if (verdicts.length === 0) return nothing;
    const { met, undecided, status } = countVerdicts(verdicts);
    return html`<section class=${status} aria-labelledby="title">
      <h3 id="title">
        ${glyph(status === 'unmet' ? 'warning' : GLYPHS[status])}
        ${status === 'met' ? 'All expectations are met' : `${met} of ${verdicts.length} expectations met${undecided > 0 ? `, ${undecided} not checked` : ''}`}
      </h3>
      <ul>
        ${verdicts.map(
          (verdict) => html`<li class=${statusOf(verdict)}>
            ${glyph(GLYPHS[statusOf(verdict)])}
            <span class="words">${withInlineCode(verdict.text)}<span class="unseen">: ${LABELS[statusOf(verdict)]}</span></span>
            ${
              verdict.event >= 0
                ? html`<button class="at" aria-label=${`Go to ${stepLabel(verdict.event)}, which shows it`} @click=${() => emit(this, 'go', { index: verdict.event })}>
                  ${stepLabel(verdict.event)}
                </button>`
                : nothing
            }
          </li>`,
        )}
      </ul>
    </section>`;
  }

  static override styles = [
    panelStyles,
    css`
      section {
        max-width: 720px;
        padding: 8px 10px;
      }
      h3 {
        display: flex;
        gap: 6px;
        text-wrap: pretty;
      }
      h3 svg,
      li svg {
        margin-top: 0.25em;
      }
      ul {
        list-style: none;
        margin-top: 2px;
      }
      li {
        display: flex;
        gap: 6px;
        min-height: 24px;
      }
      .words {
        flex: 1;
        min-width: 0;
        overflow-wrap: anywhere;
      }
      .unmet > svg,
      .unmet > h3 svg {
        color: var(--vscode-errorForeground);
      }
      .at {
        flex: none;
        align-self: flex-start;
        min-height: 24px;
        margin-top: -2px;
        padding: 0 4px;
        color: var(--vscode-textLink-foreground);
        text-decoration: underline;
        text-underline-offset: 2px;
      }
    `,
  ];
}

if (!customElements.get('fl-verdict-list')) customElements.define('fl-verdict-list', VerdictList);

declare global {
  interface HTMLElementTagNameMap {
    'fl-verdict-list': VerdictList;
  }
}
