/** The events that panels emit: DOM events with plain data that cross shadow roots. */
import type { Answered, PinnedNote } from '../../src/rpc/messages';
import type { NamedNote } from '../../src/rpc/named-note';
import type { EditedNote } from '../store/notes/note-draft';
import type { MenuRequest } from './change-menu/change-menu';

export interface PanelEvents {
  /** Go to an event of the trace. */
  go: { readonly index: number };
  /** Step past the last row of the list, to events that are still hidden. */
  beyond: { readonly to: 'forward' | 'last' };
  /** Open a link in a note. `base` is the page that contains it. */
  'open-link': { readonly href: string; readonly base: string };
  /** Open the line of a passage of the reader's study notes. */
  'open-passage': { readonly index: number };
  /** Stop quoting the file of a passage. */
  'exclude-file': { readonly index: number };
  /** Show a chapter note, `chapter/page#heading`. */
  'show-page': { readonly see: string };
  /** Record the answer to a quiz question. */
  'answer-question': { readonly question: string; readonly how: Answered };
  /** Mark or unmark an event for comparison. */
  'mark-event': { readonly index: number };
  /** Toggle the cones of the current event. */
  'toggle-cones': Record<string, never>;
  /** Select or deselect a node for the comparison of two clocks. */
  'compare-clock': { readonly node: string };
  'open-change-menu': MenuRequest;
  /** Toggle the legend. */
  'show-legend': Record<string, never>;
  /** Open the Mermaid source of the run as a diagram. */
  'preview-mermaid': Record<string, never>;
  /** Pin or unpin a state field along its lane. */
  'pin-field': { readonly node: string; readonly path: string };
  /** Show the note that is pinned to an event. */
  'show-note': { readonly index: number };
  /** The diagram now shows the whole text of this note, or of none. */
  'note-drawn': { readonly note: PinnedNote | undefined };
  /** Go to the line of source code that produced the current event. */
  'go-to-source': Record<string, never>;
  /** Add a note to the current event, or edit or delete `note`. */
  'write-note': {
    readonly what: 'addNote' | 'editNote' | 'deleteNote';
    readonly note?: NamedNote;
    readonly attaches?: true;
  };
  /** Store the likely step of a note as its location. */
  'confirm-note': { readonly note: NamedNote };
  /** Give the keyboard to the note form. */
  'focus-note': Record<string, never>;
  /** Update the draft of a note. */
  'change-note': { readonly change: Partial<EditedNote> };
  /** Request a preview of the text. */
  'preview-note': { readonly text: string };
  'save-note': Record<string, never>;
  'open-folder': Record<string, never>;
  'cancel-note': Record<string, never>;
  /** Close the note form, and delete its unsaved text. */
  'discard-note': Record<string, never>;
  'delete-note': Record<string, never>;
  /** Compare what a node observed with other runs, or with the node `beside`. */
  'show-perspective': { readonly node: string; readonly beside?: string };
  /** Toggle a node's perspective. */
  'see-as': { readonly node: string };
}

/** Dispatches an event from `source` that bubbles out of all shadow roots. */
export function emit<K extends keyof PanelEvents>(source: HTMLElement, name: K, detail: PanelEvents[K]): void {
  source.dispatchEvent(new CustomEvent(name, { detail, bubbles: true, composed: true }));
}
