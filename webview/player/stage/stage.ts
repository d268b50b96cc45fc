/** The diagram of one step. The picture is laid out for the screen, and scaled to a legible size. */
import { html, nothing, render } from 'lit';
import type { TemplateResult } from 'lit';
import { guard } from 'lit/directives/guard.js';
import { unsafeSVG } from 'lit/directives/unsafe-svg.js';
import { lookOfSentence, shownSentence } from '../../../src/diagram/content/result/sentence';
import { interpolate } from '../../../src/diagram/past/instant';
import { MAX_ROWS } from '../../../src/diagram/placement/short-story';
import { FONT_PX as TIMELINE_FONT_PX } from '../../../src/diagram/timeline/frame';
import { FONT_PX } from '../../../src/formats/svg/page';
import { HEADS_PX } from '../../../src/formats/svg/lane-headers';
import type { TimelineSteps } from '../../../src/player/deck';
import { fitAtScale, fitEndingWithFoot, withFoot, zoomedToFit } from '../../../src/player/run/fit-run';
import type { ScaledRun, Size } from '../../../src/player/run/fit-run';
import type { OpenRun } from '../../../src/player/run/open-run';
import type { StopDescription } from '../../../src/trace/stops';
import { createMotion, prefersReducedMotion } from '../../ui/motion';
import type { Motion } from '../../ui/motion';
import { drawnPoints } from './drawn-points';
import { footTemplate } from './foot';
import type { Player } from '../player';
import { storySizeOf } from '../screen';
import type { Screen } from '../screen';
import { MAX_FIXED_LANES } from '../../../src/base/control';
import { withMarkedPhrase } from '../../ui/text/marked-phrase';
import { MIN_SCALE } from '../../../src/diagram/sequence/layout/plan';
import { drawSequenceStep, reachedInSequence } from './sequence-stage';

const MARKER_PX = 30;
/** The part of the future that stays in view. */
const AHEAD_PX = 60;
const RESULT_MARGIN_PX = 4;

/** The latest whole story of each stage. */
const wholeStories = new WeakMap<HTMLElement, ScaledRun>();

/** The ending of each run, for the latest size of its stage. */
const endings = new WeakMap<ScaledRun, Size & { readonly whole: ScaledRun }>();

interface StageMotion {
  readonly motion: Motion;
  /** The scroll position at which the motion began. */
  origin: ScrollPosition;
}

interface MarkedStep extends Pick<StopDescription<never, never>, 'highlight' | 'showsResult'> {
  readonly step: number;
}

interface ScrollPosition {
  readonly top: number;
  readonly left: number;
}

const motions = new WeakMap<HTMLElement, StageMotion>();

/** A whole story is zoomed to the size of its stage, so a stage is drawn after the rest of the page. */
export function stageElement(label: string): TemplateResult {
  return html`<div class="p-stage" tabindex="0" role="region" aria-label=${label}></div>`;
}

/** Draws the current step, or starts the motion to it. A what-if and a recording have no motion. */
export function drawRun(stage: HTMLElement, player: Player, open: ScaledRun): void {
  const { question, whatIf, step } = player;
  const position = { run: open.run, row: step, last: question?.lastShown ?? open.steps[step]!.last };
  const canMove = whatIf === undefined && open.hasMotion;
  const origin = { top: stage.scrollTop, left: stage.scrollLeft };
  const moving = motions.get(stage) ?? { motion: createMotion(stage, () => drawMotionFrame(stage, player)), origin };
  motions.set(stage, moving);
  if (moving.motion.moveTo(canMove ? position : undefined)) moving.origin = origin;
  drawPosition(stage, player, open);
  reportProgress(stage, player);
}

function drawMotionFrame(stage: HTMLElement, player: Player): void {
  const { open, comparedSide, showsMainPicture } = player;
  const showsRun = stage.isConnected && open !== undefined && comparedSide === undefined && !showsMainPicture;
  if (showsRun) drawPosition(stage, player, open);
  else motions.get(stage)!.motion.moveTo(undefined);
  reportProgress(stage, player);
}

