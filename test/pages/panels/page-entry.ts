/** Entry point of the panel test page: registers all panels and the functions that mount them. */
import '../../../webview/features/events/event-panel';
import '../../../webview/features/events/events-list';
import '../../../webview/features/notes/chapter-page';
import '../../../webview/features/notes/notes-panel';
import '../../../webview/features/causality/perspective-panel';
import '../../../webview/features/runs/runs-table';
import '../../../webview/features/sequence/sequence-view';
import '../../../webview/features/state/state-panel';
import '../../../webview/features/checks/verdict-list';
import type { EventsSource } from '../../../webview/features/events/events-list';
import { syntheticDetail, syntheticEvent } from './samples';
import { safeSvg } from '../../../webview/ui/mermaid/safe-svg';

declare global {
  interface Window {
    /** Events that the panel has dispatched since it was mounted. */
    dispatched: { name: string; detail: unknown }[];
    safeSvg: typeof safeSvg;
    /** Replaces the mounted panel and waits until it has rendered. */
    mount(tag: string, props: Record<string, unknown>): Promise<void>;
    /** Mounts the event list with a generated trace. `requestedRanges` records the details that it requests. */
    mountEvents(count: number, current: number): Promise<void>;
    requestedRanges: (readonly [number, number])[];
    shownText(): string;
    /** Sets properties of the mounted panel and waits until it has rendered. */
    change(props: Record<string, unknown>): Promise<void>;
  }
}

const EVENT_NAMES = [
  'go',
  'open-link',
  'show-page',
  'answer-question',
  'show-note',
  'show-perspective',
  'sequence-drawn',
];
window.dispatched = [];
window.safeSvg = safeSvg;
window.mount = async (tag, props) => {
  window.dispatched = [];
  const stage = document.querySelector<HTMLElement>('main')!;
  const element = document.createElement(tag);
  for (const name of EVENT_NAMES) {
    element.addEventListener(name, (event) =>
      window.dispatched.push({ name, detail: (event as CustomEvent<unknown>).detail }),
    );
  }
  Object.assign(element, props);
  stage.replaceChildren(element);
  await settled();
};
window.requestedRanges = [];
window.mountEvents = async (count, current) => {
  window.requestedRanges = [];
  let loaded: readonly [number, number] = [0, 0];
  const source: EventsSource = {
    ref: syntheticEvent,
    detail: (i) => (i >= loaded[0] && i < loaded[1] ? syntheticDetail(i) : undefined),
    prefetch(from, to) {
      window.requestedRanges.push([from, to]);
      if (from >= loaded[0] && to <= loaded[1]) return;
      loaded = [from, to];
      setTimeout(() => void window.change({ revision: window.requestedRanges.length }), 5);
    },
  };
  await window.mount('fl-events-list', { source, count, current });
};
window.shownText = () => textOf(document.querySelector('main')!).replace(/\s+/g, ' ').trim();

function textOf(node: Node): string {
  if (node instanceof Element && getComputedStyle(node).display === 'none') return '';
  if (node.nodeType === Node.TEXT_NODE) return node.nodeValue ?? '';
  const inside = node instanceof Element && node.shadowRoot ? node.shadowRoot : node;
  const inline = node instanceof Element && getComputedStyle(node).display.startsWith('inline');
  const text = [...inside.childNodes].map(textOf).join('');
  return inline ? text : ` ${text} `;
}
window.change = async (props) => {
  Object.assign(document.querySelector('main')!.firstElementChild!, props);
  await settled();
};

// Child elements render after their parent, and resize observers run one frame later.
async function settled(): Promise<void> {
  for (let i = 0; i < 3; i++) await new Promise((resolve) => requestAnimationFrame(resolve));
}
