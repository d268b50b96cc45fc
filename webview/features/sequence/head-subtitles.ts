/** Writes the present role, status and clock below the names of a simulation's heads, without running Mermaid again. */
import { headFacts, stepTime } from '../../../src/diagram/content/heads/head-facts';
import type { HeadFacts } from '../../../src/diagram/content/heads/head-facts';
import { headSubtitle, headTooltip } from '../../../src/diagram/content/heads/head-text';
import type { SequenceSigns } from '../../../src/diagram/content/sequence/signs';
import { textWidthPx } from '../../../src/diagram/layout/labels';
import type { Run, Store } from '../../store/store';

/** As in sign-styles.ts. */
const FONT_PX = 11;

export interface Subtitle {
  readonly name: string;
  readonly maxPx: number;
  readonly text: SVGElement;
  readonly tooltip: SVGElement;
}

/** Returns the facts of each lane at the current step. */
export function presentFacts(store: Store, run: Run, heads: SequenceSigns['heads']): HeadFacts[] {
  const { columns } = run;
  const last = Math.min(store.endOf(store.step), run.seenBy?.event ?? Infinity, columns.length - 1);
  const time = stepTime(run, { columns, spacing: 'even', moments: store.visible.moments }, last);
  return heads.map(({ node }) => headFacts(run, node, time));
}

export function writeSubtitles(subtitles: readonly Subtitle[], lanes: readonly HeadFacts[]): void {
  for (const [lane, { name, maxPx, text, tooltip }] of subtitles.entries()) {
    const facts = lanes[lane];
    if (facts === undefined) continue;
    const fits = (each: string): boolean => textWidthPx(each, FONT_PX) <= maxPx;
    // A bar in this view has no text, so the role has priority over its round.
    const hasRound = fits(headSubtitle(facts, name, () => true));
    const subtitle = headSubtitle(hasRound ? facts : { ...facts, round: '' }, name, fits);
    if (text.textContent !== subtitle) text.textContent = subtitle;
    tooltip.textContent = headTooltip(facts, name);
  }
}
