/** The caption of the current step. Without a note on the step, it is in bold, and the last note follows it. */
import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import { shortString } from '../../../src/diagram/labels/plain-text';
import { noteAppliesTo } from '../notes/pinned-notes';
import type { Run, Store } from '../../store/store';
import { eventsOfStep } from '../../store/steps/step-position';
import { currentCaption, timeText } from '../../store/steps/step-caption';
import { stepLabel } from '../../ui/step-label';
import { isTimed } from '../../store/event-labels';

const MAX_CHARS = 300;

export function currentEventSummary(store: Store, run: Run): TemplateResult | typeof nothing {
  const { step } = store;
  // A caption would compete with an open question, and could reveal its answer.
  if (step >= run.columns.length || run.seenBy?.reader === true) return nothing;
  const timeLabelOf = (event: number): string => (isTimed(run) ? timeText(store, event) : stepLabel(event));
  const hasNote = run.notes.some((note) => Boolean(note.text) && noteAppliesTo(note, eventsOfStep(store)));
  const caption = shortString(currentCaption(store, run), MAX_CHARS);
  return html`<p class="what"><span class="at">${timeLabelOf(step)}</span> ${hasNote ? html`<span>${caption}</span>` : html`<strong>${caption}</strong>`}</p>
    ${hasNote ? nothing : noteBefore(store, run, timeLabelOf)}`;
}

function noteBefore(store: Store, run: Run, timeLabelOf: (event: number) => string): TemplateResult | typeof nothing {
  const { step } = store;
  const notes = run.notes.filter(({ event, text }) => event >= 0 && text !== undefined && text !== '');
  const before = notes
    .filter(({ event }) => event < step && run.seenBy?.knows(event) !== false)
    .sort((a, b) => b.event - a.event)[0];
  return before === undefined
    ? nothing
    : html`<p class="before"><button title="Go to this note" @click=${() => store.goTo(before.event)}>${timeLabelOf(before.event)}</button> ${shortString(before.text!, MAX_CHARS)}</p>`;
}
