/**
 * The text of the current step: its author's notes, or else its caption. Its box is as high as the longest text of the
 * run needs, so that nothing below it moves at a step.
 */
import { html, nothing, render } from 'lit';
import type { TemplateResult } from 'lit';
import { locationRemark } from '../../../src/base/wording/note-location';
import { truncatedLine } from '../../../src/base/wording/text';
import { shownSentence } from '../../../src/diagram/content/result/sentence';
import type { PinnedNote } from '../../../src/rpc/messages';
import { KIND } from '../../../src/trace/trace';
import { isAtResult } from '../../store/steps/lesson';
import { captionOf, currentCaption, knownEvents } from '../../store/steps/step-caption';
import { stepPosition } from '../../store/steps/step-position';
import { resultNotes, shownNotes } from '../../store/steps/stops';
import type { Run, Store } from '../../store/store';
import { emit } from '../../ui/emit';
import { icon } from '../../ui/icon';
import { resultTemplate } from '../../ui/lesson/lesson-ending';
import type { Why } from '../causality/why';
import { isScenarioNote, notesAt } from '../../store/steps/step-notes';
import { noteText } from './pinned-notes';
import { unzoomedRect } from '../../ui/css-zoom';
import { withWholeNames } from '../../ui/text/whole-names';

export interface StepText {
  readonly element: HTMLElement;
  /** The height of the element, as of the last `render`. */
  readonly heightPx: number;
  /** Takes the size of the side area. */
  render(run: Run, widthPx: number, areaHeightPx: number): void;
}

type Text = readonly PinnedNote[] | string;

const MAX_CAPTION_CHARS = 1_000;
const MAX_AUTHOR_CHARS = 60;
/** The captions of a longer run are not measured. They get `UNMEASURED_LINES`, and a longer one scrolls. */
const MAX_MEASURED = { events: 16_000, steps: 600 };
const UNMEASURED_LINES = 3;
/** Only the texts with the most characters are laid out. A paragraph counts as this many more. */
const LAID_OUT_TEXTS = 24;
const CHARS_PER_PARAGRAPH = 40;

export function createStepText(store: Store, why: Why): StepText {
  const element = document.createElement('section');
  element.className = 'step-text';
  const words = document.createElement('div');
  words.className = 'words';
  words.tabIndex = 0;
  words.role = 'group';
  words.ariaLabel = 'Text of the step';
  const actions = document.createElement('div');
  actions.className = 'actions';
  element.append(words, actions);
  /** The inputs of the last measurement. The first two are the run and the width. */
  let measured: readonly unknown[] = [];
  let [wordsPx, heightPx] = [0, 0];
  /** The step whose text the reader has scrolled. Resetting the position at every step would force a layout. */
  let scrolledAt: number | undefined;
  words.addEventListener('scroll', () => (scrolledAt = words.scrollTop > 0 ? store.step : undefined));

  return {
    element,
    get heightPx() {
      return heightPx;
    },
    render(run, widthPx, areaHeightPx) {
      if (scrolledAt !== undefined && scrolledAt !== store.step) [words.scrollTop, scrolledAt] = [0, undefined];
      render(
        isAtResult(store) ? resultText(store, run, element) : textTemplate(currentText(store, run), element),
        words,
      );
      render(actionsTemplate(run), actions);
      reserveHeight(run, widthPx, areaHeightPx);
    },
  };

  function actionsTemplate({ info, columns }: Run): TemplateResult {
    const offersWhy = why.violation !== undefined && !why.explainsStep;
    const askWhy = (): void => {
      words.focus();
      why.open();
    };
    const hasRemedies = info.kind === 'scenario';
    const label = hasRemedies ? 'Why, and what prevents it' : 'Why it happened';
    const canAddNote = columns.length > 0 && info.comparison === undefined;
    return html`${offersWhy ? html`<button class="primary" title="${label} (W)" @click=${askWhy}>${label}</button>` : nothing}
      ${stepButtons(store)}${foldButton(store)}
      ${
        canAddNote
          ? html`<button class="add-note" aria-label="Add a note" title="Add a note to this step (A)"
            @click=${() => emit(element, 'write-note', { what: 'addNote' })}>+ Note${offersWhy ? '' : ' (A)'}</button>`
          : nothing
      }`;
  }

  /** The height of the steps only grows for one run and width, so that a change of the view moves nothing. An ending can be higher. */
  function reserveHeight(run: Run, widthPx: number, areaHeightPx: number): void {
    const hasCaptions = canMeasureCaptions(run);
    const inputs = [
      run,
      widthPx,
      areaHeightPx,
      run.notes,
      isAtResult(store) && shownSentence(run),
      hasCaptions && (store.recordingSteps ?? store.visible.steps ?? true),
    ];
    if (inputs.every((input, k) => input === measured[k])) return;
    const minPx = run === measured[0] && widthPx === measured[1] ? wordsPx : 0;
    measured = inputs;

    const opening = run.notes.filter(
      (note) => isScenarioNote(note) && stepPosition(store, Math.max(0, note.event)).row === 1,
    );
    const texts = longest([opening, ...(hasCaptions ? allTexts(run) : notedTexts(run))]).map((text) =>
      textTemplate(text, element),
    );
    wordsPx = Math.max(minPx, highestPx(texts, hasCaptions ? 1 : UNMEASURED_LINES));
    const endingPx = isAtResult(store) ? highestPx([resultText(store, run, element)], 1) : 0;
    words.style.setProperty('--reserved', `${Math.max(wordsPx, endingPx)}px`);
    heightPx = element.offsetHeight;
  }

  function highestPx(texts: readonly TemplateResult[], minLines: number): number {
    const probe = document.createElement('div');
    probe.className = 'words probe';
    probe.style.maxHeight = 'none';
    probe.style.minHeight = `${minLines}lh`;
    render(html`${texts.map((text) => html`<div>${text}</div>`)}`, probe);
    element.append(probe);
    const { height } = unzoomedRect(probe);
    probe.remove();
    return Math.ceil(height);
  }

  function canMeasureCaptions({ columns: { length }, complete, details, seenBy }: Run): boolean {
    if (store.recordingSteps !== undefined) return true;
    const steps = store.visible.steps?.all.length ?? length;
    if (!complete || seenBy !== undefined || length > MAX_MEASURED.events || steps > MAX_MEASURED.steps) return false;
    details.want(0, length);
    return details.get(0) !== undefined && details.get(length - 1) !== undefined;
  }

  function allTexts(run: Run): Text[] {
    const { recordingSteps: steps } = store;
    if (steps !== undefined)
      return Array.from({ length: Math.min(steps.count, MAX_MEASURED.steps) }, (_, step) => steps.captionOf(step));
    const rows = store.visible.steps?.all.map(({ events }) => events);
    return (rows ?? Array.from({ length: run.columns.length }, (_, event) => [event])).map((events) => {
      const notes = notesAt(run.notes, events).filter(isScenarioNote);
      return notes.length > 0 ? notes : captionOf(run, events);
    });
  }

  function notedTexts({ notes }: Run): Text[] {
    const { steps } = store.visible;
    const own = notes.filter(isScenarioNote);
    return own.map(({ event }) => notesAt(own, steps?.all[steps.rowAt(event)]?.events ?? [event]));
  }
}