function reportProgress(stage: HTMLElement, player: Player): void {
  const { frame } = motions.get(stage)!.motion;
  const { open } = player;
  player.setReachedStep(
    frame && open?.stepOf(player.view === 'sequence' ? reachedInSequence(stage, frame) : open.reachedEvent(frame)),
  );
}

function drawPosition(stage: HTMLElement, player: Player, open: ScaledRun): void {
  if (player.view === 'sequence') drawSequenceStep(stage, player, open, motions.get(stage)!.motion.frame);
  else drawSpaceTime(stage, player, open);
}

/** A what-if states its outcome at once, so its picture hides no future. The last stop shows the whole story. */
function drawSpaceTime(
  stage: HTMLElement,
  { step, isAtEnding, whatIf, question, controls, stop, screen }: Player,
  open: ScaledRun,
): void {
  const marked = { ...stop!, step };
  if (question !== undefined) {
    const asked = open.stepOf(question.lastShown);
    drawStep(stage, open, asked, { ...marked, step: asked }, question.lastShown);
  } else if (controls?.isDragging && open.steps.length <= MAX_ROWS) drawDragged(stage, open, screen);
  else if (isAtEnding && open.steps.length <= MAX_ROWS) drawWhole(stage, endingOf(open, sizeOf(stage)), marked);
  else if (isAtEnding || whatIf !== undefined) drawStep(stage, open, Infinity, marked);
  else drawStep(stage, open, step, marked, open.steps[step]!.last);
}

/** During a drag, the scale and the lanes change only if a run needs more space than the one before. */
function drawDragged(stage: HTMLElement, open: ScaledRun, screen: Screen): void {
  const before = wholeStories.get(stage) ?? open;
  if (before.run === open.run) return drawWhole(stage, before);
  const dragged = fitAtScale(open.run, storySizeOf(screen), before.layoutScale, {
    minGutterPx: before.laneXs[0]! - before.lanePx / 2,
    ...(open.trace.header.nodes.length <= MAX_FIXED_LANES && { laneOwners: [] }),
  });
  const size = sizeOf(stage);
  drawWhole(stage, withFoot(zoomedToFit({ ...dragged, scale: before.scale }, size), size));
}

function endingOf(open: ScaledRun, size: Size): ScaledRun {
  const cached = endings.get(open);
  if (cached?.widthPx === size.widthPx && cached.heightPx === size.heightPx) return cached.whole;
  const whole = fitEndingWithFoot(open, size);
  endings.set(open, { ...size, whole });
  return whole;
}

function sizeOf(stage: HTMLElement): Size {
  return { widthPx: stage.clientWidth, heightPx: stage.clientHeight };
}

function drawWhole(stage: HTMLElement, whole: ScaledRun, marked?: MarkedStep): void {
  wholeStories.set(stage, whole);
  drawStep(stage, whole, Infinity, marked);
}

