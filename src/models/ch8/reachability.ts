/**
 * Reachability: nodes ping each other, and each forms its own view of the network from the messages that it receives.
 *
 * A partition can split the network in two (complete), affect only some pairs (partial), or block only one direction
 * (simplex): Alquraan, Takruri, Alfatafta and Al-Kiswany, "An Analysis of Network-Partitioning Failures in Cloud
 * Systems", OSDI 2018, §2.
 *
 * With `heard`, any message from a node shows that it is reachable. Most heartbeat protocols work this way, and so
 * assume that links are symmetric. With `answered`, only the response to a ping counts, which tests both directions.
 */
import type { Invariant, Model, ParamValues, WorldView } from '../../kernel/api/model';
import type { Context, Process } from '../../kernel/api/process';
import { delivered } from '../parts/evidence';

const params = {
  interval: {
    type: 'duration',
    default: 1_000_000,
    min: 1_000,
    max: 3_600_000_000,
    summary: 'The duration of a round. In each round, a node pings all other nodes.',
  },
  misses: {
    type: 'integer',
    default: 1,
    min: 0,
    max: 1_000,
    summary: 'The number of full rounds without evidence that a peer may have and still count as reachable.',
  },
  evidence: {
    type: 'choice',
    default: 'heard',
    choices: ['heard', 'answered'],
    summary:
      'The evidence that a peer is reachable: any message from it (`heard`), or its response to a ping (`answered`).',
  },
} as const;
type Params = ParamValues<typeof params>;

type Messages = { Ping: { readonly round: number }; Pong: { readonly round: number } };

type Rounds = { readonly [node: string]: number };
type NodeState = {
  /** The local round number. Rounds of different nodes are not synchronized. */
  readonly round: number;
  /** The last round with evidence that each peer is reachable. */
  readonly lastSign: Rounds;
  readonly reachable: readonly string[];
};

const node: Process<NodeState, Params, Messages> = {
  init: () => ({ round: 0, lastSign: {}, reachable: [] }),
  // If the counter restarted, a pong from before a crash could be matched to a later ping.
  stable: ['round'],

  onStart(ctx) {
    const { round } = ctx.state;
    const all = ctx.nodes('node');
    const peers = all.filter((peer) => peer !== ctx.self);
    // All peers are assumed to be reachable at first.
    ctx.set({ lastSign: Object.fromEntries(peers.map((peer) => [peer, round])), reachable: peers });
    ctx.become('reaches all');
    // The nodes' rounds are staggered, so that their messages do not cross.
    ctx.setTimer('round', Math.round((all.indexOf(ctx.self) * ctx.params.interval) / all.length));
  },

  onTimer(ctx) {
    const { round, lastSign, reachable } = ctx.state;
    const peers = Object.keys(lastSign);
    const stillReachable = peers.filter((peer) => round - lastSign[peer]! <= ctx.params.misses);
    ctx.set({ round: round + 1, reachable: stillReachable });
    if (stillReachable.length !== reachable.length)
      ctx.become(
        `reaches ${stillReachable.length === peers.length ? 'all' : stillReachable.length > 0 ? 'some' : 'none'}`,
      );
    for (const peer of peers) ctx.send(peer, 'Ping', { round: ctx.state.round });
    ctx.setTimer('round', ctx.params.interval);
  },

  onMessage(ctx, { from, type, body: { round } }) {
    if (type === 'Ping') ctx.send(from, 'Pong', { round });
    if (ctx.params.evidence === 'heard') recordContact(ctx, from, ctx.state.round);
    // A pong counts for the round of its ping, however late it arrives.
    else if (type === 'Pong') recordContact(ctx, from, round);
  },
};

function recordContact(ctx: Context<NodeState, Params, Messages>, from: string, round: number): void {
  const { lastSign } = ctx.state;
  if (round > lastSign[from]!) ctx.set({ lastSign: { ...lastSign, [from]: round } });
}

