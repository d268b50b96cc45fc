/**
 * The side area: the step's text, the figures, the tabs, and the content of one tab. The height of each part
 * depends on the run and the window, never on the step. Only the content of the tab scrolls. A scenario of a bundled
 * model has the same components in one column instead.
 */
import { html, nothing, render } from 'lit';
import type { TemplateResult } from 'lit';
import type { NoteOffer } from '../../../src/rpc/note-draft';
import { executionOffer, showsAllBranches } from '../../features/causality/whole-diagram';
import { whySection } from '../../features/causality/why-section';
import type { ExplanationView } from '../../features/explain/explanation-view';
import { createFindingBar } from '../../features/explain/finding-bar';
import { createFigures } from '../../features/figures/figures';
import { createFirstVisit } from '../../features/notes/first-visit';
import type { FirstVisit } from '../../features/notes/first-visit';
import { createNextScenario } from '../../features/notes/next-scenario';
import type { NextScenario } from '../../features/notes/next-scenario';
import { createNoteEditorController } from '../../features/notes/note-writing';
import '../../features/notes/notes-panel';
import { createStepText } from '../../features/notes/step-text';
import { createStopMoves } from '../../features/notes/stop-moves';
import type { StopMoves } from '../../features/notes/stop-moves';
import { togetherNoteList } from '../../features/explain/together-notes';
import { createVariantList } from '../../features/notes/variant-list';
import { hasColumn, stayAtEnding } from '../../store/steps/lesson';
import { eventsOfStep } from '../../store/steps/step-position';
import { goToCards } from '../../store/steps/stops';
import type { Run } from '../../store/store';
import { showsSpans } from '../../store/view/side-tabs';
import { SIDE_TABS } from '../../store/view/view-state';
import type { SideTab } from '../../store/view/view-state';
import { setHidden } from '../../ui/part';
import type { Part } from '../../ui/part';
import type { Services } from '../services';
import { createDetails } from './details';
import type { Details, DetailsLayout } from './details';
import { createFirstTab } from './first-tab';
import type { FirstTab } from './first-tab';
import { followSpan } from './follow-span';
import { footer } from './footer';
import { insertLink } from './insert-link';
import { createLessonColumn } from './lesson-column';
import { createTabPanel, tabBar } from './tab-bar';
import { createControls } from '../../features/controls/controls';
import { isLoadingQuestion } from '../../store/steps/visit';

export interface SideArea extends Part {
  readonly element: HTMLElement;
  /** Belongs below the picture. It has the step's text of a span trace, whose side area begins with its findings. */
  readonly captionHost: HTMLElement;
  readonly details: Details;
  readonly visit: FirstVisit;
  readonly next: NextScenario;
  readonly moves: StopMoves;
  /** Switches between the first tab and *Details*. */
  toggleNotes(): void;
  /** Opens the note editor. */
  writeNote(offer: NoteOffer): void;
  /** Shows `chapter/page#heading` in the first tab, until the next step. */
  showPage(see: string): void;
  readonly setPassages: FirstTab['setPassages'];
  /** Shows the comparison that the user chose in *Findings*. */
  readonly setTimeComparison: ExplanationView['setComparison'];
}

/** The figures move into a tab if they would leave it less than this height, and into *Details* while it is open. */
const MIN_TAB_PX = 220;
/** Heights and the horizontal padding, as in side.css. */
const TAB_BAR_PX = 32;
const PADDING_PX = 12;
/** The share of a column's height that an open fold has, as in lesson.css. */
const FOLD_SHARE = 0.68;

