/**
 * Pairs sends with arrivals for all event readers: by id, then by content, then by order. The position of a line in
 * the file does not matter, so an arrival may precede its send.
 *
 * Each rule puts the unpaired events into groups of indistinguishable messages. A group with one send and one arrival
 * is certain. A larger group is paired in order, and its pairs count as guessed unless the times exclude all others.
 */
import { UNKNOWN_NODE, UNKNOWN_TYPE } from './raw-event';
import type { RawEvent } from './raw-event';

export interface Pairs {
  /** The send of each delivery or loss, or -1. */
  readonly sendOf: Int32Array;
  /** The first delivery or the loss of each send, or -1. */
  readonly arrivalOf: Int32Array;
  /** The sends whose arrival is guessed. */
  readonly guessed: readonly number[];
}

export interface PairingOptions {
  /** True if all times come from one clock, so that no message arrives before its send. */
  readonly oneClock?: boolean;
  /** True if equal messages are known to arrive in order and at most once. Pairing by order is then no guess. */
  readonly inOrder?: boolean;
  /** True if both ends of a message have the same type, so that different types are never paired. */
  readonly exactTypes?: boolean;
}

/** Returns the group of an event, or undefined if the rule does not apply to it. */
type GroupOf = (event: RawEvent) => string | undefined;

interface Rule {
  readonly send: GroupOf;
  /** Default: the same as `send`. */
  readonly arrival?: GroupOf;
  /** True if a further arrival in a group is a duplicate delivery. */
  readonly hasDuplicates?: true;
  /** True if even a group with one send and one arrival is a guess. */
  readonly isGuess?: true;
}

const IP_ADDRESS = /^\d+\.\d+\.\d+\.\d+(?::\d+)?$/;
const SLICE = 5000;

/** `times` has the time of each event. It is constant if the file has no times. */
export function* pairMessages(
  events: readonly RawEvent[],
  times: Float64Array,
  options: PairingOptions,
): Generator<void, Pairs> {
  const sendOf = new Int32Array(events.length).fill(-1);
  const arrivalOf = new Int32Array(events.length).fill(-1);
  const guessed: number[] = [];
  let sends: number[] = [];
  let arrivals: number[] = [];
  events.forEach(({ kind }, n) => {
    if (kind === 'send') sends.push(n);
    else if (kind === 'deliver' || kind === 'lose') arrivals.push(n);
  });
  const compare = (a: number, b: number): number => times[a]! - times[b]! || a - b;
  sends.sort(compare);
  arrivals.sort(compare);

  for (const rule of rulesFor(events, options)) {
    if (sends.length === 0 || arrivals.length === 0) break;
    for (const group of groupsOf(events, sends, arrivals, rule)) {
      if (group === undefined) yield;
      else pairGroup(group, rule);
    }
    sends = sends.filter((n) => arrivalOf[n]! < 0);
    arrivals = arrivals.filter((n) => sendOf[n]! < 0);
  }
  return { sendOf, arrivalOf, guessed };

  function pairGroup(group: Group, rule: Rule): void {
    const isUnique = group.sends.length === 1 && group.arrivals.length === 1;
    if (isUnique && options.inOrder !== true && rule.isGuess !== true) {
      sendOf[group.arrivals[0]!] = group.sends[0]!;
      arrivalOf[group.sends[0]!] = group.arrivals[0]!;
      return;
    }
    const isCausal = options.inOrder === true || (options.oneClock === true && !isUnique);
    const candidates = isCausal ? arrivalsAfterSends(group, times, options.inOrder === true) : group.arrivals;
    const isComplete = group.sends.length === candidates.length;
    const chosen =
      isComplete || options.inOrder === true
        ? candidates.map((_, k) => [k, k] as const)
        : nearestPairs(group.sends, candidates, times);
    // With a missing end and unsynchronized clocks, the times exclude nothing.
    const isOpen = !isComplete && options.oneClock !== true && (group.sends.length > 1 || rule.hasDuplicates !== true);
    for (const [s, a] of chosen) {
      const [send, arrival] = [group.sends[s]!, candidates[a]!];
      const [nextSend, previousArrival] = [group.sends[s + 1], candidates[a - 1]];
      sendOf[arrival] = send;
      arrivalOf[send] = arrival;
      const hasAlternative =
        group.sends.length > 1 &&
        (s !== a ||
          (nextSend !== undefined && compare(nextSend, arrival) < 0) ||
          (previousArrival !== undefined && compare(send, previousArrival) < 0) ||
          compare(arrival, send) < 0);
      if (options.inOrder !== true && (rule.isGuess === true || isOpen || hasAlternative)) guessed.push(send);
    }
    if (rule.hasDuplicates !== true || options.inOrder === true) return;
    let latest = -1;
    for (const arrival of group.arrivals) {
      if (sendOf[arrival]! >= 0) latest = sendOf[arrival]!;
      else sendOf[arrival] = latest;
    }
  }
}

