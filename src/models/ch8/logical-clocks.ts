/**
 * A peer-to-peer group chat. Each node timestamps its own posts, broadcasts them, and shows all posts in timestamp
 * order. The parameter `clock` selects the source of the timestamps.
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
import type { Finding, Invariant, Model, Monitor, NodeView, ParamValues, WorldView } from '../../kernel/api/model';
import type { Context, Operation, Process } from '../../kernel/api/process';
import { covers, mergeVectors } from '../parts/versions';
import type { VersionVector } from '../parts/versions';

const params = {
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
} as const;
type Params = ParamValues<typeof params>;

/** A timestamp. Depending on the clock it has a time in microseconds, a count, both, or a vector. */
type Timestamp = {
  readonly time?: number;
  readonly count?: number;
  readonly vector?: VersionVector;
};

type Post = {
  readonly text: string;
  readonly by: string;
  readonly stamp: Timestamp;
  readonly id: string;
  /** The operation that wrote the post, and the ids of its causal predecessors. Only the invariants read these. */
  readonly operation: number;
  readonly after: readonly string[];
};
type Messages = { Post: Post };

type State = {
  /** The texts of the posts in display order. */
  readonly page: readonly string[];
  /** Pairs of posts whose timestamps are concurrent. */
  readonly sideBySide: readonly string[];
  readonly clock: Timestamp;
  readonly posts: readonly Post[];
};

