/** The main picture of a scenario, which replaces its diagram. */
import { html, render } from 'lit';
import { unsafeSVG } from 'lit/directives/unsafe-svg.js';
import type { Pair } from '../../../src/base/pair';
import { letterOf } from '../../../src/diagram/panels/panel';
import type { Now, Panel } from '../../../src/diagram/panels/panel';
import { fitPanels, latestPanel } from '../../../src/diagram/panels/panels';
import type { ScaledPanels } from '../../../src/diagram/panels/panels';
import { stillStop } from '../../../src/diagram/panels/signs';
import type { PanelStop } from '../../../src/diagram/panels/signs';
import { FIGURE_RULER } from '../../../src/formats/svg/figures';
import { drawPanels } from '../../../src/formats/svg/panels';
import type { Run } from '../../../src/player/deck';
import type { Size } from '../../../src/player/run/fit-run';
import type { OpenRun } from '../../../src/player/run/open-run';
import type { Player } from '../player';
import type { Screen } from '../screen';

/** As in player.css. */
const MARGIN_PX = 8;
/** The height for the sentence, in the units of a picture. It is reserved, so that the scale is the same at every step. */
const SENTENCE_PX = 40;
/** A single picture scrolls before its text becomes smaller than a label in VS Code. */
const MIN_SCALE = 1;

const layouts = new WeakMap<Run, { readonly screen: Screen; readonly layout: ScaledPanels }>();

export function drawMainPicture(stage: HTMLElement, player: Player, open: OpenRun): void {
  const layout = layoutOf(stage, player.screen, open);
  const now = nowOf(player, open);
  drawLayout(stage, open, layout, { ...player.stop!, now });
  const current = now && (namedPanel(layout, player, open) ?? latestPanel(layout, now));
  scrollToPanel(stage, layout, current);
}

/** Draws the finished pictures of a pair at one scale. `room` is the size of each stage. */
export function drawMainPictures(
  stages: readonly HTMLElement[],
  pair: Pair<OpenRun>,
  room: Size,
  maxScale: number,
): void {
  const size = { widthPx: room.widthPx - 2 * MARGIN_PX, heightPx: room.heightPx - 2 * MARGIN_PX };
  const fit = ({ scene, run }: OpenRun, scale: number): ScaledPanels =>
    fitPanels({ scene, ruler: FIGURE_RULER }, run.panels!, size, scale);
  const sharedScale = Math.min(...pair.map((open) => fit(open, maxScale).scale));
  for (const [side, open] of pair.entries()) {
    const layout = fit(open, sharedScale);
    drawLayout(stages[side]!, open, layout, stillStop(open.scene));
    scrollToPanel(stages[side]!, layout);
  }
}

function drawLayout(stage: HTMLElement, open: OpenRun, layout: ScaledPanels, stop: PanelStop): void {
  const { now } = stop;
  const { panels, widthPx, heightPx, scale } = layout;
  const descriptions = panels.flatMap((panel) => (now === undefined ? panel : panel.until?.(now))?.description ?? []);
  const picture = html`<svg class="p-picture p-main" role="img" aria-label=${descriptions.join(' ')} width=${widthPx * scale}
    height=${heightPx * scale} viewBox="0 0 ${widthPx} ${heightPx}">
    <g class="page-figure" aria-hidden="true">${unsafeSVG(drawPanels(open.scene, layout, stop))}</g>
  </svg>`;
  render(picture, stage);
  stage.onscroll = null;
}

/** A low stage shows the panel without its margins, starting at its top. */
function scrollToPanel(stage: HTMLElement, { panels, scale }: ScaledPanels, panel: Panel = panels.at(-1)!): void {
  const topPx = MARGIN_PX + panel.y * scale;
  const bottomPx = topPx + panel.height * scale;
  stage.scrollTo({ top: Math.min(topPx, bottomPx + MARGIN_PX - stage.clientHeight) });
}

/** All runs change at every step, so the latest text that names one, as in “run (c)”, selects the panel. */
function namedPanel({ panels }: ScaledPanels, player: Player, open: OpenRun): Panel | undefined {
  if (open.run.panels?.is !== 'runs') return undefined;
  const texts = [
    ...open.run.notes.map((note) => ({ at: player.stepOfNote(note), text: note.html })),
    ...open.run.questions.map((question) => ({ at: open.stepOfQuestion(question), text: question.setup ?? '' })),
  ];
  return texts
    .filter(({ at }) => at <= player.step)
    .sort((a, b) => a.at - b.at)
    .flatMap(({ text }) => panels.find((_, k) => text.toLowerCase().includes(`run ${letterOf(k)}`)) ?? [])
    .at(-1);
}

function layoutOf(stage: HTMLElement, screen: Screen, { run, scene }: OpenRun): ScaledPanels {
  const known = layouts.get(run);
  if (known?.screen === screen) return known.layout;
  const size = {
    widthPx: screen.stagePx - 2 * MARGIN_PX,
    heightPx: stage.closest('main')!.clientHeight - SENTENCE_PX * screen.scale - 2 * MARGIN_PX,
  };
  const layout = fitPanels({ scene, ruler: FIGURE_RULER }, run.panels!, size, screen.scale, MIN_SCALE);
  layouts.set(run, { screen, layout });
  return layout;
}

/** Returns undefined if the picture is finished. */
function nowOf({ step, question, isAtEnding }: Player, { steps, trace }: OpenRun): Now | undefined {
  if (question !== undefined) return { last: question.lastShown, us: trace.t[question.lastShown]! };
  if (isAtEnding) return undefined;
  const { last, events } = steps[step]!;
  return { last, us: trace.t[events.at(-1)!]! };
}
