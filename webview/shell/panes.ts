/**
 * Manages which panes of the side area are open and when each renders. A pane keeps its share of the height regardless
 * of its content, so that the layout is stable while stepping.
 *
 * After a step, the diagram renders first, then one open pane per frame. When idle, off-screen panes release their
 * content but keep their size, so that the DOM stays small however many panes are open.
 */
import { html, nothing, render } from 'lit';
import type { TemplateResult } from 'lit';
import { cache } from 'lit/directives/cache.js';
import type { Store } from '../store/store';
import type { Pane } from '../store/view-state';
import type { FrameQueue } from '../ui/frame-queue';
import { icon } from '../ui/icon';
import type { Part } from '../ui/part';

/** A part that renders independently: a pane, the summary of the current event, or the explanation of spans. */
type Section = Pane | 'reading' | 'explanation';

export interface Panes extends Part {
  /** Marks one pane, or all of them, as changed. They update after the next `render`. */
  invalidate(pane?: Section): void;
  /**
   * Renders a pane with its header and badge. A pane that is `collapsedByDefault` stays closed until the user opens it.
   */
  pane(
    name: Pane,
    title: string,
    badge: string | TemplateResult,
    content: () => TemplateResult,
    collapsedByDefault?: boolean,
  ): TemplateResult;
  /** Returns the section's cached content, and re-renders it when it is due. */
  contentOf(name: Section, renderContent: () => TemplateResult | typeof nothing): TemplateResult | typeof nothing;
  isCollapsed(name: Pane, collapsedByDefault: boolean): boolean;
  /** Opens a pane and scrolls it into view. */
  reveal(name: Pane): void;
  close(name: Pane): void;
}

/** Panes that may have no focusable content. They are tab stops themselves, so that the keyboard can scroll them. */
const READ_ONLY: ReadonlySet<Pane> = new Set(['details', 'invariants', 'underWay']);
/** Off-screen panes are processed this long after the last change or scroll. */
const IDLE_DELAY_MS = 250;
/** Panes within this margin count as visible, so that they are rendered before they scroll into view. */
const RENDER_MARGIN = '50px 0px';