const person: Process<State, Params, Messages> = {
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
function compare(a: Post, b: Post): '<' | '>' | '‖' {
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

const stateOf = (node: NodeView): State => node.state as State;

/** Two posts whose timestamps order `first` before `second`. */
interface OrderedPair {
  readonly first: Post;
  readonly second: Post;
}

/** The pairs of posts on one node whose timestamp order disagrees with causality. */
interface Anomalies {
  /** Ids of the posts that have been compared. */
  readonly compared: Set<string>;
  /** Pairs in which `first` was written after reading `second`. */
  readonly reversed: OrderedPair[];
  /** Pairs that are concurrent: neither writer had read the other post. */
  readonly unfounded: OrderedPair[];
}

/** The anomalies of each node. `init` starts from the current state, so the invariants also work without a history. */
const anomalies: Monitor<Map<string, Anomalies>> = {
  init: (view) =>
    new Map(
      view.nodes.map((node) => {
        const ofNode: Anomalies = { compared: new Set(), reversed: [], unfounded: [] };
        compareNewPosts(ofNode, stateOf(node).posts);
        return [node.id, ofNode];
      }),
    ),
  onState(byNode, { node, set }) {
    const { posts = [] } = set as Partial<State>;
    compareNewPosts(byNode.get(node)!, posts);
  },
};

/** Compares each new post with all posts compared before it. */
function compareNewPosts({ compared, reversed, unfounded }: Anomalies, posts: readonly Post[]): void {
  for (const [index, post] of posts.entries()) {
    if (compared.has(post.id)) continue;
    for (const [otherIndex, other] of posts.entries()) {
      if (!compared.has(other.id)) continue;
      const pair = otherIndex < index ? orderedPair(other, post) : orderedPair(post, other);
      if (pair === undefined) continue;
      if (pair.first.after.includes(pair.second.id)) reversed.push(pair);
      else if (!pair.second.after.includes(pair.first.id)) unfounded.push(pair);
    }
    compared.add(post.id);
  }
}

function orderedPair(a: Post, b: Post): OrderedPair | undefined {
  const order = compare(a, b);
  if (order === '‖') return undefined;
  return order === '<' ? { first: a, second: b } : { first: b, second: a };
}

function violation(view: WorldView, node: string, posts: readonly Post[], detail: string): Finding {
  const written = posts.map(({ operation }) => view.operations[operation - 1]!.invoke);
  return { detail, events: [...written, ...view.changes(node, 'posts').slice(-1)] };
}

const causeFirst: Invariant = {
  id: 'cause-first',
  summary: 'No post is ordered before a post that its writer had read.',
  when: 'always',
  check(view) {
    for (const node of view.nodes) {
      const [pair] = view.observe(anomalies).get(node.id)!.reversed;
      if (pair === undefined) continue;
      const { first, second } = pair;
      const text =
        `${node.id} shows “${first.text}” (${formatTimestamp(first.stamp)}) before “${second.text}” ` +
        `(${formatTimestamp(second.stamp)}), which ${first.by} had read`;
      return { ...violation(view, node.id, [second, first], `${text} when writing it`), text };
    }
    return undefined;
  },
};

const orderIsCause: Invariant = {
  id: 'order-means-cause',
  condition: 'A timestamp that is not a vector also orders posts that are concurrent.',
  failsDespiteRetry: true,
  summary: 'A post is ordered after another post only if its writer had read that post.',
  when: 'always',
  check(view) {
    for (const node of view.nodes) {
      const [pair] = view.observe(anomalies).get(node.id)!.unfounded;
      if (pair === undefined) continue;
      const { first, second } = pair;
      const order =
        `${node.id} shows “${second.text}” (${formatTimestamp(second.stamp)}) after “${first.text}” ` +
        `(${formatTimestamp(first.stamp)})`;
      return {
        ...violation(view, node.id, [first, second], `${order}, though neither writer had read the other’s`),
        text: `${order}, although they are concurrent`,
      };
    }
    return undefined;
  },
};

const nearTrueTime: Invariant = {
  id: 'near-true-time',
  summary: 'The physical time in a timestamp is within the clock error bound of the true time.',
  when: 'always',
  check(view) {
    const { tick: unit, bound } = view.params as Params;
    for (const { node, post, offsetUs } of timestampOffsets(view)) {
      // A reading is rounded down, so it can be up to one tick behind.
      if (offsetUs <= bound && offsetUs >= -bound - unit) continue;
      const offset = `${Math.abs(offsetUs) / 1_000} ms ${offsetUs > 0 ? 'after' : 'before'} the true time`;
      return {
        ...violation(view, node, [post], `“${post.text}” is stamped ${offset}`),
        text: `“${post.text}” has a timestamp ${offset}`,
      };
    }
    return undefined;
  },
};

/** Yields each post that has a physical time, with its offset from the true time of writing. */
function* timestampOffsets(
  view: WorldView,
): Generator<{ readonly node: string; readonly post: Post; readonly offsetUs: number }> {
  for (const node of view.nodes) {
    for (const post of stateOf(node).posts) {
      if (post.by !== node.id || post.stamp.time === undefined) continue;
      const written = view.operations[post.operation - 1]!;
      yield { node: node.id, post, offsetUs: post.stamp.time - written.invokedUs };
    }
  }
}

function formatTimestamp({ time, count, vector }: Timestamp): string {
  if (vector !== undefined)
    return Object.entries(vector)
      .map(([name, of]) => `${name} ${of}`)
      .join(', ');
  return [...(time === undefined ? [] : [`${time / 1_000} ms`]), ...(count === undefined ? [] : [String(count)])].join(
    ', ',
  );
}

export const model: Model = {
  id: 'logical-clocks',
  title: 'Logical clocks in a group chat',
  chapter: 'ch8',
  source:
    'Lamport, Time, Clocks, and the Ordering of Events in a Distributed System, CACM 21(7), 1978; Mattern, ' +
    'Virtual Time and Global States of Distributed Systems, 1989; Kulkarni et al., Logical Physical Clocks, ' +
    'OPODIS 2014, §3',
  summary:
    'Each node timestamps its posts with a wall, Lamport, vector or hybrid clock, and displays all posts ' +
    'in timestamp order.',
  simplifications: [
    'The events are writing and receiving a post. Sending a post to all peers counts as one event.',
    'A post is displayed on arrival. There is no causal delivery, so a reply can appear before its cause arrives.',
    'The group is fixed, and a node that is down does not fetch the posts that it missed.',
    'A hybrid clock has an unbounded counter, and accepts any timestamp, however far ahead.',
  ],
  params,
  roles: {
    person: {
      summary: 'Writes posts, and displays all posts in timestamp order.',
      names: ['alice', 'bob', 'carol'],
      min: 2,
      max: 16,
      process: person,
    },
  },
  messages: {
    Post: { noun: 'post', summary: 'A post with its timestamp.', from: ['person'], to: ['person'], reliable: true },
  },
  ifLost: 'A real chat would resend the post until it is acknowledged.',
  operations: {
    post: {
      summary: 'Write a post.',
      role: 'person',
      args: { text: { type: 'text', default: 'hello', maxChars: 80, summary: 'The text of the post.' } },
    },
  },
  show: {
    figures: [
      {
        is: 'boxes',
        title: 'Displayed posts',
        caption: 'in timestamp order',
        role: 'person',
        list: 'page',
        queue: true,
      },
    ],
    says: [
      { sends: 'Post', say: '“{text}” ({stamp.time:time}, {stamp.count})' },
      { sends: 'Post', say: '“{text}”, timestamp {stamp.time:time}' },
      { sends: 'Post', say: '“{text}”, timestamp {stamp.count}' },
      { sends: 'Post', say: '“{text}”, {stamp.vector}' },
      { field: 'sideBySide', say: 'concurrent: {sideBySide.last}', story: true },
      { field: 'clock', where: { $type: 'Post', 'clock.time': null }, say: 'counter {clock.count}', story: true },
      // The message shows the post and its timestamp, so the story omits the invocation.
      { event: 'invoke', story: false },
      { event: 'return', say: 'timestamp ({result.time:time}, {result.count})', story: false },
      { event: 'return', say: 'timestamp {result.time:time}', story: false },
      { event: 'return', say: 'timestamp {result.count}', story: false },
      { event: 'return', say: 'timestamp {result.vector}', story: false },
    ],
    captions: [
      { event: 'invoke', where: { f: 'post' }, say: '' },
      { event: 'return', where: { f: 'post' }, say: '' },
      { sends: 'Post', say: 'posts “{text}” with timestamp ({stamp.time:time}, {stamp.count})' },
      { sends: 'Post', say: 'posts “{text}” with timestamp {stamp.time:time}' },
      { sends: 'Post', say: 'posts “{text}” with timestamp {stamp.count}' },
      { sends: 'Post', say: 'posts “{text}” with the vector ({stamp.vector})' },
      { field: 'sideBySide', say: 'detects that “{$message.text}” is concurrent with another post' },
      { field: 'page', where: { $type: 'Post' }, say: 'shows “{$message.text}” from {$sender}' },
    ],
  },
  designChoices: [
    {
      name: 'Lamport clocks',
      params: { clock: 'lamport' },
      opposite: { name: 'wall clocks', params: { clock: 'wall' } },
      protects: ['cause-first'],
      effect: 'Each message carries a counter, so a cause always has the lower timestamp.',
      cost: 'The timestamps don’t show which events are concurrent.',
      see: 'ch8/logical-clocks#lamport-clocks',
      scenario: 'ch8/chat-lamport-clocks',
    },
    {
      name: 'vector clocks',
      params: { clock: 'vector' },
      opposite: { name: 'Lamport clocks', params: { clock: 'lamport' } },
      protects: ['order-means-cause', 'cause-first'],
      effect: 'The timestamps order causes before their effects, and identify concurrent events.',
      cost: 'Each timestamp has one number per node, and the timestamps don’t decide which concurrent event wins.',
      see: 'ch8/logical-clocks#vector-clocks',
      scenario: 'ch8/chat-vector-clocks',
    },
    {
      name: 'hybrid logical clocks',
      params: { clock: 'hybrid' },
      opposite: { name: 'a naive hybrid clock', params: { clock: 'naive-hybrid' } },
      protects: ['near-true-time', 'cause-first'],
      effect: 'A separate counter preserves causality, so the timestamps stay close to physical time.',
      condition: 'One clock that is far ahead still advances all timestamps.',
      see: 'ch8/logical-clocks#hybrid-logical-clocks',
      scenario: 'ch8/chat-hybrid-clocks',
    },
  ],
  invariants: [causeFirst, orderIsCause, nearTrueTime],
  stats(view): { readonly [name: string]: number } {
    const byNode = [...view.observe(anomalies).values()];
    let furthestUs = 0;
    for (const { offsetUs } of timestampOffsets(view)) furthestUs = Math.max(furthestUs, Math.abs(offsetUs));
    return {
      causesAfterEffects: byNode.reduce((sum, { reversed }) => sum + reversed.length, 0),
      unfoundedOrders: byNode.reduce((sum, { unfounded }) => sum + unfounded.length, 0),
      furthestUs,
    };
  },
};
