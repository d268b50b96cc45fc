/** The steps of the diagram of several requests, with their captions. A caption states times and no cause. */
import { addTo } from '../../../base/structures/collections';
import { grouped } from '../../../base/wording/count';
import { formatDuration } from '../../../base/wording/duration';
import { listText } from '../../../base/wording/list';
import { truncatedLine } from '../../../base/wording/text';
import { TOLERANCE_NS } from '../../../span-analysis/graph/span-graph';
import type { Span } from '../../../spans/span';
import { SPAN_FLAG } from '../../../trace/span-report/explanation';
import type { Explanation } from '../../../trace/span-report/explanation';
import { spanLabel } from '../../../trace/span-report/operation';
import { shortErrorLine } from '../../../trace/span-report/text';
import type {
  DrawnRequest,
  Repeat,
  Together,
  TogetherOutline,
  TogetherStep,
} from '../../../trace/span-report/together';
import { KIND } from '../../../trace/trace';
import type { Trace } from '../../../trace/trace';
import { isShort } from './shared-calls';

interface Action {
  readonly events: number[];
  readonly span: number;
  readonly request: DrawnRequest;
  readonly subject: 'request' | 'attempt' | 'wait' | 'call';
  readonly isEnd: boolean;
  readonly us: number;
}

type Drawn = TogetherOutline & Pick<Together, 'requests'>;

export const MAX_STATEMENT_CHARS = 120;
const MAX_ERROR_CHARS = 120;
/** A caption names at most this many calls of other requests, and looks for them among this many steps. */
const MAX_MEANWHILE = 3;
const MAX_LOOK_BACK = 200;

