/** Chooses the rows of the diagram of several requests, and relates the calls of different requests in time. */
import { MIN_GROUP_SIZE, hasTimes } from '../span-report/tree-rows';
import type { Together } from '../span-report/together';
import type { Choice, Size } from './choice';
import type { DrawnCall, Lead } from './incident';
import { chooseLeadRows, forceWithPath, isSlowCall } from './lead-rows';
import type { Outline } from './repeats';
import type { Row, Rows } from './rows';

const EVIDENCE: Size = { rows: 24, lanes: 10 };
const RELATED: Size = { rows: 16, lanes: 8 };
/** A group that does not fit is offered call by call, up to this many. */
const MAX_SINGLE_OFFERS = 24;
/** The precision of a recorded start. */
const PRECISION_US = 1_000;
/** A shorter call has its reply in its own row. */
const MIN_WAIT_US = 20_000;

/** Each request has its own colour, so no row is only context. */
export function chooseTogetherRows(all: Rows, together: Together, lead: Lead | undefined, choice: Choice): void {
  const rowsAt = (spans: readonly number[]): Row[] => [...new Set(spans.flatMap((span) => all.ofSpan[span] ?? []))];
  const offer = (rows: readonly Row[], limit: Size): void => {
    if (!choice.offer(rows, limit)) for (const row of rows.slice(0, MAX_SINGLE_OFFERS)) choice.offer([row], limit);
  };
  choice.force(rowsAt(together.requests.map(({ span }) => span)));
  if (lead !== undefined && lead !== together.lead) return void chooseLeadRows(all, lead, choice);
  for (const row of rowsAt(lead === undefined ? [] : [lead.marked.span])) forceWithPath(choice, row);
  offer(rowsAt(lead?.spans ?? []), EVIDENCE);
  const [first = [], ...further] = together.keyCalls.map(rowsAt);
  offer(first, RELATED);
  // A slow call may have made its request lose the race.
  const slow = choice.rows.flatMap(({ children }) => children.filter((row) => isSlowCall(all, row)));
  offer(slow, RELATED);
  for (const group of further) choice.offer(group, RELATED);
  for (const attempts of together.attempts.map(({ spans }) => rowsAt(spans)))
    if (attempts.some(choice.has)) choice.offer(attempts, EVIDENCE);
}

/**
 * Returns the rows at which a repetition must start again, because a call of another request precedes them. Two long
 * loops that run at the same time would never fold, so the call of a loop interrupts nothing.
 */
export function interruptedRows(all: Rows, { requestOfSpan }: Together, chosen: readonly Row[]): Set<Row> {
  const { start } = all.explanation.spans;
  const kindOf = ({ key, span }: Row): string => `${requestOfSpan[span]} ${key}`;
  const counts = new Map<string, number>();
  for (const row of chosen) counts.set(kindOf(row), (counts.get(kindOf(row)) ?? 0) + 1);
  const interrupted = new Set<Row>();
  /** The requests that have had a row since the last interruption by another one. */
  let running = new Set<number>();
  for (const row of chosen.toSorted((a, b) => start[a.span]! - start[b.span]!)) {
    const request = requestOfSpan[row.span]!;
    if (!running.has(request)) interrupted.add(row);
    running = counts.get(kindOf(row))! < MIN_GROUP_SIZE ? new Set([request]) : running.add(request);
  }
  return interrupted;
}

/** A fold is drawn at its first round, so it must say if the calls of another request run between its rounds. */
export function withInterleaving(
  all: Rows,
  { requestOfSpan }: Together,
  chosen: readonly Row[],
  outline: Outline,
): Outline {
  const { start } = all.explanation.spans;
  const repeats = outline.repeats.map((repeat) => {
    const [first, last] = [repeat.rounds[0]![0]!.span, repeat.rounds.at(-1)!.at(-1)!.span];
    const isBetween = ({ span }: Row): boolean =>
      requestOfSpan[span] !== requestOfSpan[first] && start[span]! > start[first]! && start[span]! < start[last]!;
    return chosen.some(isBetween) ? { ...repeat, isInterleaved: true } : repeat;
  });
  return { ...outline, repeats };
}

/** Adds what each call has to do with the other requests' calls to the same lane. */
export function relatedInTime({ explanation: { spans } }: Rows, together: Together, calls: DrawnCall[]): DrawnCall[] {
  const { requestOfSpan, attempts } = together;
  const ordinals = new Map(
    attempts.flatMap(({ spans: own, noun }) => own.map((span, n) => [span, `${noun} ${n + 1}`])),
  );
  const timed = calls.filter(({ kind, handler, span }) => kind === 'call' && handler < 0 && hasTimes(spans, span));
  return calls.map((call) => {
    const [from, to] = [spans.start[call.span]!, spans.end[call.span]!];
    const isRival = (other: DrawnCall): boolean =>
      other.to === call.to && requestOfSpan[other.span] !== requestOfSpan[call.span];
    const rivals = timed.includes(call) ? timed.filter(isRival).map(({ span }) => span) : [];
    return {
      ...call,
      attempt: ordinals.get(call.span),
      isUnordered: rivals.some((span) => Math.abs(spans.start[span]! - from) < PRECISION_US),
      isOverlapped:
        to - from >= MIN_WAIT_US && rivals.some((span) => spans.start[span]! < to && spans.end[span]! > from),
    };
  });
}
