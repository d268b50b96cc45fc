/** The toolbar's button that enlarges a cramped editor, and restores the layout of the window. */
import { html, render } from 'lit';
import type { EditorSize } from '../../../src/rpc/messages';
import type { Transport } from '../../store/host/transport';
import { icon } from '../../ui/icon';
import type { ViewScope } from '../../ui/view-scope';

export interface SizeButton {
  readonly element: HTMLElement;
  setEnlarged(isEnlarged: boolean, reached: EditorSize | undefined): void;
}

const ENLARGE = {
  text: 'Enlarge',
  label: 'Enlarge the editor',
  title: 'Enlarge the editor: hide the side bars and the other editor groups',
  icon: 'screen-full',
};
const RESTORE = {
  text: 'Restore',
  label: 'Restore the layout',
  title: 'Restore the layout of the window',
  icon: 'screen-normal',
};

/** A part of the workbench is larger than this. A smaller loss comes from breadcrumbs or a border. */
const MIN_LOSS_PX = 60;

export function createSizeButton({ signal }: ViewScope, transport: Transport): SizeButton {
  const element = Object.assign(document.createElement('button'), { className: 'tool size-button' });
  const narrow = matchMedia('(width < 800px)');
  const low = matchMedia('(height < 480px)');
  let isEnlarged = false;
  let reached: EditorSize | undefined;
  window.addEventListener('resize', update, { signal });
  element.addEventListener('click', ({ detail: clickCount }) => {
    transport.send(offersRestore() ? { type: 'restoreLayout' } : { type: 'enlargeEditor', isLow: low.matches });
    // After a click with the pointer, Enter must be *Next* again.
    if (clickCount > 0) element.blur();
  });
  draw();
  return {
    element,
    setEnlarged(value, size) {
      isEnlarged = value;
      reached = size;
      update();
    },
  };

  function update(): void {
    const widthPx = Math.max(innerWidth, reached?.widthPx ?? 0);
    const heightPx = Math.max(innerHeight, reached?.heightPx ?? 0);
    const hasGrown = widthPx !== reached?.widthPx || heightPx !== reached.heightPx;
    if (isEnlarged && hasGrown) transport.send({ type: 'editorGrown', size: { widthPx, heightPx } });
    draw();
  }

  /** An editor that is cramped again, because the user has shown a side bar, offers *Enlarge* again. */
  function offersRestore(): boolean {
    if (reached === undefined) return isEnlarged;
    const isNarrower = narrow.matches && reached.widthPx - innerWidth > MIN_LOSS_PX;
    const isLower = low.matches && reached.heightPx - innerHeight > MIN_LOSS_PX;
    return !isNarrower && !isLower;
  }

  function draw(): void {
    const action = offersRestore() ? RESTORE : ENLARGE;
    element.hidden = !(isEnlarged || narrow.matches || low.matches);
    element.ariaLabel = action.label;
    element.title = action.title;
    render(html`${icon(action.icon)}<span class="words">${action.text}</span>`, element);
  }
}