const agreeOnLink: Invariant = {
  id: 'agree-on-the-link',
  summary: 'At the end of the run, any two running nodes agree on whether they can reach each other.',
  failure: 'two nodes disagree about their link',
  see: 'ch8/partitions-and-delays#asymmetric-partition',
  when: 'end',
  check(view) {
    const up = view.byRole('node').filter((each) => each.up);
    for (const a of up) {
      for (const b of up) {
        const [aState, bState] = [a.state as NodeState, b.state as NodeState];
        if (!aState.reachable.includes(b.id) || bState.reachable.includes(a.id)) continue;
        return {
          detail: `${a.id} thinks that it reaches ${b.id}, and ${b.id} that it does not reach ${a.id}`,
          text: `${a.id} sees ${b.id}, but ${b.id} does not see ${a.id}`,
          events: [a, b].flatMap(({ id }) => view.changes(id, 'reachable').slice(-1)),
        };
      }
    }
    return undefined;
  },
};

function countDisagreements(view: WorldView): number {
  const nodes = view.byRole('node');
  const reaches = (a: number, b: number): boolean => (nodes[a]!.state as NodeState).reachable.includes(nodes[b]!.id);
  let count = 0;
  for (let a = 0; a < nodes.length; a++) for (let b = 0; b < a; b++) if (reaches(a, b) !== reaches(b, a)) count++;
  return count;
}

export const model: Model = {
  id: 'reachability',
  title: 'Reachability under network partitions',
  chapter: 'ch8',
  source:
    'Alquraan, Takruri, Alfatafta and Al-Kiswany, An Analysis of Network-Partitioning Failures in Cloud ' +
    'Systems, OSDI 2018, §2',
  see: 'ch8/partitions-and-delays',
  summary:
    'Nodes ping each other and track which peers are reachable, under complete, asymmetric and partial ' +
    'network partitions.',
  simplifications: [
    'Every node pings every other node. There is no gossip and no indirect probing as in SWIM.',
    'A node updates its list of reachable peers only at the start of a round.',
    'Nodes do not forward messages, and take no action when a peer becomes unreachable.',
  ],
  params,
  roles: {
    node: {
      summary: 'Pings the other nodes and responds to their pings.',
      icon: 'server',
      names: ['berlin', 'tokyo'],
      min: 2,
      max: 16,
      process: node,
    },
  },
  messages: {
    Ping: {
      noun: 'ping',
      summary: 'Requests a response. It also serves as a heartbeat.',
      from: ['node'],
      to: ['node'],
    },
    Pong: { noun: 'response', summary: 'The response to a ping.', from: ['node'], to: ['node'] },
  },
  operations: {},
  show: {
    figures: [
      {
        is: 'boxes',
        title: 'Reachable peers',
        caption: 'according to each node',
        role: 'node',
        list: 'reachable',
        queue: true,
        lane: false,
      },
    ],
    bands: { node: { looks: { 'reaches all': 'leads', 'reaches some': 'seeks', 'reaches none': 'rests' } } },
    says: [
      { event: 'lose', story: true },
      { sends: 'Ping', say: 'Ping {round}' },
      { sends: 'Pong', say: 'Pong {round}' },
      // The story includes each message that counts as evidence.
      { field: 'lastSign', say: '', story: true },
      { becomes: 'reaches none', say: 'marks all peers unreachable' },
      { becomes: 'reaches some', where: { 'reachable.length': 1 }, say: 'reaches only {reachable.0}' },
      { becomes: 'reaches some', say: 'reaches only {reachable.length} peers' },
      { becomes: 'reaches all', say: 'marks all peers reachable' },
    ],
    captions: [
      { sends: 'Ping', say: 'pings {$receivers}' },
      { sends: 'Pong', say: 'responds to {$receivers}' },
      { event: 'deliver', where: { type: 'Pong', ignored: null }, say: 'gets a response from {$sender}' },
    ],
    routine: [{ type: 'Ping' }, { type: 'Pong' }],
  },
  designChoices: [
    {
      name: 'round-trip checks',
      params: { evidence: 'answered' },
      opposite: { name: 'heartbeats only', params: { evidence: 'heard' } },
      protects: ['agree-on-the-link'],
      hasActed: delivered('Ping'),
      effect: 'A peer counts as reachable only if it responds to a ping, which tests both directions.',
      cost: 'Detection alone doesn’t decide which side may continue.',
      see: 'ch8/partitions-and-delays#round-trip-checks',
      scenario: 'ch8/partition-one-way-answered',
    },
  ],
  invariants: [agreeOnLink],
  stats: (view) => ({ disagreements: countDisagreements(view) }),
};