/** `recorded` has each span as its file has it. */
export function togetherSteps(
  trace: Trace,
  explanation: Explanation,
  drawn: Drawn,
  recorded: readonly Span[],
): TogetherStep[] {
  const { spans, errors, errorOfSpan } = explanation;
  const { requests, repeats } = drawn;
  const actions = actionsOf(trace, explanation, drawn);
  const ordinals = new Map([...drawn.attempts, ...drawn.callsInAttempts].map(({ span, ordinal }) => [span, ordinal]));
  const quoted = (span: number): string => `“${truncatedLine(spanLabel(spans, span), MAX_STATEMENT_CHARS)}”`;
  const closeTo = (index: number): Action | undefined => closeMessage(actions, index) ?? tiedCall(actions[index]!);
  const repeatOf = new Map(repeats.flatMap((repeat) => repeat.rounds.flat().map((span) => [span, repeat] as const)));
  const members = new Map<Repeat | undefined, number[]>();
  for (const [index, { span }] of actions.entries()) addTo(members, repeatOf.get(span), index);
  return actions.flatMap(({ span, isEnd }, index) => {
    const repeat = repeatOf.get(span);
    if (repeat === undefined) return singleStep(index);
    return span === repeat.rounds[repeat.drawn]![0] && !isEnd ? repeatStep(repeat, members.get(repeat)!) : [];
  });

  function singleStep(index: number): TogetherStep {
    const action = actions[index]!;
    const close = closeTo(index);
    const sentences = [
      action.isEnd ? endSentence(action) : startSentence(action),
      action.isEnd && (action.subject === 'call' || action.subject === 'wait') ? meanwhileSentence(index) : '',
      close === undefined ? '' : orderSentence(close),
    ];
    const { events, span } = action;
    return {
      events,
      span,
      caption: sentences.filter(Boolean).join(' '),
      unorderedEvents: close === undefined ? [] : events,
    };
  }

  /** `indexes` are those of the actions of all rounds. */
  function repeatStep({ rounds, drawn: shown, isInterleaved }: Repeat, indexes: readonly number[]): TogetherStep {
    const round = rounds[shown]!;
    const own = indexes.map((index) => actions[index]!);
    const eventsWhere = (isDrawn: boolean): number[] =>
      own.flatMap(({ span, events }) => (round.includes(span) === isDrawn ? events : []));
    const unordered = indexes.flatMap((index) => (closeTo(index) === undefined ? [] : actions[index]!.events));
    const isOrderUnknown = unordered.length > 0;
    const sentences = [
      `${nameOf(own[0]!.request)} ${repeatText(rounds, round)}, over ${formatDuration(own.at(-1)!.us - own[0]!.us)}.`,
      isInterleaved ? 'Other calls run between these.' : '',
      isOrderUnknown && !isInterleaved ? 'Another message is less than 1 ms away, so their order is unknown.' : '',
    ];
    const caption = sentences.filter(Boolean).join(' ');
    const events = eventsWhere(true);
    const unorderedEvents = isOrderUnknown ? [...events, ...unordered] : [];
    return { events, foldedEvents: eventsWhere(false), span: round[0]!, caption, unorderedEvents };
  }

  function repeatText(rounds: Repeat['rounds'], round: readonly number[]): string {
    const count = grouped(rounds.length);
    const nameAt = (span: number): string => (spans.peerLane[span]! < 0 ? 'a wait for a connection' : quoted(span));
    const isAlike = rounds.every((each) => each.every((span, k) => nameAt(span) === nameAt(round[k]!)));
    const names = [...new Set(round.map(nameAt))];
    if (round.length > 1 || spans.peerLane[round[0]!]! < 0)
      return `repeats a sequence with ${listText(names)} ${count} times${isAlike ? '' : ', for different keys'}`;
    return `sends ${isAlike ? `${names[0]} ${count} times` : `${count} calls such as ${names[0]}`}${storeText(round[0]!)}`;
  }

  function storeText(call: number): string {
    const store = spans.laneNames[spans.peerLane[call]!];
    return store === undefined ? '' : ` to ${store}`;
  }

  function startSentence({ request, span, subject }: Action): string {
    const name = nameOf(request);
    if (subject === 'request') return `${name} starts: ${request.name}.`;
    if (subject === 'attempt') return `${name} starts ${ordinals.get(span)} of ${quoted(span)}.`;
    if (subject === 'wait') return `${name} starts to wait for a connection.`;
    const statement = truncatedLine(spans.texts[spans.name[span]!]!, MAX_STATEMENT_CHARS);
    return `${name} sends “${statement}”${storeText(span)}${ordinals.has(span) ? `, in ${ordinals.get(span)}` : ''}.`;
  }

  function endSentence({ request, span, subject }: Action): string {
    const name = nameOf(request);
    const after = `after ${formatDuration(subject === 'request' ? request.us : spans.end[span]! - spans.start[span]!)}`;
    const attempt = `In ${request.laneName}, ${ordinals.get(span)} of ${quoted(span)}`;
    if ((spans.flags[span]! & SPAN_FLAG.failed) === 0) {
      if (subject === 'request') return `${name} ends ${after}.`;
      if (subject === 'attempt') return `${attempt} ends ${after}.`;
      return subject === 'wait'
        ? `${name} gets a connection ${after}.`
        : `${name} receives the response to ${quoted(span)} ${after}.`;
    }
    const error = errors[errorOfSpan[span]!];
    const reason = error && shortErrorLine(error);
    const failure = {
      request: `${name} fails`,
      attempt: `${attempt} fails`,
      wait: `${name} gets no connection`,
      call: `${quoted(span)} of ${request.laneName} fails`,
    }[subject];
    return `${failure} ${after}${reason ? `: ${truncatedLine(reason, MAX_ERROR_CHARS).replace(/\.$/, '')}` : ''}.`;
  }

  /** Neither their times nor the export orders two short calls of a request that different libraries have recorded. */
  function tiedCall(action: Action): Action | undefined {
    if (action.subject !== 'call' || !isShort(recorded[action.span]!)) return undefined;
    const hasSameStart = (other: number): boolean =>
      spans.lane[other] === spans.lane[action.span] && recorded[other]!.start === recorded[action.span]!.start;
    const isTied = (other: number): boolean =>
      ![-1, spans.peerLane[action.span]].includes(spans.peerLane[other]) && isShort(recorded[other]!);
    for (let distance = 1; distance <= MAX_LOOK_BACK; distance++) {
      const others = [action.span - distance, action.span + distance].filter(hasSameStart);
      if (others.length === 0) break;
      const span = others.find(isTied);
      if (span !== undefined) return { ...action, span };
    }
    return undefined;
  }

  function orderSentence({ request, span, isEnd }: Action): string {
    const message = `${isEnd ? 'The response to ' : ''}${quoted(span)} of ${request.laneName}`;
    return `${message} is less than 1 ms away, so the order of the two is unknown.`;
  }

  /** Names the last calls that the other requests sent during a call or a wait. */
  function meanwhileSentence(index: number): string {
    const { request, span } = actions[index]!;
    const sent = actions
      .slice(Math.max(0, index - MAX_LOOK_BACK), index)
      .filter((other) => other.request !== request && other.subject === 'call' && !other.isEnd)
      .filter(({ us }) => (us - spans.start[span]!) * 1000 >= TOLERANCE_NS);
    const clauses = requests.flatMap((other) => {
      const calls = sent.filter((each) => each.request === other).map((each) => quoted(each.span));
      const named = calls.length > MAX_MEANWHILE ? ['several calls', calls.at(-1)!] : calls;
      return calls.length === 0 ? [] : `${other.laneName} sent ${named.join(', then ')}`;
    });
    return clauses.length === 0 ? '' : `During that time, ${clauses.join('; ')}.`;
  }
}

