/** Comparison of two runs: the banner with the counts and the first difference, and the current event in each run. */
import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import type { ComparisonInfo, EventComparison } from '../../../src/rpc/messages';
import './compared-event';
import './compared-states';
import { ORIGIN_GLYPHS } from '../../../src/diagram/content/origin-glyphs';
import { truncatedLine } from '../../../src/base/wording/text';
import { grouped } from '../../../src/base/wording/count';
import { stepLabel } from '../../ui/step-label';
import type { Run, Store } from '../../store/store';
import type { Transport } from '../../store/host/transport';
import { icon } from '../../ui/icon';

const MAX_CHARS = 60;
const MAX_EXPLANATION_CHARS = 600;

/** Renders the banner: one line, which expands to explain the first difference. */
export function comparisonBanner(store: Store, transport: Transport): TemplateResult | typeof nothing {
  const info = store.run?.info.comparison;
  if (info === undefined || store.pairedSteps !== undefined) return nothing;
  const { counts, first } = info;
  const [left, right] = [truncatedLine(info.left, MAX_CHARS), truncatedLine(info.right, MAX_CHARS)];
  const moved = counts.later + counts.earlier;
  const expanded = store.view.explained;
  return html`<div class="banner comparison ${expanded ? 'unfolded' : ''}">
    <span class="text">
      ${
        first < 0
          ? html`<span><strong>The same</strong> in <bdi>${left}</bdi> and <bdi>${right}</bdi>, all ${grouped(counts.same)} events.</span>`
          : html`${counts.left === 0 ? nothing : countItem('left', ORIGIN_GLYPHS.left!, html`only in <bdi>${left}</bdi>: ${grouped(counts.left)}`)}
          ${counts.right === 0 ? nothing : countItem('right', ORIGIN_GLYPHS.right!, html`only in <bdi>${right}</bdi>: ${grouped(counts.right)}`)}
          ${counts.changed === 0 ? nothing : countItem('changed', ORIGIN_GLYPHS.changed!, html`different: ${grouped(counts.changed)}`)}
          ${moved === 0 ? nothing : countItem('moved', ORIGIN_GLYPHS.moved!, html`at a different time: ${grouped(moved)}`)}
          <span>the same: ${grouped(counts.same)}</span>`
      }
      ${
        first < 0 || !expanded
          ? nothing
          : html`<span class="explanation" id="first-difference"><strong>First difference.</strong> <bdi>${truncatedLine(info.explanation.join(' '), MAX_EXPLANATION_CHARS)}</bdi></span>`
      }
    </span>
    <span class="buttons">
      ${
        first < 0
          ? nothing
          : html`<vscode-button
              appearance="icon"
              aria-label="The first difference in words"
              title=${expanded ? 'Less' : truncatedLine(`First difference. ${info.explanation.join(' ')}`, MAX_EXPLANATION_CHARS)}
              aria-expanded=${String(expanded)}
              @click=${() => store.setView({ explained: !expanded })}
              >${icon(expanded ? 'chevron-up' : 'chevron-down')}</vscode-button
            ><vscode-button appearance="icon" aria-label="First difference" title=${`First difference, at ${stepLabel(first)}`} @click=${() => store.goTo(first)}>${icon('repo-forked')}</vscode-button
            ><vscode-button appearance="icon" aria-label="Previous difference" title="Previous difference (Shift+D)" @click=${() => store.move('previousDifference')}>${icon('arrow-up')}</vscode-button
            ><vscode-button appearance="icon" aria-label="Next difference" title="Next difference (D)" @click=${() => store.move('nextDifference')}>${icon('arrow-down')}</vscode-button>`
      }<vscode-button
        appearance="icon"
        aria-label="Swap sides"
        title="Swap sides"
        @click=${() => transport.send({ type: 'swapSides' })}
        >${icon('arrow-swap')}</vscode-button
      >
    </span>
  </div>`;
}

function countItem(name: string, marker: string, label: TemplateResult): TemplateResult {
  return html`<span class="of-run ${name}"><span class="sign" aria-hidden="true">${marker}</span>${label}</span>`;
}

/** Requests the comparison of the current event from the host, once per step. */
export function createComparedEvent(
  store: Store,
  transport: Transport,
  onChange: () => void,
): { template(info: ComparisonInfo, run: Run): TemplateResult } {
  let requestKey = '';
  let cached: { readonly key: string; readonly compared: EventComparison } | undefined;
  return {
    template({ left, right }, run) {
      const key = `${run.number} ${store.step}`;
      if (key !== requestKey) request(key, run.number, store.step);
      return html`<fl-compared-event
        .compared=${cached?.key === key ? cached.compared : undefined}
        .left=${left}
        .right=${right}
      ></fl-compared-event>`;
    },
  };

  function request(key: string, run: number, event: number): void {
    requestKey = key;
    transport.request('compared', { run, event }).then(
      (compared) => {
        if (requestKey !== key) return;
        cached = { key, compared };
        onChange();
      },
      () => {
        // The comparison was replaced. The next render sends a new request.
        if (requestKey === key) requestKey = '';
      },
    );
  }
}
