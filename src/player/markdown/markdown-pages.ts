/** Builds the pages of a Markdown document. */
import type { Problem } from '../../base/problem';
import { MODELS } from '../../models/registry';
import { slugOf } from '../../notes/markdown/anchors';
import { hrefsOf } from '../../notes/markdown/links';
import { parseBlock, resolveBlockRange } from '../../notes/user/block';
import { pinNotes } from '../../notes/user/pins';
import type { Block } from '../../rpc/messages';
import { openDraft } from '../../scenario/edit/draft';
import { bundledFallbackOf } from '../../scenario/parse/base-path';
import { diagramOriginOf } from '../../trace/authored-diagram';
import { oneLine } from '../../base/wording/text';
import { sentenceOf } from '../../trace/lesson';
import { titleOf } from '../../trace/trace';
import type { Trace } from '../../trace/trace';
import type { AddedDiagram } from '../illustration/added-diagrams';
import { createSlideQuoter, runPathOf } from '../illustration/passage-note';
import type { SlideQuoter } from '../illustration/passage-note';
import { blocksHtml, inlineHtml, leavesHtml } from '../html/blocks-html';
import type { Targets } from '../html/blocks-html';
import type { Html, Note, Page, Question } from '../deck';
import { PageError } from '../../workspace/page-error';
import type { Environment, LoadedRun } from '../../workspace/environment';
import { paragraphHtml } from '../html/html';
import { readDiagram, sourceNoticesOf } from './diagram-block';
import type { DiagramBlock } from './diagram-block';
import { embeddedLinkOf, plainRecordingLinkOf } from './embedded-link';
import type { Leaf } from '../../notes/markdown/leaves';
import { readMarkdown } from './markdown-source';
import type { MarkdownSource } from './markdown-source';
import type { RunReference, Section } from './outline';
import type { PageList } from '../page-list';
import { belongsToPrevious, paginate } from './paginate';
import { isRepeatedQuote, quotesShownOn } from './repeated-quotes';
import type { RunPageOptions } from '../run/run-page';
import { runWithinBudget } from '../run/what-if';
import { questionProblems } from '../../notes/markdown/written-questions';
import type { WrittenPrediction } from '../../notes/markdown/written-questions';
import { linkedRun } from '../../workspace/runs/moved-link';
import { firstExecution } from '../run/executions';
import { numberingWarning, predictedEvent } from './predicted-event';
import { linkedEvent } from './linked-event';
import { remarksIn } from '../../notes/remarks/inserted-remarks';
import { reviewDocument } from '../../workspace/review/review';
import { parseDiagramView } from '../../base/diagram-view';
import { createRemarkCards } from './remark-cards';
import type { RemarkCards } from './remark-cards';
import { isRecordingLink } from '../../notes/remarks/recording-text';

const NO_STEP = 'The prediction is not asked, because its event is outside the diagram.';
const LINK_ADVICE = 'To show its diagram, put the link in its own paragraph.';
const RECORDING_ADVICE = 'To include the recording, add #step=1 to the link, and put it in its own paragraph.';

interface Document extends Pick<MarkdownSource, 'linesOf'> {
  readonly list: PageList;
  readonly file: string;
  readonly targets: Targets;
  /** The paths of the embedded files that are outside the document's folder. */
  readonly outside: Set<string>;
  /** The anchors of the headings that have no page yet. */
  readonly anchors: string[];
  /** The added diagrams that have no page yet, in the order of the text. */
  readonly pending: AddedDiagram[];
  readonly addedCount: number;
  readonly quote: SlideQuoter;
  readonly remarks: RemarkCards;
}

/** A run of a document. `address` is absent if its text is in the document. */
interface Embedded extends Pick<RunPageOptions, 'part' | 'start' | 'view'> {
  readonly loaded: LoadedRun;
  readonly address?: string;
  readonly caption?: string | undefined;
}

