/**
 * Renders a deck without steps, for printing and for file previews that run no scripts. Paper has the questions of the
 * runs and all answers after the last page. A screen folds each answer and each run.
 */
import { htmlText } from '../../notes/markdown/html-text';
import type { LessonEnding } from '../../rpc/lesson';
import type { Deck, Html, Note, Page, Question, Remedy, Run, TimelineSteps } from '../deck';
import { markupHtml, paragraphHtml, svgHtml } from './html';
import { printedRun } from './printed-run';
import type { PrintedRun } from './printed-run';
import { NO_CACHE } from '../results/result-cache';
import type { ResultCache } from '../results/result-cache';
import { noteNumberHtml } from './note-html';
import { pairNamesOf } from '../run/pair-names';
import type { PairNames } from '../run/pair-names';
import { sourceLineOf } from './source-line';
import { diagramName } from '../../base/diagram-view';
import { QUESTION_NUMBER, answerHtml, answerSheet, questionHtml, questionSheets } from './question-sheets';
import type { PrintedAnswer, PrintedCard } from './question-sheets';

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

export function* handoutOf(deck: Deck, pictures: ResultCache = NO_CACHE): Generator<void, Html> {
  const { pages, appendix } = yield* handoutParts(deck, pictures);
  return pages + (yield* appendix());
}

