/**
 * "Why did this happen?": the chain of causes that leads to an event.
 *
 * A trace records at most one cause per event, so the chain is unique. If an event has no cause, its partner (its send,
 * timer or invocation) is used instead. For a log without causes within a node, the only option is to guess that the
 * node reacted to the last message it received.
 */
import { KIND } from '../trace';
import type { Columns } from '../trace';

/**
 * How a step follows from the previous one. `first`: it has no predecessor. `cause`: the trace records the cause.
 * `pair`: it ends what its partner started. `heard`: it follows a delivery on the same node, which is a guess.
 */
export type WhyLink = 'first' | 'cause' | 'pair' | 'heard';

interface WhyStep {
  readonly event: number;
  readonly link: WhyLink;
}
export interface WhyChain {
  /** The event being explained. */
  readonly to: number;
  /** The steps in chronological order. The last one is `to`. */
  readonly steps: readonly WhyStep[];
}

export interface WhyOptions {
  /** Guesses causes within a node, for logs that record none. */
  readonly guess?: boolean;
  /** Maximum number of steps. */
  readonly maxSteps?: number;
}

const MAX_STEPS = 20_000;

/** Returns the chain that leads to an event. Visits each earlier event at most once. */
export function whyChain(
  columns: Columns,
  to: number,
  { guess = false, maxSteps = MAX_STEPS }: WhyOptions = {},
): WhyChain {
  const steps: WhyStep[] = [];
  let current = to;
  for (;;) {
    const [predecessor, link] = reasonOf(columns, current, guess);
    steps.push({ event: current, link: predecessor < 0 ? 'first' : link });
    if (predecessor < 0 || steps.length >= maxSteps) return { to, steps: steps.reverse() };
    current = predecessor;
  }
}

/** Returns one chain for each evidence event of a violation, or the event's own chain if there is no evidence. */
export function whyChains(columns: Columns, event: number, evidence: readonly number[]): WhyChain[] {
  const targets = [...new Set(evidence)]
    .filter((target) => target >= 0 && target < columns.length && target !== event)
    .sort((a, b) => a - b);
  return (targets.length > 0 ? targets : [event]).map((to) => whyChain(columns, to));
}

/**
 * Returns whether the trace records causes within a node. If so, an event without a cause has none, and none is
 * guessed.
 */
export function recordsLocalCauses({ length, cause, kind, node, partner }: Columns): boolean {
  for (let i = 0; i < length; i++) {
    const causeEvent = cause[i]!;
    // A message to the same node, or a link to the partner, does not explain why a node acts.
    if (
      causeEvent >= 0 &&
      causeEvent !== partner[i] &&
      node[causeEvent] === node[i] &&
      kind[i] !== KIND.deliver &&
      kind[i] !== KIND.lose
    )
      return true;
  }
  return false;
}

function reasonOf(columns: Columns, i: number, guess: boolean): readonly [number, WhyLink] {
  const cause = columns.cause[i]!;
  if (cause >= 0 && cause < i) return [cause, 'cause'];
  const partner = columns.partner[i]!;
  if (partner >= 0 && partner < i) return [partner, 'pair'];
  if (!guess || columns.kind[i] === KIND.deliver) return [-1, 'first'];
  const node = columns.node[i];
  for (let before = i - 1; before >= 0; before--) {
    if (columns.node[before] === node && columns.kind[before] === KIND.deliver) return [before, 'heard'];
  }
  return [-1, 'first'];
}
