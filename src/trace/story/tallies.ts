/** Finds the deliveries that each vote count (`quorum` event) includes, so that a story can show all of them. */
import { KIND } from '../../kernel/event';
import type { EventDetails } from '../../kernel/event';
import { plainText } from '../../base/wording/text';
import { deliveryOf, nodeOf } from '../trace';
import type { Trace } from '../trace';

/** Maximum number of rounds tracked at once. The oldest are evicted. */
const MAX_OPEN_ROUNDS = 4096;

export interface CountedVotes {
  /** Call for every event, in order. */
  add(event: number): void;
  /** Returns the deliveries that a count includes, except those that an earlier call has returned. */
  take(count: number): readonly number[];
}

interface Count {
  readonly previous: Count | undefined;
  readonly have: number;
  readonly voters: readonly string[];
  /** The deliveries that this count adds to the previous one. Undefined once they are taken. */
  added: readonly number[] | undefined;
}

export function createCountedVotes(trace: Trace): CountedVotes {
  const counts = new Map<number, Count>();
  /** The latest count of each node and round. */
  const rounds = new Map<string, Count>();
  /** The latest delivery on each link that its receiver did not ignore. */
  const lastDelivery = new Map<number, number>();
  const { nodes } = trace.header;
  const indexOf = new Map(nodes.map(({ id }, node) => [id, node]));
  const linkOf = (from: number, to: number): number => from * nodes.length + to;

  return {
    add(event) {
      const send = trace.partner[event]!;
      if (trace.kind[event] === KIND.quorum) addCount(event);
      else if (trace.kind[event] === KIND.deliver && send >= 0 && !isIgnored(event))
        lastDelivery.set(linkOf(trace.node[send]!, trace.node[event]!), event);
    },
    take(event) {
      const deliveries: number[] = [];
      for (let count = counts.get(event); count?.added !== undefined; count = count.previous) {
        deliveries.push(...count.added);
        count.added = undefined;
      }
      return deliveries;
    },
  };

  function isIgnored(delivery: number): boolean {
    return (trace.detail(delivery) as EventDetails['deliver']).ignored !== undefined;
  }

  function addCount(event: number): void {
    const { round, have, facts } = trace.detail(event) as EventDetails['quorum'];
    const node = trace.node[event]!;
    const key = `${node} ${plainText(round, 200)}`;
    const latest = rounds.get(key);
    // A lower count restarts the round.
    const previous = latest !== undefined && latest.have <= have ? latest : undefined;
    const voters = trace.header.facts === true ? facts?.votes : undefined;
    // Without the names of the voters, a count that has grown includes the delivery that caused it.
    const added =
      voters === undefined
        ? [have > (previous?.have ?? 0) ? deliveryOf(trace, event) : -1]
        : voters
            .filter((voter) => voter !== nodeOf(trace, event) && previous?.voters.includes(voter) !== true)
            .map((voter) => (indexOf.has(voter) ? (lastDelivery.get(linkOf(indexOf.get(voter)!, node)) ?? -1) : -1));
    const count = { previous, have, voters: voters ?? [], added: added.filter((delivery) => delivery >= 0) };
    counts.set(event, count);
    rounds.set(key, count);
    if (rounds.size > MAX_OPEN_ROUNDS) rounds.delete(rounds.keys().next().value!);
  }
}
