/** The part of a caption that describes one event, or the messages of one broadcast. */
import { isRecord } from '../../base/plain';
import { formatTime } from '../../base/time';
import { KIND, kindOf, labelOf } from '../trace';
import type { Columns, EventDetail, EventDetails, EventKind, Plain, TraceHeader } from '../trace';
import { bodyValue } from './body-value';
import { fieldLabel } from './field-labels';
import { diskText, driftText, noteText } from './sentence';
import { plainText, truncateText } from './text';
import { listText, proseValue, quoted, startsWithVerb } from './wording';

/** The data of a run that captions need. In the view, details and phrases are undefined until they are loaded. */
export interface CaptionSource {
  readonly columns: Columns;
  readonly header: TraceHeader;
  nodeName(event: number): string;
  detail(event: number): EventDetail | undefined;
  phrase(event: number): string | undefined;
}

export interface Clause {
  readonly event: number;
  readonly text: string;
  /** A `verb` continues the node's name, a `label` follows it after a colon, and a `sentence` stands alone. */
  readonly form: 'verb' | 'label' | 'sentence';
  /** The priority within a step. A clause of rank 0 appears only if the node does nothing else. */
  readonly rank: number;
}

const MECHANICS: ReadonlySet<EventKind> = new Set([
  'timer-set',
  'timer',
  'timer-cancel',
  'clock',
  'vote',
  'state',
  'end',
]);
const MAX_TEXT_CHARS = 300;
const MAX_FIELDS = 3;
const MAX_ARGUMENT_CHARS = 48;
const MAX_CALL_CHARS = 160;

/** `events` are one event, or sends or deliveries of the same message. */
export function clauseOf(source: CaptionSource, events: readonly number[]): Clause {
  const event = events[0]!;
  const kind = kindOf(source.columns, event);
  if (kind === 'send' || kind === 'deliver') return messageClause(source, events);
  const phrase = source.phrase(event);
  if (phrase && kind !== 'violation')
    return { event, text: phrase, form: startsWithVerb(phrase) ? 'verb' : 'label', rank: 4 };
  const [form, text] = defaultClause(source, event);
  const isRoleChange = kind === 'state' && (source.detail(event) as EventDetails['state'])?.role !== undefined;
  return { event, text, form, rank: phrase === '' || (MECHANICS.has(kind) && !isRoleChange) ? 0 : 3 };
}

function messageClause(source: CaptionSource, events: readonly number[]): Clause {
  const event = events[0]!;
  const name = messageName(source, event);
  const peers = listText([...new Set(events.flatMap((each) => peerOf(source, each) ?? []))]);
  if (source.columns.kind[event] === KIND.send)
    return { event, text: `sends ${name}${peers && ` to ${peers}`}`, form: 'verb', rank: 2 };
  const { ignored, duplicate, log } = (source.detail(event) ?? {}) as Partial<EventDetails['deliver']>;
  const logged = typeof log?.['event'] === 'string' && log['event'] !== '' ? log['event'] : undefined;
  const suffix = `${duplicate ? ' again' : ''}${logged === undefined ? '' : ` – ${truncateText(logged, MAX_TEXT_CHARS)}`}`;
  const message = `${name}${peers && ` from ${peers}`}${suffix}`;
  return ignored === undefined
    ? { event, text: `receives ${message}`, form: 'verb', rank: 1 }
    : { event, text: `ignores ${message} (${ignored})`, form: 'verb', rank: 3 };
}

/** Returns the label of a message's arrow: the protocol's phrase, or else its type and a value of its body. */
export function messageName(source: CaptionSource, event: number): string {
  const { columns, header } = source;
  const send = columns.kind[event] === KIND.send ? event : columns.partner[event]!;
  const phrase = source.phrase(send < 0 ? event : send);
  const type = labelOf(columns, event);
  if (phrase) return quoted(phrase.startsWith(`${type}(`) ? (namedCall(source, send) ?? phrase) : phrase);
  if (type === '') return 'a message';
  // The bodies of imported traces are metadata of the recording.
  const hasPayload = send >= 0 && (header.model !== undefined || header.facts === true);
  const { body, to } = ((hasPayload && source.detail(send)) || {}) as Partial<EventDetails['send']>;
  const tags = Object.entries(header.show?.tags ?? {}).filter(([field]) => Object.hasOwn(body ?? {}, field));
  const value = bodyValue(
    body,
    (field, each) =>
      tags.some(([tag]) => tag === field) ||
      each === to ||
      each === source.nodeName(send) ||
      (tags.length > 0 && typeof each === 'number'),
  );
  const tagTexts = tags.map(([field, tag]) =>
    typeof tag === 'string'
      ? ` · ${tag} ${proseValue(body![field])}`
      : ` · ${tag.word} ${proseValue(body![field], 'atUs')}`,
  );
  return quoted(`${type}${value && ` ${value}`}${tagTexts.join('')}`);
}

