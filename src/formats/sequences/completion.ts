/** Completes the participants and the forms in a note, and the comment of a step, in a Mermaid or PlantUML diagram. */
import { participantsAround } from './read';

interface NoteCompletion {
  readonly label: string;
  /** The inserted text, with placeholders such as `${1:text}`. */
  readonly snippet: string;
  readonly detail: string;
  readonly isParticipant: boolean;
}

export interface NoteCompletions {
  /** The number of characters before the cursor that a completion replaces. */
  readonly replaced: number;
  readonly items: readonly NoteCompletion[];
}

const NOTE = /^[\s>]*note (?:over|(?:left|right) of|across)(?<lanes>[^:]*)(?::\s*(?<text>.*))?$/i;
const COMMENT = /^[\s>]*(?:%%|') ?(?<word>s(?:t(?:ep?)?)?|)$/;
const STEP: NoteCompletion = {
  label: 'step: …',
  snippet: 'step: ${1:text}',
  detail: 'The text of the step of the next line.',
  isParticipant: false,
};
/** The forms that a list of participants follows. */
const NAMES =
  /^(?:sends\s.+\sto|network partition:|.*votes.*\((?:✓|yes:))\s(?:[^)]*(?:[,|↛]|\sand)\s*)?(?<name>[^,|↛)]*)$/i;
const FORMS: readonly (readonly [label: string, snippet: string, detail: string])[] = [
  ['sends … to …', 'sends ${1:message} to $2', 'A late message. A later arrow with its label delivers it.'],
  ['crashed', 'crashed', 'The participant is down until “restarted”.'],
  ['lost power', 'lost power', 'The participant is down until “restarted”.'],
  ['restarted', 'restarted', 'The end of a crash.'],
  ['paused', 'paused', 'The participant is paused until “resumed”.'],
  ['resumed', 'resumed', 'The end of a pause.'],
  ['network partition: … | …', 'network partition: $1 | $2', 'A partition until “partition healed”.'],
  ['partition healed', 'partition healed', 'The end of a partition.'],
  ['2 of 3 votes (yes: …)', '${1:2} of ${2:3} votes (yes: $3)', 'The votes of a quorum.'],
  ['clock: …', 'clock: ${1:10:00:05}', 'A clock reading: a time or a number.'],
  ['stores … = …', 'stores ${1:x} = ${2:1}', 'A stored value. Its timestamp can follow in parentheses.'],
  ['[violation] …', '[violation] ${1:text}', 'The failure that the diagram shows.'],
  ['[ok] …', '[ok] ${1:text}', 'A success.'],
];

/** `line` is 1-based, and `before` is its text up to the cursor. Returns undefined outside the note or the comment of a diagram. */
export function completeNote(source: string, line: number, before: string): NoteCompletions | undefined {
  const word = COMMENT.exec(before)?.groups!['word'];
  if (word !== undefined) return participantsAround(source, line) && { replaced: word.length, items: [STEP] };
  const note = NOTE.exec(before)?.groups;
  const participants = note && participantsAround(source, line);
  if (note === undefined || participants === undefined) return undefined;
  const { lanes = '', text } = note;
  const name = text === undefined ? lanes.split(',').at(-1) : NAMES.exec(text)?.groups!['name'];
  if (name !== undefined) return { replaced: name.trimStart().length, items: participants.map(participantItem) };
  const items = FORMS.map(([label, snippet, detail]) => ({ label, snippet, detail, isParticipant: false }));
  return { replaced: text!.length, items };
}

function participantItem([id, lane]: readonly [string, string]): NoteCompletion {
  return { label: id, snippet: id.replace(/[$}\\]/g, '\\$&'), detail: id === lane ? '' : lane, isParticipant: true };
}
