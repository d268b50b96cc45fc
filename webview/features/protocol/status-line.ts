/** Controller of the status line above the diagram of a user-written protocol. */
import { html, render } from 'lit';
import type { ProtocolAction, ProtocolStatus } from '../../../src/rpc/protocol-status';
import type { Store } from '../../store/store';
import type { Transport } from '../../store/host/transport';
import { createHeightHold } from '../../ui/hold-height';
import { setHidden } from '../../ui/part';
import type { Part } from '../../ui/part';
import { hintsTemplate, statusTemplate } from './status-templates';
import type { ScopeFold } from './status-templates';

/** Selects the button for the next hint, which is in the status line until the hints are open. */
const NEXT_HINT = '[data-action="nextHint"], [data-action="showSolution"]';

export interface StatusLine extends Part {
  readonly element: HTMLElement;
  update(status: ProtocolStatus): void;
}

export function createStatusLine(
  root: HTMLElement,
  store: Store,
  transport: Transport,
  onChange: () => void,
): StatusLine {
  const element = document.createElement('section');
  element.className = 'protocol-status';
  element.setAttribute('aria-label', 'Status of the protocol');
  element.hidden = true;
  let status: ProtocolStatus = {};
  let focusedRun: number | undefined;
  let scope: ScopeFold = { isOpen: false, toggle: toggleScope };
  const holdHeight = createHeightHold(element);
  const send = (action: ProtocolAction): void => transport.send({ type: 'protocolAction', action });
  // The status may arrive before or after its run.
  store.on('run', () => queueMicrotask(goToFocus));

  return {
    element,
    update(next) {
      const previous = status;
      status = next;
      goToFocus();
      const { verdict, puzzle } = next;
      if (verdict && verdict.state !== 'checking' && verdict.text !== previous.verdict?.text)
        store.announce(verdict.text);
      if (puzzle && puzzle.hints.length > (previous.puzzle?.hints.length ?? Infinity))
        store.announce(`Hint ${puzzle.hints.length}: ${puzzle.hints.at(-1)}`);
      onChange();
    },
    render() {
      const { blocked, error, verdict, puzzle } = status;
      setHidden(element, (blocked ?? error ?? verdict ?? puzzle) === undefined);
      holdHeight(puzzle === undefined && (verdict?.state === 'checking' || error?.phase === 'load'));
      // The layout stays while the user types code that does not load yet.
      if (error?.phase !== 'load') root.classList.toggle('search-covers-run', status.coversRun === true);
      root.classList.toggle('can-save-test', status.canSaveTest === true);
      const hadFocus = element.contains(document.activeElement);
      render(
        html`${statusTemplate(status, store.run !== undefined, scope, send)}${hintsTemplate(puzzle, send)}`,
        element,
      );
      // Opening or closing the hints removes the focused button. The toolkit's buttons are focusable a frame later.
      if (hadFocus && !element.contains(document.activeElement) && document.hasFocus())
        requestAnimationFrame(() => element.querySelector<HTMLElement>(NEXT_HINT)?.focus());
    },
  };

  function toggleScope(): void {
    scope = { ...scope, isOpen: !scope.isOpen };
    onChange();
  }

  function goToFocus(): void {
    const { focus } = status;
    if (store.run?.number !== focusedRun) focusedRun = undefined;
    if (focus === undefined || store.run?.number !== focus.run || focusedRun === focus.run) return;
    focusedRun = focus.run;
    store.goTo(focus.event);
  }
}
