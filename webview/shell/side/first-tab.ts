/**
 * The first tab: *Chapter* for a scenario, and *Findings* for a recording. Above that content are a passage of the
 * reader's study notes, the summary at the first step, and the reader's notes on the step.
 */
import { html, nothing, render } from 'lit';
import type { TemplateResult } from 'lit';
import { editionOf } from '../../../src/base/edition';
import { truncatedLine } from '../../../src/base/wording/text';
import { isNodeView } from '../../../src/diagram/scene/viewpoint';
import type { PinnedNote, QuotedPassages, SectionAbout } from '../../../src/rpc/messages';
import { nameNote } from '../../../src/rpc/named-note';
import { outdatedFold } from '../../features/checks/verdicts';
import { createClusterView } from '../../features/cluster/cluster-view';
import { createExplanationView } from '../../features/explain/explanation-view';
import type { ExplanationView } from '../../features/explain/explanation-view';
import { createChapter } from '../../features/notes/chapter';
import { MAX_ABOUT_CHARS } from '../../features/notes/lesson-text';
import '../../features/notes/note-card';
import '../../features/notes/study-passages';
import { hasColumn, isAtRule } from '../../store/steps/lesson';
import { notesOfStep } from '../../store/steps/step-notes';
import { currentStop, shownNotes } from '../../store/steps/stops';
import { hasFindings } from '../../store/view/side-tabs';
import { isFirstStep } from '../../store/steps/step-position';
import type { Run } from '../../store/store';
import type { Section } from '../../store/view/view-state';
import type { PanelEvents } from '../../ui/emit';
import { focusDiagram } from '../../ui/keyboard/focus-diagram';
import { icon } from '../../ui/icon';
import type { Services } from '../services';

export interface FirstTab {
  /** `tallFigures` contains the figures if they do not fit above the tabs. They follow the chapter note. */
  render(run: Run, tallFigures: HTMLElement | undefined): void;
  /** Renders the parts of the tab that a lesson has in its column. */
  lessonParts(run: Run): Record<'ownNotes' | 'chapterNote' | 'passages' | 'references', Template>;
  /** Returns the section that a link has opened, if any. */
  linkedSection(run: Run): string | undefined;
  /** Renders the *Span* tab, which shares the notes and the selected span with *Findings*. */
  spanTab(run: Run): TemplateResult;
  showPage(see: string): void;
  setPassages(quoted: QuotedPassages): void;
  readonly hasPassage: boolean;
  /** The chapter sections that discuss the run. */
  readonly related: readonly SectionAbout[];
  readonly setTimeComparison: ExplanationView['setComparison'];
}

type Template = TemplateResult | typeof nothing;

/** A link is relative to a page of the notes. */
const CHECKED_LESSONS_LINK = { href: '../../docs/performance.md#checked-on-real-systems', base: 'glossary' };