/** Some browsers expose the text inside an image, so the picture's content is hidden from screen readers. */
export function drawStep(
  stage: HTMLElement,
  open: ScaledRun,
  step: number,
  marked: MarkedStep | undefined,
  lastEvent?: number,
): void {
  const { widthPx, heightPx, steps, scale } = open;
  const drawn = Math.min(step, steps.length - 1);
  const highlighted = marked?.highlight;
  const showsResult = marked?.showsResult === true;
  const { futureY } = steps[drawn]!;
  const frame = motions.get(stage)?.motion.frame;
  const moving = frame && open.drawMotion(frame, showsResult, highlighted);
  // A layer that equals that of the previous frame is not parsed again.
  const layers = moving ?? [
    lastEvent === undefined
      ? open.draw(drawn, highlighted, showsResult)
      : open.drawUntil(lastEvent, highlighted, showsResult),
  ];
  const last = frame === undefined ? (lastEvent ?? steps[drawn]!.last) : open.reachedEvent(frame);
  const picture = html`<div class="p-heads">
      <svg class="p-picture" width=${widthPx * scale} height=${HEADS_PX * scale}
        viewBox="0 0 ${widthPx} ${HEADS_PX}">${unsafeSVG(open.heads(last))}</svg>
      <svg class="p-picture p-held" aria-hidden="true" width=${widthPx * scale} height=${scale} viewBox="0 0 ${widthPx} 1"></svg>
    </div>
    <svg class="p-picture" role="img" aria-label="Space-time diagram" width=${widthPx * scale}
      height=${heightPx * scale} viewBox="0 0 ${widthPx} ${heightPx}">
      <g aria-hidden="true" pointer-events=${moving ? 'none' : nothing}>${layers.map((layer) => unsafeSVG(layer))}</g>
    </svg>${footTemplate(open.foot, last, scale)}`;
  render(picture, stage);
  drawnPoints.set(stage, { ...open.menuPoints, lastShown: lastEvent === undefined ? Infinity : last });
  const held = stage.querySelector<SVGElement>('.p-held')!;
  const holdTexts = (): void => {
    held.innerHTML = stage.scrollTop > 0 ? open.heldTexts(stage.scrollTop / scale, futureY) : '';
  };
  stage.onscroll = holdTexts;
  // The result of an ending can be far above its last step.
  const isWhole = marked === undefined || (highlighted?.isCause === true && marked.step === steps.length - 1);
  reveal(stage, open, isWhole ? (ringStepOf(open) ?? drawn) : marked.step);
  holdTexts();
}

export function ringStepOf({ point, scene, stepOfRing }: OpenRun): number | undefined {
  return point === undefined ? undefined : stepOfRing(shownSentence(scene)!.event);
}

/** If the column has the verdict, the bar only keeps its space. */
export function sentenceBar(open: OpenRun, phrase?: string, isInColumn = false): TemplateResult | typeof nothing {
  const sentence = shownSentence(open.scene);
  if (sentence === undefined || open.point === undefined) return nothing;
  return html`<p class="p-sentence ${lookOfSentence(sentence)}" role="status" ?data-is-in-column=${isInColumn}>${guard([sentence.text, phrase], () => withMarkedPhrase(sentence.text, phrase))}</p>`;
}

/** Scrolls to a step. If its lanes do not fit together, the first of them is shown. */
function reveal(stage: HTMLElement, open: ScaledRun, step: number): void {
  const { scale } = open;
  const { y, futureY, xs } = open.steps[step]!;
  const footPx = (open.foot?.heightPx ?? 0) * scale;
  const roomPx = stage.clientHeight - HEADS_PX * scale - footPx;
  const [from, to] = [Math.min(...xs), Math.max(...xs)];
  const centre = (to - from + open.lanePx) * scale <= stage.clientWidth ? (from + to) / 2 : xs[0]!;
  const [markerTop, markerBottom] = [(y - MARKER_PX / 2) * scale, (y + MARKER_PX / 2) * scale];
  const isInView = markerTop >= stage.scrollTop && markerBottom <= stage.scrollTop + roomPx;
  const aheadY = Math.max(futureY, y + MARKER_PX) + AHEAD_PX;
  // A changed run is drawn whole, and the label of a lasting fault can be at its bottom.
  const showsBottom = open.run.whatIf?.verdict !== undefined && (open.heightPx - y) * scale < roomPx / 2;
  const showingAhead = (showsBottom ? open.heightPx : aheadY) * scale - roomPx;
  const showingResult = step === ringStepOf(open) ? topShowingResult(stage) + footPx : -Infinity;
  const target = {
    top: Math.min(markerTop, Math.max(showingAhead, showingResult)),
    left: centre * scale - stage.clientWidth / 2,
  };
  const moving = motions.get(stage);
  if (moving?.motion.frame !== undefined) scrollBetween(stage, moving.origin, target, moving.motion.frame.progress);
  else stage.scrollTo({ ...target, behavior: isInView && !prefersReducedMotion() ? 'smooth' : 'instant' });
}

