/** The sequence diagram of one step, or of a whole run in a pair. */
import { html, render } from 'lit';
import { shownSentence } from '../../../src/diagram/content/result/sentence';
import type { Row } from '../../../src/diagram/content/sequence/rows';
import { interpolate } from '../../../src/diagram/past/instant';
import type { MotionFrame } from '../../../src/diagram/past/instant';
import { sequenceMenuPoints } from '../../../src/diagram/sequence/change-point';
import { drawSequence } from '../../../src/diagram/sequence/draw/picture';
import { FONT_PX, unionOf } from '../../../src/diagram/sequence/layout/metrics';
import type { Box, Fonts } from '../../../src/diagram/sequence/layout/metrics';
import { layOutSequence } from '../../../src/diagram/sequence/layout/plan';
import type { SequenceLayout } from '../../../src/diagram/sequence/layout/plan';
import { motionStateOf } from '../../../src/diagram/sequence/motion';
import { FONT_PX as SPACE_TIME_FONT_PX } from '../../../src/formats/svg/page';
import type { Size } from '../../../src/player/run/fit-run';
import { fitSequence, withSequenceFoot } from '../../../src/player/run/fit-sequence';
import type { FittedSequence } from '../../../src/player/run/fit-sequence';
import type { OpenRun } from '../../../src/player/run/open-run';
import { openSequence } from '../../../src/player/run/open-sequence';
import { causeHighlight } from '../../../src/trace/highlight';
import type { StepHighlight } from '../../../src/trace/highlight';
import { measuredFonts } from '../../ui/sequence/fonts';
import { paintSvg } from '../../ui/sequence/paint';
import { drawnPoints } from './drawn-points';
import { footTemplate } from './foot';
import type { Player } from '../player';
import type { Screen } from '../screen';
import { letterNodes } from '../../../src/formats/svg/letters';

/** The space that stays in view around the subject of a step. */
const MARGIN_PX = 24;

interface StepPicture {
  readonly fitted: FittedSequence;
  /** Identifies the part of the run that `layout` has. */
  readonly key: string;
  readonly layout: SequenceLayout;
  /** The rows and the scroll position of the previous picture, from which a motion starts. */
  readonly before: { readonly rows: readonly Row[] | undefined; readonly top: number; readonly left: number };
}

interface Marks {
  readonly last: number;
  readonly highlight: StepHighlight | undefined;
  readonly isEnding: boolean;
  readonly frame?: MotionFrame | undefined;
}

let fonts: Fonts | undefined;
const fits = new WeakMap<OpenRun, { readonly key: string; readonly fitted: FittedSequence }>();
const pictures = new WeakMap<HTMLElement, StepPicture>();

/** A what-if states its outcome at once, so its picture hides no future. */
export function drawSequenceStep(stage: HTMLElement, player: Player, open: OpenRun, frame?: MotionFrame): void {
  const { controls, isAtEnding, question, screen, step, stop, whatIf } = player;
  const last = question?.lastShown ?? open.steps[step]!.last;
  const isWhole = question === undefined && (isAtEnding || whatIf !== undefined);
  const heightPx = isWhole ? Math.min(screen.storyHeightPx, stage.clientHeight) : screen.storyHeightPx;
  // During a drag, the scale changes only if a run needs more space than the one before.
  const heldScale = controls?.isDragging ? pictures.get(stage)?.fitted.scale : undefined;
  const fitted = fit(open, { widthPx: screen.stagePx, heightPx }, heldScale ?? maxScaleOf(screen), true);
  const { highlight, showsResult } = stop!;
  const picture = pictureOf(stage, fitted, isWhole ? 'whole' : `${last} ${showsResult}`, () =>
    isWhole ? fitted.layout : layOutSequence(openSequence(open).until(last, showsResult), fitted.viewport, fonts),
  );
  paint(stage, open, picture, { last, highlight, isEnding: isAtEnding, frame });
  drawnPoints.set(stage, { ...sequenceMenuPoints(open.scene, picture.layout), lastShown: isWhole ? Infinity : last });
}

/** Draws the diagram of a card of *Test yourself*. It has no sign of the result. */
export function drawSequenceCard(
  stage: HTMLElement,
  open: OpenRun,
  size: Size,
  screen: Screen,
  { last, highlight }: Pick<Marks, 'last' | 'highlight'>,
): void {
  const fitted = fit(open, size, maxScaleOf(screen));
  const picture = pictureOf(stage, fitted, `${last}`, () =>
    layOutSequence(openSequence(open).until(last, false), fitted.viewport, fonts),
  );
  paint(stage, open, picture, { last, highlight, isEnding: false });
}