/** Yields the rules from the strongest evidence to the weakest. An event with a key is paired only by that key. */
function* rulesFor(events: readonly RawEvent[], { exactTypes }: PairingOptions): Generator<Rule> {
  if (events.some(({ key }) => key !== undefined)) {
    yield {
      send: ({ key, content }) => (key === undefined || content === undefined ? undefined : `${key}\n${content}`),
      hasDuplicates: true,
    };
    yield { send: ({ key }) => key, hasDuplicates: true };
  }
  const typeOf = ({ detail }: RawEvent): string => String(detail['type']);
  /** The type without its numbers, which may be local to each end, such as a Lamport clock. */
  const stemOf = (event: RawEvent): string => typeOf(event).toLowerCase().replace(/\d+/g, '');
  const onLink =
    (nameOf: GroupOf): GroupOf =>
    (event) => {
      const name = event.key === undefined ? nameOf(event) : undefined;
      if (name === undefined) return undefined;
      const self = event.address ?? event.node;
      return event.kind === 'send'
        ? `${self}\n${event.detail['to']}\n${name}`
        : `${event.detail['from']}\n${self}\n${name}`;
    };
  yield { send: onLink((event) => `${typeOf(event)}\n${event.content ?? ''}`) };
  if (exactTypes !== true) yield { send: onLink(({ content }) => content) };
  // Only one end logs the content.
  const withoutContent = (nameOf: GroupOf): GroupOf =>
    onLink((event) => (event.content === undefined ? nameOf(event) : undefined));
  yield { send: onLink(typeOf), arrival: withoutContent(typeOf) };
  yield { send: withoutContent(typeOf), arrival: onLink(typeOf) };
  // The arrival does not name its sender.
  yield {
    send: (event) => (event.key === undefined ? `${event.detail['to']}\n${typeOf(event)}` : undefined),
    arrival: (event) =>
      event.key === undefined && event.detail['from'] === UNKNOWN_NODE ? `${event.node}\n${typeOf(event)}` : undefined,
  };
  if (exactTypes === true) {
    // The send does not name its receiver.
    yield {
      send: (event) => (event.detail['to'] === UNKNOWN_NODE ? `${event.node}\n${typeOf(event)}` : undefined),
      arrival: (event) => `${event.detail['from']}\n${typeOf(event)}`,
    };
    return;
  }
  // One end knows the other only by an IP address that no lane has.
  const nodes = new Set(events.map(({ node, address }) => address ?? node));
  const isForeign = (name: unknown): boolean => IP_ADDRESS.test(String(name)) && !nodes.has(String(name));
  const at = (name: unknown, event: RawEvent): string | undefined =>
    event.key === undefined ? `${name}\n${typeOf(event)}\n${event.content ?? ''}` : undefined;
  yield {
    send: (event) => at(event.detail['to'], event),
    arrival: (event) => (isForeign(event.detail['from']) ? at(event.address ?? event.node, event) : undefined),
    isGuess: true,
  };
  yield {
    send: (event) => (isForeign(event.detail['to']) ? at(event.address ?? event.node, event) : undefined),
    arrival: (event) => at(event.detail['from'], event),
    isGuess: true,
  };
  yield { send: withoutContent(stemOf), isGuess: true };
  // The two ends word the message differently. A type that occurs at both ends is not such a case.
  const stemsOf = (kind: string): Set<string> => new Set(events.filter((each) => each.kind === kind).map(stemOf));
  const [sent, delivered] = [stemsOf('send'), stemsOf('deliver')];
  const oneSided = withoutContent((event) =>
    sent.has(stemOf(event)) && delivered.has(stemOf(event)) ? undefined : '',
  );
  yield { send: oneSided, isGuess: true };
  // One end does not log the type.
  const untyped = withoutContent((event) => (typeOf(event) === UNKNOWN_TYPE ? '' : undefined));
  yield { send: onLink(() => ''), arrival: untyped, isGuess: true };
  yield { send: untyped, arrival: onLink(() => ''), isGuess: true };
}