/** `template` renders the whole side area. The parts that it gets from `pane` and `contentOf` update incrementally. */
export function createPanes(
  element: HTMLElement,
  store: Store,
  frames: Pick<FrameQueue, 'defer'>,
  template: () => TemplateResult | typeof nothing,
): Panes {
  /** Cached content of each section that has been rendered, and the sections that are due for a render. */
  const contents = new Map<Section, TemplateResult | typeof nothing>();
  const stale = new Set<Section>();
  /** Sections invalidated since the last `render`. Changes during a round of updates wait for the next round. */
  const invalidated = new Set<Section>();
  /** Sections that must re-render as soon as they are shown, because they were closed or released. */
  const outdated = new Set<Section>();
  const offScreen = new Set<Section>();
  /** Off-screen sections whose content was released, with their scroll positions. */
  const released = new Map<Section, number>();
  let updating: Section | undefined;
  /** The pane to scroll into view after the next render. */
  let pendingReveal: Pane | undefined;
  let isScheduled = false;
  let idleTimer: ReturnType<typeof setTimeout> | undefined;
  let rendered: {
    readonly collapsed: readonly Pane[];
    readonly opened: readonly Pane[];
    readonly more?: boolean | undefined;
    readonly any: boolean;
  } = { collapsed: [], opened: [], any: false };
  const visibilityObserver = new IntersectionObserver(
    (entries) => {
      for (const { target, isIntersecting } of entries) {
        const name = (target as HTMLElement).dataset['pane'] as Pane;
        if (isIntersecting) offScreen.delete(name);
        else offScreen.add(name);
        if (isIntersecting && released.has(name)) {
          stale.add(name);
          outdated.add(name);
        }
        if (isIntersecting && stale.has(name)) scheduleNext();
      }
      scheduleIdleWork();
    },
    { root: element, rootMargin: RENDER_MARGIN },
  );

  return {
    invalidate(pane) {
      if (pane === undefined) for (const name of contents.keys()) invalidated.add(name);
      else if (contents.has(pane)) invalidated.add(pane);
    },
    render() {
      if (!store.view.sideOpen) return;
      for (const name of invalidated) if (!released.has(name)) stale.add(name);
      invalidated.clear();
      const { collapsed, opened, more } = store.view;
      // Render immediately when the user opens or closes a pane, and on the first render of a run.
      if (
        collapsed !== rendered.collapsed ||
        opened !== rendered.opened ||
        more !== rendered.more ||
        store.run === undefined ||
        !rendered.any
      )
        draw(undefined);
      if (stale.size > 0) scheduleNext();
      else scheduleIdleWork();
    },
    pane,
    contentOf,
    isCollapsed,
    reveal,
    close,
  };

  function scheduleNext(): void {
    isScheduled = true;
    frames.defer(drawNext);
  }

  function drawNext(): void {
    isScheduled = false;
    const name = [...stale].find((each) => !offScreen.has(each));
    if (name !== undefined) draw(name);
    if ([...stale].some((each) => !offScreen.has(each))) scheduleNext();
    else scheduleIdleWork();
  }

  function scheduleIdleWork(): void {
    clearTimeout(idleTimer);
    idleTimer = setTimeout(() => frames.defer(processOffScreen), IDLE_DELAY_MS);
  }

  /** Releases the content of off-screen panes, or updates those that are in use. */
  function processOffScreen(): void {
    // Keep the content while the whole side area is closed, so that it reopens instantly.
    if (isScheduled || !store.view.sideOpen) return;
    const toRelease = [...offScreen].filter((name) => !released.has(name) && !isInUse(name));
    for (const name of toRelease) {
      released.set(name, bodyOf(name)?.scrollTop ?? 0);
      stale.delete(name);
    }
    const [name] = stale;
    if (name !== undefined || toRelease.length > 0) draw(name);
    if (stale.size > 0) frames.defer(processOffScreen);
  }

  /**
   * Returns true if a pane has the focus or a text selection. The notes always count: they hold a reading position or a
   * draft.
   */
  function isInUse(name: Section): boolean {
    const body = bodyOf(name);
    const selection = document.getSelection();
    return (
      name === 'notes' ||
      body?.contains(document.activeElement) === true ||
      (selection?.type === 'Range' && body?.contains(selection.anchorNode) === true)
    );
  }

  function bodyOf(name: Section): HTMLElement | null {
    return element.querySelector(`#pane-${name}`);
  }

  /** Renders the headers of all panes, and the content of one section. */
  function draw(name: Section | undefined): void {
    updating = name;
    const { collapsed, opened, more } = store.view;
    rendered = { collapsed, opened, more, any: store.run !== undefined };
    // Clear the flag here too, in case the template no longer includes this pane.
    if (name !== undefined) stale.delete(name);
    if (store.run === undefined) {
      contents.clear();
      stale.clear();
    }
    const returning = [...released].filter(([each]) => !offScreen.has(each));
    for (const [each] of returning) released.delete(each);
    render(template(), element);
    updating = undefined;
    for (const [each, scrolled] of returning) if (scrolled > 0) bodyOf(each)?.scrollTo(0, scrolled);
    for (const each of element.querySelectorAll('.panes > .pane, .pane.perspective')) visibilityObserver.observe(each);
    if (pendingReveal !== undefined)
      element.querySelector(`[data-pane=${pendingReveal}]`)?.scrollIntoView({ block: 'nearest' });
    pendingReveal = undefined;
  }

  function contentOf(
    name: Section,
    renderContent: () => TemplateResult | typeof nothing,
  ): TemplateResult | typeof nothing {
    const cached = contents.get(name);
    if (cached !== undefined && updating !== name && !outdated.has(name)) return cached;
    outdated.delete(name);
    const content = renderContent();
    contents.set(name, content);
    stale.delete(name);
    return content;
  }

  function pane(
    name: Pane,
    title: string,
    badge: string | TemplateResult,
    content: () => TemplateResult,
    collapsedByDefault = false,
  ): TemplateResult {
    const collapsed = isCollapsed(name, collapsedByDefault);
    if (collapsed) {
      // A closed pane is not updated until it reopens. Its DOM is kept, so that expanded items stay expanded.
      stale.delete(name);
      outdated.add(name);
      if (collapsedByDefault) contents.delete(name);
    }
    const body = released.has(name) ? nothing : collapsed ? (contents.get(name) ?? nothing) : contentOf(name, content);
    return html`<section class="pane ${name} ${collapsed ? 'shut' : ''}" data-pane=${name}>
      <h2>
        <button aria-expanded=${String(!collapsed)} aria-controls="pane-${name}" @click=${() => (collapsed ? reveal(name) : close(name))}>
          ${icon(collapsed ? 'chevron-right' : 'chevron-down')}<span>${title}</span>${badge}
        </button>
      </h2>
      <div class="body" id="pane-${name}" ?hidden=${collapsed} tabindex=${READ_ONLY.has(name) ? 0 : nothing} role=${READ_ONLY.has(name) ? 'group' : nothing} aria-label=${READ_ONLY.has(name) ? title : nothing}>${cache(body)}</div>
    </section>`;
  }

  function isCollapsed(name: Pane, collapsedByDefault: boolean): boolean {
    const { collapsed, opened } = store.view;
    return collapsed.includes(name) || (collapsedByDefault && !opened.includes(name));
  }

  function reveal(name: Pane): void {
    pendingReveal = name;
    open(name);
  }

  function open(name: Pane): void {
    const { collapsed, opened } = store.view;
    const isUnderMore = name !== 'notes' && !(name === 'perspective' && store.run?.info.compare !== undefined);
    store.setView({
      sideOpen: true,
      ...(isUnderMore ? { more: true } : {}),
      collapsed: without(collapsed, name),
      opened: [...without(opened, name), name],
    });
  }

  function close(name: Pane): void {
    const { collapsed, opened } = store.view;
    store.setView({ collapsed: [...without(collapsed, name), name], opened: without(opened, name) });
  }
}

function without(panes: readonly Pane[], name: Pane): Pane[] {
  return panes.filter((each) => each !== name);
}
