/**
 * Abstracts the steps of a run, without any knowledge of the protocol.
 *
 * The *shape* of a step is its input, its outputs and the direction in which each field changes. It omits names and
 * values, so all heartbeats have one shape and a won election has another. A *feature* is a shape in a context: the
 * node's previous change, the age of the message, how one field compares with that field on the node's peers, or how a
 * result compares with the earlier results.
 */
import { deepEqual } from '../../base/plain';
import type { Plain, PlainObject } from '../../base/plain';
import type { NodeView } from '../../kernel/api/model';
import { KIND } from '../../kernel/event';
import type { EventDetails } from '../../kernel/event';
import { worldView } from '../../kernel/world';
import type { World } from '../../kernel/world';

/** One input of a node, with its effects. */
export interface Step {
  readonly event: number;
  readonly node: number;
  readonly shape: number;
  readonly features: readonly number[];
  /** The send events of messages to other nodes. */
  readonly sends: readonly number[];
}

/** What is known about a node from its earlier steps. */
interface NodeHistory {
  readonly state: PlainObject;
  /** The shape and the event of the last step that changed the state, and the event of the one before. */
  readonly shape: number;
  readonly changed: number;
  readonly changedBefore: number;
}

const INPUT_KINDS: ReadonlySet<number> = new Set([KIND.deliver, KIND.timer, KIND.invoke, KIND.restart, KIND.disk]);
/** With more peers, the comparison would dominate the cost of a step. */
const MAX_PEERS = 6;
/** A step that changes nothing is compared only on a node with few fields. Otherwise heartbeats would look new. */
const MAX_FIELDS_OF_READ = 4;

export class StepReader {
  /** By node: the result of `relationsOf`, until any node changes. */
  private relations: (readonly number[])[] = [];

  constructor(
    private nextEvent: number,
    private readonly histories: NodeHistory[],
  ) {}

  static startingAt(world: World): StepReader {
    const histories = worldView(world).nodes.map(({ state }) => ({
      state: state as PlainObject,
      shape: 0,
      changed: -1,
      changedBefore: -1,
    }));
    return new StepReader(world.log.length, histories);
  }

  clone(): StepReader {
    return new StepReader(this.nextEvent, [...this.histories]);
  }

  skipTo({ log }: World): void {
    this.nextEvent = log.length;
  }

  /** Reads the events since the last call. Returns undefined unless a node has handled an input. */
  read(world: World): Step | undefined {
    const { log } = world;
    const event = this.nextEvent;
    this.nextEvent = log.length;
    if (event >= log.length || !INPUT_KINDS.has(log.kind[event]!)) return undefined;
    const node = log.node[event]!;
    const { nodes } = worldView(world);
    const state = nodes[node]!.state as PlainObject;
    const history = this.histories[node]!;
    const sends: number[] = [];
    const send = log.kind[event] === KIND.deliver ? log.partner[event]! : -1;
    let shape = mix(hashOf(nodes[node]!.role), send < 0 ? 0 : bodyShape(log.bodyOf(send)));
    let lastPart = 0;
    let hasReturn = false;
    for (let i = event; i < log.length; i++) {
      if (log.kind[i] === KIND.send && log.receiverOf(i) !== node) sends.push(i);
      hasReturn ||= log.kind[i] === KIND.return;
      const part = eventShape(world, i, history.state);
      // A broadcast counts like one message.
      if (part !== lastPart) shape = mix(shape, (lastPart = part));
    }
    const age = send < 0 ? 0 : Number(send < history.changed) + Number(send < history.changedBefore);
    const features = [mix(shape, history.shape), mix(shape, age)];
    if (state !== history.state) {
      this.histories[node] = { state, shape, changed: event, changedBefore: history.changed };
      this.relations = [];
    }
    const relations = (this.relations[node] ??= relationsOf(nodes[node]!, worldView(world).byRole(nodes[node]!.role)));
    if (state !== history.state || relations.length <= MAX_FIELDS_OF_READ)
      for (const relation of relations) features.push(mix(shape, relation));
    if (hasReturn) features.push(mix(shape, resultContext(world)));
    return { event, node, shape, features, sends };
  }
}