/**
 * Names the arguments of a user's method, if it has several: `vote(term: 4, granted: true)`. The label of its arrow has
 * room only for the values. `#` is the id of the request.
 */
function namedCall(source: CaptionSource, send: number): string | undefined {
  if (send < 0 || source.header.show?.labelsOperations !== true) return undefined;
  const { type, body = {} } = (source.detail(send) ?? {}) as Partial<EventDetails['send']>;
  const args = Object.entries(body).filter(([name]) => name !== '#');
  const texts = args.map(([name, value]) => `${name}: ${plainText(value, MAX_ARGUMENT_CHARS)}`);
  return args.length < 2 ? undefined : `${type}(${truncateText(texts.join(', '), MAX_CALL_CHARS)})`;
}

/** Returns the node at the other end of a message, if it is known. */
export function peerOf(source: CaptionSource, event: number): string | undefined {
  const { to, from } = (source.detail(event) ?? {}) as { readonly to?: string; readonly from?: string };
  const partner = source.columns.partner[event]!;
  const named = source.columns.kind[event] === KIND.send ? to : from;
  return named || (partner >= 0 ? source.nodeName(partner) : undefined);
}

/** Describes an event that is no message and has no phrase. */
function defaultClause(source: CaptionSource, event: number): readonly [Clause['form'], string] {
  const { columns } = source;
  const kind = kindOf(columns, event);
  const label = labelOf(columns, event);
  const node = source.nodeName(event);
  const detail = <K extends EventKind>(_kind: K): EventDetails[K] | undefined =>
    source.detail(event) as EventDetails[K] | undefined;
  switch (kind) {
    case 'send':
    case 'deliver':
    case 'lose':
      return ['label', label];
    case 'timer-set': {
      const due = detail(kind)?.due;
      const duration = due === undefined ? '' : ` for ${formatTime(due - columns.t[event]!)}`;
      return ['verb', `starts its “${label}” timer${duration}`];
    }
    case 'timer':
      return /time.?out/i.test(label) ? ['verb', 'times out'] : ['sentence', `the “${label}” timer of ${node} expires`];
    case 'timer-cancel':
      return ['verb', `cancels its “${label}” timer`];
    case 'crash': {
      const { by, facts } = detail(kind) ?? {};
      return ['verb', by === undefined ? (facts?.powerCut ? 'loses power' : 'crashes') : `is switched off by ${by}`];
    }
    case 'restart': {
      const by = detail(kind)?.by;
      return ['verb', by === undefined ? 'restarts' : `is switched on by ${by}`];
    }
    case 'pause':
      return ['verb', 'is paused'];
    case 'resume':
      return ['verb', 'resumes'];
    case 'partition':
      return ['sentence', partitionCaption(detail(kind))];
    case 'heal':
      return ['sentence', 'the network partition heals'];
    case 'clock': {
      const { clock, reading } = detail(kind) ?? {};
      const isTime = clock === 'wall' || clock === 'monotonic';
      const value = reading === undefined ? '' : `: ${proseValue(reading, isTime ? 'atUs' : '')}`;
      return ['verb', `reads its ${label} clock${value}`];
    }
    case 'clock-set':
      return ['sentence', `the clock of ${node} ${clockChange(detail(kind))}`];
    case 'disk': {
      const operation = detail(kind);
      if (operation?.op === 'lose') return ['verb', `loses the unsynced writes of ${operation.file}`];
      return operation === undefined ? ['label', label] : ['verb', diskText({ ...operation, durable: true })];
    }
    case 'state':
      return ['verb', stateChange(detail(kind), columns.t[event] === 0 && columns.cause[event]! < 0)];
    case 'vote': {
      const vote = detail(kind);
      if (vote === undefined) return ['verb', 'counts a vote'];
      return ['sentence', `${vote.voter} ${vote.granted ? 'votes for' : 'refuses to vote for'} ${vote.for}`];
    }
    case 'quorum': {
      const count = detail(kind);
      if (count === undefined) return ['verb', 'counts the votes'];
      const { have, of, need, reached } = count;
      return ['verb', reached ? `has a quorum (${have} of ${of})` : `has ${have} of ${of} votes (needs ${need})`];
    }
    case 'invoke':
      return ['verb', `calls ${callCaption(label, detail(kind))}`];
    case 'return':
      return ['verb', returnCaption(label, detail(kind))];
    case 'decide':
      return ['verb', detail(kind) === undefined ? 'decides' : `decides ${quoted(proseValue(detail(kind)!.value))}`];
    case 'violation':
      return ['sentence', truncateText(detail(kind)?.detail || `${label} is violated`, MAX_TEXT_CHARS)];
    case 'note': {
      const note = detail(kind);
      const text = truncateText(note === undefined ? label : noteText(note), MAX_TEXT_CHARS);
      return [note?.facts?.slow === undefined ? 'label' : 'verb', text];
    }
    case 'begin':
      return ['verb', `begins ${quoted(label)}`];
    case 'end': {
      const { status, detail: error } = detail(kind) ?? {};
      const begin = columns.partner[event]!;
      const work = begin < 0 ? 'its work' : quoted(labelOf(columns, begin));
      return ['verb', status === 'fail' ? `fails in ${work}${error ? `: ${error}` : ''}` : `ends ${work}`];
    }
  }
}

