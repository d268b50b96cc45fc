/** Templates for a note pinned to the current event: its text, target, author and actions. */
import { css, html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import type { PinnedNote } from '../../../src/rpc/messages';
import type { NamedNote } from '../../../src/rpc/named-note';
import { emit } from '../../ui/emit';
import { glyph } from '../../ui/glyphs';
import { renderBlocks } from './note-blocks';
import { shortString } from '../../../src/diagram/labels/plain-text';
import { stepLabel } from '../../ui/step-label';

/** Returns true if a note is pinned to one of the events, or to a range that contains one. */
export function noteAppliesTo({ event, until }: PinnedNote, events: readonly number[]): boolean {
  return event >= 0 && events.some((current) => event <= current && current <= (until ?? event));
}

/** Returns a short description of a note's target. */
export function describeNoteTarget({ event, until, lane, was }: PinnedNote): string {
  if (was !== undefined) return `was ${shortString(was, 80)}`;
  if (lane !== undefined) return `lane ${shortString(lane, 40)}`;
  if (event < 0) return 'on the whole run';
  return until === undefined ? stepLabel(event) : `${stepLabel(event)} to ${stepLabel(until)}`;
}

/**
 * Renders a note. `named` is the reference for editing it, if it is editable. `source` is the element that emits
 * events, and `page` is the link to the note's chapter page.
 */
export function noteTemplate(
  note: PinnedNote,
  named: NamedNote | undefined,
  source: HTMLElement,
  page: TemplateResult | typeof nothing,
): TemplateResult {
  const facts = [
    note.until === undefined && note.event >= 0 ? '' : describeNoteTarget(note),
    shortString(note.author ?? '', 60),
    shortString(note.date ?? '', 10),
  ].filter((fact) => fact !== '');
  const onLink = (href: string): void => emit(source, 'open-link', { href, base: '' });
  return html`${note.blocks !== undefined ? html`<div class="written">${renderBlocks(note.blocks, { onLink, anchor: '' })}</div>` : note.text ? html`<p>${note.text}</p>` : nothing}
    <div class="of">
      ${page}${facts.length === 0 ? nothing : html`<span class="quiet">${facts.join(' · ')}</span>`}
      ${named === undefined ? nothing : noteActionButtons(note, named, source)}
    </div>`;
}

/** Renders the Edit and Delete buttons. */
export function noteActionButtons(
  note: PinnedNote,
  named: NamedNote,
  source: HTMLElement,
): TemplateResult | typeof nothing {
  const button = (what: 'editNote' | 'deleteNote', label: string): TemplateResult =>
    html`<button class="see" @click=${() => emit(source, 'write-note', { what, note: named })}>${label}</button>`;
  return note.text ? html`${button('editNote', 'Edit')}${button('deleteNote', 'Delete')}` : nothing;
}

export function addNoteButton(source: HTMLElement): TemplateResult {
  return html`<button class="row add-note" title="Add a note to this event (A)" @click=${() => emit(source, 'write-note', { what: 'addNote' })}>${glyph('added')}<span>Add a note <span class="quiet">(A)</span></span></button>`;
}

export const pinnedNoteStyles = css`
  .pinned > div {
    min-width: 0;
    flex: 1;
  }
  .pinned.own > div {
    padding: 4px 8px;
    border-inline-start: 3px solid var(--vscode-charts-purple, var(--vscode-focusBorder));
    background: var(--vscode-textBlockQuote-background);
  }
  .own-label {
    display: flex;
    align-items: center;
    gap: 4px;
    font-size: 0.9em;
  }
  .written > :first-child {
    margin-top: 0;
  }
  .written > :last-child {
    margin-bottom: 0;
  }
  .written pre,
  .written .wide {
    overflow-x: auto;
  }
  .of {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 2px 12px;
  }
`;
