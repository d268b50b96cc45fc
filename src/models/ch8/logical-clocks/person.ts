/**
 * A node of the chat. It timestamps its own posts, broadcasts them, and shows all posts in timestamp order.
 * The parameter `clock` selects the source of the timestamps.
 *
 * `wall`: the writer's wall clock.
 *
 * `lamport`: a counter that is incremented at each event (IR1) and advanced past the counter of each received message
 * (IR2); the writer's name breaks ties. Lamport, "Time, Clocks, and the Ordering of Events in a Distributed System",
 * CACM 21(7), 1978.
 *
 * `vector`: one counter per node. A node increments its own counter and merges the others from received messages, which
 * gives a partial order. Fidge, 1988, and Mattern, "Virtual Time and Global States of Distributed Systems", 1989.
 *
 * `hybrid`: the time l is the highest physical time seen, and the count c orders events with the same l. Kulkarni,
 * Demirbas, Madappa, Avva and Leone, "Logical Physical Clocks and Consistent Snapshots in Globally Distributed
 * Databases", OPODIS 2014, §3.
 *
 * `naive-hybrid`: the first algorithm of that paper, which it rejects (§3): l := max(l + 1, physical time). It has no
 * count, so each event advances the time by a tick.
 */
import type { ParamValues } from '../../../kernel/api/model';
import type { Context, Operation, Process } from '../../../kernel/api/process';
import { covers, mergeVectors } from '../../parts/versions';
import type { VersionVector } from '../../parts/versions';

export const params = {
  clock: {
    type: 'choice',
    default: 'lamport',
    choices: ['wall', 'lamport', 'vector', 'naive-hybrid', 'hybrid'],
    summary: 'The kind of clock that provides the timestamps.',
  },
  tick: {
    type: 'duration',
    default: 1_000,
    min: 1,
    max: 1_000_000,
    summary: 'The resolution of the wall clocks, and the unit of physical time in timestamps.',
  },
  bound: {
    type: 'duration',
    default: 50_000,
    min: 0,
    max: 3_600_000_000,
    summary: 'The maximum error of the wall clocks. Only the invariant `near-true-time` uses it.',
  },
  uniqueName: {
    type: 'text',
    default: '',
    maxChars: 40,
    summary:
      'A name that only one node may own. A post that starts with this name and a colon claims it. If set, the run checks `one-winner`, and `order-means-cause` only if `expect` names it.',
  },
  realTime: {
    type: 'boolean',
    default: false,
    summary: 'Whether the run checks `real-time-order` instead of `order-means-cause`.',
  },
} as const;
export type Params = ParamValues<typeof params>;

/** A timestamp. Depending on the clock it has a time in microseconds, a count, both, or a vector. */
export type Timestamp = {
  readonly time?: number;
  readonly count?: number;
  readonly vector?: VersionVector;
};

export type Post = {
  readonly text: string;
  readonly by: string;
  readonly stamp: Timestamp;
  readonly id: string;
  /** The operation that wrote the post, and the ids of its causal predecessors. Only the invariants read these. */
  readonly operation: number;
  readonly after: readonly string[];
};
type Messages = { Post: Post };

export type State = {
  /** The texts of the posts in display order. */
  readonly page: readonly string[];
  /** Pairs of posts whose timestamps are concurrent. */
  readonly sideBySide: readonly string[];
  readonly clock: Timestamp;
  readonly posts: readonly Post[];
};

export const person: Process<State, Params, Messages> = {
  init: () => ({ page: [], sideBySide: [], clock: {}, posts: [] }),
  stable: ['page', 'sideBySide', 'clock', 'posts'],

  onInvoke(ctx, operation: Operation<{ text: string }>) {
    const { text } = operation.args;
    const stamp = advanceClock(ctx, undefined);
    const { posts } = ctx.state;
    const read = [...new Set(posts.flatMap(({ id, after: before }) => [...before, id]))];
    const ownCount = posts.filter(({ by }) => by === ctx.self).length;
    const post: Post = {
      text,
      by: ctx.self,
      stamp,
      id: `${ctx.self}:${ownCount + 1}`,
      operation: operation.id,
      after: read,
    };
    insertPost(ctx, post, stamp);
    for (const other of ctx.nodes()) if (other !== ctx.self) ctx.send(other, 'Post', post);
    ctx.return(operation.id, 'ok', { ...stamp });
  },

  onMessage(ctx, { body: post }) {
    if (ctx.state.posts.some(({ id }) => id === post.id)) return ctx.ignore('already seen');
    insertPost(ctx, post, advanceClock(ctx, post.stamp));
  },
};

