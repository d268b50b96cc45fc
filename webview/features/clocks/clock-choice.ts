/** Selects the clock readings shown next to events, from the menu, a key or a command. */
import { CLOCKS } from '../../../src/rpc/messages';
import type { ClockMode } from '../../../src/trace/clocks/labels';
import type { Store } from '../../store/store';

export const CLOCK_NAMES: { readonly [K in ClockMode]: string } = {
  none: 'None',
  recorded: 'Recorded',
  lamport: 'Lamport',
  vector: 'Vector',
  hybrid: 'Hybrid',
};
export const CLOCK_DESCRIPTIONS: { readonly [K in ClockMode]: string } = {
  none: 'no clock readings',
  recorded: 'the clocks of the nodes, with the true time',
  lamport: 'Lamport clocks',
  vector: 'vector clocks: one number per node, in the order of the lifelines',
  hybrid: 'hybrid logical clocks: the highest known time and a counter',
};

export function nextClocks(store: Store): void {
  store.setView({ clocks: CLOCKS[(CLOCKS.indexOf(store.view.clocks) + 1) % CLOCKS.length]! });
}
