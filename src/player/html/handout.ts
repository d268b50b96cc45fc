/**
 * Renders a deck without steps, for printing and for file previews that run no scripts. Paper has the questions of the
 * runs and all answers after the last page. A screen folds each answer and each run.
 */
import { lookOfSentence, shownSentence } from '../../diagram/content/result/sentence';
import type { FigureBlock } from '../../formats/svg/figures';
import { footBlock } from '../../formats/svg/foot';
import { HEADS_PX } from '../../formats/svg/lane-headers';
import type { SvgNote } from '../../formats/svg/options';
import { px } from '../../formats/svg/xml';
import { htmlText } from '../../notes/markdown/html-text';
import type { LessonEnding } from '../../rpc/lesson';
import type { Deck, Html, Note, Page, Question, Remedy, Run, TimelineSteps } from '../deck';
import { markupHtml, paragraphHtml } from './html';
import { noteNumberHtml } from './note-html';
import { stepOfClosingState } from '../run/closing-state';
import { openRun } from '../run/open-run';
import type { OpenRun } from '../run/open-run';
import { pairNamesOf } from '../run/pair-names';
import type { PairNames } from '../run/pair-names';
import { sourceLineOf } from './source-line';
import { causeHighlight } from '../../trace/highlight';
import { titleOf } from '../../trace/trace';
import { diagramName } from '../../base/diagram-view';
import { sequenceHtml } from './printed-sequence';
import { introductionHtml } from './printed-system';
import { QUESTION_NUMBER, answerHtml, answerSheet, questionHtml, questionSheets } from './question-sheets';
import type { PrintedAnswer, PrintedCard } from './question-sheets';

const WIDTH_PX = 480;
const SIDE_PX = 320;
/** Beside a main picture, a taller space-time diagram would take a sheet of its own. */
const MAX_SECONDARY_HEIGHT_PX = 800;
/** The max height of a diagram in a pair, relative to its width, that leaves space for the notes on its sheet. */
const MAX_PAIR_RATIO = 2;

const FOLD_TAG = /(<\/?details>)/;
const SUMMARY = /<summary>(.*?)<\/summary>/gs;
const ANSWER_START = '<details><summary>Answer</summary>';
const FINAL_FOLD = /<\/details>(?:\s*<\/\w+>)*\s*$/;
const ANSWER_REFERENCE = `<p class="p-print-only"><small>This is question ${QUESTION_NUMBER}. The answers are at the end.</small></p>`;

const EARLIER_NOTES = '<p class="p-sheet-details">See the notes at the earlier diagram of this run.</p>';

const NOTICE =
  '<p class="p-notice p-screen-only">The steps and what-ifs need a browser with JavaScript. On an iPhone, open a link to this file in Safari.</p>';

export interface Handout {
  readonly pages: Html;
  /** Draws the sheets with the questions and the answers. */
  appendix(): Generator<void, Html>;
}

export function* handoutOf(deck: Deck): Generator<void, Html> {
  const { pages, appendix } = yield* handoutParts(deck);
  return pages + (yield* appendix());
}

export function* handoutParts({ title, pages, view }: Deck): Generator<void, Handout> {
  const folds: PrintedAnswer[] = [];
  const cards: PrintedCard[] = [];
  let html = NOTICE + (pages[0]?.title === title ? '' : `<h1>${htmlText(title)}</h1>`);
  for (const [k, written] of pages.entries()) {
    const earlier = earlierRunsOf(written, pages.slice(0, k));
    const page = { ...withoutAskedQuestions(written, earlier), view: written.view ?? view, fullTitle: written.title };
    const attribute = switchAttribute(page);
    const ownCards = cardsOf(page);
    const addAnswer: AddAnswer = (answer) => {
      folds.push({ attribute, answer });
      return ANSWER_REFERENCE;
    };
    const placeVerdict: PlaceVerdict = (verdict) => {
      const hasOwnQuestion = ownCards.some(({ question }) => question.id === undefined);
      if (!hasOwnQuestion && !followsQuestion(page, pages[k - 1])) return verdict;
      // The answer and the rule of a lesson already explain its result.
      if (page.lesson === undefined) extendLastAnswer(hasOwnQuestion ? ownCards : folds, verdict);
      return screenOnly(verdict);
    };
    html += `<section${attribute}>${pageHtml(page, earlier, addAnswer, placeVerdict)}</section>\n`;
    cards.push(...ownCards);
    yield;
  }
  return {
    pages: html,
    *appendix() {
      return (yield* questionSheets(title, cards)) + answerSheet([...folds, ...cards]);
    },
  };
}

/** Returns the earlier diagrams of the same events. An added diagram does not count, because a switch can hide it. */
function earlierRunsOf({ run }: Page, earlier: readonly Page[]): Run[] {
  const isSame = (other: Run): boolean => other.jsonl === run?.jsonl && other.events.join() === run.events.join();
  return earlier.flatMap((page) => (page.isAdded ? [] : (page.run ?? []))).filter(isSame);
}

