/**
 * The side area: the figures, the current event, the notes and the node states, followed by the panes under “More”.
 * `panes.ts` manages which panes are open and when they render. The content of each pane is in its own file.
 */
import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import { declaresFigures } from '../../src/trace/figures/declared';
import { isClusterLog } from '../../src/trace/cluster/report';
import { KIND } from '../../src/trace/trace';
import type { PanelEvents } from '../ui/emit';
import type { Causal } from '../store/causal';
import type { ClockStore } from '../store/clocks';
import type { States } from '../store/states';
import { comparisonSideOf } from '../store/one-run';
import type { Run, Store } from '../store/store';
import type { Pane } from '../store/view-state';
import type { Pin } from '../store/run-pins';
import type { Transport } from '../store/transport';
import { shortString } from '../../src/diagram/labels/plain-text';
import { icon } from '../ui/icon';
import type { CausalActions } from '../features/causality/causal-actions';
import type { Why } from '../features/causality/why';
import { whyButton, whySection } from '../features/causality/why-section';
import type { FrameQueue } from '../ui/frame-queue';
import type { Glossary } from '../store/glossary';
import { createEventPane } from '../features/events/event-pane';
import { createExplanationView } from '../features/explain/explanation-view';
import type { ExplanationView } from '../features/explain/explanation-view';
import { createClusterView } from '../features/cluster/cluster-view';
import { createFigures } from '../features/figures/figures';
import { createNotes } from '../features/notes/notes';
import { createPredicting } from '../features/notes/predicting';
import type { Predicting } from '../features/notes/predicting';
import { isFirstStep } from '../store/steps/step-position';
import { description } from './heading';
import { createPanes } from './panes';
import type { Part } from '../ui/part';
import { createClockReadings } from '../features/clocks/clock-readings';
import type { Skew } from '../store/skew';
import { createComparedEvent } from '../features/compare/comparison';
import { createOperations } from '../features/checks/operations';
import { currentEventSummary } from '../features/events/current-event';
import { hasNoStates, stateRows, stateTemplate, togglePin } from '../features/state/state-pane';
import { createPerspective } from '../features/causality/perspective';
import { createQuorums } from '../features/state/quorums';
import type { NoteOffer } from '../../src/rpc/note-draft';
import type { SeedsState } from '../../src/rpc/seeds';
import { createSeeds } from '../features/runs/seeds';
import { createSettings } from '../features/runs/settings';
import { createPendingPane } from '../features/state/pending';
import { verdictsBadge, verdictsTemplate } from '../features/checks/verdicts';
import { invariantsAt, invariantsBadge, invariantsTemplate } from '../features/checks/invariants';
import { createNextScenario } from '../features/notes/next-scenario';

export interface SideArea extends Part {
  readonly element: HTMLElement;
  /** Marks one pane, or all of them, as changed. They update after the next `render`. */
  invalidate(pane?: Pane): void;
  toggleNotes(): void;
  /** Opens the notes if necessary, and scrolls them into view. */
  showNotes(): void;
  /** Opens or closes a pane. If the pane does not apply to the run, shows the reason instead. */
  toggle(pane: 'quorums' | 'operations' | 'settings' | 'seeds'): void;
  /** Updates the seeds pane, and reveals it if `show` is true. */
  updateSeeds(state: SeedsState, show: boolean): void;
  /** Checks the client operations against a specification. */
  checkOperations(specification: string): void;
  /** Opens the note editor. */
  writeNote(offer: NoteOffer): void;
  /** Shows `chapter/page#heading` in the notes pane. */
  showPage(see: string): void;
  readonly predicting: Predicting;
  readonly setTimeComparison: ExplanationView['setComparison'];
}

export interface SideAreaOptions {
  readonly store: Store;
  readonly states: States;
  readonly clocks: ClockStore;
  readonly skew: Skew;
  readonly causal: Causal;
  readonly why: Why;
  readonly actions: CausalActions;
  readonly glossary: Glossary;
  readonly transport: Transport;
  readonly frames: Pick<FrameQueue, 'defer'>;
  /** Requests a throttled render. */
  requestRender(): void;
}