function actionsOf(trace: Trace, { spans, spanOfEvent }: Explanation, { requests, attempts }: Drawn): Action[] {
  const subjects = new Map<number, Action['subject']>([
    ...requests.map(({ span }) => [span, 'request'] as const),
    ...attempts.map(({ span }) => [span, 'attempt'] as const),
  ]);
  const actions: Action[] = [];
  const byEnd = new Map<string, Action>();
  for (let event = 0; event < trace.length; event++) {
    const [kind, span] = [trace.kind[event], spanOfEvent[event] ?? -1];
    if (kind === KIND.note || span < 0) continue;
    const request = requests.find(({ lane }) => lane === spans.lane[span])!;
    const isOwnLane = trace.node[event] === request.lane;
    const isRequestMessage = kind === KIND.send ? isOwnLane : kind === KIND.deliver && !isOwnLane;
    const isEnd = kind !== KIND.begin && !isRequestMessage;
    const known = byEnd.get(`${span} ${isEnd}`);
    known?.events.push(event);
    if (known !== undefined) continue;
    const subject = subjects.get(span) ?? (spans.peerLane[span]! < 0 ? 'wait' : 'call');
    const us = (isEnd ? spans.end : spans.start)[span]!;
    actions.push({ events: [event], span, request, subject, isEnd, us });
    byEnd.set(`${span} ${isEnd}`, actions.at(-1)!);
  }
  return actions;
}

/** Returns the nearest message of another request whose order relative to this message is unknown. */
function closeMessage(actions: readonly Action[], index: number): Action | undefined {
  const own = actions[index]!;
  const isClose = (other: Action | undefined): boolean =>
    other !== undefined && Math.abs(other.us - own.us) * 1000 < TOLERANCE_NS;
  for (let distance = 1; own.subject === 'call'; distance++) {
    const close = [index - distance, index + distance].filter((at) => isClose(actions[at]));
    if (close.length === 0) break;
    const found = close.find((at) => actions[at]!.subject === 'call' && actions[at]!.request !== own.request);
    if (found !== undefined) return actions[found];
  }
  return undefined;
}

export function nameOf({ laneName }: DrawnRequest): string {
  return laneName.replace(/^r/, 'R');
}