export function createFirstTab(
  { scope, store, transport, glossary, sideTabs }: Services,
  panel: HTMLElement,
  onChange: () => void,
): FirstTab {
  const chapter = createChapter(store, transport, glossary, onChange);
  const explanationView = createExplanationView(store, transport, onChange);
  const clusterView = createClusterView(store, transport, onChange);
  /** Identifies what is at the top of the tab. When that changes, the tab scrolls to its top. */
  let topKey = '';
  let quoted: QuotedPassages | undefined;
  let callout: { readonly note: PinnedNote | undefined; readonly picture: Element } | undefined;
  scope.root.addEventListener('note-drawn', (event) => {
    const { detail, target } = event as CustomEvent<PanelEvents['note-drawn']>;
    callout = { note: detail.note, picture: target as Element };
    onChange();
  });

  return {
    render(run, tallFigures) {
      const leads = chapter.isLinked ? [backButton(run)] : [summary(run, tallFigures !== undefined), ownNotes(run)];
      const isChapter = run.info.kind === 'scenario' || chapter.isLinked;
      render(
        html`${passages(run)}${run.seenBy === undefined ? outdatedFold(run) : nothing}${leads}${isChapter ? chapterNote(run, tallFigures) : findings(run)}`,
        panel,
      );
      const hasLead = leads.some((each) => each !== nothing);
      const key = `${isChapter ? chapter.sectionOf(run) : ''} ${hasLead ? store.step : ''}`;
      if (key !== topKey) panel.scrollTop = 0;
      topKey = key;
    },
    lessonParts: (run) => ({
      // The open *Notes* lists the same cards.
      ownNotes: sideTabs.shown === 'notes' ? nothing : ownNotes(run),
      chapterNote: lessonNote(run),
      passages: passages(run),
      references: columnReferences(run),
    }),
    linkedSection: (run) => (chapter.isLinked ? chapter.sectionOf(run) : undefined),
    spanTab: (run) => html`${ownNotes(run)}${run.explanation && explanationView.spanTemplate(run, run.explanation)}`,
    showPage: chapter.show,
    setPassages(received) {
      quoted = received;
      onChange();
    },
    get hasPassage() {
      return hasPassage();
    },
    get related() {
      return chapter.related;
    },
    setTimeComparison: explanationView.setComparison,
  };

  function hasPassage(): boolean {
    return quoted !== undefined && quoted.total > 0;
  }

  function chapterNote(run: Run, tallFigures: HTMLElement | undefined): Template {
    // A whole section would push the figures out of view.
    const isBrief = !chapter.isLinked && tallFigures !== undefined;
    return isBrief ? html`${chapter.brief(run)}${tallFigures}` : chapter.template(run);
  }

  function columnReferences({ info, seenBy }: Run): Template {
    if (seenBy !== undefined) return nothing;
    if (!hasReferences(info) && info.compare === undefined) return nothing;
    return html`<div class="summary">${referenceLines(info)}${perspectiveLink(info)}</div>`;
  }

  function perspectiveLink({ compare }: Run['info']): Template {
    if (compare === undefined) return nothing;
    return sectionLink('perspective', `Compare what ${truncatedLine(compare.node, 40)} sees in each run`);
  }

  function sectionLink(section: Section, label: string): TemplateResult {
    return html`<button class="link" @click=${() => sideTabs.open('details', section)}>${label}</button>`;
  }

  function lessonNote(run: Run): Template {
    if (chapter.isLinked) return html`${backButton(run)}${chapter.template(run)}`;
    if (isAtRule(store)) return chapter.link(run);
    const isWanted = store.view.settings?.showNotes !== false || store.view.sideTab === 'chapter';
    return isWanted ? chapter.brief(run) : nothing;
  }

  function backButton({ info, explanation }: Run): TemplateResult {
    const subject = explanation?.together === undefined ? 'findings' : 'requests';
    const label = info.kind === 'trace' ? `Back to the ${subject}` : 'Back to the section of this step';
    const back = (): void => {
      if (hasColumn(store.run)) focusDiagram();
      else panel.focus({ preventScroll: true });
      chapter.show(undefined);
    };
    return html`<p class="back"><button class="link" @click=${back}>${icon('chevron-left')}${label}</button></p>`;
  }

  /** A passage can reveal the outcome, so a node's perspective hides it. */
  function passages({ seenBy }: Run): Template {
    const isHidden = isNodeView(seenBy);
    if (!hasPassage() || isHidden || chapter.isLinked) return nothing;
    return html`<fl-study-passages .quoted=${quoted}></fl-study-passages>`;
  }

  /** The summary can reveal the outcome, so a node's perspective omits it. */
  function summary({ info, seenBy }: Run, linksToFigures: boolean): Template {
    if (seenBy !== undefined || !isFirstStep(store)) return nothing;
    const { about } = info;
    if ((about ?? info.bookFigure ?? info.sameOutcome ?? info.compare) === undefined) return nothing;
    return html`<div class="summary">
      ${about === undefined ? nothing : html`<p>${truncatedLine(about, MAX_ABOUT_CHARS)}</p>`}
      ${references(info)}
      ${perspectiveLink(info)}
      ${linksToFigures ? sectionLink('figures', 'Show the data') : nothing}
    </div>`;
  }

  /** The book's figure and the checks on real systems. Below a passage they are folded, so the chapter note stays in view. */
  function references(info: Run['info']): Template {
    if (!hasReferences(info)) return nothing;
    const lines = referenceLines(info);
    return hasPassage() ? html`<details><summary class="quiet">References</summary>${lines}</details>` : lines;
  }

  function referenceLines({ bookFigure, sameOutcome }: Run['info']): TemplateResult {
    const openChecks = (): void => transport.send({ type: 'openLink', ...CHECKED_LESSONS_LINK });
    return html`${bookFigure === undefined ? nothing : html`<p class="quiet">${bookFigure[editionOf(store.view.settings?.edition)]}</p>`}
      ${sameOutcome === undefined ? nothing : html`<p class="quiet">${sameOutcome} <button class="link" @click=${openChecks}>How it was checked</button></p>`}`;
  }

  function ownNotes(run: Run): Template {
    const isAsking = run.question !== undefined && currentStop(store, run).asked !== undefined;
    const ofStep = isAsking ? notesOfStep(store, run) : shownNotes(store, run);
    const notes = ofStep.filter(({ isInNotesFile }) => isInNotesFile);
    if (notes.length === 0) return nothing;
    const drawn = callout?.picture.checkVisibility({ visibilityProperty: true }) === true ? callout.note : undefined;
    return html`${notes.map((note) => html`<fl-note-card .note=${note} .isInDiagram=${note === drawn} .named=${nameNote(run.notes, run.notes.indexOf(note))}></fl-note-card>`)}`;
  }

  function findings(run: Run): Template {
    if (run.seenBy !== undefined)
      return html`<p class="empty">The findings are hidden while you see as <bdi>${run.seenBy.name}</bdi>.</p>`;
    const note = store.recordingSteps?.incident?.note === undefined ? nothing : chapter.brief(run);
    if (run.explanation !== undefined) return explanationView.template(run, run.explanation, note);
    if (hasFindings(run)) return clusterView(run);
    const { violations } = run.columns;
    if (violations.length === 0) return html`<p class="empty">${noFindingsText(run.info)}</p>`;
    return html`<p class="empty">The recording reports a violation.
      <button class="link" @click=${() => store.goTo(violations.at(0))}>Go to the first one</button></p>`;
  }
}

/** *All traces* and a Faultline trace that was saved from spans have the events of spans, but no analysis. */
function noFindingsText({ executions }: Run['info']): string {
  if (executions?.received === undefined)
    return 'Faultline looks for findings only in files of spans and in the logs of a cluster. This file is neither.';
  return executions.received === 0
    ? 'Faultline looks for findings in spans. Only log records have arrived.'
    : 'Faultline looks for findings in one trace at a time. Select a trace above the diagram.';
}

function hasReferences({ bookFigure, sameOutcome }: Run['info']): boolean {
  return (bookFigure ?? sameOutcome) !== undefined;
}