function eventShape({ log }: World, i: number, before: PlainObject): number {
  const kind = log.kind[i]!;
  // The label of a disk event or a note can contain values.
  let shape = kind === KIND.disk || kind === KIND.note ? kind : mix(kind, hashOf(log.labels[log.label[i]!]!));
  if (kind === KIND.send) return mix(shape, bodyShape(log.bodyOf(i)));
  if (kind === KIND.return) return mix(shape, hashOf((log.detail(i) as EventDetails['return']).status));
  if (kind !== KIND.state) return kind === KIND.vote ? kind : shape;
  const { set } = log.detail(i) as EventDetails['state'];
  for (const field in set) shape = mix(shape, changeOf(before[field], set[field]!));
  return shape;
}

/** Hashes which members of a message are true, false or empty. */
function bodyShape(body: PlainObject): number {
  let shape = 0;
  for (const key in body) {
    const value = body[key];
    const isEmpty = value === null || (Array.isArray(value) && value.length === 0);
    shape = (shape * 5 + (value === true ? 1 : value === false ? 2 : isEmpty ? 3 : 4)) | 0;
  }
  return shape;
}

/** Classifies a change: up or down for a number, longer, shorter or rewritten for a list, set or cleared otherwise. */
function changeOf(before: Plain | undefined, after: Plain): number {
  if (typeof before === 'number' && typeof after === 'number') return Math.sign(after - before);
  if (Array.isArray(before) && Array.isArray(after)) return 10 + Math.sign(after.length - before.length);
  if (typeof after === 'boolean') return after ? 20 : 21;
  return after === null ? 22 : before === null ? 23 : 24;
}

const RELATION = { equal: 1, ahead: 2, behind: 4, diverged: 8 };

/** Returns one hash for each field, of how it compares with that field on the other nodes of the role. */
function relationsOf(node: NodeView, peers: readonly NodeView[]): number[] {
  if (peers.length < 2) return [];
  const state = node.state as PlainObject;
  const others = peers.filter((peer, i) => peer !== node && i < MAX_PEERS).map((peer) => peer.state as PlainObject);
  const hashes: number[] = [];
  for (const field in state) {
    let relations = 0;
    for (const other of others) relations |= relationOf(state[field], other[field]);
    hashes.push(mix(hashOf(field), relations));
  }
  return hashes;
}

/** The number of recent operations that a result is compared with. */
const RECENT_OPERATIONS = 8;

/** For the operation that has just returned: how far back its result was seen, and which operations are running. */
function resultContext(world: World): number {
  const recent = worldView(world).operations.slice(-RECENT_OPERATIONS).reverse();
  const own = recent.find(({ returnedUs }) => returnedUs === world.nowUs);
  const result = own?.result ?? null;
  const match = recent.findIndex(
    (other) => other !== own && [other.result, ...Object.values(other.args)].some((each) => deepEqual(each, result)),
  );
  const running = recent.reduce((hash, { name, status }) => (status === undefined ? hash | hashOf(name) : hash), 0);
  return mix(mix(running, Math.min(match, 3)), Number(recent[match]?.status === 'ok'));
}

/** A list is ahead of its prefixes. Only the last common item is compared, so that a long list costs no more. */
function relationOf(own: Plain | undefined, other: Plain | undefined): number {
  if (own === other) return RELATION.equal;
  if (typeof own === 'number' && typeof other === 'number') return own > other ? RELATION.ahead : RELATION.behind;
  if (!Array.isArray(own) || !Array.isArray(other)) return deepEqual(own, other) ? RELATION.equal : RELATION.diverged;
  const last = Math.min(own.length, other.length) - 1;
  if (last >= 0 && !deepEqual(own[last] as Plain, other[last] as Plain)) return RELATION.diverged;
  return relationOf(own.length, other.length);
}

const MAX_CACHED_HASHES = 10_000;
const textHashes = new Map<string, number>();

function hashOf(text: string): number {
  let hash = textHashes.get(text);
  if (hash === undefined) {
    hash = 0;
    for (let i = 0; i < text.length; i++) hash = mix(hash, text.charCodeAt(i));
    if (textHashes.size >= MAX_CACHED_HASHES) textHashes.clear();
    textHashes.set(text, hash);
  }
  return hash;
}

/** Combines two integers into a hash of 30 bits, which every engine stores without an allocation. */
export function mix(hash: number, value: number): number {
  const mixed = Math.imul(Math.imul(hash, 31) ^ Math.imul(value + 1, 0x9e3779b1), 0x85ebca6b);
  return (mixed ^ (mixed >>> 15)) & 0x3fff_ffff;
}
