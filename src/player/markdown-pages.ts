/** Builds the pages of a Markdown document. */
import { grouped } from '../base/count';
import type { Problem } from '../base/problem';
import { formatById } from '../formats/formats';
import { MODELS } from '../models/registry';
import { slugOf } from '../notes/anchors';
import { htmlText } from '../notes/html-text';
import { parseBlock, resolveBlockRange } from '../notes/own/block';
import { scenarioOfPicture } from '../notes/own/inserted-picture';
import { locate, parseRunLocation } from '../notes/own/location';
import { pinNotes } from '../notes/own/pins';
import { MAX_PAGE_CHARS } from '../notes/pages';
import { blocksHtml, inlineHtml } from '../notes/study/blocks';
import { openDraft } from '../scenario/edit/draft';
import { parseDestination } from '../trace/find/go-to';
import type { Trace } from '../trace/trace';
import type { Html, Note, Question } from './deck';
import { PageError } from './embed-run';
import type { LoadedRun } from './environment';
import { base64Of, paragraphHtml } from './html';
import { localPathOf, outlineOf } from './outline';
import type { Image, RunReference, Section, WrittenPrediction } from './outline';
import type { PageList } from './page-list';
import type { RunPageOptions } from './run-page';
import { runWithinBudget } from './what-if';

/** A longer text gets a page of its own, before its diagram. */
const MAX_INTRO_CHARS = 400;
const MAX_IMAGE_MB = 5;
const IMAGE_TYPES = new Map([
  ['png', 'png'],
  ['jpg', 'jpeg'],
  ['jpeg', 'jpeg'],
  ['gif', 'gif'],
  ['webp', 'webp'],
  ['svg', 'svg+xml'],
]);

/** A run of a document. `address` is absent if its text is in the document. */
interface Embedded extends Pick<RunPageOptions, 'part' | 'start'> {
  readonly loaded: LoadedRun;
  readonly address?: string;
  readonly caption?: string | undefined;
}

/** Adds the pages of a document, and returns its title. */
export async function addMarkdown(list: PageList, file: string): Promise<string> {
  const { environment } = list;
  const name = environment.nameOf(file).replace(/\.\w+$/, '');
  const markdown = await environment.readText(file);
  if (markdown.length > MAX_PAGE_CHARS)
    throw new PageError(`the file has ${grouped(markdown.length)} characters; the limit is ${grouped(MAX_PAGE_CHARS)}`);
  const sections = outlineOf(markdown);
  for (const section of sections) await addSection(list, file, section, section.title || name);
  return sections.find(({ title }) => title !== '')?.title ?? name;
}

async function addSection(list: PageList, file: string, section: Section, title: string): Promise<void> {
  const { text, predictions } = section;
  const omissions: string[] = [];
  let html = '';
  for (const block of text) {
    html += block.kind === 'image' ? await imageHtml(list, file, block, omissions) : blocksHtml([block]);
    if (block.kind === 'code' && block.language === 'mermaid')
      omissions.push('A Mermaid diagram is shown as its source, because only sequence diagrams are drawn.');
  }
  const asked = [...new Set(predictions.map(({ path }) => path))];
  const runs: RunReference[] = [
    ...section.runs,
    ...(section.runs.length > 0 ? [] : asked.map((path) => ({ kind: 'link' as const, path, fragment: '' }))),
  ];
  const isPlain = omissions.length === 0 && text.every(({ kind }) => kind !== 'question' && kind !== 'image');
  const isIntro = runs.length > 0 && isPlain && html.length <= MAX_INTRO_CHARS;
  if (text.length > 0 && !isIntro) list.add({ id: slugOf(title), title, html, omissions });

  const open = new Set(predictions);
  const addRun = (reference: RunReference, isFirst: boolean): Promise<void> =>
    list.attempt(title, async () => {
      const { loaded, address, caption = '', ...range } = await load(list, file, reference);
      const own = predictions.filter(({ path }) => list.environment.linked(path, file) === address);
      for (const prediction of own) open.delete(prediction);
      const notes = [isFirst && isIntro ? html : '', paragraphHtml(caption)].flatMap((each): Note[] =>
        each === '' ? [] : [{ event: -1, html: each }],
      );
      const questions = own.map((prediction) => questionOf(prediction, loaded.trace));
      const heading = isFirst && section.title !== '' ? title : undefined;
      await list.addRun(loaded, address, { ...range, notes, questions }, heading);
    });
  for (const [k, reference] of runs.entries()) await addRun(reference, k === 0);
  for (const prediction of section.runs.length > 0 ? open : [])
    await addRun({ kind: 'link', path: prediction.path, fragment: '' }, false);
}

