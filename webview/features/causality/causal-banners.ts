/** Banners and the toolbar button for a node's perspective and for the causal cones. */
import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import { truncatedLine } from '../../../src/base/wording/text';
import { grouped } from '../../../src/base/wording/count';
import { isFutureHidden } from '../../../src/diagram/scene/viewpoint';
import { stepLabel } from '../../ui/step-label';
import type { Causal } from '../../store/causality/causal';
import type { Run, Store } from '../../store/store';
import { comparisonSideOf } from '../../store/run/one-run';
import { icon } from '../../ui/icon';

export function perspectiveBanner(store: Store, causal: Causal): TemplateResult | typeof nothing {
  const { run, view } = store;
  const { knowledge } = causal;
  if (run?.seenBy === undefined || knowledge === undefined) return nothing;
  // A first visit has its own button that reveals the hidden events.
  if (isFutureHidden(run.seenBy)) return nothing;
  const name = truncatedLine(view.seeAs, 60);
  return html`<div class="banner seen-as">
    ${icon('eye')}
    <span class="text"
      ><strong>Seen as <bdi>${name}</bdi>.</strong> ${
        knowledge.event < 0
          ? 'Nothing has happened to it yet.'
          : html`Showing only what it could know at ${stepLabel(knowledge.event)}. A question mark means that it can’t know whether the message arrived.`
      } ${comparedRunLabel(run, store.step)}</span
    >
    <vscode-button appearance="secondary" title="See the whole run again (S or Escape)" @click=${() => store.setView({ seeAs: '' })}>Show the Whole Run</vscode-button>
  </div>`;
}

export function conesBanner(store: Store, causal: Causal): TemplateResult | typeof nothing {
  const { cones } = causal;
  if (!store.view.cones || store.run === undefined || store.view.tab === 'sequence') return nothing;
  if (cones === undefined)
    return html`<div class="banner cones"><span class="text">Computing the causal past and future…</span>${closeButton()}</div>`;
  const { past, future } = cones;
  return html`<div class="banner cones">
    <span class="text">
      <span class="which">At ${stepLabel(cones.event)}</span>
      <span class="key"><span class="swatch before" aria-hidden="true"></span>causal past: ${grouped(past.events)}</span>
      <span class="key"><span class="swatch after" aria-hidden="true"></span>causal future: ${grouped(future.events)}</span>
      <span class="key"><span class="swatch neither" aria-hidden="true"></span>concurrent, dimmed: ${grouped(cones.concurrent)}</span>
      ${comparedRunLabel(store.run, cones.event)}
    </span>
    ${closeButton()}
  </div>`;

  function closeButton(): TemplateResult {
    return html`<vscode-button appearance="icon" aria-label="Stop dimming" title="Stop dimming (X)" @click=${() => store.setView({ cones: false })}>${icon('close')}</vscode-button>`;
  }
}

/** In a comparison, names the run whose causality is shown. */
function comparedRunLabel(run: Run, event: number): TemplateResult | typeof nothing {
  const side = comparisonSideOf(run, event);
  const { comparison } = run.info;
  return side === undefined || comparison === undefined
    ? nothing
    : html`<span>as it was in <bdi>${truncatedLine(comparison[side], 60)}</bdi></span>`;
}
