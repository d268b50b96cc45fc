/** A failure beside its remedy, each as a whole story. A narrow screen shows one of them, and switches. */
import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import { SIDES, mapPair } from '../../src/base/pair';
import type { Pair, SideIndex } from '../../src/base/pair';
import type { FirstDifference } from '../../src/diagram/scene/scene';
import type { Page, Remedy } from '../../src/player/deck';
import type { OpenRun } from '../../src/player/open-run';
import { captionSourceOf, stepCaption } from '../../src/trace/labels/caption';
import type { Player } from './player';
import { drawWhole, sentenceBar, stageElement } from './stage';

const SIDE_NAMES = ['Failure', 'Remedy'] as const;

export function pairTemplate(player: Player, page: Page, remedy: Remedy): TemplateResult {
  const [failure, fixed] = player.pair!;
  const shown = player.comparedSide;
  const tab = (side: SideIndex): TemplateResult =>
    html`<button aria-pressed=${String(shown === side)} @click=${() => player.compare(side)}>${SIDE_NAMES[side]}</button>`;
  const story = (side: SideIndex, title: string, footer: unknown): TemplateResult =>
    html`<section class="p-diagram ${shown === side ? 'p-shown' : ''}" aria-label=${SIDE_NAMES[side]}>
      <h2><b class=${side === 0 ? 'failure' : 'remedy'}>${SIDE_NAMES[side]}</b> ${title}</h2>
      ${stageElement(`Diagram of the ${SIDE_NAMES[side].toLowerCase()}`)}${footer}
    </section>`;
  const outcome =
    fixed.run.decisive?.isFailure !== false
      ? html`<p class="p-sentence outcome">${remedy.outcome}</p>`
      : sentenceBar(fixed, Infinity);
  const condition = remedy.condition === undefined ? nothing : html`<p class="p-condition">${remedy.condition}</p>`;
  return html`<main class="p-pair">
    <div class="p-tabs" role="group" aria-label="Story">${tab(0)}${tab(1)}</div>
    ${story(0, page.title, sentenceBar(failure, Infinity))}
    ${story(1, remedy.title, html`<div>${outcome}${condition}</div>`)}
  </main>`;
}

/** Both stories get the smaller of their scales. */
export function drawPair(stages: readonly HTMLElement[], player: Player): void {
  const stories = player.pair!;
  const differences = firstDifferences(stories);
  const visible = SIDES.filter((side) => stages[side]!.clientWidth > 0);
  const draw = (side: SideIndex, maxScale: number): number =>
    drawWhole(stages[side]!, { ...stories[side], scale: maxScale }, undefined, {
      isPaired: true,
      firstDifference: differences?.[side],
    });
  const scales = visible.map((side) => draw(side, player.screen.scale));
  for (const [k, side] of visible.entries()) if (scales[k]! > Math.min(...scales)) draw(side, Math.min(...scales));
}

/** Returns undefined if the stories have different protocols, or equal steps. */
export function firstDifferences(stories: Pair<OpenRun>): Pair<FirstDifference> | undefined {
  if (stories[0].trace.header.model !== stories[1].trace.header.model) return undefined;
  const [left, right] = mapPair(stories, ({ trace, steps }) => {
    // The sentence of a run can change a caption, but it is no part of the run.
    const source = { ...captionSourceOf(trace), sentence: () => undefined };
    return steps.map(({ events }) =>
      events
        .map((event) => stepCaption(source, [event]))
        .sort()
        .join(),
    );
  });
  const first = (left.length > right.length ? left : right).findIndex((_, step) => left[step] !== right[step]);
  if (first < 0) return undefined;
  return mapPair(stories, ({ steps }) => ({
    event: (steps[first] ?? steps.at(-1)!).events[0]!,
    isAfter: first >= steps.length,
  }));
}