async function load(list: PageList, file: string, reference: RunReference): Promise<Embedded> {
  const { environment } = list;
  const loadLinked = async (path: string, from = file): Promise<Embedded> => {
    const address = environment.linked(path, from);
    return { address, loaded: await list.load(address) };
  };
  switch (reference.kind) {
    case 'mermaid':
      return { loaded: readMermaid(reference.text) };
    case 'picture': {
      const picture = environment.linked(reference.path, file);
      const path = scenarioOfPicture(await environment.readText(picture));
      if (path === undefined) throw new PageError(`${reference.path} names no scenario`);
      return loadLinked(path, picture);
    }
    case 'link': {
      const linked = await loadLinked(reference.path);
      if (reference.fragment === '') return linked;
      const parsed = parseRunLocation(reference.fragment);
      if (parsed.ok && (parsed.execution ?? 1) > 1)
        throw new PageError(`${reference.path}: only the first execution of a file can be exported`);
      const location = parsed.ok ? locate(parsed.place, linked.loaded.trace) : parsed;
      if (!location.ok) throw new PageError(`${reference.path}#${reference.fragment}: ${location.message}`);
      return { ...linked, start: location.event };
    }
    case 'block': {
      const { block, problems } = parseBlock(reference.text);
      if (block === undefined) throw new PageError(`a faultline block has an error: ${firstError(problems)!}`);
      const { scenario, caption } = block;
      const run = 'path' in scenario ? await loadLinked(scenario.path) : { loaded: runInline(scenario.text) };
      const range = resolveBlockRange(block, run.loaded.trace);
      if (!range.ok) throw new PageError(`${range.key}: ${range.message}`);
      const everything = block.show === 'everything';
      const part = everything || (block.from ?? block.to) !== undefined ? { ...range, everything } : undefined;
      return { ...run, caption, part, start: range.step < 0 ? undefined : range.step };
    }
  }
}

function runInline(text: string): LoadedRun {
  const opened = openDraft(text, MODELS);
  if (!opened.ok) throw new PageError(opened.message);
  const { trace } = runWithinBudget(opened.draft.scenario);
  return { trace, draft: opened.draft, notes: pinNotes(opened.draft.scenario, trace).notes };
}

function readMermaid(text: string): LoadedRun {
  const reader = formatById('mermaid')!.read!({ fileName: 'Sequence diagram' });
  reader.feed(text);
  reader.finish();
  while (!reader.step());
  const error = firstError(reader.problems);
  if (error !== undefined) throw new PageError(`a Mermaid diagram has an error: ${error}`);
  return { trace: reader.trace, notes: [], missing: reader.holes };
}

function firstError(problems: readonly Problem[]): string | undefined {
  const error = problems.find(({ severity }) => severity === 'error');
  return error && `line ${error.line}: ${error.message}`;
}

function questionOf({ event, question: { ask, choices, answer } }: WrittenPrediction, trace: Trace): Question {
  const destination = parseDestination(event, trace, trace.header.timed !== false);
  if (!destination.ok) throw new PageError(`the prediction from ${event}: ${destination.message}`);
  return {
    lastShown: Math.max(0, destination.event - 1),
    deciding: destination.event,
    ask: blocksHtml(ask),
    choices: choices.map(({ inline, right }) => ({
      html: inlineHtml(inline),
      right,
      reason: right ? blocksHtml(answer) : '',
    })),
  };
}

/** Embeds a local image. Any other becomes its alt text, and is added to `omissions`. */
async function imageHtml({ environment }: PageList, file: string, image: Image, omissions: string[]): Promise<Html> {
  try {
    const path = localPathOf(image);
    if (path === undefined) throw new PageError('it is not a local file');
    const type = IMAGE_TYPES.get(path.slice(path.lastIndexOf('.') + 1).toLowerCase());
    if (type === undefined) throw new PageError('it is not a PNG, JPEG, GIF, WebP or SVG file');
    const bytes = await environment.readBytes(environment.linked(path, file));
    if (bytes.length > MAX_IMAGE_MB * 1e6) throw new PageError(`it is larger than ${MAX_IMAGE_MB} MB`);
    return `<p><img alt="${htmlText(image.alt)}" src="data:image/${type};base64,${base64Of(bytes)}"></p>`;
  } catch (error) {
    if (!(error instanceof PageError)) throw error;
    omissions.push(`The image “${(image.alt || image.src).slice(0, 80)}” is omitted: ${error.message}.`);
    return paragraphHtml(image.alt);
  }
}
