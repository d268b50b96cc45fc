/**
 * The variants of a scenario, in its *Notes* tab. The host must run a variant to get its outcome, so only the outcomes
 * of rendered rows are requested, one at a time.
 */
import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import { truncatedLine } from '../../../src/base/wording/text';
import type { VariantOutcome, VariantRow } from '../../../src/rpc/variants';
import type { Run } from '../../store/store';
import type { Transport } from '../../store/host/transport';

const PAGE_SIZE = 20;
const MAX_TEXT_CHARS = 300;

export function createVariantList(
  transport: Transport,
  onChange: () => void,
): (run: Run) => TemplateResult | typeof nothing {
  /** The outcomes by address. A stale one stays visible until its replacement arrives. */
  const outcomes = new Map<string, { readonly key: string; readonly outcome: VariantOutcome | undefined }>();
  let isRequesting = false;
  let limit = PAGE_SIZE;

  return (run) => {
    if (run.variants === undefined) return nothing;
    const { rows, version, problem } = run.variants;
    const shown = rows.slice(0, limit);
    const key = `${run.number} ${version}`;
    const stale = shown.find(({ address }) => outcomes.get(address)?.key !== key);
    if (stale !== undefined && !isRequesting) void loadOutcome(run, stale.address, key);
    return html`<section class="variants" aria-label="Variants">
      ${problem === undefined ? nothing : html`<p class="quiet">This scenario is a variant, but ${problem}.</p>`}
      ${rows.length === 0 ? nothing : html`<h2>${run.info.isWhatIf ? 'Already kept as' : 'Variants'}</h2><ul role="list">${shown.map(item)}</ul>`}
      ${shown.length === rows.length ? nothing : html`<button class="link" @click=${showMore}>${rows.length - shown.length} more</button>`}
    </section>`;
  };

  function item({ address, title, notes }: VariantRow): TemplateResult {
    const outcome = outcomes.get(address)?.outcome;
    const text = outcome?.kind === 'problem' ? `No outcome, because ${outcome.text}` : (outcome?.text ?? '');
    return html`<li class=${outcome?.kind ?? ''}>
      <button class="link" dir="auto" @click=${() => transport.send({ type: 'openVariant', address })}>${truncatedLine(title, MAX_TEXT_CHARS)}</button>
      ${notes === '' ? nothing : html`<p>${truncatedLine(notes, MAX_TEXT_CHARS)}</p>`}
      <p class="quiet" dir="auto">${truncatedLine(text, MAX_TEXT_CHARS)}</p>
    </li>`;
  }

  function showMore(): void {
    limit += PAGE_SIZE;
    onChange();
  }

  async function loadOutcome(run: Run, address: string, key: string): Promise<void> {
    isRequesting = true;
    // The request fails if the host has replaced the run. The new run has another key.
    const outcome = await transport.request('variantOutcome', { run: run.number, address }).catch(() => undefined);
    outcomes.set(address, { key, outcome });
    isRequesting = false;
    onChange();
  }
}
