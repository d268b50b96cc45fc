/**
 * Styles of src/diagram/foot. `npm run registry` copies them into the style of the exports and the player, so each
 * selector must describe one element.
 */
import { css } from 'lit';

export const footStyles = css`
  .foot .foot-text {
    fill: var(--ink);
    font-size: 11px;
  }
  .foot .foot-strong {
    font-weight: 600;
  }
  .foot .foot-text.foot-quiet {
    fill: color-mix(in srgb, var(--ink) 76%, var(--paper));
  }
  .foot .foot-text.foot-clock {
    fill: color-mix(in srgb, var(--work) 72%, var(--ink));
  }
  .foot .foot-text.foot-bad {
    fill: color-mix(in srgb, var(--lost) 72%, var(--ink));
  }
  .foot .foot-text.foot-reached {
    fill: color-mix(in srgb, var(--good) 60%, var(--ink));
  }
  .foot .foot-plate {
    fill: color-mix(in srgb, var(--ink) 3%, var(--paper));
    stroke: color-mix(in srgb, var(--ink) 24%, var(--paper));
    stroke-width: 1;
  }
  .foot .foot-plate.foot-of-ruler {
    fill: color-mix(in srgb, var(--time) 5%, var(--paper));
    stroke: color-mix(in srgb, var(--time) 45%, var(--paper));
  }
  .foot .foot-axis {
    stroke: color-mix(in srgb, var(--time) 45%, var(--paper));
    stroke-width: 1;
  }
  .foot .foot-error,
  .foot .foot-earlier {
    fill: color-mix(in srgb, var(--time) 45%, var(--paper));
  }
  .foot .foot-true {
    fill: var(--ink);
    stroke: var(--paper);
    stroke-width: 1;
  }
  .foot .foot-face {
    fill: var(--paper);
    stroke: var(--time);
    stroke-width: 1.5;
  }
  .foot .foot-bar {
    fill: var(--time);
    fill-opacity: 0.7;
    stroke: var(--time);
    stroke-width: 1;
  }
  .foot .foot-bar.foot-past {
    fill-opacity: 0.15;
  }
  .foot .foot-overlap {
    fill: var(--highlight);
  }
  .foot .foot-jump {
    fill: none;
    stroke: var(--lost);
    stroke-width: 1.5;
  }
  .foot .foot-seat {
    fill: var(--paper);
    stroke: var(--quiet);
    stroke-width: 1;
  }
  .foot .foot-seat.foot-counted {
    fill: color-mix(in srgb, var(--good) 24%, var(--paper));
    stroke: var(--good);
  }
  .foot .foot-seat.foot-failed {
    stroke: var(--lost);
  }
  .foot .foot-seat.foot-empty {
    stroke-dasharray: 3 3;
  }
  .foot .foot-seat.foot-marked {
    stroke-width: 2.5;
  }
  .foot .foot-post {
    stroke: var(--ink);
    stroke-width: 2.5;
  }
  .foot .foot-check {
    fill: none;
    stroke: var(--good);
    stroke-width: 2;
  }
`;
