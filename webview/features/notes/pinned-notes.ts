/** Finds the notes of a step, and renders the text and the target of a note. */
import { html } from 'lit';
import type { TemplateResult } from 'lit';
import { truncatedLine } from '../../../src/base/text';
import type { PinnedNote } from '../../../src/rpc/messages';
import { knownEvents } from '../../store/steps/step-caption';
import { eventsOfStep } from '../../store/steps/step-position';
import type { Run, Store } from '../../store/store';
import { eventOfQuestion, isAtQuestion, stepsSinceQuestion } from '../../store/visit';
import { emit } from '../../ui/emit';
import { stepLabel } from '../../ui/step-label';
import { renderBlocks } from './note-blocks';

/** Returns the notes that are pinned to one of the events, or to a range that contains one. */
export function notesAt(notes: readonly PinnedNote[], events: readonly number[]): PinnedNote[] {
  return notes.filter(
    ({ event, until = event }) => event >= 0 && events.some((each) => event <= each && each <= until),
  );
}

/** An open question hides the notes of its step, because they can state the answer. */
export function notesOfStep(store: Store, run: Run): PinnedNote[] {
  if (run.notes.length === 0 || isAtQuestion(store)) return [];
  return notesAt(run.notes, knownEvents(store, run));
}

/** Returns the notes that the question of a first visit has hidden, at the step after that question. */
export function deferredNotes(store: Store, run: Run): PinnedNote[] {
  const prediction = run.visit?.prediction;
  if (prediction === undefined || stepsSinceQuestion(store, prediction) !== 1) return [];
  const current = notesOfStep(store, run);
  const hidden = notesAt(run.notes, eventsOfStep(store, eventOfQuestion(store, prediction)));
  return hidden.filter((note) => !current.includes(note));
}

/** Returns a short description of a note's target. */
export function describeNoteTarget({ event, until, lane, was }: PinnedNote): string {
  if (was !== undefined) return `was ${truncatedLine(was, 80)}`;
  if (lane !== undefined) return `lane ${truncatedLine(lane, 40)}`;
  if (event < 0) return 'on the whole run';
  return until === undefined ? stepLabel(event) : `${stepLabel(event)} to ${stepLabel(until)}`;
}

/** `source` is the element that emits the event of a link. */
export function noteText({ blocks, text }: PinnedNote, source: HTMLElement): TemplateResult | TemplateResult[] {
  if (blocks === undefined) return html`<p>${text}</p>`;
  return renderBlocks(blocks, { onLink: (href) => emit(source, 'open-link', { href, base: '' }) });
}
