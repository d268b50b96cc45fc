/** The colour classes, which a shadow root does not inherit, and the signs that the view adds to Mermaid's picture. */
import { css } from 'lit';

export const signStyles = css`
  .client-0,
  .owner-0 {
    --hue: var(--message);
  }
  .client-1,
  .owner-1 {
    --hue: var(--timer);
  }
  .client-2,
  .owner-2 {
    --hue: var(--work);
  }
  .owner-3 {
    --hue: var(--cyan);
  }
  .owner-4 {
    --hue: var(--warn);
  }
  .owner-5 {
    --hue: var(--quiet);
  }
  .faulty {
    --hue: var(--lost);
  }
  .neutral {
    --hue-text: var(--ink);
    --hue: color-mix(in srgb, var(--ink) 72%, var(--paper));
  }
  .protocol {
    --hue: var(--quiet);
  }
  :where([class*='client-'], [class*='owner-'], .faulty, .neutral) {
    --hue-tint: color-mix(in srgb, var(--hue) 18%, var(--paper));
    --hue-text: color-mix(in srgb, var(--hue) 60%, var(--ink));
  }
  svg.sequence .muted {
    --hue: color-mix(in srgb, var(--ink) var(--muted-share, 36%), var(--paper));
    --hue-tint: color-mix(in srgb, var(--ink) 10%, var(--paper));
    --hue-text: color-mix(in srgb, var(--ink) 76%, var(--paper));
  }
  .seq-failed,
  .seq-partition {
    stroke: var(--vscode-contrastBorder, none);
  }
  .failure {
    --result: color-mix(in srgb, var(--bad) 75%, var(--ink));
  }
  .remedy {
    --result: color-mix(in srgb, var(--good) 80%, var(--ink));
  }
  .outcome {
    --result: var(--ink);
  }
  .statement {
    --result: color-mix(in srgb, var(--warn) 60%, var(--ink));
  }
  .seq-fold {
    fill: transparent;
    outline: none;
  }
  .seq-fold:hover {
    stroke: var(--quiet);
  }
  .seq-fold:focus-visible {
    stroke: var(--vscode-focusBorder, var(--ink));
    stroke-width: 2;
  }
  .message {
    --arrow: var(--hue, var(--message, var(--ink)));
  }
  .scroller .mermaid :is(.messageText, .noteText) {
    fill: var(--hue-text, var(--ink));
  }
  .note {
    rx: 3px;
    stroke: var(--hue, var(--outline));
  }
  .scroller .mermaid .loopText {
    stroke: var(--ground);
    stroke-width: 3px;
  }
  .highlight {
    fill: var(--highlight, none);
    stroke: var(--highlight-edge, none);
    stroke-width: 1.3;
  }
  .scroller .mermaid .highlighted .messageText {
    fill: var(--ink);
    stroke: var(--highlight);
  }
  .highlighted .note {
    fill: var(--highlight, var(--ground));
  }
  @media print, (forced-colors: active), (prefers-contrast: more) {
    .scroller {
      --highlight: var(--ground);
      --highlight-edge: var(--ink);
    }
  }
`;
