/** Summarizes the current event in one sentence. If the event has no note, also shows the last note before it. */
import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import { shortString } from '../../../src/diagram/labels/plain-text';
import { clockTime } from '../../../src/base/clock-time';
import { formatTime } from '../../../src/base/time';
import { noteAppliesTo } from '../notes/pinned-notes';
import type { Run, Store } from '../../store/store';
import { eventsOfStep } from '../../store/steps/step-position';
import { currentCaption } from '../../store/steps/step-caption';
import { stepLabel } from '../../ui/step-label';
import { isTimed } from '../../store/event-labels';

const MAX_CHARS = 300;

export function currentEventSummary(store: Store, run: Run): TemplateResult | typeof nothing {
  const { step } = store;
  if (step >= run.columns.length) return nothing;
  const timeLabelOf = (event: number): string =>
    clockTime(run.info.header.start, run.columns.t[event]!) ??
    (isTimed(run) ? formatTime(run.columns.t[event]!) : stepLabel(event));
  return html`<p class="what"><span class="at">${timeLabelOf(step)}</span> <strong>${shortString(currentCaption(store, run), MAX_CHARS)}</strong></p>
    ${noteBefore(store, run, timeLabelOf)}`;
}

function noteBefore(store: Store, run: Run, timeLabelOf: (event: number) => string): TemplateResult | typeof nothing {
  if (run.seenBy?.reader === true) return nothing;
  const { step } = store;
  const notes = run.notes.filter(({ event, text }) => event >= 0 && text !== undefined && text !== '');
  if (notes.length === 0 || notes.some((note) => noteAppliesTo(note, eventsOfStep(store)))) return nothing;
  const before = notes
    .filter(({ event }) => event < step && run.seenBy?.knows(event) !== false)
    .sort((a, b) => b.event - a.event)[0];
  return before === undefined
    ? nothing
    : html`<p class="before"><button title="Go to this note" @click=${() => store.goTo(before.event)}>${timeLabelOf(before.event)}</button> ${shortString(before.text!, MAX_CHARS)}</p>`;
}