/** Adds the pages of a document, and returns its title. */
export async function addMarkdown(
  list: PageList,
  file: string,
  added: readonly AddedDiagram[],
  chapter?: number,
): Promise<string> {
  const { environment } = list;
  const fileName = environment.nameOf(file);
  const source = await readMarkdown(environment, file, chapter);
  const { markdown, leaves, sections, pictures, outside, problems, linesOf, includesLine } = source;
  const review = await reviewDocument(environment, { address: file, markdown: source.written, includesLine });
  // The review also reads the remarks in Obsidian comments, which no page has.
  const shownLines = new Set(review.orphans.length === 0 ? [] : remarksIn(markdown).map(({ line }) => line));
  const orphans = review.orphans.filter(({ line }) => shownLines.has(line));
  list.reviews.push({ ...review, ...source.privateRemarks, orphans, name: fileName });
  const anchors = new Set(leaves.flatMap(({ block }) => (block.kind === 'heading' ? [block.anchor] : [])));
  const document = {
    list,
    file,
    targets: { pictures, anchors },
    outside,
    anchors: [],
    linesOf,
    pending: [...added],
    addedCount: added.length,
    quote: await createSlideQuoter(environment, file, { markdown, linesOf }),
    remarks: createRemarkCards(
      { markdown, leaves, pictures, linesOf, includesLine },
      { pictures, anchors },
      (warning) => list.detachedRemarks.add(`${fileName}: ${warning}`),
    ),
  };
  const name = fileName.replace(/\.\w+$/, '');
  for (const { block, message } of questionProblems(leaves))
    list.warnings.push(`${locationOf(document, block)}: ${message}`);
  for (const section of sections) await addSection(document, section, section.title || name);
  await addDiagramsBefore(document, Infinity);
  recordTextLinks(document, leaves, sections);
  const disclosure = `The export contains files from outside the folder of ${fileName}: ${[...outside].join(', ')}.`;
  list.warnings.push(...(outside.size > 0 ? [disclosure] : []), ...problems);
  return sections.find(({ title }) => title !== '')?.title ?? name;
}

/** Records the first link to each run that the document does not embed. */
function recordTextLinks(document: Document, leaves: readonly Leaf[], sections: readonly Section[]): void {
  const { list, file } = document;
  const references = sections.flatMap(({ content }) => content).filter((each) => 'kind' in each);
  const predictions = sections.flatMap((section) => section.predictions);
  const handled = new Set([...references.map(runPathOf), ...predictions.map(({ path }) => path)]);
  // A malformed prediction has its own warning, and must keep its link.
  const malformed = new Set<Block>(questionProblems(leaves).map(({ block }) => block));
  for (const { block } of leaves.filter((leaf) => !malformed.has(leaf.block) && !isRecordingLink(leaf.block))) {
    for (const href of hrefsOf([block])) {
      const recording = plainRecordingLinkOf(href);
      const path = (recording ?? embeddedLinkOf(href))?.path;
      if (path === undefined || handled.has(path)) continue;
      const advice = recording === undefined ? LINK_ADVICE : RECORDING_ADVICE;
      handled.add(path);
      const warning = `${locationOf(document, block)}: The link to ${path} becomes plain text. ${advice}`;
      try {
        list.textLinks.push({ address: list.environment.linked(path, file), warning });
      } catch (error) {
        // A path without an address cannot become a diagram, so the advice does not apply.
        if (!(error instanceof PageError)) throw error;
      }
    }
  }
}

