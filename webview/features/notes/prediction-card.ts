/**
 * <fl-prediction-card>: the question and choices of a prediction, and after the answer the reason for each choice.
 *
 * Properties: `prediction`, `chosen` (the index of the user's choice, or -1), `actions`, and `collapsed`, which shows
 * only the result.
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
  showDeciding(): void;
}

class PredictionCard extends LitElement {
  static override properties = {
    prediction: { attribute: false },
    chosen: { type: Number },
    collapsed: { type: Boolean },
    actions: { attribute: false },
  };
  declare prediction: PosedPrediction;
  declare chosen: number;
  declare collapsed: boolean;
  declare actions: PredictionActions;

  protected override render(): TemplateResult {
    const { prediction, chosen, collapsed, actions } = this;
    const isAnswered = chosen >= 0;
    const result = prediction.choices[chosen]?.right === true ? 'Right answer' : 'Wrong answer';
    return html`<div role="group" aria-label="Prediction" class=${isAnswered ? 'answered' : ''}>
      <p class="head">
        <strong role="status">${isAnswered ? result : 'Predict first'}</strong>
        ${collapsed ? html`<button class="link" @click=${actions.showDeciding}>Explanation</button>` : nothing}
        <button class="link" @click=${isAnswered ? actions.close : actions.skip}>${isAnswered ? 'Close' : 'Skip'}</button>
      </p>
      <p class="ask" ?hidden=${collapsed}>${prediction.ask}</p>
      <ol role="list" ?hidden=${collapsed}>${prediction.choices.map((choice, i) => this.#choice(choice, i))}</ol>
    </div>`;
  }

  /** The button stays after the answer, so that it keeps the focus. */
  #choice({ text, right, reason }: PosedPrediction['choices'][number], index: number): TemplateResult {
    const isAnswered = this.chosen >= 0;
    const isChosen = index === this.chosen;
    const result = !isAnswered ? '' : right ? 'right' : isChosen ? 'wrong' : 'other';
    const label = right ? (isChosen ? 'Right, your choice.' : 'Right.') : isChosen ? 'Wrong, your choice.' : 'Wrong.';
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
      :host([collapsed]) [role='group'] {
        padding-block: 2px;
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
      :not(.answered) > .ask {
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