function withoutAskedQuestions(page: Page, earlier: readonly Run[]): Page {
  if (earlier.length === 0) return page;
  const keyOf = (question: Question): string => `${question.deciding} ${questionHtml(question)}`;
  const asked = new Set(earlier.flatMap(({ questions }) => questions.map(keyOf)));
  const questions = page.run!.questions.filter((question) => !asked.has(keyOf(question)));
  return { ...page, title: titleWithoutOutcome(page), run: { ...page.run!, questions } };
}

function cardsOf(page: Page): PrintedCard[] {
  const { run, lesson } = page;
  if (run === undefined) return [];
  const introduction = lesson ? markupHtml(lesson.introduction) : htmlText(titleWithoutOutcome(page));
  const attribute = switchAttribute(page);
  return run.questions
    .toSorted((a, b) => a.lastShown - b.lastShown)
    .map((question) => ({ introduction, run, question, answer: answerHtml(question), attribute }));
}

function extendLastAnswer(answers: PrintedAnswer[], html: Html): void {
  const last = answers.pop()!;
  answers.push({ ...last, answer: last.answer + html });
}

/** Marks an added diagram or its answer, which the style sheet hides according to the player's switches. */
function switchAttribute({ isAdded, isExtra }: Page): string {
  return isAdded ? ` data-added="${isExtra ? 'extra' : 'main'}"` : '';
}

interface PrintedPage extends Page {
  /** The title in the player. A further diagram of a run has a shorter `title`. */
  readonly fullTitle: string;
}

/** Stores an answer, and returns the reference to it. */
type AddAnswer = (answer: Html) => Html;

/** Returns the verdict for its place below the diagram. A verdict that would reveal an answer is printed with it. */
type PlaceVerdict = (verdict: Html) => Html;

/** Whether a run directly follows a question of its section. */
function followsQuestion({ isNested, isAdded }: Page, previous: Page | undefined): boolean {
  const text = isNested && !isAdded ? (previous?.html ?? '') : '';
  return text.includes(ANSWER_START) && FINAL_FOLD.test(text);
}

/** A browser does not print a closed fold, so the content of each outermost fold goes to the answers. */
function withPrintedFolds(html: Html, addAnswer: AddAnswer): Html {
  let result = '';
  let fold = '';
  let depth = 0;
  for (const part of html.split(FOLD_TAG)) {
    if (part === '<details>') depth++;
    if (depth === 0) {
      result += part;
      continue;
    }
    fold += part;
    if (part === '</details>') depth--;
    if (depth > 0) continue;
    result += screenOnly(fold) + addAnswer(unfolded(fold));
    fold = '';
  }
  return result;
}

function unfolded(fold: Html): Html {
  const content = fold.startsWith(ANSWER_START) ? fold.slice(ANSWER_START.length) : fold;
  return content
    .replaceAll('<details>', '')
    .replaceAll('</details>', '')
    .replace(SUMMARY, '<p><strong>$1</strong></p>');
}

/**
 * Paper asks the questions on later sheets, so a lesson has its whole title there, also below a heading of a document.
 * The screen asks them below the heading.
 */
function headingHtml(page: PrintedPage, runTitle?: string): Html {
  const shown = htmlText(titleWithoutOutcome(page));
  const source = paragraphHtml(sourceLineOf(page));
  if (page.lesson === undefined || runTitle === undefined) return `<h2>${shown}</h2>${source}`;
  const hasOwnQuestion = page.run!.questions.some(({ id }) => id === undefined);
  const title = htmlText(hasOwnQuestion ? page.lesson.name : runTitle);
  if (page.fullTitle !== runTitle) return `<h2>${shown}</h2><h3 class="p-print-only">${title}</h3>${source}`;
  return `<h2><span class="p-screen-only">${shown}</span><span class="p-print-only">${title}</span></h2>${source}`;
}

function pageHtml(page: PrintedPage, earlier: readonly Run[], addAnswer: AddAnswer, placeVerdict: PlaceVerdict): Html {
  const { html, omissions, run, timeline, isContinued, lesson, details = '' } = page;
  const text = withPrintedFolds(html, addAnswer);
  const open = run && printedRun(run, page.view);
  const heading = isContinued ? '' : headingHtml(page, open && titleOf(open.trace));
  const remarks = omissions.map(paragraphHtml).join('');
  if (run === undefined || open === undefined)
    return `${heading}${timeline ? timelineHtml(timeline) : ''}${text}${remarks}`;
  const lead = run.notes.find(({ role }) => role === 'lead');
  const head = heading + (lead ? `<div class="p-card">${lead.html}</div>` : '') + quizHtml(run.questions);
  // A browser does not print the content of a closed <details>, so the run follows it and the style sheet hides it.
  const fold = '<details class="p-fold p-screen-only"><summary>Diagram and notes</summary></details>';
  const opening = lesson === undefined ? text : introductionHtml(open, markupHtml(lesson.introduction));
  const closing = `<div>${endingHtml(lesson?.ending)}<div class="p-sheet-details">${details}</div></div>`;
  const body =
    earlier.length > 0
      ? repeatedRunHtml(open, earlier)
      : opening + runHtml(open, lesson && page.remedy, closing, placeVerdict, hasSystemPicture(opening));
  return `<div class="p-sheet-frame">${head}${fold}<div>${body}${remarks}</div></div>`;
}

