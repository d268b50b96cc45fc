/**
 * The what-if bar: what was changed, the new outcome, *Undo* and *Keep*. It also appears after a manual edit of the text
 * that changes the run. A what-if that is only in memory cannot be dismissed, because nothing else marks its run as changed.
 */
import { html, nothing, render } from 'lit';
import type { TemplateResult } from 'lit';
import type { ChangeMade } from '../../src/rpc/messages';
import type { Ghost } from '../../src/trace/compare/ghost';
import { shortString } from '../../src/diagram/labels/plain-text';
import { messageAt } from '../store/steps/step-position';
import type { Store } from '../store/store';
import type { Transport } from '../store/transport';
import { icon } from '../ui/icon';
import { setHidden } from '../ui/part';
import type { Part } from '../ui/part';

export interface ChangeLine extends Part {
  readonly element: HTMLElement;
  /** Shows the edit that the host reports. Undefined clears it when it is no longer the last edit. */
  show(change: ChangeMade | undefined): void;
  /** Requests an edit at the current event. */
  requestEdit(what: 'loseMessage' | 'undoFault'): void;
  /** Toggles the ghost. The setting is saved in the view state. */
  toggleGhost(): void;
  /** Closes the banner and discards the previous run. Returns false if there was neither. */
  dismiss(): boolean;
}

/** Time for which the old differences stay after a run completes, so that the new ones replace them without a gap. */
const LINGER_MS = 400;

export function createChangeLine(store: Store, transport: Transport, onChange: () => void): ChangeLine {
  const element = document.createElement('section');
  element.setAttribute('aria-label', 'Last change');
  element.hidden = true;
  let lastEdit: ChangeMade | undefined;
  /** The ghost that the banner describes. It is kept until the next comparison, so that the layout does not jump. */
  let ghost: Ghost | undefined;
  let lingerTimer: ReturnType<typeof setTimeout> | undefined;
  let announcedGhost: Ghost | undefined;
  store.on('annotations', announceGhost);
  addEventListener('keydown', undoByKey);
  return {
    element,
    show(change) {
      if (change !== undefined && change.line === undefined && !change.inMemory)
        return store.refuse(`Not changed: ${shortString(change.words, 300)}`);
      lastEdit = change;
      if (change !== undefined) store.announce(describeEdit(change));
      onChange();
    },
    requestEdit(what) {
      const { run, step } = store;
      if (run === undefined || run.columns.length === 0) return;
      if (run.info.kind !== 'scenario' || run.info.comparison !== undefined)
        return store.refuse('Only the run of a scenario can be changed');
      transport.send({
        type: 'change',
        run: run.number,
        what,
        event: what === 'loseMessage' ? messageAt(store, step) : step,
      });
    },
    toggleGhost() {
      store.setView({ ghost: !store.view.ghost });
      store.announce(store.view.ghost ? 'Changes of the last edit are shown' : 'Changes of the last edit are hidden');
    },
    dismiss() {
      if (lastEdit?.inMemory) return false;
      const wasOpen = lastEdit !== undefined || store.run?.previous !== undefined;
      close();
      return wasOpen;
    },
    render() {
      syncGhost();
      const differs = ghost !== undefined && ghost.first >= 0;
      setHidden(element, lastEdit === undefined && !(differs && store.view.ghost));
      render(element.hidden ? nothing : template(), element);
    },
  };

  /** Takes the ghost of the current run, or keeps the old one for `LINGER_MS`. */
  function syncGhost(): void {
    const latest = store.run?.previous?.ghost;
    if (latest !== undefined || ghost === undefined) {
      ghost = latest;
      clearTimeout(lingerTimer);
      lingerTimer = undefined;
      return;
    }
    if (store.run?.complete !== true || lingerTimer !== undefined) return;
    lingerTimer = setTimeout(() => {
      lingerTimer = undefined;
      if (store.run?.previous !== undefined) return;
      ghost = undefined;
      onChange();
    }, LINGER_MS);
  }

  /** Announces the differences to screen readers, but not for manual edits, where it would interrupt typing. */
  function announceGhost(): void {
    const latest = store.run?.previous?.ghost;
    if (latest === announcedGhost) return;
    announcedGhost = latest;
    if (latest !== undefined && lastEdit !== undefined)
      store.announce(`${describeEdit(lastEdit)}. ${outcomeOf(latest)}`);
  }

  /** VS Code's own Undo knows only the edits of documents. */
  function undoByKey(event: KeyboardEvent): void {
    const isTyping = event
      .composedPath()
      .some((each) => each instanceof HTMLElement && each.matches('input:not([type=range]), textarea'));
    if (lastEdit?.inMemory && event.code === 'KeyZ' && (event.ctrlKey || event.metaKey) && !event.shiftKey && !isTyping)
      transport.send({ type: 'lastChange', what: 'undo' });
  }

  function template(): TemplateResult {
    const line = lastEdit?.line;
    const edit = lastEdit === undefined ? 'The text was edited' : describeEdit(lastEdit);
    const outcome = ghost === undefined || lastEdit?.isAnnotation ? '' : outcomeOf(ghost);
    return html`<div class="banner change">
      ${icon('edit')}<span class="text"
        ><span class="edit" title=${edit}><bdi>${edit}</bdi>${line === undefined ? '.' : html` (<button title="Show the line" @click=${() => send('show')}>line ${line}</button>).`}</span>
        <strong class="outcome" title=${outcome}><bdi>${outcome}</bdi></strong></span
      >
      <span class="buttons">
        ${lastEdit === undefined ? nothing : html`${button('Undo', 'undo', 'Undo this change (Ctrl+Z)')}${button('Keep', 'keep', 'Save this run as a new scenario')}`}
        ${lastEdit?.inMemory ? nothing : html`<vscode-button appearance="icon" aria-label="Close this line" title="Close this line and stop showing the changes (Escape)" @click=${close}>${icon('close')}</vscode-button>`}
      </span>
    </div>`;
  }

  function button(label: string, what: 'undo' | 'keep', title: string): TemplateResult {
    return html`<vscode-button appearance="secondary" title=${title} @click=${() => send(what)}>${label}</vscode-button>`;
  }

  function send(what: 'show' | 'undo' | 'keep'): void {
    transport.send({ type: 'lastChange', what });
  }

  function close(): void {
    if (lastEdit !== undefined) transport.send({ type: 'lastChange', what: 'dismiss' });
    lastEdit = undefined;
    ghost = undefined;
    const { run } = store;
    if (run?.previous !== undefined) {
      transport.send({ type: 'dismissGhost', run: run.number });
      store.discardPreviousRun();
    }
    onChange();
  }
}

function outcomeOf({ first, outcome }: Ghost): string {
  return first < 0 ? 'The run is the same as before.' : `${shortString(outcome, 300)}.`;
}

/** Example: `What-if: lose: the first Reply from shop to alice`. */
function describeEdit({ words, isAnnotation }: ChangeMade): string {
  return `${isAnnotation ? 'Edit' : 'What-if'}: ${shortString(words, 300).replace(/(^|; )(lose|crash|pause|duplicate): /g, '$1$2 ')}`;
}