/** `requestRender` requests a throttled call of `render`. */
export function createSideArea(services: Services, requestRender: () => void): SideArea {
  const { scope, store, transport, frames, sideTabs, why } = services;
  const element = document.createElement('aside');
  element.className = 'side';
  element.setAttribute('aria-label', 'Step and notes');
  const panels = Object.fromEntries(SIDE_TABS.map((tab) => [tab, createTabPanel(tab)])) as Record<SideTab, HTMLElement>;
  const visit = createFirstVisit(store, transport);
  const stepText = createStepText(store, why);
  const stepHost = Object.assign(document.createElement('div'), { className: 'step-host' });
  const captionHost = Object.assign(document.createElement('div'), { className: 'step-caption' });
  const findingBar = createFindingBar(store, sideTabs, 'tab');
  const figures = createFigures(scope, store, transport, requestRender, () => frames.nextFrame(draw));
  const editor = createNoteEditorController(store, transport, requestRender, sideTabs);
  const firstTab = createFirstTab(services, panels.chapter, requestRender);
  // Lit does not notice that another template has taken a node, so the figures are moved between these directly.
  const figureHosts = {
    top: document.createElement('div'),
    chapter: document.createElement('div'),
    details: document.createElement('div'),
  };
  figureHosts.top.className = 'top-figures';
  const details = createDetails(services, panels.details, figureHosts.details, requestRender);
  const next = createNextScenario(store, transport, requestRender);
  const moves = createStopMoves(store, transport, { visit, next }, () => frames.nextFrame(draw));
  const controls = createControls(store, transport, requestRender);
  const variantList = createVariantList(transport, requestRender);
  const shared = { side: element, visit, firstTab, controls, next, variantList, panels, figures: figureHosts.top };
  const column = createLessonColumn(services, { ...shared, noteEditor: editor.template }, requestRender);
  let [widthPx, heightPx, captionPx] = [0, 0, 0];

  new ResizeObserver(([entry]) => {
    if (entry!.contentRect.width === 0) return;
    [widthPx, heightPx] = [Math.floor(entry!.contentRect.width), entry!.contentRect.height];
    draw();
  }).observe(element);
  new ResizeObserver(([entry]) => {
    if (Math.floor(entry!.contentRect.width) === captionPx) return;
    captionPx = Math.floor(entry!.contentRect.width);
    requestRender();
  }).observe(captionHost);
  followSpan(store, sideTabs);
  stayAtEnding(store);
  why.onChange(requestRender);
  // The diagram's note badges emit this event too, so the listener is on the root.
  scope.root.addEventListener('show-note', showNote);
  element.addEventListener('show-page', (event) => showPage((event as CustomEvent<{ see: string }>).detail.see));

  return {
    element,
    captionHost,
    render: draw,
    details,
    visit,
    next,
    moves,
    toggleNotes() {
      if (sideTabs.shown !== 'chapter') sideTabs.open('chapter');
      else if (sideTabs.isNarrow && !hasColumn(store.run)) store.setView({ tabOpen: false });
      else sideTabs.open('details');
    },
    writeNote: editor.open,
    showPage,
    setPassages: firstTab.setPassages,
    setTimeComparison(run, comparison) {
      firstTab.setTimeComparison(run, comparison);
      sideTabs.open('chapter');
    },
  };

  function draw(): void {
    const { run, view } = store;
    const hasCaption = run !== undefined && showsSpans(run) && !hasStepsAtSide();
    const host = hasCaption ? captionHost : stepHost;
    if (stepText.element.parentNode !== host) host.append(stepText.element);
    if (hasCaption && captionPx > 0) stepText.render(run, captionPx, heightPx);
    // A folded area cannot be measured. It is drawn when it has a size again.
    if (!view.sideOpen || widthPx === 0 || element.classList.contains('folded')) return;
    if (run === undefined) return void render(nothing, element);
    // A drag spends each frame on the diagram.
    if (element.classList.toggle('previewing', run.info.preview !== undefined)) return;
    if (hasColumn(run)) return drawColumn(run);

    render(template(run), element);
    findingBar.render();
    controls.render();
    if (!hasCaption) stepText.render(run, widthPx, heightPx);
    const figuresPx = figures.reserve(run, widthPx - 2 * PADDING_PX);
    // The figures would push the tabs down when they arrive. A note form cannot wait, because it must get the focus.
    const awaitsFigures = figures.isPending && view.draft === undefined;
    element.classList.toggle('awaits-figures', awaitsFigures);
    if (awaitsFigures) return;
    const tabPx = heightPx - (hasCaption ? 0 : stepText.heightPx) - TAB_BAR_PX;
    drawTab(run, tabPx, figuresPx);
  }

  /** A sequence diagram needs the height, so its steps are beside it, as those of a lesson are. */
  function hasStepsAtSide(): boolean {
    return store.recordingSteps?.incident !== undefined && store.view.sideOpen;
  }

  /** Renders the selected tab and the figures, which share the height `tabPx`. */
  function drawTab(run: Run, tabPx: number, figuresPx: number): void {
    const { shown } = sideTabs;
    const hasFigures = figuresPx > 0;
    const lacksRoom = hasFigures && (sideTabs.isNarrow || tabPx - figuresPx < MIN_TAB_PX);
    const isOnTop = hasFigures && !lacksRoom && shown !== 'details';
    const followsNote = lacksRoom && shown === 'chapter' && run.info.kind === 'scenario';
    const tabHost = followsNote ? figureHosts.chapter : figureHosts.details;
    placeFigures(isOnTop ? figureHosts.top : tabHost);
    drawPanels(run, { heightPx: tabPx, hasFigures, opensOnFigures: lacksRoom });
    if (shown === 'chapter') firstTab.render(run, lacksRoom ? figureHosts.chapter : undefined);
    figures.render(run, !hasFigures || isOnTop || followsNote || (shown === 'details' && details.shows('figures')));
  }

  function drawColumn(run: Run): void {
    if (isLoadingQuestion(run)) return void render(nothing, element);
    render(html`${column.template(run)}${footer(store, run, moves, next)}`, element);
    // The controls load after the answer, so that they neither delay the opening nor appear late at the ending.
    if (run.visit?.limit === undefined) controls.render();
    const hasFigures = figures.reserve(run, widthPx - 2 * PADDING_PX) > 0;
    placeFigures(hasFigures && sideTabs.shown !== 'details' ? figureHosts.top : figureHosts.details);
    drawPanels(run, { heightPx: FOLD_SHARE * heightPx, hasFigures, opensOnFigures: false });
    figures.render(run, true);
    column.layOut(run);
  }

  function placeFigures(host: HTMLElement): void {
    if (figures.element.parentNode !== host) host.append(figures.element);
    setHidden(figureHosts.top, host !== figureHosts.top);
  }

  /** Shows the panel of the selected tab or fold, and renders it unless it is the first. */
  function drawPanels(run: Run, layout: DetailsLayout): void {
    const { shown } = sideTabs;
    const role = hasColumn(run) ? 'group' : 'tabpanel';
    for (const tab of SIDE_TABS) {
      setHidden(panels[tab], tab !== shown);
      if (panels[tab].role !== role) panels[tab].role = role;
    }
    // A saved form must not stay in the hidden tab, where the next note would inherit its undo history.
    if (shown !== 'notes' && store.view.draft === undefined) render(nothing, panels.notes);
    if (shown === 'span') render(firstTab.spanTab(run), panels.span);
    else if (shown === 'why')
      render(showsAllBranches(store.run) ? executionOffer(store, transport) : whySection(store, why), panels.why);
    else if (shown === 'notes') render(notesTab(run), panels.notes);
    else if (shown === 'details') details.render(run, layout);
  }

  function template(run: Run): TemplateResult {
    return html`${stepHost}${figureHosts.top}${tabBar(store, sideTabs, run, panels)}${showsSpans(run) ? findingBar.element : nothing}${Object.values(panels)}${controls.element}`;
  }

  function notesTab(run: Run): TemplateResult {
    const isDocked = hasColumn(run) && store.view.draft !== undefined;
    // A column has this link itself.
    const isScenarioWithTabs = run.info.kind === 'scenario' && run.info.comparison === undefined && !hasColumn(run);
    const link = isScenarioWithTabs && store.view.draft === undefined ? insertLink(transport, run) : nothing;
    return html`${isDocked ? nothing : editor.template()}<fl-notes-panel
      ?hidden=${store.view.draft !== undefined}
      .notes=${run.notes}
      .events=${eventsOfStep(store)}
      .about=${firstTab.related}
      .fixed=${run.info.readOnly || run.info.bundled}
    >${variantList(run)}${togetherNoteList(run, transport)}</fl-notes-panel>${link}`;
  }

  /** Reveals the notes of the step: the author's are its text, and the reader's are in the first tab and in *Notes*. */
  function showNote(): void {
    const events = eventsOfStep(store);
    const hasOwn = store.run?.notes.some(
      ({ event, isInNotesFile }) => isInNotesFile === true && events.includes(event),
    );
    if (hasOwn === true) goToCards(store, store.run!);
    if (hasOwn === true && store.run?.visit === undefined && sideTabs.shown !== 'notes') sideTabs.open('chapter');
    else store.setView({ sideOpen: true });
  }

  function showPage(see: string): void {
    firstTab.showPage(see);
    sideTabs.open('chapter');
  }
}
