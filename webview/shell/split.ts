/**
 * The split between the diagram and the side area, with a sash that can be dragged or moved with the arrow keys. In a
 * narrow window or with a wide sequence diagram, the side area is below, and has a sash only while a tab is open.
 * The timeline of a trace needs height more than width, so an open tab is beside it if both fit.
 */
import { setHidden } from '../ui/part';
import type { Part } from '../ui/part';
import { hasColumn } from '../store/steps/lesson';
import { showsSpans } from '../store/view/side-tabs';
import type { SideTabs } from '../store/view/side-tabs';
import { showsTree } from '../store/view/time-axis';
import type { Store } from '../store/store';
import { DEFAULT_VIEW } from '../store/view/view-state';
import { createEditFold } from './side/edit-fold';
import { watchWideSequence } from './side/wide-sequence';

/** Below this width in pixels the side area moves below the diagram. */
const NARROW_PX = 720;
/** A window that is too low for the diagram above a tab, as at 200 % zoom, keeps them side by side if it can. */
const LOW_WINDOW_PX = 440;
const MIN_SIDE_BY_SIDE_PX = 560;
/** The default share of the *Span* tab below the rows of a trace. */
const SPAN_TAB_SHARE = 0.34;
const MIN_SHARE = 0.15;
const MAX_SHARE = 0.75;

export function createSplit(
  store: Store,
  tabs: SideTabs,
  main: HTMLElement,
  side: HTMLElement,
  onRearranged: () => void,
): Part & { readonly element: HTMLElement } {
  const element = document.createElement('main');
  element.className = 'split';
  const sash = document.createElement('div');
  sash.className = 'sash';
  sash.tabIndex = 0;
  sash.setAttribute('role', 'separator');
  sash.setAttribute('aria-label', 'Size of the side area');
  sash.setAttribute('aria-valuemin', String(MIN_SHARE * 100));
  sash.setAttribute('aria-valuemax', String(MAX_SHARE * 100));
  const editFold = createEditFold(store, render);
  element.append(main, sash, side, editFold.button);
  let renderedKey = '';
  let size = { widthPx: 0, isNarrow: false };
  const needsWidth = watchWideSequence(store, element, render);

  new ResizeObserver(() => {
    // The window's height is used because a banner changes that of the element.
    const minWidthPx = innerHeight <= LOW_WINDOW_PX ? MIN_SIDE_BY_SIDE_PX : NARROW_PX;
    if (element.clientWidth > 0) size = { widthPx: element.clientWidth, isNarrow: element.clientWidth < minWidthPx };
    const wasNarrow = tabs.isNarrow;
    render();
    if (tabs.isNarrow !== wasNarrow) onRearranged();
  }).observe(element);
  new ResizeObserver(() => sash.setAttribute('aria-valuenow', String(Math.round(shownShare() * 100)))).observe(side);

  sash.addEventListener('pointerdown', (event) => {
    if (event.button !== 0) return;
    event.preventDefault();
    sash.focus();
    sash.setPointerCapture(event.pointerId);
    const move = (to: PointerEvent): void => {
      const bounds = element.getBoundingClientRect();
      resize(isBelow() ? (bounds.bottom - to.clientY) / bounds.height : (bounds.right - to.clientX) / bounds.width);
    };
    const end = (): void => {
      sash.removeEventListener('pointermove', move);
      sash.removeEventListener('pointerup', end);
      sash.removeEventListener('pointercancel', end);
    };
    sash.addEventListener('pointermove', move);
    sash.addEventListener('pointerup', end);
    sash.addEventListener('pointercancel', end);
  });
  sash.addEventListener('keydown', (event) => {
    const delta = { ArrowLeft: 0.03, ArrowUp: 0.03, ArrowRight: -0.03, ArrowDown: -0.03 }[event.key];
    if (delta === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    resize(shownShare() + delta);
  });
  sash.addEventListener('dblclick', () => resize(DEFAULT_VIEW[shareField()]));

  return { element, render };

  function isBelow(): boolean {
    const { run, view } = store;
    const hasRows = showsSpans(run) && view.tab === 'diagram' && !showsTree(store);
    return tabs.isNarrow && !(hasRows && view.tabOpen && size.widthPx >= MIN_SIDE_BY_SIDE_PX);
  }

  function shareField(): 'sideShare' | 'lowerShare' | 'columnShare' {
    if (!isBelow()) return 'sideShare';
    const { run, view } = store;
    const needsSpace = view.draft !== undefined || tabs.selected !== 'chapter';
    return hasColumn(run) && !needsSpace ? 'columnShare' : 'lowerShare';
  }

  /** Until the user moves the sash, a column below the diagram has the height that its texts need. */
  function fitsTexts(): boolean {
    return shareField() === 'columnShare' && store.view.columnShare === DEFAULT_VIEW.columnShare;
  }

  function shownShare(): number {
    const isMeasured = fitsTexts() && element.offsetHeight > 0;
    return isMeasured ? side.offsetHeight / element.offsetHeight : givenShare();
  }

  function givenShare(): number {
    const field = shareField();
    const isDefault = store.view[field] === DEFAULT_VIEW[field];
    return field === 'lowerShare' && isDefault && tabs.selected === 'span' ? SPAN_TAB_SHARE : store.view[field];
  }

  function resize(share: number): void {
    store.setView({ [shareField()]: Math.min(MAX_SHARE, Math.max(MIN_SHARE, share)) });
  }

  function render(): void {
    if (size.widthPx > 0) tabs.setNarrow(size.isNarrow || needsWidth(size.widthPx));
    const { sideOpen, tabOpen } = store.view;
    const [narrow, sideShare] = [isBelow(), givenShare()];
    const isTabClosed = narrow && !tabOpen && !hasColumn(store.run);
    const isFolded = editFold.isFolded && narrow && sideOpen && !isTabClosed;
    const isBesideSource = store.source.is !== 'hidden' && fitsTexts();
    const key = `${sideOpen} ${sideShare} ${narrow} ${isTabClosed} ${isFolded} ${fitsTexts()} ${isBesideSource}`;
    // This runs at every step, and redundant writes would trigger a style recalculation.
    if (key === renderedKey) return;
    renderedKey = key;
    setHidden(sash, !sideOpen || isTabClosed || isFolded);
    setHidden(side, !sideOpen || isFolded);
    setHidden(editFold.button, !isFolded);
    side.classList.toggle('folded', isFolded);
    element.classList.toggle('narrow', narrow);
    element.classList.toggle('tab-closed', isTabClosed);
    element.classList.toggle('fits-texts', fitsTexts());
    element.classList.toggle('beside-source', isBesideSource);
    sash.setAttribute('aria-orientation', narrow ? 'horizontal' : 'vertical');
    sash.setAttribute('aria-valuenow', String(Math.round(sideShare * 100)));
    element.style.setProperty('--side-share', String(sideShare));
  }
}
