/** The switch between the two diagrams, and the menu with the other views of a run. */
import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import { isDrawnByMermaid } from '../../../src/trace/authored';
import { grouped } from '../../../src/base/wording/count';
import type { Store } from '../../store/store';
import { allowsTimeline, showsTree } from '../../store/view/time-axis';
import type { Tab } from '../../store/view/view-state';
import { prefersStory } from '../../store/visibility/story';
import { WITHOUT_MERGED_TOOLS } from '../../store/steps/paired-steps';
import { icon } from '../../ui/icon';
import { closeMenu, menuItem, moveInMenu, placeMenu } from './menu-item';
import { emit } from '../../ui/emit';
import { mainPanelState, viewSwitch } from '../../ui/view-switch';

const MENU_ID = 'view-choice';

interface ViewOption {
  readonly name: string;
  readonly tab: Tab;
  /** Undefined if the view does not change this setting. */
  readonly isStory?: boolean;
  readonly title?: string;
}

const TREE: ViewOption = { name: 'Tree', tab: 'diagram', title: 'The spans, each below its caller' };

export function viewChoice(store: Store, hasMainPanel: boolean): TemplateResult {
  const options = optionsOf(store);
  const isTree = store.view.tab === 'diagram' && showsTree(store);
  // The switch chooses the diagram, and the menu only its events.
  const keepsSequence = store.view.tab === 'sequence';
  const { showsStory } = storyState(store);
  const currentTab = keepsSequence ? 'diagram' : store.view.tab;
  const current = options.find((option) => {
    const { tab, isStory = showsStory } = option;
    return tab === currentTab && isStory === showsStory && (option === TREE) === isTree;
  })!;
  const item = (option: ViewOption): TemplateResult =>
    menuItem({
      icon: option === current ? 'check' : 'blank',
      name: option.name,
      ...(option.title !== undefined && { title: option.title }),
      key: option.isStory === undefined ? '' : 'Y',
      pressed: option === current,
      run(event) {
        closeMenu(event);
        if (option.tab !== currentTab || option === TREE) store.setView({ tab: option.tab });
        if (store.view.tab === 'diagram' && allowsTimeline(store))
          store.setView({ spanView: option === TREE ? 'tree' : 'timeline' });
        if (option.isStory !== undefined) setShowStory(store, option.isStory);
      },
    });
  const label = html`<span>View${current.isStory === true || current.name === 'Diagram' ? nothing : html`<span class="view-name">: ${current.name}</span>`}</span>`;
  return html`${diagramSwitch(store, hasMainPanel)}<button class="view-choice" popovertarget=${MENU_ID}
      aria-label="View: ${current.name}">${label}${icon('chevron-down')}</button>
    <div id=${MENU_ID} class="menu" popover role="group" aria-label="Views" @beforetoggle=${placeMenu} @keydown=${moveInMenu}>
      <section>${options.map(item)}</section>
      <section>${mermaidItem(store)}</section>
    </div>`;
}

/** The sequence diagram of spans folds calls, even if the timeline omits no event. */
function storyState(store: Store): Pick<Store, 'hasStory' | 'showsStory'> {
  const selectsCalls = store.view.tab === 'sequence' && allowsTimeline(store);
  return selectsCalls ? { hasStory: true, showsStory: prefersStory(store.view) } : store;
}

function diagramSwitch(store: Store, hasMainPanel: boolean): TemplateResult {
  const views = { diagram: 'space-time', sequence: 'sequence', events: undefined } as const;
  const { prefersMessages, tab } = store.view;
  return viewSwitch(
    views[tab],
    mainPanelState(hasMainPanel, prefersMessages !== true),
    (position) => {
      if (position === 'panel') store.setView({ tab: tab === 'events' ? 'diagram' : tab, prefersMessages: false });
      else showMessages(store, position === 'sequence' ? position : 'diagram');
    },
    allowsTimeline(store),
  );
}

function mermaidItem({ run }: Store): TemplateResult | typeof nothing {
  if (run === undefined || isDrawnByMermaid(run.info)) return nothing;
  return menuItem({
    icon: 'open-preview',
    name: 'Preview as Mermaid',
    key: '',
    run(event) {
      closeMenu(event);
      emit(event.currentTarget as HTMLElement, 'preview-mermaid', {});
    },
  });
}

function optionsOf(store: Store): ViewOption[] {
  const { run } = store;
  const { hasStory } = storyState(store);
  // The count is hidden in a perspective, because it would reveal how many events are still to come.
  const title =
    run === undefined || run.seenBy !== undefined
      ? 'Every event of the run'
      : `All ${grouped(run.columns.length)} events`;
  const diagrams: ViewOption[] = hasStory
    ? [
        { name: 'Key events', tab: 'diagram', isStory: true, title: 'The steps that explain what happened' },
        { name: 'All events', tab: 'diagram', isStory: false, title },
      ]
    : [{ name: 'Diagram', tab: 'diagram' }];
  return [...(allowsTimeline(store) ? [TREE] : []), ...diagrams, { name: 'Event list', tab: 'events' }];
}

/** Switches to the sequence diagram, or back to the diagram. */
export function toggleSequence(store: Store): void {
  showMessages(store, store.view.tab === 'sequence' ? 'diagram' : 'sequence');
}

/** Shows one of the two diagrams, also in place of a main panel. */
export function showMessages(store: Store, tab: Exclude<Tab, 'events'>): void {
  store.setView({ tab, prefersMessages: true, prefersLanes: true });
}

export function toggleStory(store: Store): void {
  if (store.view.tab === 'diagram' && showsTree(store)) return store.setView({ spanView: 'timeline' });
  const { hasStory, showsStory } = storyState(store);
  if (!hasStory)
    return store.refuse(
      store.run?.complete === false
        ? 'The key events are available when the run is finished'
        : store.run?.info.comparison === undefined
          ? 'All events of this run are already shown'
          : 'Only two short scenario runs can be compared by their key events',
    );
  setShowStory(store, !showsStory);
}

function setShowStory(store: Store, story: boolean): void {
  // A search, the cones and a perspective need the merged picture of a comparison.
  if (story && store.run?.info.comparison !== undefined) store.setView(WITHOUT_MERGED_TOOLS);
  store.setView({ show: story ? 'story' : 'everything' });
  store.announce(story ? 'The key events are shown' : 'All events are shown');
}
