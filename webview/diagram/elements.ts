/** Creates the DOM elements of the diagram: the lane heads, the scrolling viewport with its surface, and a hint. */
import type { Ruler } from '../../src/diagram/frame/ruler';
import type { LaneActions } from '../store/view/lane-actions';
import { createHeads } from './heads/heads';
import type { Heads } from './heads/heads';
import { createDiagramSurface } from './surface/picture';
import type { DiagramSurface } from './surface/picture';

export interface Elements {
  readonly element: HTMLElement;
  readonly heads: Heads;
  /** The focusable scroll container. */
  readonly view: HTMLElement;
  /** Spacer with the size of the whole diagram, capped at the browser's maximum element size. */
  readonly canvas: HTMLElement;
  readonly surface: DiagramSurface;
  readonly hint: HTMLElement;
  /** Invisible text in the diagram's font. Its width changes when the font does. */
  readonly fontProbe: HTMLElement;
}

/** Screen readers announce these on every focus, so they are short. The legend lists all keys. */
const ARIA_LABEL = 'Space-time diagram';
const ARIA_DESCRIPTION = 'Arrow keys step. The question mark key lists all keys.';

/** `onFocus` scrolls the lane of a node into view. */
export function createElements(lanes: LaneActions, ruler: Ruler, onFocus: (node: number) => void): Elements {
  const element = div('diagram');
  const heads = createHeads(lanes, ruler, onFocus);
  const view = createViewElement(ARIA_LABEL);
  const canvas = div('canvas');
  const surface = createDiagramSurface();
  const hint = div('hint');
  hint.hidden = true;
  const fontProbe = div('font-probe');
  fontProbe.setAttribute('aria-hidden', 'true');
  fontProbe.textContent = 'mmmiii 0123456789';
  canvas.append(surface.element);
  view.append(canvas);
  element.append(heads.element, view, div('focus-ring'), hint, fontProbe);
  return { element, heads, view, canvas, surface, hint, fontProbe };
}

/** Creates the focusable scroll container of a diagram. */
export function createViewElement(label: string): HTMLElement {
  const view = div('view');
  view.tabIndex = 0;
  view.setAttribute('role', 'application');
  view.setAttribute('aria-roledescription', 'space-time diagram');
  view.setAttribute('aria-label', label);
  view.setAttribute('aria-description', ARIA_DESCRIPTION);
  return view;
}

export function div(className: string): HTMLElement {
  const element = document.createElement('div');
  element.className = className;
  return element;
}