/** Returns the clock after an event: a local post, or the receipt of a post with timestamp `m`. */
function advanceClock(ctx: Context<State, Params, Messages>, m: Timestamp | undefined): Timestamp {
  const { clock } = ctx.state;
  switch (ctx.params.clock) {
    case 'wall':
      // Receiving a post does not read the wall clock.
      return m === undefined ? { time: physicalTime(ctx) } : clock;
    case 'lamport':
      return { count: Math.max(clock.count ?? 0, m?.count ?? 0) + 1 };
    case 'vector': {
      const merged = mergeVectors(clock.vector ?? {}, m?.vector ?? {});
      return { vector: { ...merged, [ctx.self]: (merged[ctx.self] ?? 0) + 1 } };
    }
    case 'naive-hybrid':
      return {
        time: Math.max(Math.max(clock.time ?? -Infinity, m?.time ?? -Infinity) + ctx.params.tick, physicalTime(ctx)),
      };
    case 'hybrid':
      return advanceHybrid(clock, m, physicalTime(ctx));
  }
}

/** Applies the paper's rules for local and receive events. For a local event, `m` is undefined. */
function advanceHybrid(clock: Timestamp, m: Timestamp | undefined, pt: number): Timestamp {
  const [localTime, messageTime] = [clock.time ?? -Infinity, m?.time ?? -Infinity];
  const time = Math.max(localTime, messageTime, pt);
  if (time === localTime && time === messageTime) return { time, count: Math.max(clock.count!, m!.count!) + 1 };
  if (time === localTime) return { time, count: clock.count! + 1 };
  return { time, count: time === messageTime ? m!.count! + 1 : 0 };
}

function physicalTime(ctx: Context<State, Params, Messages>): number {
  const { tick: unit } = ctx.params;
  return Math.floor(ctx.clock('wall').readingUs / unit) * unit;
}

function insertPost(ctx: Context<State, Params, Messages>, post: Post, clock: Timestamp): void {
  const posts = [...ctx.state.posts];
  // The post goes before the first later one. Concurrent posts stay in order of arrival.
  const index = posts.findIndex((other) => compare(post, other) === '<');
  posts.splice(index < 0 ? posts.length : index, 0, post);
  const concurrent = posts
    .filter((other) => compare(post, other) === '‖')
    .map((other) => `${other.text} ‖ ${post.text}`);
  ctx.set({
    page: posts.map(({ text }) => text),
    ...(concurrent.length > 0 ? { sideBySide: [...ctx.state.sideBySide, ...concurrent] } : {}),
    clock,
    posts,
  });
}

/** Compares the timestamps of two different posts. Only vectors can be concurrent (‖). */
export function compare(a: Post, b: Post): '<' | '>' | '‖' {
  if (a.stamp.vector !== undefined && b.stamp.vector !== undefined) {
    if (covers(b.stamp.vector, a.stamp.vector)) return '<';
    return covers(a.stamp.vector, b.stamp.vector) ? '>' : '‖';
  }
  const order = (a.stamp.time ?? 0) - (b.stamp.time ?? 0) || (a.stamp.count ?? 0) - (b.stamp.count ?? 0);
  // Ties are broken by the writer's name, and then by the writer's sequence number.
  return (order || (a.by === b.by ? sequenceNumberOf(a) - sequenceNumberOf(b) : a.by < b.by ? -1 : 1)) < 0 ? '<' : '>';
}

function sequenceNumberOf({ id, by }: Post): number {
  return Number(id.slice(by.length + 1));
}
