/** <fl-prediction-card>: the open question of a prediction, with its choices. Properties: `prediction`, `choose`. */
import { LitElement, css, html } from 'lit';
import type { TemplateResult } from 'lit';
import type { PosedPrediction } from '../../../src/rpc/prediction';
import { panelStyles } from '../../ui/panel-styles';

class PredictionCard extends LitElement {
  static override properties = { prediction: { attribute: false }, choose: { attribute: false } };
  declare prediction: PosedPrediction;
  declare choose: (choice: number) => void;

  protected override render(): TemplateResult {
    const { prediction, choose } = this;
    return html`<div role="group" aria-label="Prediction">
      <p class="ask">${prediction.ask}</p>
      <ol role="list">${prediction.choices.map(
        ({ text }, k) =>
          html`<li><button class="choice" aria-keyshortcuts=${k + 1} @click=${() => choose(k)}><kbd aria-hidden="true">${k + 1}</kbd><span>${text}</span></button></li>`,
      )}</ol>
    </div>`;
  }

  static override styles = [
    panelStyles,
    css`
      :host {
        padding: 4px 12px 10px;
        line-height: 1.4;
      }
      ol {
        list-style: none;
      }
      .ask {
        margin-bottom: 8px;
        font-size: 1.23em;
      }
      kbd {
        flex: none;
        font: inherit;
        font-weight: 600;
      }
      .choice {
        display: flex;
        align-items: baseline;
        gap: 8px;
        width: 100%;
        margin-top: 6px;
        padding: 6px 10px;
        border-color: var(--vscode-focusBorder);
      }
      .choice:hover {
        background: var(--vscode-list-hoverBackground);
      }
    `,
  ];
}

if (!customElements.get('fl-prediction-card')) customElements.define('fl-prediction-card', PredictionCard);
