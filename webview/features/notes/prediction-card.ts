/**
 * <fl-prediction-card>: the question and choices of a prediction, and after the answer the user's choice and the right one, with their reasons.
 *
 * Properties: `prediction`, `chosen` (the index of the user's choice, or -1), and `actions`.
 */
import { LitElement, css, html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import type { PosedPrediction } from '../../../src/rpc/prediction';
import { glyph } from '../../ui/glyphs';
import { panelStyles } from '../../ui/panel-styles';

interface PredictionActions {
  choose(choice: number): void;
  skip(): void;
  close(): void;
}

class PredictionCard extends LitElement {
  static override properties = {
    prediction: { attribute: false },
    chosen: { type: Number },
    actions: { attribute: false },
  };
  declare prediction: PosedPrediction;
  declare chosen: number;
  declare actions: PredictionActions;

  protected override render(): TemplateResult {
    const { prediction, chosen, actions } = this;
    const isAnswered = chosen >= 0;
    const result = prediction.choices[chosen]?.right === true ? 'Right answer' : 'Wrong answer';
    return html`<div role="group" aria-label="Prediction" class=${isAnswered ? 'answered' : ''}>
      <p class="head">
        <strong role="status">${isAnswered ? result : 'Predict first'}</strong>
        <button class="link" @click=${isAnswered ? actions.close : actions.skip}>${isAnswered ? 'Close' : 'Skip'}</button>
      </p>
      <p class="ask" ?hidden=${isAnswered}>${prediction.ask}</p>
      <ol role="list">${prediction.choices.map((choice, i) => this.#choice(choice, i))}</ol>
    </div>`;
  }

  /** The button stays after the answer, so that it keeps the focus. */
  #choice({ text, right, reason }: PosedPrediction['choices'][number], index: number): TemplateResult | typeof nothing {
    const isAnswered = this.chosen >= 0;
    const isChosen = index === this.chosen;
    if (isAnswered && !isChosen && !right) return nothing;
    const result = !isAnswered ? '' : right ? 'right' : 'wrong';
    const label = right ? 'Right.' : 'Wrong.';
    return html`<li class=${result}>
      <button class="choice" aria-disabled=${isAnswered ? 'true' : nothing} @click=${() => isAnswered || this.actions.choose(index)}>
        ${isAnswered ? glyph(right ? 'ok' : 'lost') : nothing}<span>${text}</span>
      </button>
      ${isAnswered ? html`<p class="reason"><strong>${label}</strong> ${reason}</p>` : nothing}
    </li>`;
  }

  static override styles = [
    panelStyles,
    css`
      :host {
        display: block;
        flex: none;
        height: auto;
        overflow: visible;
      }
      [role='group'] {
        padding: 8px 14px 10px;
        border-block-end: 1px solid var(--line);
        line-height: 1.45;
      }
      p,
      ol {
        margin: 0;
        padding: 0;
        list-style: none;
      }
      button {
        font: inherit;
        color: inherit;
        background: none;
        cursor: pointer;
      }
      button:focus-visible {
        outline: 1px solid var(--vscode-focusBorder);
      }
      .head {
        display: flex;
        align-items: center;
        gap: 12px;
      }
      .head strong {
        flex: 1;
      }
      .link {
        min-height: 24px;
        padding: 0;
        border: 0;
        color: var(--vscode-textLink-foreground);
        text-decoration: underline;
        text-underline-offset: 2px;
      }
      .ask {
        margin-block: 4px 10px;
        font-size: 1.15em;
      }
      li {
        margin-top: 6px;
      }
      .choice {
        display: flex;
        align-items: baseline;
        gap: 6px;
        width: 100%;
        padding: 7px 10px;
        border: 1px solid var(--vscode-focusBorder);
        border-radius: 3px;
        text-align: start;
      }
      .choice:not([aria-disabled]):hover {
        background: var(--vscode-list-hoverBackground);
      }
      .answered li {
        padding-inline-start: 6px;
        border-inline-start: 3px solid transparent;
      }
      .answered .choice {
        padding: 0;
        border: 0;
        cursor: default;
      }
      .answered li.right {
        border-color: var(--vscode-testing-iconPassed, var(--vscode-focusBorder));
      }
      .answered li.wrong {
        border-color: var(--vscode-errorForeground);
      }
      .reason {
        padding-inline-start: 22px;
      }
    `,
  ];
}

if (!customElements.get('fl-prediction-card')) customElements.define('fl-prediction-card', PredictionCard);