/** Indexes of indistinguishable events, each list in time order. */
interface Group {
  readonly sends: readonly number[];
  readonly arrivals: readonly number[];
}

/** Yields the groups that have both ends, and undefined after each slice of work. */
function* groupsOf(
  events: readonly RawEvent[],
  sends: readonly number[],
  arrivals: readonly number[],
  rule: Rule,
): Generator<Group | undefined> {
  // Most groups have two members, so they are linked lists in one array rather than two arrays each.
  const previous = new Int32Array(events.length).fill(-1);
  const lastOf = new Map<string, number>();
  let work = 0;
  const all = sends.concat(arrivals);
  for (let k = 0; k < all.length; k++) {
    const n = all[k]!;
    const event = events[n]!;
    const name = (event.kind === 'send' ? rule.send : (rule.arrival ?? rule.send))(event);
    if (++work % SLICE === 0) yield undefined;
    if (name === undefined) continue;
    previous[n] = lastOf.get(name) ?? -1;
    if (event.kind === 'send' || previous[n]! >= 0) lastOf.set(name, n);
  }
  for (const last of lastOf.values()) {
    if (++work % SLICE === 0) yield undefined;
    if (events[last]!.kind === 'send') continue;
    const group: { sends: number[]; arrivals: number[] } = { sends: [], arrivals: [] };
    for (let n = last; n >= 0; n = previous[n]!) group[events[n]!.kind === 'send' ? 'sends' : 'arrivals'].push(n);
    group.sends.reverse();
    group.arrivals.reverse();
    yield group;
  }
}

/** Returns the arrivals for which an earlier send is left. With `byPosition`, the file order breaks ties. */
function arrivalsAfterSends({ sends, arrivals }: Group, times: Float64Array, byPosition: boolean): number[] {
  const kept: number[] = [];
  for (const arrival of arrivals) {
    const send = sends[kept.length];
    if (send === undefined) break;
    if ((times[send]! - times[arrival]! || (byPosition ? send - arrival : 0)) <= 0) kept.push(arrival);
  }
  return kept;
}

/**
 * Pairs lists of different lengths in order and with the lowest latencies. Returns positions in the two lists. Without
 * times, the file order is used if the sends and arrivals interleave; otherwise the first ones are paired.
 */
function nearestPairs(
  sends: readonly number[],
  arrivals: readonly number[],
  times: Float64Array,
): (readonly [send: number, arrival: number])[] {
  if (arrivals.length === 0) return [];
  const ends = [sends[0]!, sends.at(-1)!, arrivals[0]!, arrivals.at(-1)!];
  const isTimed = ends.some((n) => times[n] !== times[sends[0]!]);
  if (!isTimed && (sends.at(-1)! < arrivals[0]! || arrivals.at(-1)! < sends[0]!))
    return sends.slice(0, arrivals.length).map((_, k) => [k, k]);
  const isCausal = (s: number, a: number): boolean =>
    isTimed ? times[sends[s]!]! <= times[arrivals[a]!]! : sends[s]! < arrivals[a]!;
  const pairs: [number, number][] = [];
  if (sends.length > arrivals.length) {
    for (let a = arrivals.length - 1, s = sends.length - 1; a >= 0; a--, s--) {
      while (s > a && !isCausal(s, a)) s--;
      pairs.push([s, a]);
    }
    return pairs.reverse();
  }
  for (let s = 0, a = 0; s < sends.length; s++, a++) {
    while (arrivals.length - a > sends.length - s && !isCausal(s, a)) a++;
    pairs.push([s, a]);
  }
  return pairs;
}
