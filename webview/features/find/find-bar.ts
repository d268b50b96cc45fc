/**
 * The find bar, with the position and keys of VS Code's find widget. It searches as the user types. Enter and
 * Shift+Enter move between matches, and Escape closes it. Query errors appear below the field, with a suggested fix.
 */
import { html, nothing, render } from 'lit';
import type { TemplateResult } from 'lit';
import type { FindProblem } from '../../../src/trace/find/parse';
import { grouped } from '../../../src/base/wording/count';
import type { Find } from '../../store/find/find';
import type { Store } from '../../store/store';
import { HELP_TEXT, findHelp } from './find-help';
import { createFindInput } from './find-input';
import { icon } from '../../ui/icon';
import type { Part } from '../../ui/part';
import { shortcutKey } from '../../ui/keyboard/shortcut-key';
import { focusDiagram } from '../../ui/keyboard/focus-diagram';
import type { ViewScope } from '../../ui/view-scope';

export interface FindBar extends Part {
  readonly element: HTMLElement;
  /** Opens the bar and focuses its field. */
  open(): void;
  go(direction: 1 | -1): void;
}

export function createFindBar(scope: ViewScope, store: Store, find: Find): FindBar {
  const element = document.createElement('div');
  element.className = 'find-bar';
  element.setAttribute('role', 'search');
  element.setAttribute('aria-label', 'Find events');
  const input = createFindInput({ store, find, field, render: draw, go });
  let isHelpOpen = false;
  let previousFocus: HTMLElement | undefined;
  element.addEventListener('keydown', (event) => {
    if (event.key !== 'Escape' || event.defaultPrevented) return;
    event.preventDefault();
    close();
  });
  scope.onInput(document, 'keydown', (event) => {
    if (
      shortcutKey(event) !== '/' ||
      event.ctrlKey ||
      event.metaKey ||
      event.altKey ||
      event.defaultPrevented ||
      targetsTextInput(event)
    )
      return;
    event.preventDefault();
    open();
  });

  return { element, open, go, render: draw };

  function draw(): void {
    if (element.hidden === find.open) element.hidden = !find.open;
    element.parentElement?.classList.toggle('finding', find.open);
    render(find.open ? template() : nothing, element);
    element.querySelector('[role=option][aria-selected=true]')?.scrollIntoView({ block: 'nearest' });
  }

  function open(): void {
    const active = document.activeElement;
    if (active instanceof HTMLElement && !element.contains(active)) previousFocus = active;
    find.show();
    draw();
    field()?.focus();
    field()?.select();
  }

  function close(): void {
    find.addToHistory();
    input.clearCompletions();
    isHelpOpen = false;
    find.close();
    draw();
    if (previousFocus?.isConnected === true && previousFocus !== document.body) previousFocus.focus();
    else focusDiagram();
  }

  function go(direction: 1 | -1): void {
    find.addToHistory();
    if (!find.active && find.text === '') return open();
    find.go(direction);
  }

  function field(): HTMLInputElement | null {
    return element.querySelector('input');
  }

  function template(): TemplateResult {
    const problem = shownProblem();
    const noHits = find.hits.length === 0;
    return html`<div class="line">
        <div class="field ${problem?.severity === 'error' ? 'bad' : ''}">
          ${input.fieldTemplate(problem)}
          ${toolButton('filter', 'Hide what does not match', () => find.setFilter(!find.filter), { pressed: find.filter })}
        </div>
        <span class="count ${find.active && find.done && noHits ? 'none' : ''}" role="status">${countLabel()}</span>
        ${toolButton('arrow-up', 'Previous match (Shift+Enter)', () => go(-1), { disabled: noHits && find.done })}
        ${toolButton('arrow-down', 'Next match (Enter)', () => go(1), { disabled: noHits && find.done })}
        ${toolButton('question', 'Search syntax', () => toggleHelp(), { pressed: isHelpOpen, title: HELP_TEXT })}
        ${toolButton('close', 'Close (Escape)', close)}
      </div>
      ${problem === undefined ? nothing : problemLine(problem)}
      ${input.listTemplate()}
      ${isHelpOpen && !input.isListOpen ? findHelp((example) => input.setText(example)) : nothing}`;
  }

  function toolButton(
    name: string,
    label: string,
    onClick: () => void,
    {
      pressed,
      disabled = false,
      title,
    }: { readonly pressed?: boolean; readonly disabled?: boolean; readonly title?: string } = {},
  ): TemplateResult {
    return html`<button
      type="button"
      class="tool"
      aria-label=${label.replace(/ \(.*/, '')}
      title=${title ?? label}
      aria-pressed=${pressed === undefined ? nothing : String(pressed)}
      ?disabled=${disabled}
      @click=${onClick}
    >
      ${icon(name)}
    </button>`;
  }

  function countLabel(): string {
    const { hits, done, active, fraction } = find;
    if (!active) return '';
    if (!done) return `${grouped(hits.length)} so far, ${Math.floor(fraction * 100)} %`;
    if (hits.length === 0) return 'Nothing found';
    const hitIndex = hits.before(store.step);
    return find.isHit(store.step)
      ? `${grouped(hitIndex + 1)} of ${grouped(hits.length)}`
      : `${grouped(hits.length)} found`;
  }

  /**
   * Picks the problem to show. Errors always show. An incomplete query shows only while the completion list is closed,
   * and an unknown name only if nothing matches.
   */
  function shownProblem(): FindProblem | undefined {
    const { problems } = find;
    const error = problems.find(({ severity }) => severity === 'error');
    if (error !== undefined) return error;
    const unfinished = problems.find(({ severity }) => severity === 'unfinished');
    if (input.isListOpen) return undefined;
    if (unfinished !== undefined) return unfinished;
    return find.active && find.done && find.hits.length === 0 ? problems[0] : undefined;
  }

  function problemLine({ start, end, severity, message, suggestion }: FindProblem): TemplateResult {
    const applySuggestion = (): void => {
      input.setText(find.text.slice(0, start) + suggestion! + find.text.slice(end));
    };
    return html`<div class="problem ${severity}">
      <span id="find-problem">${message[0]!.toUpperCase()}${message.slice(1)}.</span>
      ${suggestion === undefined ? nothing : html`<button type="button" class="mend" @click=${applySuggestion}>Did you mean ${suggestion}?</button>`}
    </div>`;
  }

  function toggleHelp(): void {
    isHelpOpen = !isHelpOpen;
    draw();
  }
}

function targetsTextInput(event: KeyboardEvent): boolean {
  const target = event.composedPath()[0];
  return (
    target instanceof HTMLElement && (target.isContentEditable || /^(input|textarea|select)$/.test(target.localName))
  );
}