interface PrintedRun extends OpenRun, Pick<Page, 'view'> {
  /** The notes whose numbers are in the diagram, which may have no time axis. */
  readonly numbered: readonly Note[];
}

function printedRun(run: Run, view: Page['view'], notes = listedNotesOf(run)): PrintedRun {
  const drawn = new Set(run.events);
  const numbered = notes.filter(({ event, letter }) => drawn.has(event) && letter === undefined);
  return { ...openRun(run, WIDTH_PX, { notes: badgeNotes(numbered) }), view, numbered };
}

function listedNotesOf({ notes }: Run): Note[] {
  return notes.filter(({ html, role }) => html !== '' && role === undefined).sort((a, b) => a.event - b.event);
}

function badgeNotes(notes: readonly Note[]): SvgNote[] {
  return notes.map(({ event }) => ({ event, text: '' }));
}

function endingHtml(ending: LessonEnding | undefined): Html {
  if (ending === undefined) return '';
  const { rule, practice, cost } = ending;
  return `<p><b>${markupHtml(rule)}</b></p><p><b>In practice,</b> ${markupHtml(practice)} <b>Cost:</b> ${markupHtml(cost)}</p>`;
}

/** The second half of a page's title states the outcome, so a question without a title has only the first half. */
function titleWithoutOutcome({ title, run }: Page): string {
  const question = run?.questions[0];
  return question === undefined ? title : (question.title ?? title.split(': ')[0]!);
}

function quizHtml(questions: readonly Question[]): Html {
  if (questions.length === 0) return '';
  const { setup = '' } = questions[0]!;
  const items = questions.map(
    (question) =>
      `<blockquote>${questionHtml(question)}<details><summary>Answer</summary>${answerHtml(question)}</details></blockquote>`,
  );
  return screenOnly(setup + items.join(''));
}

function screenOnly(content: Html): Html {
  return `<div class="p-screen-only">${content}</div>`;
}

/** `notes` omit the document's text, which is printed elsewhere. */
function notesHtml(open: PrintedRun, notes: readonly Note[]): Html {
  const timeHtml = (step: number, label: Html): Html =>
    `<p class="p-note-time">${label}<b>${htmlText(open.steps[step]!.time || open.captionOf(step))}</b></p>`;
  const noteEntry = (note: Note): Html => {
    const { event, html } = note;
    const number = open.numbered.indexOf(note) + 1;
    const label = number === 0 ? '' : `${noteNumberHtml(number)} `;
    return `<div class="p-note">${event < 0 ? '' : timeHtml(open.stepOf(event), label)}${html}</div>`;
  };
  return notes.map(noteEntry).join('');
}

function columnsHtml(content: Html): Html {
  return content === '' ? '' : `<div class="p-sheet-text">${content}</div>`;
}

/** The style sheet keeps both columns on one sheet. */
function sheetHtml(picture: Html, text: Html): Html {
  return `<div class="p-sheet"><div>${picture}</div><div>${text}</div></div>`;
}

/** A further diagram of a run has only the notes that the earlier ones lack. */
function repeatedRunHtml(open: PrintedRun, earlier: readonly Run[]): Html {
  const keyOf = ({ event, html }: Note): string => `${event} ${html}`;
  const printed = new Set(earlier.flatMap(({ notes }) => notes.map(keyOf)));
  const listed = listedNotesOf(open.run);
  const notes = listed.filter((note) => !printed.has(keyOf(note)));
  // The sheet can have the notes of another run, with the same numbers and letters.
  const reference = notes.length < listed.length ? EARLIER_NOTES : '';
  return sheetHtml(messagesHtml(diagramName(open.view), open), reference + notesHtml(open, notes));
}

function verdictHtml({ scene }: OpenRun): Html {
  const sentence = shownSentence(scene)!;
  return `<p class="p-sheet-verdict ${lookOfSentence(sentence)}" dir="auto">${htmlText(sentence.text)}</p>`;
}

