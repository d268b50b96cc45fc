/** The number of items that each list shows, and the button that shows more. */
import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import { grouped } from '../../../src/base/wording/count';

export interface Limits {
  /** Restores the initial limits if the lists now describe another subject. */
  resetFor(subject: string): void;
  of(list: string, initial: number): number;
  raise(list: string, shown: number): void;
  /** Renders the button for the items after the first `shown`, if there are any. */
  moreButton(list: string, shown: number, total: number): TemplateResult | typeof nothing;
}

const STEP = 50;

export function createLimits(onChange: () => void): Limits {
  const limits = new Map<string, number>();
  let current = '';
  const raise = (list: string, shown: number): void => {
    limits.set(list, shown + STEP);
    onChange();
  };
  return {
    resetFor(subject) {
      if (subject !== current) limits.clear();
      current = subject;
    },
    of: (list, initial) => limits.get(list) ?? initial,
    raise,
    moreButton: (list, shown, total) =>
      shown >= total
        ? nothing
        : html`<button class="link more-items" aria-label="${grouped(total - shown)} more ${list}" @click=${() => raise(list, shown)}>${grouped(total - shown)} more</button>`,
  };
}