export function partitionCaption(cut: EventDetails['partition'] | undefined): string {
  if (cut === undefined) return 'the network is partitioned';
  if (!('groups' in cut))
    return `a one-way partition blocks messages from ${listText(cut.from)} to ${listText(cut.to)}`;
  const [first = [], ...others] = cut.groups;
  return `a network partition separates ${listText(first)} from ${others.map(listText).join(', and from ') || 'the others'}`;
}

function clockChange(change: EventDetails['clock-set'] | undefined): string {
  if (change === undefined) return 'is changed';
  if (change.to === undefined) return driftText(change.drift ?? 0).replace(/^clock /, '');
  const jumpUs = change.to - (change.from ?? 0);
  return `jumps ${jumpUs < 0 ? 'back' : 'forward'} by ${formatTime(Math.abs(jumpUs))}`;
}

function stateChange(change: EventDetails['state'] | undefined, isInitial: boolean): string {
  if (change?.role) return `${isInitial ? 'starts as' : 'becomes'} ${change.role}`;
  const fields = Object.entries(change?.set ?? {}).slice(0, MAX_FIELDS);
  if (fields.length === 0) return 'updates its state';
  return listText(
    fields.map(([field, value]) =>
      typeof value === 'object' && value !== null
        ? `updates “${fieldLabel(field)}”`
        : `sets “${fieldLabel(field)}” to ${proseValue(value, field)}`,
    ),
  );
}

/** `charge(10)`, `write(x, 3)` */
function callCaption(name: string, call: { readonly key?: Plain; readonly value?: Plain } | undefined): string {
  const { key, value } = call ?? {};
  const args = [key, ...(isRecord(value) ? Object.values(value).slice(0, MAX_FIELDS + 1) : [value])]
    .filter((each) => each !== undefined && each !== '')
    .map((each) => proseValue(each as Plain));
  return args.length === 0 ? name : `${name}(${args.join(', ')})`;
}

function returnCaption(name: string, returned: EventDetails['return'] | undefined): string {
  const call = callCaption(name, returned);
  if (returned === undefined) return `completes ${call}`;
  const { status, result } = returned;
  if (status === 'unknown') return `does not know the outcome of ${call}`;
  const value = result === undefined ? undefined : result === null ? 'nothing' : `“${proseValue(result)}”`;
  if (status === 'fail')
    return `gets ${value === undefined || result === null ? 'an error' : `the error ${value}`} for ${call}`;
  return value === undefined ? `completes ${call}` : `gets ${value} for ${call}`;
}
