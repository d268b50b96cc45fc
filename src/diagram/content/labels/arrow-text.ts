/** The text of an arrow: the model's phrase, or else the message type with a value. */
import { formatTime } from '../../../base/wording/time';
import { isResent, KIND } from '../../../trace/trace';
import type { Plain, PlainObject, TagShow } from '../../../trace/trace';
import { detailIn, labelAt } from '../text-frame';
import type { TextFrame } from '../text-frame';
import { bodyValue } from '../../../trace/labels/body-value';
import { operationOn } from './calls';
import { markText } from '../../../trace/labels/mark-text';
import { hasPayloads } from '../../../trace/origin';
import { shortText } from '../../../base/wording/text';
import { vectorOn } from '../clocks/vector-clocks';
import { isRecord } from '../../../base/plain';
import { ownCallText } from './own-calls';
import { operationLabelAt } from '../../../trace/span-report/event-span';

export interface ArrowText {
  /** The phrase or the type. */
  readonly name: string;
  /** What follows the name if there is space: a value and tags, with a leading space. */
  readonly suffix: string;
  /** True for a response that stands for the return of an operation. */
  readonly isResult: boolean;
}

export function arrowText(frame: TextFrame, { send, end }: MessageRef, isLate = false): ArrowText {
  const { columns } = frame.scene;
  const text = ownText(frame, { send, end }, isLate);
  if (send < 0 || !isResent(columns, send) || text.suffix.includes(attemptTag(frame, send))) return text;
  // A phrase can hide the tags, but a retransmission always has its number.
  return text.name === ''
    ? { ...text, name: 'sent again' }
    : { ...text, suffix: text.suffix + attemptTag(frame, send) };
}

function attemptTag(frame: TextFrame, send: number): string {
  const attempt = detailIn(frame, send)?.['attempt'];
  return typeof attempt === 'number' ? ` · try ${attempt}` : '';
}

function ownText(frame: TextFrame, { send, end }: MessageRef, isLate: boolean): ArrowText {
  if (send < 0) return { name: labelAt(frame, end), suffix: '', isResult: false };
  const { columns, details } = frame.scene;
  const operation = operationOn(frame, send);
  const isResult = columns.kind[operation] === KIND.return;
  const body = detailIn(frame, send)?.['body'] as Plain | undefined;
  const { show } = frame.scene.info.header;
  const isRelabelled = show?.labels?.some(({ sends }) => sends === labelAt(frame, send)) === true;
  if (show?.labelsOperations === true && !isRelabelled && frame.axis.moments !== undefined && isRecord(body))
    return { name: ownCallText(labelAt(frame, send), body, show, isLate), suffix: '', isResult };
  const phrase = details.description(send) || (operation < 0 ? undefined : details.description(operation));
  const tags = tagsOf(frame, send);
  const vector = vectorOn(frame, send);
  if (vector !== undefined) return { name: vector.phrase, suffix: unsaid(tags, vector.phrase), isResult };
  if (phrase) return { name: phrase, suffix: unsaid(tags, phrase), isResult };
  if (details.description(send) === '' && operation < 0) return { name: '', suffix: '', isResult };
  const value = valueOf(frame, send);
  const hasOperands = operation >= 0 && !isResult && detailIn(frame, operation)?.['value'] !== undefined;
  const name = hasOperands
    ? markText('invoke', labelAt(frame, operation), detailIn(frame, operation))
    : (operationLabelAt(columns, frame.scene.explanation, send) ?? labelAt(frame, send));
  return { name, suffix: `${value === '' || hasOperands ? '' : ` ${value}`}${tags.join('')}`, isResult };
}

function valueOf(frame: TextFrame, send: number): string {
  const { columns, info } = frame.scene;
  // The bodies of imported traces are metadata of the recording, and an inset already shows the payload.
  if (!hasPayloads(info.header) || frame.arrowInsets.has(send)) return '';
  const detail = detailIn(frame, send);
  const tags = info.header.show?.tags ?? {};
  const ends = [columns.nodes[columns.node[send]!]?.id, detail?.['to']];
  // If the model has tags for this message, they are the numbers that matter.
  const isTagged = tagsOf(frame, send).length > 0;
  return bodyValue(
    detail?.['body'] as Plain,
    (field, value) => Object.hasOwn(tags, field) || ends.includes(value) || (isTagged && typeof value === 'number'),
  );
}

/** Joins the tags whose value a phrase does not already contain. */
function unsaid(tags: readonly string[], phrase: string): string {
  const words = phrase.split(/[\s,:;#()“”]+/);
  return tags.filter((tag) => !words.includes(tag.slice(tag.lastIndexOf(' ') + 1))).join('');
}

/** Returns the body fields that the model shows as tags: ` · token 33`. */
export function tagsOf(frame: TextFrame, send: number): readonly string[] {
  const { tags } = frame.scene.info.header.show ?? {};
  const { attempt, body } = detailIn(frame, send) ?? {};
  if (typeof attempt === 'number') return [attemptTag(frame, send)];
  if (tags === undefined || typeof body !== 'object' || body === null) return [];
  return Object.entries(tags)
    .filter(([field]) => Object.hasOwn(body, field))
    .map(([field, tag]) => ` · ${formatTag(tag, (body as PlainObject)[field] ?? null)}`);
}

function formatTag(tag: TagShow, value: Plain): string {
  if (typeof tag === 'string') return `${tag} ${shortText(value, 12)}`;
  return `${tag.word} ${typeof value === 'number' ? formatTime(value) : shortText(value, 12)}`;
}

/** The event indices of one message or copy, or -1 for a missing end. */
export interface MessageRef {
  readonly send: number;
  readonly end: number;
}
