/**
 * The place where a view is drawn before it appears. It has the size and the styles of the page. It is inert, and a
 * closed shadow root, so the document has only the ids, the focus and the accessible text of the view on screen.
 */
import { LitElement } from 'lit';

export interface Offstage {
  /** False until the style sheet has loaded. A view would measure wrong sizes without it. */
  readonly isReady: boolean;
  add(root: HTMLElement): void;
}

export function createOffstage(): Offstage {
  const host = Object.assign(document.createElement('div'), { className: 'offstage', inert: true });
  const shadow = host.attachShadow({ mode: 'closed' });
  shadow.append(
    ...[...document.head.querySelectorAll('style, link[rel=stylesheet]')].map((each) => each.cloneNode(true)),
  );
  document.body.append(host);
  return {
    get isReady() {
      return [...shadow.querySelectorAll('link')].every(({ sheet }) => sheet !== null);
    },
    add(root) {
      // Some rules select the theme by the classes of the body.
      const themed = shadow.querySelector('.offstage') ?? shadow.appendChild(document.createElement('div'));
      themed.className = `offstage ${document.body.className}`;
      themed.append(root);
    },
  };
}

/** Moves a view into the place of another one. */
export function replaceRoot(previous: HTMLElement, next: HTMLElement): void {
  // An element loses its scroll position when it moves.
  const scrolled = descendantsOf(next)
    .filter((element) => element instanceof HTMLElement && (element.scrollTop !== 0 || element.scrollLeft !== 0))
    .map((element) => ({ element, top: element.scrollTop, left: element.scrollLeft }));
  previous.replaceWith(next);
  for (const { element, top, left } of scrolled) element.scrollTo({ top, left, behavior: 'instant' });
}

export function updatePanelsIn(root: HTMLElement): void {
  for (const element of descendantsOf(root)) if (element instanceof LitElement) element.requestUpdate();
}

function descendantsOf(parent: ParentNode): Element[] {
  return [...parent.querySelectorAll('*')].flatMap((element) =>
    element.shadowRoot === null ? element : [element, ...descendantsOf(element.shadowRoot)],
  );
}
