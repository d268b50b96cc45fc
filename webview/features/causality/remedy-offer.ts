/** The one remedy that a lesson's ending offers: as its switch or else as a button, beside *Compare*. */
import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import type { Control } from '../../../src/base/control';
import type { DesignChange } from '../../../src/rpc/why';
import { selectOffer } from './select-offer';
import type { RemedyOffer } from './select-offer';
import type { Run } from '../../store/store';
import type { Transport } from '../../store/host/transport';
import { focusDiagram } from '../../ui/keyboard/focus-diagram';
import type { Why } from './why';

/** Returns a function that finds the offer. It requests the remedies once per run, and then calls `onChange`. */
export function createRemedyFinder(
  why: Why,
  transport: Transport,
  onChange: () => void,
): (run: Run, controls: readonly Control[]) => RemedyOffer | undefined {
  const loaded = new WeakMap<Run, readonly DesignChange[]>();

  return (run, controls) => {
    // The bar of a what-if has its own *Compare*.
    if (run.info.isWhatIf === true) return undefined;
    return selectOffer(remediesOf(run), controls);
  };

  function remediesOf(run: Run): readonly DesignChange[] {
    const event = why.mainViolation;
    if (event === undefined) return why.safeguards.filter(({ isRemedy }) => isRemedy);
    if (!loaded.has(run)) void load(run, event);
    return loaded.get(run) ?? [];
  }

  async function load(run: Run, event: number): Promise<void> {
    loaded.set(run, []);
    // The request fails if the host has replaced the run.
    const response = await transport.request('remedies', { run: run.number, event }).catch(() => undefined);
    loaded.set(run, response?.changes ?? []);
    onChange();
  }
}

export function remedyButtons(why: Why, { remedy: { action, params }, hasSwitch }: RemedyOffer): TemplateResult {
  const apply = (): void => {
    focusDiagram();
    why.apply({ params });
  };
  return html`${hasSwitch ? nothing : html`<button class="link" @click=${apply}>${action}</button>`}
    <button class="link" @click=${() => why.compare({ params })}>Compare side by side</button>`;
}
