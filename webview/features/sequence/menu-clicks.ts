/** Opens the menu of changes from a lifeline, a head or an arrow of the sequence diagram. */
import { headMembers, sequencePointAt } from '../../../src/diagram/sequence/change-point';
import type { UnavailableCommands } from '../../store/host/offers';
import type { Transport } from '../../store/host/transport';
import { headTargets, lastChangeableEvent } from '../../store/steps/changeable';
import type { Store } from '../../store/store';
import { attachArrowButtons } from '../../ui/change-menu/arrow-buttons';
import { hasNoModifier } from '../../ui/change-menu/change-menu';
import type { MenuRequest } from '../../ui/change-menu/change-menu';
import { createDragDetector } from '../../ui/drag/drag-click';
import { emit } from '../../ui/emit';
import type { SequenceView } from './sequence-view';

interface Options {
  readonly store: Store;
  readonly transport: Transport;
  readonly offers: UnavailableCommands;
  /** False while the view still draws the previous run. */
  isCurrent(): boolean;
}

/** The distance of a head's menu from the pointer, which leaves the name visible. */
const BELOW_NAME_PX = 16;

export function listenToMenuClicks(view: SequenceView, { store, transport, offers, isCurrent }: Options): void {
  const endsDrag = createDragDetector(view);
  attachArrowButtons(view, {
    store,
    offers,
    messageAt,
    membersOf: (node) => headMembers(view.layout!.diagram, node),
    lose: (run, event) => transport.send({ type: 'change', run, what: 'loseMessage', event }),
  });
  view.addEventListener('pointermove', (mouse) => view.classList.toggle('on-lifeline', requestAt(mouse) !== undefined));
  // The listener captures, so that the click does not also select a row.
  view.addEventListener('click', open, { capture: true });

  function open(click: MouseEvent): void {
    const request = requestAt(click);
    if (request === undefined || endsDrag(click)) return;
    click.stopPropagation();
    emit(view, 'open-change-menu', request);
  }

  function requestAt(mouse: MouseEvent): MenuRequest | undefined {
    const { clientX, clientY } = mouse;
    const lastShown = lastChangeableEvent(store);
    if (lastShown === undefined || !isCurrent() || !hasNoModifier(mouse)) return undefined;
    if ((mouse.composedPath()[0] as Element).closest('button, [data-noted]') !== null) return undefined;
    const hit = view.hitAt(clientX, clientY);
    if (hit?.part === 'head') {
      const targets = headTargets(store, view.layout!.diagram.heads[hit.lane]!.nodes);
      return { targets, anchor: { x: clientX, y: clientY + BELOW_NAME_PX } };
    }
    if (hit?.part !== 'lifeline') return undefined;
    const { x, y } = view.toPicture(clientX, clientY);
    const point = sequencePointAt(store.run!, view.layout!, x, y, lastShown);
    return point && { targets: point.targets, anchor: { x: view.toClient(point.x, y).x, y: clientY, isMarked: true } };
  }

  function messageAt({ clientX, clientY }: MouseEvent): number | undefined {
    const hit = isCurrent() ? view.hitAt(clientX, clientY) : undefined;
    const row = hit?.part === 'arrow' ? view.layout!.diagram.rows[hit.row] : undefined;
    return row?.is === 'arrow' && row.send >= 0 ? row.send : undefined;
  }
}