/** Draws the finished diagrams of a pair at one scale. `size` is that of each stage. */
export function drawSequencePair(
  stages: readonly HTMLElement[],
  pair: readonly OpenRun[],
  size: Size,
  screen: Screen,
): void {
  const scale = Math.min(...pair.map((open) => fit(open, size, maxScaleOf(screen)).scale));
  for (const [side, open] of pair.entries()) {
    const [stage, fitted, sentence] = [stages[side]!, fit(open, size, scale), shownSentence(open.scene)];
    const picture = pictureOf(stage, fitted, 'whole', () => fitted.layout);
    const highlight = sentence && causeHighlight(sentence);
    paint(stage, open, picture, { last: open.steps.at(-1)!.last, highlight, isEnding: true });
  }
}

/** Returns the last event that a motion has reached in the diagram of a stage. */
export function reachedInSequence(stage: HTMLElement, frame: MotionFrame): number {
  const { before, layout } = pictures.get(stage)!;
  return motionStateOf(layout.diagram.rows, { frame, before: before.rows }).last;
}

function maxScaleOf({ scale }: Screen): number {
  return (scale * SPACE_TIME_FONT_PX) / FONT_PX;
}

function fit(open: OpenRun, size: Size, maxScale: number, hasFoot = false): FittedSequence {
  const key = `${size.widthPx} ${size.heightPx} ${maxScale} ${hasFoot}`;
  fonts ??= measuredFonts(getComputedStyle(document.body).fontFamily);
  if (fits.get(open)?.key !== key) {
    const { whole } = openSequence(open);
    const plain = fitSequence(whole, size, maxScale, fonts);
    const foot = hasFoot ? open.layOutFoot(plain.layout.widthPx) : undefined;
    fits.set(open, { key, fitted: withSequenceFoot(whole, plain, foot, fonts) });
  }
  return fits.get(open)!.fitted;
}

function pictureOf(stage: HTMLElement, fitted: FittedSequence, key: string, layOut: () => SequenceLayout): StepPicture {
  const previous = pictures.get(stage);
  if (previous?.fitted === fitted && previous.key === key) return previous;
  const before = { rows: previous?.layout.diagram.rows, top: stage.scrollTop, left: stage.scrollLeft };
  pictures.set(stage, { fitted, key, layout: layOut(), before });
  return pictures.get(stage)!;
}

function paint(stage: HTMLElement, open: OpenRun, picture: StepPicture, marks: Marks): void {
  const { before, fitted, layout } = picture;
  const { diagram, headsPx, widthPx } = layout;
  const { frame, isEnding } = marks;
  const sequence = openSequence(open);
  const highlight = marks.highlight && sequence.highlightIn(diagram, marks.highlight);
  const last = frame ? reachedInSequence(stage, frame) : marks.last;
  const heads = sequence.headsAt(diagram, last);
  const nodes = drawSequence(layout, { highlight, heads, isEnding, motion: frame && { frame, before: before.rows } });
  const [{ scale }, rowsPx] = [fitted, layout.heightPx - headsPx];
  const template = html`<div class="p-heads">
      <svg class="p-picture" width=${widthPx * scale} height=${headsPx * scale} viewBox="0 0 ${widthPx} ${headsPx}"></svg>
    </div>
    <svg class="p-picture p-sequence" role="group" aria-label="Sequence diagram" width=${widthPx * scale}
      height=${rowsPx * scale} viewBox="0 ${headsPx} ${widthPx} ${rowsPx}"></svg>${footTemplate(fitted.foot, last, scale)}`;
  render(template, stage);
  stage.onscroll = null;
  paintSvg(stage.querySelector('.p-heads svg')!, nodes.slice(-1));
  paintSvg(stage.querySelector('.p-sequence')!, [
    ...nodes.slice(0, -1),
    ...letterNodes(sequence.lettersIn(layout, last)),
  ]);
  const subject = [...(highlight?.rows ?? []), ...(isEnding ? (diagram.result?.lines ?? []) : [])];
  const boxes = subject.length > 0 ? subject.map((row) => layout.boxes[row]!) : layout.boxes.slice(-1);
  if (boxes.length > 0) reveal(stage, picture, boxes, frame?.progress ?? 1);
}

/** Scrolls to some rows, and to as much as possible of what precedes them. The last one has priority. */
function reveal(
  stage: HTMLElement,
  { before, fitted, layout }: StepPicture,
  boxes: readonly Box[],
  progress: number,
): void {
  const [{ scale }, main] = [fitted, boxes.at(-1)!];
  const showingAll = (unionOf(boxes).bottom + MARGIN_PX) * scale - stage.clientHeight;
  const top = Math.max(0, Math.min(showingAll, (main.top - layout.headsPx) * scale));
  const left = Math.max(0, ((main.left + main.right) * scale - stage.clientWidth) / 2);
  stage.scrollTo({ top: interpolate(before.top, top, progress), left: interpolate(before.left, left, progress) });
}
