/** The toolbar's button that enlarges a cramped editor, and restores the layout of the window. */
import { html, render } from 'lit';
import type { Transport } from '../store/host/transport';
import { icon } from '../ui/icon';

export interface SizeButton {
  readonly element: HTMLElement;
  setEnlarged(isEnlarged: boolean): void;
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

export function createSizeButton(transport: Transport): SizeButton {
  const element = Object.assign(document.createElement('button'), { className: 'tool size-button' });
  const narrow = matchMedia('(width < 800px)');
  const low = matchMedia('(height < 480px)');
  let isEnlarged = false;
  for (const query of [narrow, low]) query.addEventListener('change', draw);
  element.addEventListener('click', ({ detail: clickCount }) => {
    transport.send(isEnlarged ? { type: 'restoreLayout' } : { type: 'enlargeEditor', isLow: low.matches });
    // After a click with the pointer, Enter must be *Next* again.
    if (clickCount > 0) element.blur();
  });
  draw();
  return {
    element,
    setEnlarged(value) {
      isEnlarged = value;
      draw();
    },
  };

  function draw(): void {
    const action = isEnlarged ? RESTORE : ENLARGE;
    element.hidden = !(isEnlarged || narrow.matches || low.matches);
    element.ariaLabel = action.label;
    element.title = action.title;
    render(html`${icon(action.icon)}<span class="words">${action.text}</span>`, element);
  }
}
