/** Summarizes the current event in one sentence. If the event has no note, also shows the last note before it. */
import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import type { EventDetails } from '../../../src/trace/trace';
import { eventSentence } from '../../../src/diagram/labels/event-labels';
import { shortString } from '../../../src/diagram/labels/plain-text';
import { eventNumber } from '../../../src/base/count';
import { formatTime } from '../../../src/base/time';
import { noteAppliesTo } from '../notes/pinned-notes';
import type { Run, Store } from '../../store/store';
import { eventsOfStep } from '../../store/steps/step-position';
import { eventRef, isTimed } from '../../store/event-labels';

const MAX_CHARS = 300;

export function currentEventSummary(store: Store, run: Run): TemplateResult | typeof nothing {
  const { step } = store;
  if (step >= run.columns.length) return nothing;
  run.details.want(step, step + 1);
  const timeLabelOf = (event: number): string =>
    isTimed(run) ? formatTime(run.columns.t[event]!) : eventNumber(event);
  return html`<p class="what"><span class="at">${timeLabelOf(step)}</span> <strong>${shortString(sentenceAt(run, step), MAX_CHARS)}</strong></p>
    ${noteBefore(store, run, timeLabelOf)}`;
}

/** Describes an event in more narrative terms than `eventSentence`, where its details allow. */
function sentenceAt(run: Run, step: number): string {
  const event = eventRef(run, step);
  const detail = run.details.get(step);
  if (event.unknownTo !== undefined || detail === undefined) return eventSentence(event, detail);
  if (event.kind === 'violation') return (detail as EventDetails['violation']).detail;
  if (event.kind === 'quorum' && event.description === undefined) {
    const { have, of, reached, need } = detail as EventDetails['quorum'];
    return `${event.node} has ${have} of ${of} votes${reached ? '' : `, and needs ${need}`}`;
  }
  if (event.kind === 'lose' && event.other !== undefined && (detail as EventDetails['lose']).reason === 'dropped')
    return `${event.other}’s ${event.label} to ${event.node} is lost`;
  return eventSentence(event, detail);
}

function noteBefore(store: Store, run: Run, timeLabelOf: (event: number) => string): TemplateResult | typeof nothing {
  if (run.seenBy?.reader === true) return nothing;
  const { step } = store;
  const notes = run.notes.filter(({ event, text }) => event >= 0 && text !== undefined && text !== '');
  if (notes.length === 0 || notes.some((note) => noteAppliesTo(note, eventsOfStep(store)))) return nothing;
  const before = notes
    .filter(({ event }) => event < step && run.seenBy?.knows(event) !== false)
    .sort((a, b) => b.event - a.event)[0];
  if (before !== undefined)
    return html`<p class="before"><button title="Go to this note" @click=${() => store.goTo(before.event)}>${timeLabelOf(before.event)}</button> ${shortString(before.text!, MAX_CHARS)}</p>`;
  const next = run.seenBy === undefined ? notes.sort((a, b) => a.event - b.event)[0] : undefined;
  return next === undefined
    ? nothing
    : html`<p class="before"><button @click=${() => store.goTo(next.event)}>Go to the first note</button></p>`;
}
