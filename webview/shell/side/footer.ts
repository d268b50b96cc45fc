/** The fixed last row of the column, with *Back* and *Next*. */
import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import type { Allowed } from '../../../src/trace/reading';
import type { NextScenario } from '../../features/notes/next-scenario';
import type { StopMoves } from '../../features/notes/stop-moves';
import { isLesson } from '../../store/steps/lesson';
import { allowedNow, stopBeside } from '../../store/steps/stops';
import type { Run, Store } from '../../store/store';
import { emit } from '../../ui/emit';
import { icon } from '../../ui/icon';
import { NEXT_HINT, NEXT_LABELS } from '../../ui/lesson/next-label';

/** The buttons are the same elements at all stops, and are never `disabled`, so that they keep the focus. */
export function footer(store: Store, run: Run, moves: StopMoves, next: NextScenario): TemplateResult | typeof nothing {
  if (store.view.draft !== undefined) return nothing;
  return html`<nav class="next" aria-label="Next">
    ${addNoteButton()}
    <button class="previous" aria-label="Back" title="Back (Shift+Enter)" aria-keyshortcuts="Shift+Enter"
      aria-disabled=${stopBeside(store, run, -1) === undefined} @click=${moves.back}>${icon('chevron-left')}<span>Back</span></button>
    ${nextButton(run, allowedNow(store, run).next, moves, next)}
  </nav>`;
}

function nextButton(run: Run, target: Allowed['next'], moves: StopMoves, next: NextScenario): TemplateResult {
  const returns = target === 'question' || target === 'summary';
  const leaves = target === 'next-lesson';
  const title = leaves ? next.title : undefined;
  // No scenario follows an author's diagram.
  const action = NEXT_LABELS[run.info.kind === 'trace' ? 'stop' : target];
  const label = title === undefined ? action : leavingLabel(run, next);
  const hint = target === 'stop' && run.info.kind !== 'trace' ? NEXT_HINT : action;
  const shortcut = title === undefined ? 'Enter' : 'J';
  // A title starts with its term, and the rest can reveal the outcome.
  const name = next.isTest ? undefined : title?.split(': ')[0];
  const suffix = name === undefined ? icon('chevron-right') : html` <small>${name}</small>`;
  const forwardLook = name === undefined ? '' : 'leaves';
  const look = returns ? 'returns' : forwardLook;
  return html`<button class="primary ${target === 'skip' ? 'skip' : look}" title="${title ?? hint} (${shortcut})" aria-keyshortcuts=${shortcut}
    aria-disabled=${leaves && title === undefined} @click=${moves.forward}><span>${label}</span>${returns ? nothing : suffix}</button>`;
}

function leavingLabel(run: Run, { isTest }: NextScenario): string {
  if (isTest) return 'Test yourself';
  return isLesson(run) ? 'Next lesson' : 'Next scenario';
}

function addNoteButton(): TemplateResult {
  const addNote = ({ currentTarget }: Event): void =>
    emit(currentTarget as HTMLElement, 'write-note', { what: 'addNote' });
  return html`<button class="add-note" aria-label="Add a note" title="Add a note to this step (A)" @click=${addNote}>+ Note</button>`;
}
