/** Reads the predictions of a Markdown document, and reports the questions that cannot be asked as written. */
import { inlineText } from './inline';
import { asSentenceStart, choiceOf, isLinkToRun, leadOf, revealsAnswer, startsQuestion } from './question-marks';
import { textOf } from './questions';
import { runOrDiagramLinkOf } from '../user/run-link';
import type { Block, Inline, Question } from '../../rpc/messages';
import { leavesOf } from './leaves';
import type { Leaf } from './leaves';

/** ``> **Predict** from `timer:2` in [Lost reply](lost.scenario.yaml): what comes next?``, with choices and an answer. */
export interface WrittenPrediction {
  readonly path: string;
  /** The first hidden event. */
  readonly event: string;
  /** The question without the words that name its event and its run. */
  readonly ask: readonly Block[];
  readonly question: Question;
}

type ParsedPrediction =
  | { readonly ok: true; readonly prediction: WrittenPrediction }
  | { readonly ok: false; readonly missing: string };

interface QuestionProblem {
  readonly block: Block;
  readonly message: string;
}

const RIGHT_CHOICE = 'a choice that is marked with [x]';
const OWN_QUOTE = 'a quote of its own that starts with “> **Predict**”';
const VISIBLE_ANSWER =
  'The answer to this question is visible. To hide it, put both in one quote that starts with “> **Question.**” or “> **Predict**”.';

/** Returns undefined if the block is not a question that starts with “Predict”. */
export function parsePrediction(question: Block): ParsedPrediction | undefined {
  if (question.kind !== 'question') return undefined;
  const text = textOf(question.ask[0]);
  if (!isPrediction(text)) return undefined;
  const event = text.find(({ kind }) => kind === 'code');
  const link = text.find(isLinkToRun);
  const path = link?.kind === 'link' ? runOrDiagramLinkOf(link.href)?.path : undefined;
  if (link === undefined || path === undefined) return { ok: false, missing: 'a link to a scenario or a trace' };
  if (event === undefined) return { ok: false, missing: 'an event in backticks, such as `timer:2`' };
  if (!question.choices.some(({ right }) => right)) return { ok: false, missing: RIGHT_CHOICE };

  const rest = asSentenceStart(text.slice(Math.max(text.indexOf(link), text.indexOf(event)) + 1));
  const ask = question.ask.slice(1);
  if (/[\p{L}\p{N}]/u.test(inlineText(rest))) ask.unshift({ kind: 'paragraph', inline: rest });
  // In “Predict what bob reads from … in …”, the whole sentence is the question.
  return {
    ok: true,
    prediction: { path, event: inlineText([event]), ask: ask.length > 0 ? ask : question.ask, question },
  };
}

/** After the keyword “Question”, a plain “Predict …” without an event is an ordinary question. */
function isPrediction(text: readonly Inline[]): boolean {
  const lead = leadOf(text);
  return lead?.keyword === 'predict' && (lead.isEmphasized || text.some(({ kind }) => kind === 'code'));
}

export function questionProblems(leaves: readonly Leaf[]): QuestionProblem[] {
  const problems: QuestionProblem[] = [];
  /** The latest text that starts like a question but is not one, until the next heading or question. */
  let unparsed: Block | undefined;
  for (const { block, path } of leaves) {
    const text = 'inline' in block ? block.inline : [];
    const isQuoted = path.some(({ quote }) => quote !== undefined);
    if (block.kind === 'heading' || block.kind === 'question') unparsed = undefined;
    if (block.kind === 'question') problems.push(...problemsOf(block).map((message) => ({ block, message })));
    else if (isPrediction(text) && (isQuoted || text.some(isLinkToRun))) {
      const isFirstInQuote = block.kind === 'paragraph' && path.at(-1)?.quote?.[0] === block;
      problems.push({ block, message: notAsked(isFirstInQuote ? RIGHT_CHOICE : OWN_QUOTE) });
      unparsed = undefined;
    } else if (resemblesQuestion(text, isQuoted)) unparsed = block;
    if (unparsed !== undefined && revealsAnswer(text)) {
      problems.push({ block: unparsed, message: VISIBLE_ANSWER });
      unparsed = undefined;
    }
  }
  return problems;
}

/** In a quote, a misspelled or translated keyword is recognised by the question mark or by the link to a run. */
function resemblesQuestion(text: readonly Inline[], isQuoted: boolean): boolean {
  if (startsQuestion(text)) return true;
  if (!isQuoted || choiceOf(text) !== undefined) return false;
  const keyword = leadOf(text)?.keyword;
  return keyword === undefined ? inlineText(text).includes('?') || text.some(isLinkToRun) : keyword === 'question';
}

function problemsOf(question: Question): string[] {
  if (question.summary !== undefined) {
    const hasPrediction = leavesOf(question.answer).some(({ block }) => parsePrediction(block) !== undefined);
    return hasPrediction ? [notAsked('to be outside the <details> element')] : [];
  }
  const parsed = parsePrediction(question);
  const problems = parsed?.ok === false ? [notAsked(parsed.missing)] : [];
  const texts = leavesOf([...question.ask.slice(1), ...question.answer]).map(({ block }) => textOf(block));
  const parts = [...texts, ...question.choices.map(({ inline }) => inline)].flat();
  const isKeyword = (part: Inline): boolean => part.kind === 'strong' && startsQuestion([part]);
  if (parts.some(isKeyword))
    problems.push('This quote has several questions. Separate them with an empty line without “>”.');
  return problems;
}

function notAsked(missing: string): string {
  return `The prediction is not asked, because it needs ${missing}.`;
}