/** Returns the least scroll position that shows the label of the result, which can be far below its ring. */
function topShowingResult(stage: HTMLElement): number {
  const plate = stage.querySelector('.ring-plate');
  if (plate === null) return -Infinity;
  const bottomPx = plate.getBoundingClientRect().bottom - stage.getBoundingClientRect().top + stage.scrollTop;
  return bottomPx + RESULT_MARGIN_PX - stage.clientHeight;
}

function scrollBetween(stage: Element, from: ScrollPosition, to: ScrollPosition, progress: number): void {
  stage.scrollTo({ top: interpolate(from.top, to.top, progress), left: interpolate(from.left, to.left, progress) });
}

export function timelineStage(timeline: TimelineSteps, step: number, screen: Screen): TemplateResult {
  const { widthPx, heightPx, steps, sequence } = timeline;
  const { svg } = steps[step]!;
  const scale = timelineScale(timeline, screen);
  if (sequence !== undefined) {
    const { headsPx, heads, rows } = sequence;
    return html`<div class="p-stage" tabindex="0" role="region" aria-label="Diagram"><div class="p-heads">
      <svg class="p-picture" width=${widthPx * scale} height=${headsPx * scale} viewBox="0 0 ${widthPx} ${headsPx}">${unsafeSVG(heads)}</svg>
    </div><svg class="p-picture p-sequence" role="group" aria-label="Sequence diagram" width=${widthPx * scale}
      height=${(heightPx - headsPx) * scale} viewBox="0 ${headsPx} ${widthPx} ${heightPx - headsPx}">
      <g>${unsafeSVG(svg)}</g><g>${unsafeSVG(rows)}</g>
    </svg></div>`;
  }
  return html`<div class="p-stage p-timeline" tabindex="0" role="region" aria-label="Diagram"><div>
    <svg class="p-picture timeline" role="img" aria-label=${timeline.isTree ? 'Span tree' : 'Timeline'} width=${widthPx * scale}
      height=${heightPx * scale} viewBox="0 0 ${widthPx} ${heightPx}">
      <g>${unsafeSVG(svg)}</g>
    </svg>
  </div></div>`;
}

export function revealTimeline(stage: Element, timeline: TimelineSteps, step: number, screen: Screen): void {
  const { y, height } = timeline.steps[step]!.focus;
  const scale = timelineScale(timeline, screen);
  // The axis and the callers stay in view if the row fits below them.
  const fitsFirstScreen = (y + height) * scale <= stage.clientHeight;
  stage.scrollTo({ top: fitsFirstScreen ? 0 : (y + height / 2) * scale - stage.clientHeight / 2 });
  if (timeline.sequence !== undefined) centreOnSubject(stage);
}

/** A phone shows only some lanes of a sequence diagram. They are those of the step, or else those of the result. */
function centreOnSubject(stage: Element): void {
  const subject = stage.querySelector('[aria-current=step]') ?? stage.querySelector('rect.seq-result');
  if (subject === null) return stage.scrollTo({ left: 0 });
  const [box, view] = [subject.getBoundingClientRect(), stage.getBoundingClientRect()];
  stage.scrollBy({ left: (box.left + box.right - view.left - view.right) / 2 });
}

/** A sequence diagram shrinks to the width of the page, as far as it does in the editor. */
function timelineScale({ sequence, widthPx }: TimelineSteps, { scale }: Screen): number {
  const full = (scale * FONT_PX) / TIMELINE_FONT_PX;
  return sequence === undefined
    ? full
    : Math.min(full, Math.max(MIN_SCALE, document.documentElement.clientWidth / widthPx));
}
