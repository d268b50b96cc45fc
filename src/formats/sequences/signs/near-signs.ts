/** Finds the notes that nearly have the form of a sign, such as `paused 50s`, and proposes that form. */
import type { Problem } from '../../../base/problem';
import type { SequenceBuilder, SourceLine } from '../sequence';
import { parseNote } from './note-forms';
import { createNames } from './participant-names';
import type { Names } from './participant-names';

/** A note on one line. The first group ends where its text starts. */
const NOTE = /^([\s>]*[hr]?note\s[^:]*:\s*)(.*?)\s*$/i;
const STEP_COMMENT = /^([\s>]*(?:%%|')\s*)(step ?:)/i;
const MAX_LINE_CHARS = 400;
const DURATION = String.raw`(?:\s*[:(]?\s*(?:for|of|на)?\s*(\d[\d.,]*\s?\p{L}{1,7})\)?)?`;
const status = (words: string): RegExp =>
  new RegExp(String.raw`^(?:is\s|has\s)?(?:${words})(?!\p{L})${DURATION}`, 'iu');
const withDuration = (word: string) => (_: string, duration?: string) =>
  duration === undefined ? word : `${word} for ${duration}`;

/** Each row rewrites the start of a note. A result counts only if it has a form, so prose such as `crash report` gets no hint. */
const REWRITES: readonly (readonly [RegExp, (...match: string[]) => string])[] = [
  [status(String.raw`(?:gc\s)?pause[sd]?|frozen|freezes|пауза(?:\sgc)?`), withDuration('paused')],
  [status('crash(?:es|ed)?|down|killed|dies|died|упала?|падает'), withDuration('crashed')],
  [/^\[?(?:violation|нарушение)\]?\s*[:–—-]\s*|^[❌✘✕]\s*/iu, () => '[violation] '],
  [/^[✅✔]\uFE0F?\s*/u, () => '[ok] '],
  [/^(?:partition(?:ed)?|net(?:work\s)?split)(?=\s*(?::|$|between\s))/i, () => 'network partition'],
  [/^(?:stored?|saves?|saved|writes?|wrote|sets?)\s(?=\S+\s?=)/i, () => 'stores '],
  [/^clock(?:\s?=|\s(?:reads|shows|is))?\s*(?=[-−+]?\d)/i, () => 'clock: '],
  [/^(\d+)\s?\/\s?(\d+)\svotes/i, (_, have, of) => `${have} of ${of} votes`],
];

/** `lines` are those of the file, so that the columns fit a diagram in a Markdown quotation too. */
export function nearSigns(lines: readonly SourceLine[], laneById: SequenceBuilder['laneById']): Problem[] {
  const names = createNames(laneById);
  return lines.flatMap((line) =>
    line.text.length > MAX_LINE_CHARS ? [] : (noteHint(line, names) ?? stepHint(line) ?? []),
  );
}

function noteHint(line: SourceLine, names: Names): Problem | undefined {
  const [, lead = '', text = ''] = NOTE.exec(line.text) ?? [];
  const suggestion = text === '' ? undefined : signFor(text, names);
  const message = 'this note is drawn as plain text, although it is close to the form of a sign';
  return suggestion === undefined ? undefined : hintAt(line, lead, text, message, suggestion);
}

/** Other comments stay private, so another spelling is not published as the text of a step. */
function stepHint(line: SourceLine): Problem | undefined {
  const [, lead = '', text = 'step:'] = STEP_COMMENT.exec(line.text) ?? [];
  return text === 'step:' ? undefined : hintAt(line, lead, text, 'this comment is not the text of a step', 'step:');
}

function hintAt({ number }: SourceLine, lead: string, text: string, message: string, suggestion: string): Problem {
  const column = lead.length + 1;
  const range = { line: number, column, endLine: number, endColumn: column + text.length };
  return { ...range, severity: 'hint', code: 'near-sign', message, suggestion };
}

function signFor(text: string, names: Names): string | undefined {
  const hasForm = (each: string): boolean =>
    parseNote(each.replace(/<br\s*\/?>/gi, '\n'), names)[0]?.form !== undefined;
  const rewrite = REWRITES.find(([pattern]) => pattern.test(text));
  if (rewrite === undefined || hasForm(text)) return undefined;
  const rewritten = text.replace(...rewrite);
  return hasForm(rewritten) ? rewritten : undefined;
}
