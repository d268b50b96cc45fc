/** A failure beside its remedy, each as a whole story. A narrow screen shows one of them, and switches. */
import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import { SIDES } from '../../../src/base/pair';
import type { Pair, SideIndex } from '../../../src/base/pair';
import { HEADS_PX } from '../../../src/formats/svg/lane-headers';
import { fitPair } from '../../../src/player/run/fit-run';
import type { ScaledRun } from '../../../src/player/run/fit-run';
import { pairNamesOf } from '../../../src/player/run/pair-names';
import { causeHighlight } from '../../../src/trace/highlight';
import { drawMainPictures } from './main-picture';
import type { Player } from '../player';
import { drawStep, ringStepOf, sentenceBar, stageElement } from './stage';
import { drawSequencePair } from './sequence-stage';

/** The space that stays in view above and below a ring. */
const RING_MARGIN_PX = 50;

/** The size and the view for which each open pair is drawn, by its first stage. */
const drawnKeys = new WeakMap<Element, string>();
/** The position to which a stage last followed the other stage. */
const followedTops = new WeakMap<Element, number>();

export function pairTemplate(player: Player): TemplateResult {
  const page = player.pairedFailure!;
  const remedy = page.remedy!;
  const [failure, fixed] = player.pair!;
  const { sides } = pairNamesOf(failure.run);
  const shown = player.comparedSide;
  const tab = (side: SideIndex): TemplateResult =>
    html`<button aria-pressed=${String(shown === side)} @click=${() => player.compare(side)}>${sides[side].heading}</button>`;
  const grayKey = html` <small>Gray: the same as in ${sides[0].phrase}</small>`;
  const story = (side: SideIndex, title: string, footer: unknown): TemplateResult =>
    html`<section class="p-diagram ${shown === side ? 'p-shown' : ''}" aria-label=${sides[side].heading}>
      <h2><b class=${sides[side].look}>${sides[side].heading}</b> ${title}${side === 1 ? grayKey : nothing}</h2>
      ${stageElement(`Diagram of ${sides[side].phrase}`)}${footer}
    </section>`;
  const outcome =
    fixed.run.decisive === undefined ? html`<p class="p-sentence outcome">${remedy.outcome}</p>` : sentenceBar(fixed);
  const condition = remedy.condition === undefined ? nothing : html`<p class="p-condition">${remedy.condition}</p>`;
  return html`<main class="p-pair">
    <div class="p-tabs" role="group" aria-label="Run">${tab(0)}${tab(1)}</div>
    ${story(0, page.title, sentenceBar(failure))}
    ${story(1, remedy.title, html`<div class="p-outcome">${outcome}${condition}</div>`)}
  </main>`;
}

/** Both stages have the same size, also while a narrow screen hides one of them. They scroll together. */
export function drawPair(stages: readonly HTMLElement[], player: Player): void {
  const first = stages[0]!;
  const size = { widthPx: first.clientWidth, heightPx: first.clientHeight };
  const key = `${size.widthPx} ${size.heightPx} ${player.screen.scale} ${player.showsMainPicture} ${player.view}`;
  if (drawnKeys.get(first) === key) return;
  drawnKeys.set(first, key);
  const { classList } = first.closest('.p-pair')!;
  if (player.showsMainPicture || player.view === 'sequence') {
    classList.remove('p-has-gray');
    for (const stage of stages) stage.removeEventListener('scroll', scrollOtherStage);
    if (!player.showsMainPicture) return drawSequencePair(stages, player.pair!, size, player.screen);
    return drawMainPictures(stages, player.pair!, size, player.screen.scale);
  }
  const stories = fitPair(player.pair!, size);
  classList.toggle('p-has-gray', stories[1].scene.muting!.events.size > 0);
  for (const side of SIDES) {
    const stage = stages[side]!;
    const {
      scene: { sentence },
      steps,
    } = stories[side];
    const ending = sentence && { step: steps.length - 1, showsResult: true, highlight: causeHighlight(sentence) };
    drawStep(stage, stories[side], Infinity, ending);
    stage.scrollTo({ top: scrollTopOf(stories, size.heightPx), behavior: 'instant' });
    stage.addEventListener('scroll', scrollOtherStage);
  }
}

/** Returns the position that shows both rings, or else the upper one. */
function scrollTopOf(stories: Pair<ScaledRun>, heightPx: number): number {
  const { scale } = stories[0];
  const ys = stories.map((story) => story.steps.at(ringStepOf(story) ?? -1)!.y);
  const showingLower = (HEADS_PX + Math.max(...ys) + RING_MARGIN_PX) * scale - heightPx;
  return Math.min(showingLower, (Math.min(...ys) - RING_MARGIN_PX) * scale);
}

function scrollOtherStage(this: HTMLElement): void {
  // The event of a stage that only followed must not interrupt the smooth scrolling of the other stage.
  if (followedTops.get(this) === this.scrollTop) return;
  followedTops.delete(this);
  const other = [...this.closest('.p-pair')!.querySelectorAll('.p-stage')].find((stage) => stage !== this)!;
  other.scrollTop = this.scrollTop;
  followedTops.set(other, other.scrollTop);
}
