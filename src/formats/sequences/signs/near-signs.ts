/** Finds the notes that nearly have the form of a sign, such as `paused 50s`, and proposes that form. */
import type { Problem } from '../../../base/problem';
import type { SequenceBuilder, SourceLine } from '../sequence';
import { parseNote } from './note-forms';
import type { NoteForm } from './note-forms';
import { trackOutages } from './open-outages';
import type { OpenOutages, Outage } from './open-outages';
import { createNames } from './participant-names';
import type { Names } from './participant-names';

/** A note on one line. The first group ends where its text starts. */
const NOTE = /^([\s>]*[hr]?note\s[^:]*:\s*)(.*?)\s*$/i;
const NOTE_TARGET = /\s(?:over|of)\s+(.*?)\s*(?:#\w+\s*)?:/i;
const STEP_COMMENT = /^([\s>]*(?:%%|')\s*)(step ?:)/i;
const MAX_LINE_CHARS = 400;
const DURATION = String.raw`(?:\s*[:(]?\s*(?:for|of|на)?\s*(\d[\d.,]*\s?\p{L}{1,7})\)?)?`;
const STARTS = String.raw`(?:\s(?:starts|started|begins|начинается|начал(?:ась|ся)))?`;
const status = (words: string): RegExp =>
  new RegExp(String.raw`^(?:is\s|has\s|(?:starts|begins)\s(?:an?\s)?)?(?:${words})${STARTS}(?!\p{L})${DURATION}`, 'iu');
const withDuration = (word: string) => (_: string, duration?: string) =>
  duration === undefined ? word : `${word} for ${duration}`;

/** Each row rewrites the start of a note. A result counts only if it has a form, so prose such as `crash report` gets no hint. */
const REWRITES: readonly (readonly [RegExp, (...match: string[]) => string])[] = [
  [
    status(String.raw`(?:gc\s)?pause[sd]?|frozen|freezes|(?:gc[\s-])?пауза(?:\sgc)?|начало\sпаузы(?:\sgc)?`),
    withDuration('paused'),
  ],
  [status('crash(?:es|ed)?|down|killed|dies|died|упала?|падает'), withDuration('crashed')],
  [/^\[?(?:violation|нарушение)\]?\s*[:–—-]\s*|^[❌✘✕]\s*/iu, () => '[violation] '],
  [/^[✅✔]\uFE0F?\s*/u, () => '[ok] '],
  [
    new RegExp(
      String.raw`^(?:(?:network\s)?partition(?:ed)?|net(?:work\s)?split)${STARTS}(?=\s*(?::|$|between\s))`,
      'i',
    ),
    () => 'network partition',
  ],
  [/^(?:stored?|saves?|saved|writes?|wrote|sets?)\s(?=\S+\s?=)/i, () => 'stores '],
  [/^clock(?:\s?=|\s(?:reads|shows|is))?\s*(?=[-−+]?\d)/i, () => 'clock: '],
  [/^(\d+)\s?\/\s?(\d+)\svotes/i, (_, have, of) => `${have} of ${of} votes`],
];

/** The words must be a whole phrase, because `recovers the log` ends nothing. */
const phrase = (words: string): RegExp =>
  new RegExp(String.raw`^(?:${words})(?=\s*(?:$|[,;:.!(<])|\s(?:after|and|и)\s)`, 'iu');
const IS_OVER = String.raw`\s(?:ends|ended|is\sover|finishes|finished)`;
const NODE_RETURNS = [
  String.raw`(?:wakes|woke|woken)(?:\sup)?|recovers|recovered|continues|reboots|rebooted|unfreezes|unpaused`,
  String.raw`(?:(?:is|comes|came)\s)?(?:back(?:\s(?:up|online))?|up\sagain)`,
  String.raw`(?:gc\s)?pause${IS_OVER}|gc${IS_OVER}|конец\sпаузы|пауза\s(?:закончилась|заканчивается)`,
  String.raw`просыпается|(?:проснул|очнул|вернул|восстановил|перезапустил|поднял)(?:ся|ась)|ожила?|оживает`,
  String.raw`восстанавливается|перезапускается|возвращается|перезапущена?|снова\sработает|(?:продолжает|возобновляет)\sработу`,
].join('|');
const NETWORK_RETURNS = [
  String.raw`(?:network\s)?partition${IS_OVER}|(?:the\s)?network\s(?:recovers|recovered|heals|healed|is\sback|(?:is\s)?restored)`,
  String.raw`(?:сеть|связь)\s(?:восстановлена|восстановилась|восстанавливается)`,
].join('|');

/** These words are close to a sign only while the outage is open. */
const ENDS: Readonly<Record<Outage, readonly [RegExp, string]>> = {
  pause: [phrase(NODE_RETURNS), 'resumed'],
  crash: [phrase(NODE_RETURNS), 'restarted'],
  partition: [phrase(NETWORK_RETURNS), 'partition healed'],
};

/** `lines` are those of the file, so that the columns fit a diagram in a Markdown quotation too. */
export function nearSigns(lines: readonly SourceLine[], laneById: SequenceBuilder['laneById']): Problem[] {
  const names = createNames(laneById);
  const outages = trackOutages();
  return lines.flatMap((line) =>
    line.text.length > MAX_LINE_CHARS ? [] : (noteHint(line, names, outages) ?? stepHint(line) ?? []),
  );
}

function noteHint(line: SourceLine, names: Names, outages: OpenOutages): Problem | undefined {
  const [, lead = '', text = ''] = NOTE.exec(line.text) ?? [];
  if (text === '') return void outages.addLine(line.text);
  const target = NOTE_TARGET.exec(lead)?.[1] ?? '';
  const suggestion = signFor(text, names, outages.at(target));
  for (const form of formsOf(suggestion ?? text, names)) outages.addNote(target, form);
  const message = 'this note is drawn as plain text, although it is close to the form of a symbol';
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

function signFor(text: string, names: Names, open: readonly Outage[]): string | undefined {
  const end = open.map((outage) => ENDS[outage]).find(([pattern]) => pattern.test(text));
  const rewrite = REWRITES.find(([pattern]) => pattern.test(text));
  const rewritten = end === undefined ? rewrite && text.replace(...rewrite) : text.replace(...end);
  if (rewritten === undefined || formsOf(text, names).length > 0) return undefined;
  return formsOf(rewritten, names).length > 0 ? rewritten : undefined;
}

function formsOf(text: string, names: Names): NoteForm[] {
  return parseNote(text.replace(/<br\s*\/?>/gi, '\n'), names).flatMap(({ form }) => form ?? []);
}
