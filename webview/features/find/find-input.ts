/**
 * The text field of the find bar, as an ARIA combobox. Typing opens the list of completions, and the arrow keys move
 * through it. While the list is closed, the arrow keys move through the search history.
 */
import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import { completionsAt } from '../../../src/trace/find/complete';
import type { Completion, Completions } from '../../../src/trace/find/complete';
import type { FindProblem } from '../../../src/trace/find/parse';
import type { Find } from '../../store/find/find';
import type { Store } from '../../store/store';

export interface FindInputOptions {
  readonly store: Store;
  readonly find: Find;
  /** Returns the input element, or null while the bar is closed. */
  field(): HTMLInputElement | null;
  /** Renders the bar synchronously. */
  render(): void;
  /** Goes to the next (1) or previous (-1) match. */
  go(direction: 1 | -1): void;
}

export interface FindInput {
  readonly isListOpen: boolean;
  fieldTemplate(problem: FindProblem | undefined): TemplateResult;
  listTemplate(): TemplateResult;
  /** Replaces the query and focuses the field, with the caret at the end. */
  setText(text: string): void;
  /** Drops the completions without rendering. */
  clearCompletions(): void;
}

const NO_COMPLETIONS: Completions = { start: 0, end: 0, items: [] };

export function createFindInput({ store, find, field, render, go }: FindInputOptions): FindInput {
  let completions = NO_COMPLETIONS;
  /** Index of the highlighted completion, or -1. */
  let activeIndex = -1;
  /** Index of the history entry in the field, or -1 for typed text. */
  let historyIndex = -1;
  let typed = '';

  return {
    get isListOpen() {
      return completions.items.length > 0;
    },
    fieldTemplate,
    listTemplate,
    setText,
    clearCompletions() {
      completions = NO_COMPLETIONS;
    },
  };

  function fieldTemplate(problem: FindProblem | undefined): TemplateResult {
    const open = completions.items.length > 0;
    return html`<input
      type="text"
      role="combobox"
      aria-label="Find"
      placeholder="Find"
      autocomplete="off"
      autocapitalize="off"
      spellcheck="false"
      maxlength="2000"
      aria-autocomplete="list"
      aria-expanded=${String(open)}
      aria-controls="find-list"
      aria-activedescendant=${open && activeIndex >= 0 ? `find-option-${activeIndex}` : nothing}
      aria-invalid=${problem?.severity === 'error' ? 'true' : nothing}
      aria-describedby=${problem === undefined ? nothing : 'find-problem'}
      .value=${find.text}
      @input=${onInput}
      @keydown=${onKey}
      @blur=${closeList}
    />`;
  }

  function listTemplate(): TemplateResult {
    return html`<ul id="find-list" role="listbox" aria-label="Names to search for" ?hidden=${completions.items.length === 0}>
      ${completions.items.map((item, k) => option(item, k))}
    </ul>`;
  }

  function option({ label, detail }: Completion, k: number): TemplateResult {
    return html`<li
      role="option"
      id="find-option-${k}"
      aria-selected=${String(k === activeIndex)}
      @mousedown=${(event: Event) => event.preventDefault()}
      @click=${() => accept(k)}
    >
      <span class="name"><bdi>${label}</bdi></span>${detail === undefined ? nothing : html`<span class="detail">${detail}</span>`}
    </li>`;
  }

  function onInput(event: Event): void {
    const input = event.target as HTMLInputElement;
    historyIndex = -1;
    activeIndex = -1;
    completions = completionsAt(input.value, input.selectionStart ?? input.value.length, find.vocabulary);
    find.setText(input.value);
    render();
  }

  function onKey(event: KeyboardEvent): void {
    if (event.ctrlKey || event.metaKey || event.altKey || event.isComposing) return;
    const action = actionOf(event);
    if (action === undefined) return;
    event.preventDefault();
    action();
    render();
  }

  function actionOf({ key, shiftKey }: KeyboardEvent): (() => void) | undefined {
    const { length } = completions.items;
    if (length > 0) {
      // Moving past either end of the list returns to the input, as in other comboboxes.
      if (key === 'ArrowDown') return () => (activeIndex = activeIndex + 1 === length ? -1 : activeIndex + 1);
      if (key === 'ArrowUp' && (activeIndex >= 0 || find.text !== ''))
        return () => (activeIndex = activeIndex < 0 ? length - 1 : activeIndex - 1);
      if (key === 'Escape') return closeList;
      if ((key === 'Enter' || key === 'Tab') && activeIndex >= 0 && !shiftKey) return () => accept(activeIndex);
    }
    if (key === 'Enter') {
      return () => {
        closeList();
        go(shiftKey ? -1 : 1);
      };
    }
    if (key === 'ArrowUp') return () => moveInHistory(1);
    if (key === 'ArrowDown' && historyIndex >= 0) return () => moveInHistory(-1);
    if (key === 'ArrowDown') return openList;
    return undefined;
  }

  function openList(): void {
    const input = field();
    if (input !== null)
      completions = completionsAt(input.value, input.selectionStart ?? input.value.length, find.vocabulary);
  }

  function closeList(): void {
    if (completions.items.length === 0) return;
    completions = NO_COMPLETIONS;
    activeIndex = -1;
    render();
  }

  function accept(k: number): void {
    const item = completions.items[k];
    if (item === undefined) return;
    const { start, end } = completions;
    const after = find.text.slice(end);
    // A complete value is followed by a space. A field name is followed directly by its value.
    const insert = /[:>]$/.test(item.insert) || after.startsWith(' ') ? item.insert : `${item.insert} `;
    setText(find.text.slice(0, start) + insert + after, start + insert.length);
    if (/[:>]$/.test(insert)) {
      openList();
      render();
    }
  }

  function setText(text: string, caret = text.length): void {
    completions = NO_COMPLETIONS;
    activeIndex = -1;
    find.setText(text);
    render();
    const input = field();
    input?.focus();
    input?.setSelectionRange(caret, caret);
  }

  function moveInHistory(by: 1 | -1): void {
    const { queries } = store.view;
    const others = queries.filter((query) => query !== typed.trim());
    if (historyIndex < 0) typed = find.text;
    const next = Math.min(others.length - 1, historyIndex + by);
    if (next === historyIndex) return;
    historyIndex = next;
    setText(next < 0 ? typed : others[next]!);
  }
}