export function* handoutParts({ title, pages, view }: Deck, pictures: ResultCache): Generator<void, Handout> {
  const folds: PrintedAnswer[] = [];
  const cards: PrintedCard[] = [];
  let html = NOTICE + (pages[0]?.title === title ? '' : `<h1>${htmlText(title)}</h1>`);
  for (const [k, written] of pages.entries()) {
    const earlier = earlierRunsOf(written, pages.slice(0, k));
    const page = printedPage(withoutAskedQuestions(written, earlier), written.title, written.view ?? view, pictures);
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

function printedPage(page: Page, fullTitle: string, view: Page['view'], pictures: ResultCache): PrintedPage {
  const { run, lesson, remedy } = page;
  return {
    ...page,
    fullTitle,
    open: run && printedRun(run, view, listedNotesOf(run), pictures),
    remedy: lesson && remedy && { ...remedy, open: printedRun(remedy.run, view, [], pictures) },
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

function cardsOf(page: PrintedPage): PrintedCard[] {
  const { open, lesson } = page;
  if (open === undefined) return [];
  const introduction = lesson ? markupHtml(lesson.introduction) : htmlText(titleWithoutOutcome(page));
  const attribute = switchAttribute(page);
  const pictureOf = open.questionPicture;
  return open.run.questions
    .toSorted((a, b) => a.lastShown - b.lastShown)
    .map((question) => ({ introduction, question, pictureOf, answer: answerHtml(question), attribute }));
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
  readonly open: PrintedRun | undefined;
  /** Only a lesson is printed beside its remedy. */
  readonly remedy: PrintedRemedy | undefined;
}

interface PrintedRemedy extends Remedy {
  readonly open: PrintedRun;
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
  const { html, omissions, run, open, timeline, isContinued, lesson, details = '' } = page;
  const text = withPrintedFolds(html, addAnswer);
  const heading = isContinued ? '' : headingHtml(page, open?.facts().title);
  const remarks = omissions.map(paragraphHtml).join('');
  if (run === undefined || open === undefined)
    return `${heading}${timeline ? timelineHtml(timeline) : ''}${text}${remarks}`;
  const lead = run.notes.find(({ role }) => role === 'lead');
  const head = heading + (lead ? `<div class="p-card">${lead.html}</div>` : '') + quizHtml(run.questions);
  // A browser does not print the content of a closed <details>, so the run follows it and the style sheet hides it.
  const fold = '<details class="p-fold p-screen-only"><summary>Diagram and notes</summary></details>';
  const system = lesson === undefined || earlier.length > 0 ? '' : open.system();
  const opening = lesson === undefined ? text : openingHtml(markupHtml(lesson.introduction), system);
  const closing = `<div>${endingHtml(lesson?.ending)}<div class="p-sheet-details">${details}</div></div>`;
  const body =
    earlier.length > 0
      ? repeatedRunHtml(open, earlier)
      : opening + runHtml(open, page.remedy, closing, placeVerdict, system !== '');
  return `<div class="p-sheet-frame">${head}${fold}<div>${body}${remarks}</div></div>`;
}

function listedNotesOf({ notes }: Run): Note[] {
  return notes.filter(({ html, role }) => html !== '' && role === undefined).sort((a, b) => a.event - b.event);
}

function openingHtml(introduction: Html, system: Html): Html {
  return system === '' ? `<p>${introduction}</p>` : `<div class="p-opening"><p>${introduction}</p>${system}</div>`;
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
  const timeHtml = (event: number, label: Html): Html =>
    `<p class="p-note-time">${label}<b>${htmlText(open.timeOf(event))}</b></p>`;
  const noteEntry = (note: Note): Html => {
    const { event, html } = note;
    const number = open.numbered.indexOf(note) + 1;
    const label = number === 0 ? '' : `${noteNumberHtml(number)} `;
    return `<div class="p-note">${event < 0 ? '' : timeHtml(event, label)}${html}</div>`;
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
  return sheetHtml(open.messages(diagramName(open.view)), reference + notesHtml(open, notes));
}

/** A handout has no controls, so it shows the remedy beside the failure. */
function runHtml(
  open: PrintedRun,
  remedy: PrintedRemedy | undefined,
  closing: Html,
  placeVerdict: PlaceVerdict,
  followsPicture: boolean,
): Html {
  const { run } = open;
  const facts = open.facts();
  const verdict = facts.verdict === undefined ? '' : placeVerdict(facts.verdict);
  const overview = open.panels('Overview');
  const messages = open.messages(diagramName(open.view));
  const isMain = run.panels?.isMain === true;
  const picture = (isMain ? overview : messages) + verdict + paragraphHtml(facts.lanesRemark);
  const secondary =
    open.view !== 'sequence' && facts.heightPx > MAX_SECONDARY_HEIGHT_PX ? screenOnly(messages) : messages;
  const notes = notesHtml(open, listedNotesOf(run)) + (isMain ? secondary : '');
  const state = isMain ? '' : open.closingState();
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
  const second = remedyHtml(remedy, names);
  if (isMain || !fitsPair(first) || !fitsPair(second))
    return sheetHtml(first, notes + details) + sheetHtml(second, closing);
  const pair = `<div class="p-sheet p-sheet-pair"><div>${first}</div><div>${second}</div></div>`;
  const notesPart = notes === '' ? '' : `<h3>Notes on ${phrase}</h3>${columnsHtml(notes)}`;
  return `<div class="p-one-sheet">${pair}${notesPart}</div>${columnsHtml(details + closing)}`;
}

function isWholeWidth(picture: Html): boolean {
  return picture.includes('class="p-picture p-whole-width"');
}

function fitsPair(picture: Html): boolean {
  const [, width, height] = /viewBox="0 0 ([\d.]+) ([\d.]+)"/.exec(picture) ?? [];
  return !isWholeWidth(picture) && Number(height) <= MAX_PAIR_RATIO * Number(width);
}

function remedyHtml({ title, open, outcome = '', condition = '' }: PrintedRemedy, { sides }: PairNames): Html {
  const { heading, phrase } = sides[1];
  const name = `Diagram of ${phrase}`;
  const picture = open.run.panels?.isMain ? open.panels(name) : open.messages(name);
  return `<p><b>${heading}</b></p>${picture}${paragraphHtml(`${title}. ${outcome} ${condition}`)}`;
}

function timelineHtml({ isTree, sequence, widthPx, heightPx, steps }: TimelineSteps): Html {
  const picture = sequence
    ? svgHtml('Sequence diagram', widthPx, heightPx, sequence.rows + sequence.heads)
    : svgHtml(isTree ? 'Span tree' : 'Timeline', widthPx, heightPx, `<g class="timeline">${steps[0]!.svg}</g>`);
  return paragraphHtml(steps[0]!.caption) + picture;
}