export function createSideArea({
  store,
  states,
  clocks,
  skew,
  causal,
  why,
  actions,
  glossary,
  transport,
  frames,
  requestRender,
}: SideAreaOptions): SideArea {
  const element = document.createElement('aside');
  element.className = 'side';
  element.setAttribute('aria-label', 'State, event and notes');
  const { pane, contentOf, isCollapsed, reveal, close, ...panes } = createPanes(element, store, frames, template);
  const nextScenario = createNextScenario(store, transport, () => {
    panes.invalidate();
    requestRender();
  });
  const explanationView = createExplanationView(store, transport, () => {
    panes.invalidate();
    requestRender();
  });
  const clusterView = createClusterView(store, transport, () => {
    panes.invalidate();
    requestRender();
  });
  const notes = createNotes({
    store,
    transport,
    glossary,
    onChange: changeListener('notes'),
    open: () => reveal('notes'),
  });
  element.addEventListener('answer-question', (event) =>
    notes.answer((event as CustomEvent<PanelEvents['answer-question']>).detail),
  );
  why.onChange(() => {
    panes.invalidate('reading');
    changeListener('notes')();
  });
  const predicting = createPredicting(store, transport, causal, () => {
    panes.invalidate();
    requestRender();
  });
  const figures = createFigures(store, transport, requestRender);
  const readings = createClockReadings(store, clocks, skew);
  clocks.onChange(changeListener('details'));
  const perspective = createPerspective(store, transport, changeListener('perspective'));
  const quorums = createQuorums(store, transport, changeListener('quorums'));
  const compared = createComparedEvent(store, transport, changeListener('details'));
  const eventPanel = createEventPane(store, causal, actions, readings, compared);
  const pending = createPendingPane(store, transport, changeListener('underWay'));
  const seeds = createSeeds(store, transport, changeListener('seeds'));
  const settings = createSettings(store, transport, changeListener('settings'));
  const operations = createOperations(
    store,
    transport,
    () => !isCollapsed('operations', true),
    changeListener('operations'),
  );
  // Listen on the document, because the diagram's note badges emit this event too.
  document.addEventListener('show-note', () => reveal('notes'));
  element.addEventListener('see-as', (event) =>
    actions.toggleSeeAs((event as CustomEvent<{ readonly node: string }>).detail.node),
  );
  element.addEventListener('show-page', (event) =>
    showPage((event as CustomEvent<{ readonly see: string }>).detail.see),
  );
  element.addEventListener('pin-field', (event) => togglePin(store, (event as CustomEvent<Pin>).detail));
  element.addEventListener('show-perspective', (event) => {
    reveal('perspective');
    const { node, beside } = (event as CustomEvent<{ readonly node: string; readonly beside?: string }>).detail;
    perspective.show(node, beside);
  });

  return {
    element,
    invalidate,
    render() {
      figures.render();
      panes.render();
    },
    showPage,
    predicting,
    setTimeComparison: explanationView.setComparison,
    writeNote: notes.openEditor,
    toggleNotes() {
      if (store.view.sideOpen && !isCollapsed('notes', hasNoNotes())) close('notes');
      else reveal('notes');
    },
    showNotes: () => reveal('notes'),
    checkOperations(specification) {
      store.setView({ specification });
      reveal('operations');
    },
    updateSeeds(state, show) {
      seeds.update(state);
      if (show) reveal('seeds');
    },
    toggle(name) {
      const reason = store.run === undefined ? undefined : unavailableReason(name, store.run);
      if (reason !== undefined) return store.refuse(reason);
      if (store.view.sideOpen && store.run !== undefined && showsMore(store.run) && !isCollapsed(name, true))
        close(name);
      else reveal(name);
    },
  };

  function invalidate(name?: Pane): void {
    panes.invalidate(name);
    // The state table is part of the notes section.
    if (name === 'state') panes.invalidate('notes');
  }

  /** Returns a change listener that invalidates one pane and requests a render. */
  function changeListener(name: Pane): () => void {
    return () => {
      invalidate(name);
      requestRender();
    };
  }

  function template(): TemplateResult | typeof nothing {
    const { run } = store;
    if (run === undefined) return nothing;
    // Figures, notes and panes can all give away the answer of a prediction.
    if (run.seenBy?.reader === true)
      return html`${description(run)}${predicting.template()}${contentOf('reading', () => readingSection(run, false))}`;
    const { comparison } = run.info;
    const node = run.columns.length > 0 ? (run.columns.nodes[run.columns.node[store.step]!]?.id ?? '') : '';
    // Some panes need a global view of a single run, so they are hidden in a perspective and in a comparison.
    const isWholeRun = comparison === undefined && run.seenBy === undefined;
    // In a comparison, the run that the current event belongs to.
    const side = comparisonSideOf(run, store.step);
    const sideSuffix = comparison === undefined || side === undefined ? '' : ` in ${shortString(comparison[side], 40)}`;
    const showQuorums = run.seenBy === undefined && hasVotes(run);
    const showOperations = run.seenBy === undefined && run.columns.countOf(KIND.invoke) > 0;
    const invariants = isWholeRun && run.columns.length > 0 ? invariantsAt(run, store.step) : [];
    // If the scenario names runs to compare with, that comparison is its purpose, so the pane comes first.
    const hasCompareRuns = run.info.compare !== undefined;
    const perspectivePane = (): TemplateResult =>
      pane('perspective', 'What a node can see', '', () => perspective.template(), !hasCompareRuns);
    // These panes appear once they are used: by a search of seeds, or from the lane of a node.
    const isOpened = (name: Pane): boolean => !isCollapsed(name, true);
    const morePanes = (): TemplateResult => html`
      ${pane('state', 'State', '', () => stateTemplate(run, states, node, store.view.pins, invariants), hasNoStates(run))}
      ${pane('details', 'Event', '', () => eventPanel(run))}
      ${!showsVerdicts(run) ? nothing : pane('verdicts', 'Expected', verdictsBadge(run), () => verdictsTemplate(run), true)}
      ${isWholeRun ? pane('underWay', 'In flight', '', () => pending.template(), true) : nothing}
      ${invariants.length === 0 ? nothing : pane('invariants', 'Invariants', invariantsBadge(invariants), () => invariantsTemplate(invariants), true)}
      ${showQuorums ? pane('quorums', `Quorums${sideSuffix}`, '', () => quorums.template(), true) : nothing}
      ${showOperations ? pane('operations', `Operations${sideSuffix}`, operations.badge(), () => operations.template(), true) : nothing}
      ${run.info.kind === 'scenario' && comparison === undefined ? pane('settings', 'Parameters and network', '', () => settings.template(), true) : nothing}
      ${run.info.kind === 'scenario' && comparison === undefined && (isOpened('seeds') || seeds.badge() !== '') ? pane('seeds', 'Many seeds', isCollapsed('seeds', true) ? seeds.badge() : '', () => seeds.template(), true) : nothing}
      ${!hasCompareRuns && (isOpened('perspective') || run.seenBy !== undefined) ? perspectivePane() : nothing}
    `;
    const more = showsMore(run);
    const { explanation } = run;
    const explained =
      explanation === undefined || run.seenBy !== undefined
        ? nothing
        : contentOf('explanation', () => explanationView.template(run, explanation));
    return html`${isFirstStep(store) ? description(run) : nothing}${predicting.template()}${figures.element}${explained}${clusterView(run)}${isCollapsed('notes', hasNoNotes()) ? contentOf('reading', () => readingSection(run, more && run.notes.length === 0)) : nothing}
      ${hasCompareRuns ? perspectivePane() : nothing}
      ${notesSection(run, node)}
      <section class="more ${more ? 'open' : ''}">
        <h2>
          <button aria-expanded=${String(more)} aria-controls="more" @click=${() => store.setView({ more: !more })}>
            ${icon(more ? 'chevron-down' : 'chevron-right')}<span>${explained === nothing ? 'More' : 'Clocks and causes'}</span>${showsVerdicts(run) ? verdictsBadge(run, ' as expected') : nothing}
          </button>
        </h2>
        <div id="more" class="panes" ?hidden=${!more}>${more ? morePanes() : nothing}</div>
      </section>`;
  }

  function readingSection(run: Run, isSteady: boolean): TemplateResult {
    return html`<section slot="caption" class="reading ${isSteady ? 'steady' : ''}" aria-label="Current event"><h2 class="unseen">Event and notes</h2>${run.seenBy?.reader || run.columns.length === 0 ? nothing : whyButton(why)}${currentEventSummary(store, run)}${nextScenario(run)}</section>`;
  }

  /** Renders the event's note, the caption below it, its chapter page and, unless figures replace it, the state table. */
  function notesSection(run: Run, node: string): TemplateResult {
    const table = (): TemplateResult | typeof nothing =>
      run.info.comparison !== undefined || hasNoStates(run) || declaresFigures(run.info.header)
        ? nothing
        : html`<div slot="states" class="states" tabindex="0" role="region" aria-label="States">${stateRows(run, states, node)}</div>`;
    const collapsed = isCollapsed('notes', hasNoNotes());
    // Omit the state table if the full state pane is open directly below it.
    const isRedundant = showsMore(run) && !isCollapsed('state', hasNoStates(run));
    return html`<section class="notes ${collapsed ? 'shut' : ''} ${notes.isEditing ? 'writing' : ''}" data-pane="notes" aria-label="Notes">
      <div id="pane-notes" class="body">${contentOf('notes', () => (collapsed ? html`${whySection(store, why)}<p class="show-notes"><button @click=${() => reveal('notes')}>${icon('note')} Show notes</button></p>${isRedundant ? nothing : table()}` : notes.template(html`${readingSection(run, false)}${whySection(store, why)}${table()}`)))}</div>
    </section>`;
  }

  /** “More” is open by default in a comparison and when there are neither notes nor spans. */
  function showsMore(run: Run): boolean {
    return (
      store.view.more ??
      (run.info.comparison !== undefined ||
        (hasNoNotes() && run.info.hasSpans !== true && !isClusterLog(run.info.header)))
    );
  }

  /** Returns true if there are no notes, as in most recorded traces. The user can still open a chapter page. */
  function hasNoNotes(): boolean {
    return store.run?.complete === true && store.run.notes.length === 0 && store.view.draft === undefined;
  }

  function showPage(see: string): void {
    reveal('notes');
    notes.show(see);
  }
}

/** Returns the reason why a pane is unavailable for this run, or undefined if it is available. */
function unavailableReason(name: Pane, run: Run): string | undefined {
  const { columns, info, seenBy } = run;
  if (seenBy?.reader === true) return 'This is hidden until you answer or skip the question';
  if (name === 'settings' || name === 'seeds')
    return info.kind === 'scenario' && info.comparison === undefined
      ? undefined
      : 'Only scenarios have parameters and seeds';
  if (seenBy !== undefined)
    return `${name === 'quorums' ? 'Votes' : 'Operations'} of all nodes are hidden while you see as ${seenBy.name}`;
  if (name === 'quorums' && !hasVotes(run)) return 'This run has no votes';
  return name === 'operations' && columns.countOf(KIND.invoke) === 0 ? 'This run has no client operations' : undefined;
}

/** The expectations of a bundled scenario are tests of Faultline, and would be green beside a violation. */
function showsVerdicts({ verdicts, info }: Run): boolean {
  return verdicts.length > 0 && !info.bundled;
}

function hasVotes({ columns }: Run): boolean {
  return columns.countOf(KIND.vote) + columns.countOf(KIND.quorum) > 0;
}
