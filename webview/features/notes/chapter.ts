/** Selects and loads the chapter section of the current step. A link replaces that section until the next step. */
import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import { EDITION_LABELS, editionOf } from '../../../src/base/edition';
import type { NotePage, SectionAbout, SectionsAbout } from '../../../src/rpc/messages';
import { ownFaults, sectionOfStep } from '../../../src/rpc/note-section';
import type { SectionPlace } from '../../../src/rpc/note-section';
import type { Glossary } from '../../store/host/glossary';
import { opensOnChapter } from '../../store/view/side-tabs';
import { isAtEnding } from '../../store/steps/lesson';
import { eventsOfStep } from '../../store/steps/step-position';
import type { Run, Store } from '../../store/store';
import type { Transport } from '../../store/host/transport';
import type { PanelEvents } from '../../ui/emit';
import './chapter-page';

export interface Chapter {
  /** Shows `chapter/page#heading`, or the section of the step again. */
  show(see: string | undefined): void;
  /** True while the section comes from a link. */
  readonly isLinked: boolean;
  sectionOf(run: Run): string | undefined;
  /** The sections that discuss the run. The first is its main section. */
  readonly related: readonly SectionAbout[];
  template(run: Run): TemplateResult | typeof nothing;
  /** Renders the first paragraph of the section, with a button that shows the rest until the next step. */
  brief(run: Run): TemplateResult | typeof nothing;
  /** Like `brief`, but without the paragraph. It also names the book's figure. */
  link(run: Run): TemplateResult;
}

export function createChapter(store: Store, transport: Transport, glossary: Glossary, onChange: () => void): Chapter {
  /** Each requested page, or the reason why it failed to load. Undefined while it is loading. */
  const pages = new Map<string, NotePage | string | undefined>();
  let linked: string | undefined;
  let isExpanded = false;
  let shownPage: string | undefined;
  /** The latest response. It stays until the next one arrives, so that the note does not flicker. */
  let about: (SectionsAbout & { readonly run: Run }) | undefined;
  let latestRequest: string | undefined;
  store.preload(preload);
  store.on('step', () => {
    linked = undefined;
    isExpanded = false;
    // A failed download is retried once per step, because a retry at each render would loop.
    for (const [name, page] of pages) if (typeof page === 'string') pages.delete(name);
  });
  for (const topic of ['run', 'progress', 'annotations'] as const) {
    store.on(topic, () => {
      const { run } = store;
      if (run !== undefined && run.info.preview === undefined) void loadAbout(run);
    });
  }
  glossary.onChange(onChange);

  return {
    show(see) {
      linked = see;
      onChange();
    },
    get isLinked() {
      return linked !== undefined;
    },
    sectionOf,
    get related() {
      return about?.related ?? [];
    },
    template,
    brief(run) {
      const text = sectionOf(run) === undefined ? nothing : template(run, !isExpanded);
      if (text === nothing) return nothing;
      return html`<div class="chapter-note" role="group" aria-label="Chapter note">
        ${text}
        <div class="more">${expandButton()}</div>
      </div>`;
    },
    link(run) {
      const edition = editionOf(store.view.settings?.edition);
      const figure = run.info.lesson?.figure?.[edition];
      return html`<div class="chapter-note" role="group" aria-label="Chapter note">
        <div class="more">${expandButton()}${figure && html`<span class="book" title="${EDITION_LABELS[edition]}. Select your edition in Chapters.">Book: figure ${figure}</span>`}</div>
        ${isExpanded ? template(run) : nothing}
      </div>`;
    },
  };

  function expandButton(): TemplateResult {
    return html`<button class="link" aria-expanded=${String(isExpanded)} @click=${toggleExpanded}>${isExpanded ? 'Show less' : 'Read the chapter note'}</button>`;
  }

  function toggleExpanded(): void {
    isExpanded = !isExpanded;
    onChange();
  }

  function template(run: Run, isBrief = false): TemplateResult | typeof nothing {
    const see = sectionOf(run);
    if (see === undefined)
      return about === undefined ? nothing : html`<p class="empty">No chapter note is about this protocol.</p>`;
    const [name = '', anchor = ''] = see.split('#');
    void loadPageOf(see);
    const page = pages.get(name);
    if (page === undefined) return nothing;
    if (typeof page === 'string') return html`<p class="empty" role="alert">${page}</p>`;
    if (!isBrief && name !== shownPage) {
      transport.send({ type: 'pageShown', page: name });
      shownPage = name;
    }
    return html`<fl-chapter-page
        .page=${page}
        .anchor=${page.moved !== undefined && Object.hasOwn(page.moved, anchor) ? page.moved[anchor] : anchor}
        .isBrief=${isBrief}
        .terms=${glossary.terms}
        .notes=${run.notes}
        .events=${eventsOfStep(store)}
        @answer-question=${({ detail }: CustomEvent<PanelEvents['answer-question']>) => transport.send({ type: 'answered', ...detail })}
      ></fl-chapter-page>`;
  }

  function sectionOf(run: Run): string | undefined {
    const note = store.recordingSteps?.incident?.note;
    if (linked === undefined && note !== undefined) return `${note.page}#${note.anchor}`;
    return linked ?? sectionAt(run, isAtEnding(store) ? 'ending' : eventsOfStep(store));
  }

  function sectionAt(run: Run, place: SectionPlace): string | undefined {
    // The faults of an earlier run are at other events.
    const sections = about?.run === run ? about.sections : about?.sections && { ...about.sections, faults: [] };
    return sectionOfStep(run.notes, sections, place) ?? about?.related[0]?.see;
  }

  /** Loads the section of the first step, so that the first picture has it. */
  async function preload(run: Run): Promise<void> {
    if (store.run !== undefined || !opensOnChapter(run, store.view)) return;
    // The host has prefetched the page of the first link, but only for a request that is made now.
    await Promise.all([loadAbout(run), loadPageOf(sectionAt(run, [0]))]);
    await loadPageOf(sectionAt(run, [0]));
  }

  async function loadPageOf(see: string | undefined): Promise<void> {
    const name = see?.split('#')[0];
    if (name === undefined || pages.has(name)) return;
    pages.set(name, undefined);
    const describe = (error: unknown): string => (error instanceof Error ? error.message : String(error));
    pages.set(name, await transport.request('notePage', { page: name }).catch(describe));
    onChange();
  }

  /** The sections depend on the result, which arrives with the end of a run or with the verdict of a what-if. */
  async function loadAbout(run: Run): Promise<void> {
    const request = [run.number, run.complete, run.sentence?.event, run.sentence?.kind].join();
    if (request === latestRequest) return;
    latestRequest = request;
    // The request fails if the host has replaced the run. The new run then makes its own.
    const response = await transport.request('sectionsAbout', { run: run.number }).catch(() => undefined);
    if (request !== latestRequest || response === undefined) return;
    about = { ...response, run };
    // A fault's section is often on another page, which would otherwise load during its step.
    for (const { see } of ownFaults(response.sections)) void loadPageOf(see);
    onChange();
  }
}