async function addSection(document: Document, section: Section, sectionTitle: string): Promise<void> {
  const { list, targets, anchors } = document;
  const unasked = new Set(section.predictions);
  const wasAsked = new Map<WrittenPrediction, boolean>();
  let shownQuotes: readonly string[] = [];
  const attemptRun = (
    reference: RunReference,
    title: string,
    intro: Html,
    heading?: string,
    passage: Html = '',
  ): Promise<void> =>
    list.attempt(
      title,
      async () => {
        const { loaded, address, caption = reference.caption ?? '', ...range } = await load(document, reference);
        const own = await predictionsAbout(document, section, address);
        // A title can reveal the answer to a prediction, and a bundled scenario has its own predictions.
        const mayRevealAnswer = own.length > 0 || isBundled(list.environment, address);
        const shownCaption = captionOnPage(caption, loaded.trace, heading, mayRevealAnswer);
        const notes = [
          ...documentNote(passage, 'quotation'),
          ...documentNote(intro, 'lead'),
          ...documentNote(paragraphHtml(shownCaption)),
        ];
        const { asked, broken } = questionsOf(document, own, loaded.trace);
        const questions = [...asked.values()];
        notes.push(...documentNote(blocksHtml(broken, targets)));
        const cards = document.remarks.cardsOf(reference, loaded.trace);
        await list.addRun(loaded, address, { ...range, notes: [...notes, ...cards], questions }, heading);
        for (const prediction of own) unasked.delete(prediction);
        const page = list.pages.at(-1)!;
        document.remarks.recordPage(page);
        if (reference.kind === 'picture') list.insertedPages.add(page.id);
        shownQuotes = range.part === undefined ? quotesShownOn(page) : [];
        for (const [prediction, question] of asked) {
          const { deciding } = question;
          const isAsked = asks(page, question);
          if (isAsked)
            list.predictions.push({ page: page.id, deciding, location: locationOf(document, prediction.question) });
          wasAsked.set(prediction, isAsked || wasAsked.get(prediction) === true);
        }
      },
      intro,
    );
  const addRun: typeof attemptRun = async (reference, ...texts) => {
    const [failure] = await list.failuresOf(() => attemptRun(reference, ...texts), 'keep');
    if (failure === undefined) return;
    const own = [...unasked].filter(({ path }) => path === runPathOf(reference));
    for (const prediction of own) unasked.delete(prediction);
    replaceDiagramWithText(document, reference, own, failure);
  };

  anchors.push(...section.anchors);
  const slides = paginate(section.content, sectionTitle, targets.pictures);
  const firstRun = slides.find(({ run }) => run !== undefined);
  let shownEnd = 0;
  for (const [k, slide] of slides.entries()) {
    const { title, run, isContinued } = slide;
    const leaves = slide.leaves
      .filter((leaf) => !document.remarks.isShown(leaf))
      .filter((leaf) => !isContinued || !isRepeatedQuote(leaf, shownQuotes));
    if (isContinued && run === undefined && leaves.length === 0) continue;
    if (!belongsToPrevious({ ...slide, leaves })) await addDiagramsBefore(document, shownEnd);
    const html = leavesHtml(leaves, targets);
    const omissions = sourceNoticesOf(leaves.map(({ block }) => block));
    // A run has its own title, unless it follows a heading directly or is the first below the section's heading.
    const isHeaded = title === sectionTitle ? slide === firstRun && section.title !== '' : !isContinued;
    if (run === undefined) list.add({ id: slugOf(title), title, html, omissions, isContinued });
    else await addRun(run, title, html, isHeaded ? title : undefined, document.quote(slide));
    const headings = [...anchors.splice(0), ...slide.anchors];
    list.pages.push({ ...list.pages.pop()!, isNested: k > 0, anchors: headings });
    shownEnd = Math.max(shownEnd, endOf(document, [...slide.anchors, ...leaves.map(({ block }) => block)]));
  }
  await addDiagramsBefore(document, shownEnd);
  for (const { path } of unasked) await addRun({ kind: 'link', path, fragment: '' }, sectionTitle, '');
  for (const [{ question }, isAsked] of wasAsked)
    if (!isAsked) list.warnings.push(`${locationOf(document, question)}: ${NO_STEP}`);
  // A heading without text has no page.
  await addDiagramsBefore(document, endOf(document, section.anchors));
}

/**
 * A caption that repeats the run's title is shown only if another heading replaces that title. A caption that repeats
 * the verdict is treated as the title, because the page shows the verdict at its step.
 */
