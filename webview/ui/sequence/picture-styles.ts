/**
 * Styles of src/diagram/sequence. `npm run registry` copies them into the style of the exports and the player, so each
 * selector must describe one element.
 */
import { css } from 'lit';

export const pictureStyles = css`
  .sequence .seq-text {
    fill: var(--hue-text, var(--ink));
    font-size: 12px;
    text-anchor: middle;
  }
  .sequence .seq-subtitle,
  .sequence .seq-share,
  .sequence .seq-outage-label {
    font-size: 11px;
  }
  .sequence .seq-label,
  .sequence .seq-remark,
  .sequence .seq-count,
  .sequence .seq-condition {
    paint-order: stroke;
    stroke: var(--paper);
    stroke-width: 3px;
    stroke-linejoin: round;
  }
  .sequence .seq-label.seq-crossed {
    stroke-width: 6px;
  }
  .sequence .seq-name,
  .sequence text.seq-reading,
  .sequence text.seq-block-name,
  .sequence text.seq-point,
  .sequence text.seq-wall-title,
  .sequence text.seq-changed {
    font-weight: 600;
  }
  .sequence .seq-paper {
    fill: var(--paper);
  }
  .sequence .seq-icon {
    fill: var(--paper);
    stroke: var(--hue, var(--ink));
    stroke-width: 1.2;
    stroke-linejoin: round;
  }
  .sequence .seq-lifeline,
  .sequence .seq-bar,
  .sequence .seq-block,
  .sequence .seq-tab,
  .sequence .seq-plate {
    --rule: color-mix(in srgb, var(--ink) 50%, var(--paper));
    stroke: var(--hue, var(--rule));
  }
  .sequence .seq-bar,
  .sequence .seq-block.seq-narrow {
    fill: color-mix(in srgb, var(--ink) 16%, var(--paper));
  }
  .sequence .seq-bar.seq-handler,
  .sequence .seq-operation {
    fill: var(--hue-tint, var(--paper));
  }
  .sequence .seq-bar.seq-missing,
  .sequence .seq-plate.seq-missing {
    fill: var(--paper);
    stroke-dasharray: 4 3;
  }
  .sequence .seq-bar.seq-waiting {
    stroke-dasharray: 3 3;
  }
  .sequence .seq-time,
  .sequence .seq-count {
    fill: color-mix(in srgb, var(--ink) 76%, var(--paper));
    font-size: 11px;
  }
  .sequence .seq-time {
    text-anchor: end;
  }
  .sequence .seq-number {
    fill: var(--hue-text);
  }
  .sequence text.seq-number {
    fill: var(--paper);
    font-size: 11px;
    font-weight: 700;
  }
  .sequence .seq-destroyed {
    stroke: var(--lost);
    stroke-width: 2.4;
  }
  .sequence .seq-line,
  .sequence .seq-open-head {
    fill: none;
    stroke: var(--hue, var(--message));
    stroke-width: 1.4;
  }
  .sequence .seq-line.response {
    stroke-dasharray: 4 3;
  }
  .sequence .seq-arrowhead,
  .sequence .seq-departure {
    fill: var(--hue, var(--message));
  }
  .sequence .seq-line.protocol,
  .sequence .seq-open-head.protocol,
  .sequence .seq-arrowhead.protocol,
  .sequence .seq-departure.protocol,
  .sequence .seq-envelope.protocol,
  .sequence .seq-tick.protocol {
    --hue: var(--ink);
  }
  .sequence .seq-envelope {
    fill: var(--paper);
    stroke: var(--hue, var(--message));
    stroke-width: 1.2;
    stroke-linejoin: round;
  }
  .sequence .seq-cross {
    stroke: var(--hue);
    stroke-width: 2.4;
    stroke-linecap: round;
  }
  .sequence .seq-plate {
    fill: var(--paper);
  }
  .sequence rect.seq-point {
    stroke: var(--ink);
  }
  .sequence .seq-tab,
  .sequence .seq-block,
  .sequence .seq-block-plate,
  .sequence rect.seq-wait {
    fill: color-mix(in srgb, var(--ink) 6%, var(--paper));
  }
  .sequence rect.seq-wait,
  .sequence rect.seq-borderless {
    stroke: none;
  }
  .sequence .seq-reading {
    --hue: var(--time);
    --hue-text: color-mix(in srgb, var(--time) 60%, var(--ink));
  }
  .sequence .seq-dial {
    fill: none;
    stroke: var(--hue);
    stroke-width: 1.3;
  }
  .sequence .seq-entry {
    fill: var(--hue-tint, var(--paper));
    stroke: var(--hue, var(--ink));
    stroke-width: 0.6;
  }
  .sequence .seq-entry.pending,
  .sequence .seq-entry.plain {
    fill: var(--paper);
  }
  .sequence .seq-entry.plain {
    stroke-dasharray: 1 2;
    stroke-width: 1;
  }
  .sequence .seq-entry.seq-changed {
    stroke-width: 1.8;
  }
  .sequence .seq-entry.safe.seq-changed {
    fill: var(--hue, var(--ink));
    stroke-width: 1;
  }
  .sequence .seq-entry-text.safe.seq-changed {
    fill: var(--paper);
  }
  .sequence .seq-entry.lost {
    stroke: var(--lost);
    stroke-width: 1.2;
    stroke-dasharray: 3 2;
  }
  .sequence .seq-entry-text.lost {
    fill: color-mix(in srgb, var(--lost) 72%, var(--ink));
  }
  .sequence .seq-frame {
    fill: none;
    stroke: var(--quiet);
    stroke-dasharray: 3 3;
  }
  .sequence .seq-partition {
    fill: color-mix(in srgb, var(--work) 9%, transparent);
  }
  .sequence .seq-failed {
    fill: color-mix(in srgb, var(--lost) 20%, transparent);
  }
  .sequence .seq-wall {
    stroke: var(--warn);
    stroke-width: 2.5;
    stroke-dasharray: 9 5;
  }
  .sequence .seq-wall-title {
    --hue-text: color-mix(in srgb, var(--warn) 60%, var(--ink));
  }
  .sequence .seq-minor {
    fill: var(--paper);
  }
  .sequence .seq-timer {
    fill: color-mix(in srgb, var(--warn) 7%, var(--paper));
    stroke: var(--warn);
  }
  .sequence .seq-outage {
    fill: color-mix(in srgb, var(--warn) 14%, var(--paper));
    stroke: var(--warn);
    stroke-dasharray: 3 3;
  }
  .sequence .seq-outage.down {
    fill: color-mix(in srgb, var(--lost) 14%, var(--paper));
    stroke: var(--lost);
  }
  .sequence .seq-quorum {
    stroke: var(--hue);
    stroke-opacity: 0.28;
    stroke-width: 7;
  }
  .sequence .seq-votes {
    stroke: var(--quiet);
    stroke-width: 1.2;
    stroke-dasharray: 2 3;
  }
  .sequence .seq-tick {
    fill: var(--paper);
    stroke-linecap: round;
  }
  .sequence .seq-tick.granted {
    fill: var(--hue);
  }
  .sequence .seq-tick.refused {
    stroke: var(--bad);
    stroke-width: 1.7;
  }
  .sequence .seq-tick.missing {
    stroke: var(--quiet);
    stroke-width: 1.1;
  }
  .sequence .seq-check {
    fill: none;
    stroke: var(--paper);
    stroke-width: 2;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
  .sequence .seq-overlap {
    fill: none;
    stroke: var(--good);
    stroke-width: 1.5;
  }
  .sequence .seq-overlap-label {
    fill: color-mix(in srgb, var(--good) 80%, var(--ink));
    font-weight: 600;
  }
  .sequence .seq-highlight {
    fill: var(--highlight);
    stroke: var(--highlight-edge);
    stroke-width: 1.3;
  }
  .sequence rect.seq-lit,
  .sequence .seq-outage.seq-lit,
  .sequence .seq-entry.seq-lit {
    fill: var(--highlight);
  }
  .sequence rect.seq-unframed {
    fill: none;
    stroke: none;
  }
  .sequence .seq-label.seq-lit {
    stroke: var(--highlight);
  }
  .sequence text.seq-lit {
    fill: var(--ink);
  }
  .sequence .seq-ring {
    fill: none;
    stroke: var(--result);
    stroke-width: 2.5;
  }
  .sequence rect.seq-result {
    fill: var(--result);
    stroke: var(--result);
  }
  .sequence text.seq-result {
    fill: var(--paper);
    font-weight: 700;
  }
  .sequence rect.seq-result.hollow {
    fill: var(--paper);
  }
  .sequence text.seq-result.hollow {
    fill: var(--result);
  }
  .sequence .seq-badge {
    fill: var(--vscode-badge-background, var(--paper));
    stroke: var(--vscode-badge-foreground, var(--ink));
  }
  .sequence .seq-badge-number {
    font-size: 10px;
    font-weight: 600;
  }
`;
