/** The toolbar's menu, with all that the toolbar leaves out. Each of them also has a key or a command. */
import { html, nothing, render } from 'lit';
import type { TemplateResult } from 'lit';
import type { HostCommand } from '../../src/rpc/host-commands';
import { isFirstStep, isLastStep } from '../store/steps/step-position';
import type { Services } from './services';
import { clockDropdown } from '../features/clocks/clock-choice';
import { isTimed } from '../store/event-labels';
import type { Move } from '../store/steps/step';
import type { Store } from '../store/store';
import { emit } from '../ui/emit';
import { icon } from '../ui/icon';
import { closeMenu, keyHint, menuItem, moveInMenu, placeMenu } from './menu-item';
import { SPEEDS } from './player';
import { spacingItem } from './spacing-choice';
import { directionItem } from './time-direction';

const MENU_ID = 'view-menu';

/** `zoom` zooms in (1), out (-1) or to a readable scale (0). */
export function viewMenu(services: Services, zoom: (direction: number) => void): TemplateResult {
  const { store } = services;
  // The commands are rendered only while the menu is open, which keeps the DOM small.
  const renderCommands = (event: ToggleEvent): void => {
    const commands = html`<section>${actions(services)}</section><section>${moves(store)}</section>`;
    const menu = event.currentTarget as HTMLElement;
    render(event.newState === 'open' ? commands : nothing, menu.firstElementChild as HTMLElement);
    placeMenu(event);
  };
  return html`<button class="tool" popovertarget=${MENU_ID} aria-label="More controls" title="More controls">${icon('ellipsis')}</button>
    <div id=${MENU_ID} class="menu view-menu" popover role="group" aria-label="More controls" @beforetoggle=${renderCommands} @keydown=${moveInMenu}>
      <div @click=${closeMenu}></div>
      <section>${store.view.tab === 'diagram' ? diagramItems(store, zoom) : nothing}${store.view.tab === 'sequence' ? nothing : conesItem(store)}</section>
      <section>${speedRow(store)}${store.view.tab === 'diagram' && store.run?.info.comparison === undefined ? html`<div class="row">${icon('watch')}<span class="name">Clocks</span>${clockDropdown(store)}${keyHint('K')}</div>` : nothing}</section>
      <section>${sideItem(store)}<div @click=${closeMenu}>${hostItem(services, 'viewOptions', 'More view options…', 'eye')}</div>${menuItem({ icon: 'question', name: 'What the signs mean', key: '?', run: showLegend })}</section>
    </div>`;
}

function actions(services: Services): (TemplateResult | typeof nothing)[] {
  const { store, why } = services;
  const { run } = store;
  const isSingleRun = run !== undefined && run.info.comparison === undefined;
  const isScenario = isSingleRun && run.info.kind === 'scenario';
  const hasGhost = run?.previous !== undefined;
  return [
    menuItem({ icon: 'lightbulb', name: 'Why did this happen?', key: 'W', run: () => why.open() }),
    isScenario ? hostItem(services, 'searchFailures', 'Search for failures…', 'bug') : nothing,
    hasGhost ? hostItem(services, 'compareBefore', 'Compare with before', 'diff') : nothing,
    isSingleRun ? hostItem(services, 'compareWith', 'Compare with…', 'diff') : nothing,
    isScenario && !run.info.readOnly ? hostItem(services, 'keepVariant', 'Keep as a variant…', 'save-as') : nothing,
    hostItem(services, 'share', 'Share…', 'export'),
  ];
}

function hostItem({ transport }: Services, command: HostCommand, name: string, iconName: string): TemplateResult {
  return menuItem({ icon: iconName, name, key: '', run: () => transport.send({ type: 'hostCommand', command }) });
}

function sideItem(store: Store): TemplateResult {
  const { sideOpen } = store.view;
  return menuItem({
    icon: sideOpen ? 'layout-sidebar-right' : 'layout-sidebar-right-off',
    name: sideOpen ? 'Hide the side area' : 'Show the side area',
    key: '',
    run(event) {
      closeMenu(event);
      store.setView({ sideOpen: !sideOpen });
    },
  });
}

function moves(store: Store): TemplateResult[] {
  const { run, step } = store;
  const faults = run?.columns.faults;
  // In a span trace, these moves wrap around.
  const wraps = run?.explanation !== undefined && run.columns.faults.length > 0;
  const item = (move: Move, name: string, iconName: string, key: string, disabled: boolean): TemplateResult =>
    menuItem({ icon: iconName, name, key, disabled, run: () => store.move(move) });
  return [
    item('first', 'First step', 'debug-reverse-continue', 'Home', isFirstStep(store)),
    item('last', 'Last step', 'debug-continue', 'End', isLastStep(store)),
    item('nextFault', 'Next fault', 'arrow-down', 'N', !wraps && faults?.before(step + 1) === faults?.length),
    item('previousFault', 'Previous fault', 'arrow-up', 'Shift+N', !wraps && (faults?.before(step) ?? 0) === 0),
    item('nextViolation', 'Next violation', 'error', 'V', (run?.columns.violations.length ?? 0) === 0),
  ];
}

function diagramItems(store: Store, zoom: (direction: number) => void): TemplateResult {
  return html`${store.run !== undefined && isTimed(store.run) ? spacingItem(store) : nothing}${directionItem(store)}
    ${menuItem({ icon: 'zoom-in', name: 'Zoom in', key: '+', run: () => zoom(1) })}
    ${menuItem({ icon: 'zoom-out', name: 'Zoom out', key: '−', run: () => zoom(-1) })}
    ${menuItem({ icon: 'screen-normal', name: 'Reset zoom', key: '0', run: () => zoom(0) })}`;
}

function conesItem(store: Store): TemplateResult {
  const { cones } = store.view;
  return menuItem({
    icon: cones ? 'check' : 'type-hierarchy',
    name: 'Causal past and future',
    key: 'X',
    pressed: cones,
    run: () => store.setView({ cones: !cones }),
  });
}

function speedRow(store: Store): TemplateResult {
  const { playSpeed } = store.view;
  const nearest = SPEEDS.reduce((best, each) =>
    Math.abs(each - playSpeed) < Math.abs(best - playSpeed) ? each : best,
  );
  return html`<div class="row">${icon('play')}<span class="name">Playback speed</span>
    <vscode-dropdown
      class="speed"
      aria-label="Playback speed, in steps per second"
      .value=${String(nearest)}
      @change=${(event: Event) => store.setView({ playSpeed: Number((event.target as HTMLSelectElement).value) })}
    >
      ${SPEEDS.map((speed) => html`<vscode-option value=${String(speed)}>${speed}/s</vscode-option>`)}
    </vscode-dropdown>${keyHint('')}</div>`;
}

function showLegend(event: Event): void {
  closeMenu(event);
  emit(event.currentTarget as HTMLElement, 'show-legend', {});
}
