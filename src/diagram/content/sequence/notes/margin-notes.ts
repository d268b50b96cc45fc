/** Adds the pinned notes and the sentence to the sorted statements of an export. */
import { addTo } from '../../../../base/structures/collections';
import { truncateText } from '../../../../base/wording/text';
import { shownSentence, lookOfSentence } from '../../result/sentence';
import type { TextFrame } from '../../text-frame';
import { ownerOf } from '../../../structure/lane-list';
import { START, eventsAt, positionOf } from '../../../structure/positions';
import type { Position } from '../../../structure/positions';
import { isHidden } from '../../../structure/rows';
import { KIND } from '../../../../trace/trace';
import { MAX_TEXT_CHARS } from './facts';
import { isLine } from '../statements';
import type { Arrow, Note, Statement } from '../statements';

export const SENTENCE_SIGNS = { failure: '✗ ', remedy: '✓ ', outcome: '', statement: '! ' } as const;

export interface PinnedText {
  /** -1 for a note about the whole run. */
  readonly event: number;
  readonly text: string;
}

/** Returns the arrow and the note of an event, or else an arrow of its mark, or else the last line before it. */
export function linesShowing(frame: TextFrame, lines: readonly (Arrow | Note)[], event: number): (Arrow | Note)[] {
  if (event < 0) return [];
  const { axis, lanes, scene } = frame;
  const own = lines.filter(({ events }) => events.includes(event));
  // The first note at a send is about what precedes the message.
  if (own.length > 0) return scene.columns.kind[event] === KIND.send ? own.slice(-1) : own;
  const at = positionOf(axis, event);
  const mark = eventsAt(axis, ownerOf(lanes, scene.columns.node[event]!), at);
  const ofMark = lines.filter(({ events }) => events.some((each) => mark.includes(each)));
  const nearest = ofMark.findLast((line) => line.at === at) ?? ofMark[0] ?? lines.findLast((line) => line.at <= at);
  return nearest === undefined ? [] : [nearest];
}

/** A pinned note follows the last line of its event, and the edges that belong to that line. */
export function withPinnedNotes(
  frame: TextFrame,
  statements: readonly Statement[],
  notes: readonly PinnedText[],
): Statement[] {
  const lines = statements.filter(isLine);
  const byLine = new Map<Statement | undefined, Note[]>();
  for (const { event, text } of notes.toSorted((a, b) => a.event - b.event)) {
    if (text.trim() === '' || !isInFrame(frame, event)) continue;
    const line = linesShowing(frame, lines, event).at(-1);
    addTo(byLine, line, marginNote(line?.at ?? START, text));
  }
  const result: Statement[] = [...(byLine.get(undefined) ?? [])];
  const pending: Note[] = [];
  for (const statement of statements) {
    if (statement.is !== 'activate' && statement.is !== 'close') result.push(...pending.splice(0));
    result.push(statement);
    pending.push(...(byLine.get(statement) ?? []));
  }
  return [...result, ...pending];
}

export function isInFrame({ axis }: TextFrame, event: number): boolean {
  return event < 0 || !isHidden(axis.rows, event) || axis.foldOf?.(event) !== undefined;
}

/** An export of a part must not reveal the rest. A complete export has each violation on its lane. */
export function sentenceNote({ axis, scene }: TextFrame, isStory: boolean): Note[] {
  const sentence = isStory ? shownSentence(scene, MAX_TEXT_CHARS) : scene.sentence;
  if (sentence === undefined || isHidden(axis.rows, sentence.event)) return [];
  return [marginNote(axis.moments!.all.length, SENTENCE_SIGNS[lookOfSentence(sentence)] + sentence.text)];
}

function marginNote(at: Position, text: string): Note {
  return { is: 'note', lane: 'margin', at, events: [], paragraphs: [truncateText(text, MAX_TEXT_CHARS)] };
}
