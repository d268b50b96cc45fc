/**
 * The legend: the signs that the diagram has drawn and the main keys, with the others folded. It is a native modal
 * dialog, so the browser traps the focus, closes it on Escape and restores the focus.
 */
import { html, nothing, render, svg } from 'lit';
import type { TemplateResult } from 'lit';
import { SIGNS, signsIn } from '../../../src/diagram/legend-glyphs';
import type { LegendSign } from '../../../src/diagram/legend-glyphs';
import { isFutureHidden } from '../../../src/diagram/scene/viewpoint';
import { LEGEND_VIEWS } from '../../diagram/overlays/legend-views';
import type { LegendView } from '../../diagram/overlays/legend-views';
import type { Store } from '../../store/store';
import { icon } from '../../ui/icon';
import { shortcutKey } from '../../ui/keyboard/shortcut-key';
import { LEGEND_KEYS, MAIN_KEYS } from './legend-keys';
import type { LegendKeys } from './legend-keys';

export interface Legend {
  readonly element: HTMLElement;
  toggle(): void;
}

export function createLegend(store: Store): Legend {
  const element = document.createElement('dialog');
  element.className = 'legend';
  element.setAttribute('aria-labelledby', 'legend-title');
  element.addEventListener('click', (event) => {
    // A click on the backdrop targets the dialog element itself.
    if (event.target === element) element.close();
  });
  element.addEventListener('keydown', (event) => {
    if (shortcutKey(event) !== '?') return;
    event.preventDefault();
    element.close();
  });
  return {
    element,
    toggle() {
      if (element.open) return element.close();
      render(template(), element);
      element.showModal();
      // Focus the heading, so that reading starts at the top.
      element.querySelector<HTMLElement>('h2')?.focus();
    },
  };

  function template(): TemplateResult {
    const drawn = drawnClasses();
    // While the future is hidden, a sign that is not drawn yet would reveal a later step.
    const isRevealed = ({ shapes }: LegendView): boolean =>
      !isFutureHidden(store.run?.seenBy) || drawn.includes(shapes.at(-1)?.className ?? '');
    const views = LEGEND_VIEWS.filter((view) => view.isInUse(store) && isRevealed(view));
    return html`<div class="sheet">
      <header>
        <h2 id="legend-title" tabindex="-1">Legend</h2>
        <vscode-button appearance="icon" aria-label="Close the legend" title="Close (Escape)" @click=${() => element.close()}>${icon('close')}</vscode-button>
      </header>
      <div class="content" tabindex="0" role="region" aria-labelledby="legend-title">
        <ul class="picture">${signsIn(drawn).map(signItem)}${views.map((view) => item(view, view.description))}</ul>
        <h3>Keys</h3>
        ${keyList(MAIN_KEYS, store)}
        <details>
          <summary>All symbols and keys</summary>
          <ul class="picture">${SIGNS.map(signItem)}</ul>
          <h3>All keys</h3>
          ${keyList(LEGEND_KEYS, store)}
        </details>
      </div>
    </div>`;
  }
}

/** Returns the class attributes of the shapes in the visible diagrams. */
function drawnClasses(): string[] {
  return [...document.querySelectorAll('.diagram')]
    .filter((diagram) => diagram.clientWidth > 0 && getComputedStyle(diagram).visibility === 'visible')
    .flatMap((diagram) => [...diagram.querySelectorAll('.picture path')])
    .map(({ classList }) => classList.value);
}

function keyList(list: LegendKeys, store: Store): TemplateResult {
  const offered = list.filter(([, , isOffered]) => isOffered?.(store) ?? true);
  return html`<dl>
    ${offered.map(([keys, words]) => html`<div><dt>${keys.split('  ').map((key) => html`<kbd>${key}</kbd> `)}</dt><dd>${words}</dd></div>`)}
  </dl>`;
}

function signItem(sign: LegendSign): TemplateResult {
  return item(sign, html`<b>${sign.name}</b> ${sign.description}`);
}

function item({ name, shapes, letter }: Omit<LegendView, 'isInUse'>, text: TemplateResult | string): TemplateResult {
  return html`<li data-sign=${name}><svg viewBox="-30 -12 60 24" width="60" height="24" aria-hidden="true">
      ${shapes.map(({ className, d, x, y }) => svg`<path class=${className} d=${d} transform=${`translate(${x} ${y})`}/>`)}${
        letter === undefined
          ? nothing
          : svg`<text class=${letter.className} y="3.5" text-anchor="middle">${letter.text}</text>`
      }
    </svg><span>${text}</span></li>`;
}