function captionOnPage(caption: string, trace: Trace, heading: string | undefined, mayRevealAnswer: boolean): string {
  const title = diagramOriginOf(trace)?.diagram.title || titleOf(trace);
  const repeatsVerdict = caption === oneLine(sentenceOf(trace)?.text ?? title).trim();
  if (caption !== title && !repeatsVerdict) return caption;
  const isReplaced = heading !== undefined && heading !== title;
  return isReplaced && !mayRevealAnswer ? title : '';
}

function isBundled(environment: Environment, address: string | undefined): boolean {
  return environment.gallery.scenarios.some(({ path }) => environment.bundled(path) === address);
}

function documentNote(html: Html, role?: Note['role']): Note[] {
  return html === '' ? [] : [{ event: -1, html, ...(role && { role }) }];
}

/** Reports a broken reference, and adds its source, caption and predictions to the last page, its placeholder. */
function replaceDiagramWithText(
  document: Document,
  { kind, source, caption = '' }: RunReference,
  predictions: readonly WrittenPrediction[],
  failure: string,
): void {
  const { list, file, targets } = document;
  const questions = predictions.map(({ question }) => question);
  const block = source ?? questions[0];
  const location = block === undefined ? list.environment.nameOf(file) : locationOf(document, block);
  list.omittedDiagrams.push(`${location}: The diagram is omitted. ${failure}`);
  // The text around a picture is already on a page.
  const sourceHtml = source === undefined || kind === 'picture' ? '' : blocksHtml([source], targets);
  const page = list.pages.pop()!;
  list.pages.push({ ...page, html: page.html + sourceHtml + paragraphHtml(caption) + blocksHtml(questions, targets) });
}

async function predictionsAbout(
  { list, file }: Document,
  { predictions }: Section,
  address: string | undefined,
): Promise<WrittenPrediction[]> {
  const own: WrittenPrediction[] = [];
  for (const prediction of predictions) {
    try {
      if ((await linkedRun(list, prediction.path, file)) === address) own.push(prediction);
    } catch (error) {
      // A prediction without a run gets its own page, which reports the cause.
      if (!(error instanceof PageError)) throw error;
    }
  }
  return own;
}

function locationOf({ list, file, linesOf }: Document, block: Block): string {
  return `${list.environment.nameOf(file)}, line ${(linesOf(block)?.start ?? 0) + 1}`;
}

/** A page has copies of its questions, which share their choices. */
function asks({ run }: Page, question: Question): boolean {
  return run?.questions.some(({ choices }) => choices === question.choices) === true;
}

/** Returns the line after the last of some blocks and headings. */
function endOf({ linesOf }: Document, blocks: readonly (Block | string)[]): number {
  return Math.max(0, ...blocks.map((block) => linesOf(block)?.end ?? 0));
}

/** An added diagram has its own page, so the pages of the text are the same with and without it. */
async function addDiagramsBefore({ list, pending, addedCount }: Document, end: number): Promise<void> {
  while (pending[0] !== undefined && pending[0].line < end) {
    const { scenario, note, isMain } = pending.shift()!;
    const address = list.environment.bundled(scenario.path);
    const progress = `diagram ${addedCount - pending.length} of ${addedCount}`;
    await list.attempt(scenario.title, async () =>
      list.addRun(await list.load(address, progress), address, {
        notes: documentNote(note, 'quotation'),
      }),
    );
    list.pages.push({ ...list.pages.pop()!, isNested: true, isAdded: true, isExtra: !isMain });
  }
}

