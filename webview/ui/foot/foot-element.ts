/** The foot of a story in the editor. It covers the bottom of its diagram, whose rows are fitted above it. */
import { css } from 'lit';
import type { Foot } from '../../../src/diagram/foot/foot';
import { paintSvg } from '../sequence/paint';
import { footStyles } from './foot-styles';

export interface FootElement {
  readonly element: HTMLElement;
  /** Shows the foot after the event `last`. */
  show(foot: Foot | undefined, last: number): void;
}

const hostStyles = css`
  :host(:not([hidden])) {
    position: absolute;
    inset: auto 0 0;
    background: var(--paper);
  }
  .foot {
    display: block;
    margin-inline: auto;
    font-family: var(--vscode-font-family);
    user-select: none;
    forced-color-adjust: none;
  }
  @media (forced-colors: active) {
    .foot {
      --ink: CanvasText;
      --paper: Canvas;
      --quiet: CanvasText;
      --work: CanvasText;
      --time: CanvasText;
      --good: CanvasText;
      --lost: CanvasText;
      --highlight: color-mix(in srgb, Highlight 30%, Canvas);
    }
  }
`;

export function createFootElement(): FootElement {
  const element = document.createElement('div');
  element.className = 'story-foot';
  element.hidden = true;
  const root = element.attachShadow({ mode: 'open' });
  root.adoptedStyleSheets = [hostStyles.styleSheet!, footStyles.styleSheet!];
  const svg = root.appendChild(document.createElementNS('http://www.w3.org/2000/svg', 'svg'));
  svg.classList.add('foot');
  let shown: { readonly foot: Foot | undefined; readonly last: number } = { foot: undefined, last: -1 };
  return {
    element,
    show(foot, last) {
      if (foot === shown.foot && (foot === undefined || last === shown.last)) return;
      shown = { foot, last };
      element.hidden = foot === undefined;
      svg.setAttribute('width', String(foot?.widthPx ?? 0));
      svg.setAttribute('height', String(foot?.heightPx ?? 0));
      paintSvg(svg, foot?.draw(last) ?? []);
    },
  };
}