/** A handout has no controls, so it shows the remedy beside the failure. */
function runHtml(
  open: PrintedRun,
  remedy: Remedy | undefined,
  closing: Html,
  placeVerdict: PlaceVerdict,
  followsPicture: boolean,
): Html {
  const { run } = open;
  const verdict = open.point === undefined ? '' : placeVerdict(verdictHtml(open));
  const overview = blockHtml('Overview', open.panels(WIDTH_PX), WIDTH_PX);
  const messages = messagesHtml(diagramName(open.view), open);
  const isMain = run.panels?.isMain === true;
  const picture = (isMain ? overview : messages) + verdict + paragraphHtml(open.lanesRemark);
  const secondary =
    open.view !== 'sequence' && open.heightPx > MAX_SECONDARY_HEIGHT_PX ? screenOnly(messages) : messages;
  const notes = notesHtml(open, listedNotesOf(run)) + (isMain ? secondary : '');
  const state = isMain ? '' : blockHtml('State at the end', open.figures(stepOfClosingState(open), SIDE_PX), SIDE_PX);
  const why = run.why === undefined ? '' : screenOnly(`<h3>Why, and what prevents it</h3>${run.why}`);
  const details = state + why + (isMain ? '' : overview);
  const fillsSheet = followsPicture || isWholeWidth(messages) || (isMain && open.view === 'sequence');
  if (remedy === undefined)
    return fillsSheet
      ? sheetHtml(picture, notes) + columnsHtml(details + closing)
      : sheetHtml(picture, notes + details + closing);

  const names = pairNamesOf(run);
  const { heading, phrase } = names.sides[0];
  const first = `<p><b>${heading}</b></p>${picture}`;
  const second = remedyHtml(remedy, names, open.view);
  if (isMain || !fitsPair(first) || !fitsPair(second))
    return sheetHtml(first, notes + details) + sheetHtml(second, closing);
  const pair = `<div class="p-sheet p-sheet-pair"><div>${first}</div><div>${second}</div></div>`;
  const notesPart = notes === '' ? '' : `<h3>Notes on ${phrase}</h3>${columnsHtml(notes)}`;
  return `<div class="p-one-sheet">${pair}${notesPart}</div>${columnsHtml(details + closing)}`;
}

function isWholeWidth(picture: Html): boolean {
  return picture.includes('class="p-picture p-whole-width"');
}

function hasSystemPicture(opening: Html): boolean {
  return opening.includes('class="p-picture p-system"');
}

function fitsPair(picture: Html): boolean {
  const [, width, height] = /viewBox="0 0 ([\d.]+) ([\d.]+)"/.exec(picture) ?? [];
  return !isWholeWidth(picture) && Number(height) <= MAX_PAIR_RATIO * Number(width);
}

function remedyHtml(
  { title, run, outcome = '', condition = '' }: Remedy,
  { sides }: PairNames,
  view: Page['view'],
): Html {
  const { heading, phrase } = sides[1];
  const open = printedRun(run, view, []);
  const name = `Diagram of ${phrase}`;
  const picture = run.panels?.isMain ? blockHtml(name, open.panels(WIDTH_PX), WIDTH_PX) : messagesHtml(name, open);
  return `<p><b>${heading}</b></p>${picture}${paragraphHtml(`${title}. ${outcome} ${condition}`)}`;
}

function messagesHtml(name: string, open: PrintedRun): Html {
  if (open.view === 'sequence') return sequenceHtml(name, open, WIDTH_PX, badgeNotes(open.numbered));
  const cause = open.point === undefined ? undefined : causeHighlight(shownSentence(open.scene)!);
  const content = open.draw(open.steps.length - 1, cause);
  const diagram = `${open.heads()}<g transform="translate(0 ${HEADS_PX})">${content}</g>`;
  const [foot, footY] = [footBlock(open.layOutFoot(open.widthPx), Infinity), open.heightPx + HEADS_PX];
  return svgHtml(name, open.widthPx, footY + foot.heightPx, diagram + foot.draw(footY));
}

function blockHtml(name: string, block: FigureBlock | undefined, widthPx: number): Html {
  return block === undefined || block.heightPx === 0 ? '' : svgHtml(name, widthPx, block.heightPx, block.draw(0));
}

function timelineHtml({ isTree, sequence, widthPx, heightPx, steps }: TimelineSteps): Html {
  const picture = sequence
    ? svgHtml('Sequence diagram', widthPx, heightPx, sequence.rows + sequence.heads)
    : svgHtml(isTree ? 'Span tree' : 'Timeline', widthPx, heightPx, `<g class="timeline">${steps[0]!.svg}</g>`);
  return paragraphHtml(steps[0]!.caption) + picture;
}

function svgHtml(name: string, widthPx: number, heightPx: number, content: Html): Html {
  return `<svg class="p-picture" role="img" aria-label="${name}" viewBox="0 0 ${px(widthPx)} ${px(heightPx)}">${content}</svg>`;
}