async function load({ list, file, outside }: Document, reference: RunReference): Promise<Embedded> {
  const { environment } = list;
  const loadLinked = async (path: string, from = file): Promise<Embedded> => {
    const address = await linkedRun(list, path, from);
    const loaded = await list.load(
      address,
      undefined,
      reference.kind === 'picture' ? 'without-notes-files' : undefined,
    );
    if (environment.isOutside(address, file)) outside.add(path);
    return { address, loaded };
  };
  /** As with `extend`, a block's name refers to a bundled scenario if no such file exists. */
  const loadNamed = async (path: string): Promise<Embedded> => {
    const id = bundledFallbackOf(path);
    const bundled = environment.gallery.scenarios.find((each) => each.id === id);
    if (bundled === undefined || (await environment.exists(environment.linked(path, file)))) return loadLinked(path);
    const address = environment.bundled(bundled.path);
    return { address, loaded: await list.load(address) };
  };
  switch (reference.kind) {
    case 'mermaid':
    case 'plantuml': {
      const loaded = loadDiagram(reference);
      return { loaded, caption: diagramOriginOf(loaded.trace)?.diagram.title };
    }
    case 'picture':
      return { ...(await loadLinked(reference.scenario, reference.address)), view: reference.view };
    case 'link': {
      const linked = await loadLinked(reference.path);
      return reference.fragment === '' ? linked : { ...linked, ...linkedEvent(linked.loaded, reference) };
    }
    case 'block': {
      const { block, problems } = parseBlock(reference.text);
      if (block === undefined) throw new PageError(`a faultline block has an error: ${firstError(problems)!}`);
      const { scenario, caption } = block;
      const run = 'path' in scenario ? await loadNamed(scenario.path) : { loaded: runInline(scenario.text) };
      const range = resolveBlockRange(block, run.loaded.trace);
      if (!range.ok) throw new PageError(`${range.key}: ${range.message}`);
      const everything = block.show === 'everything';
      const part = everything || (block.from ?? block.to) !== undefined ? { ...range, everything } : undefined;
      return {
        ...run,
        caption,
        part,
        view: parseDiagramView(block.view),
        start: range.step < 0 ? undefined : range.step,
      };
    }
  }
}

function runInline(text: string): LoadedRun {
  const opened = openDraft(text, MODELS);
  if (!opened.ok) throw new PageError(opened.message);
  const { trace } = runWithinBudget(opened.draft.scenario);
  return { trace, draft: opened.draft, notes: pinNotes(opened.draft.scenario, trace).notes };
}

function loadDiagram(diagram: DiagramBlock): LoadedRun {
  const reader = readDiagram(diagram);
  const error = firstError(reader.problems);
  if (error !== undefined) throw new PageError(`a Mermaid diagram has an error: ${error}`);
  return firstExecution({ trace: reader.trace, notes: [], problems: reader.problems });
}

function firstError(problems: readonly Problem[]): string | undefined {
  const error = problems.find(({ severity }) => severity === 'error');
  return error && `line ${error.line}: ${error.message}`;
}

/** A prediction without an event gets a warning, and stays an ordinary question beside its diagram. */
function questionsOf(
  document: Document,
  predictions: readonly WrittenPrediction[],
  trace: Trace,
): { readonly asked: ReadonlyMap<WrittenPrediction, Question>; readonly broken: readonly Block[] } {
  const asked = new Map<WrittenPrediction, Question>();
  const broken: Block[] = [];
  for (const prediction of predictions) {
    const found = predictedEvent(prediction.event, trace);
    const location = locationOf(document, prediction.question);
    if (found.ok) {
      asked.set(prediction, questionOf(document, prediction, found.event));
      const warning = numberingWarning(prediction.event, trace);
      if (warning !== undefined) document.list.warnings.push(`${location}: ${warning}`);
      continue;
    }
    broken.push(prediction.question);
    document.list.warnings.push(`${location}: The prediction from ${prediction.event} is not asked: ${found.message}`);
  }
  return { asked, broken };
}

function questionOf({ targets }: Document, { ask, question }: WrittenPrediction, deciding: number): Question {
  const { choices, answer } = question;
  return {
    lastShown: Math.max(0, deciding - 1),
    deciding,
    ask: blocksHtml(ask, targets),
    choices: choices.map(({ inline, right }) => ({
      html: inlineHtml(inline, targets),
      right,
      reason: right ? blocksHtml(answer, targets) : '',
    })),
  };
}