/** An incident opens at its result, so *Next* there leads to the first step. */
function stepButtons({ recordingSteps: steps, view }: Store): TemplateResult | typeof nothing {
  if (steps?.incident === undefined || steps.count < 2 || !view.sideOpen) return nothing;
  const isLast = steps.current === steps.count - 1;
  const forward = (): void => steps.goTo(isLast ? 0 : steps.current + 1);
  return html`<button class="primary next-step" title=${isLast ? 'Go to the first step (Home)' : 'Step forward (→)'}
    @click=${forward}>${isLast ? 'From the start' : html`Next${icon('chevron-right')}`}</button>`;
}

function foldButton({ recordingSteps }: Store): TemplateResult | typeof nothing {
  const repetition = recordingSteps?.repetition;
  if (repetition === undefined) return nothing;
  const foldLabel = recordingSteps!.incident ? 'Fold the opened calls again' : 'Make the repeated spans one step';
  const label = repetition.isFolded ? 'Step through each of the repeated spans' : foldLabel;
  return html`<button class="link" title=${label} @click=${repetition.toggle}>${repetition.isFolded ? 'Unfold' : 'Fold'} (F)</button>`;
}

export function currentText(store: Store, run: Run): Text {
  const notes = shownNotes(store, run).filter(isScenarioNote);
  return notes.length > 0 ? notes : shownCaption(store, run);
}

export function shownCaption(store: Store, run: Run): string {
  if (store.step >= run.columns.length) return '';
  const caption = currentCaption(store, run);
  if (caption !== shownSentence(run)?.text) return caption;
  // The sentence is already on screen, so the caption describes the other events of its step.
  const others = knownEvents(store, run).filter((event) => run.columns.kind[event] !== KIND.violation);
  return others.length > 0 ? captionOf(run, others) : caption;
}

export function resultText(store: Store, run: Run, source: HTMLElement): TemplateResult {
  const verdict = shownSentence(run)!;
  return resultTemplate(
    stepPosition(store, verdict.event).row - 1,
    run.info.isWhatIf === true ? undefined : verdict,
    textTemplate(resultNotes(store, run), source),
  );
}

/** `source` is the element that emits the event of a link. */
export function textTemplate(text: Text, source: HTMLElement): TemplateResult {
  return typeof text === 'string'
    ? html`<p dir="auto">${withWholeNames(truncatedLine(text, MAX_CAPTION_CHARS))}</p>`
    : html`${text.map((note) => html`<div role="note" dir="auto">${bylineTemplate(note)}${noteText(note, source)}${locationTemplate(note)}</div>`)}`;
}

/** A note under `notes:` can have an author too. */
function bylineTemplate({ author }: PinnedNote): TemplateResult | typeof nothing {
  return author ? html`<b>${truncatedLine(author, MAX_AUTHOR_CHARS)}: </b>` : nothing;
}

function locationTemplate(note: PinnedNote): TemplateResult | typeof nothing {
  const remark = locationRemark(note);
  return remark === undefined ? nothing : html` <p><small>${truncatedLine(remark, MAX_CAPTION_CHARS)}</small></p>`;
}

function longest(texts: readonly Text[]): Text[] {
  const size = (text: Text): number =>
    typeof text === 'string'
      ? text.length
      : text.reduce((sum, note) => sum + note.text!.length + CHARS_PER_PARAGRAPH, -CHARS_PER_PARAGRAPH);
  return texts.toSorted((a, b) => size(b) - size(a)).slice(0, LAID_OUT_TEXTS);
}
