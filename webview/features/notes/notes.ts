/**
 * Controller of the notes pane. It shows the chapter page of the current event's note, and keeps that page open while
 * the user steps through events without one.
 */
import { html } from 'lit';
import type { TemplateResult, nothing } from 'lit';
import type { NotePage, SectionAbout } from '../../../src/rpc/messages';
import type { NoteOffer } from '../../../src/rpc/note-draft';
import type { PanelEvents } from '../../ui/emit';
import './notes-panel';
import type { Run, Store } from '../../store/store';
import type { Transport } from '../../store/transport';
import type { Glossary } from '../../store/glossary';
import { createNoteEditorController } from './note-writing';
import { eventsOfStep } from '../../store/steps/step-position';

export interface NotesController {
  /** Shows `chapter/page#heading`, and scrolls the page into view. */
  show(see: string): void;
  answer(answered: PanelEvents['answer-question']): void;
  /** Opens the note editor. */
  openEditor(offer: NoteOffer): void;
  /** True while the note editor is open. The pane then gets more space. */
  readonly isEditing: boolean;
  /** `states` go between the note and the page in the single-column layout, and otherwise below the page. */
  template(states: TemplateResult | typeof nothing): TemplateResult;
}

interface NotesOptions {
  readonly store: Store;
  readonly transport: Transport;
  readonly glossary: Glossary;
  /** Requests a render of the pane. */
  onChange(): void;
  /** Reveals the pane. */
  open(): void;
}

export function createNotes({ store, transport, glossary, onChange, open }: NotesOptions): NotesController {
  let page: NotePage | undefined;
  let anchor = '';
  let requestedPage = '';
  let loading = false;
  let problem = '';
  let previousNotes: Run['notes'] | undefined;
  /** The number of requests for a page by the user. */
  let reveals = 0;
  let title = '';
  let about: readonly SectionAbout[] = [];
  let aboutRun: number | undefined;
  store.on('step', syncWithStep);
  store.on('run', syncWithStep);
  store.on('annotations', syncWithStep);
  glossary.onChange(onChange);
  const editor = createNoteEditorController(store, transport, onChange, open);

  return {
    show(see) {
      reveals++;
      show(see);
    },
    answer: ({ question, how }) => transport.send({ type: 'answered', question, how }),
    openEditor: editor.open,
    get isEditing() {
      return store.view.draft !== undefined;
    },
    template(states) {
      if (store.run !== undefined) requestRelatedSections(store.run);
      return html`<fl-notes-panel
        .notes=${store.run?.notes ?? []}
        .current=${store.step}
        .row=${store.visible.moments && eventsOfStep(store)}
        .page=${page}
        .anchor=${page?.moved !== undefined && Object.hasOwn(page.moved, anchor) ? page.moved[anchor] : anchor}
        .loading=${loading}
        .reveals=${reveals}
        .problem=${problem}
        .terms=${glossary.terms}
        .about=${about}
        .writing=${editor.template()}
        .fixed=${store.run?.info.readOnly === true || store.run?.info.bundled === true}
      >${states}</fl-notes-panel>`;
    },
  };

  function syncWithStep(): void {
    const { run, step } = store;
    if (run === undefined) return;
    const pageAt = (event: number): string | undefined =>
      run.notes.find((note) => note.event === event && note.see !== undefined)?.see;
    const currentRef = [step, ...eventsOfStep(store)].map(pageAt).find((see) => see !== undefined);
    if (currentRef !== undefined) return show(currentRef);
    // Until a note with a page is reached, show the page of the whole scenario, or else the first page.
    const isNewScenario = run.notes !== previousNotes && run.info.title !== title;
    previousNotes = run.notes;
    if (run.notes.length === 0 || (!isNewScenario && page !== undefined)) return;
    title = run.info.title;
    // An orphaned note (`was`) has no event either, but does not refer to the whole scenario.
    const pages = run.notes.filter((note) => note.see !== undefined);
    const first =
      pages.find((note) => note.event < 0 && note.was === undefined) ??
      pages.find((note) => note.event >= 0) ??
      pages[0];
    if (first?.see !== undefined) show(first.see);
  }

  function requestRelatedSections({ number }: Run): void {
    if (number === aboutRun) return;
    aboutRun = number;
    transport.request('sectionsAbout', { run: number }).then(
      (response) => {
        if (aboutRun !== number) return;
        about = response;
        onChange();
      },
      () => {
        // The run was replaced. The next render sends a new request.
      },
    );
  }

  function show(see: string): void {
    const hash = see.indexOf('#');
    const name = hash < 0 ? see : see.slice(0, hash);
    anchor = hash < 0 ? '' : see.slice(hash + 1);
    if (name === requestedPage && problem === '') return onChange();
    requestedPage = name;
    loading = true;
    problem = '';
    onChange();
    transport.request('notePage', { page: name }).then(
      (response) => finish(name, () => (page = response)),
      (reason: unknown) => finish(name, () => (problem = reason instanceof Error ? reason.message : String(reason))),
    );
  }

  function finish(name: string, apply: () => void): void {
    if (name !== requestedPage) return;
    loading = false;
    apply();
    onChange();
  }
}
