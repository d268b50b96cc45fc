/** Runs Faultline's Raft with random faults, and writes the log of each server in etcd's wording. */
import { KIND } from '../../../src/kernel/event';
import type { EventDetails } from '../../../src/kernel/event';
import { randomFaultCluster, run } from '../../models/ch8/raft/setting';
import { createSeededRandom } from '../../models/run';

/** Times are milliseconds since 1970. */
export interface SimulatedLine {
  readonly node: string;
  readonly ms: number;
  readonly text: string;
  readonly isStart: boolean;
}

interface Leadership {
  readonly node: string;
  readonly term: number;
  readonly from: number;
  to: number;
}

/** A follower has accepted a request of the leader of `term`. */
interface Contact {
  readonly node: string;
  readonly term: number;
  readonly sent: number;
  readonly received: number;
}

export interface Simulation {
  readonly servers: readonly string[];
  readonly lines: readonly SimulatedLine[];
  readonly leaderships: readonly Leadership[];
  readonly contacts: readonly Contact[];
}

interface Server {
  role: string;
  term: number;
  leader: string | null;
  isDown: boolean;
  pausedAt: number | undefined;
  /** True while the server handles its election timeout, or the last pre-vote. */
  isCampaigning: boolean;
}

const START_MS = Date.UTC(2026, 2, 9, 9);
/** Stretches the simulated election timeout of 60 to 120 ms to that of etcd. */
const SCALE = 20;
const UNTIL_US = 1_200_000;
const TYPES: { readonly [type: string]: string } = {
  RequestVote: 'MsgVote',
  RequestVoteReply: 'MsgVoteResp',
  PreVote: 'MsgPreVote',
  PreVoteReply: 'MsgPreVoteResp',
  AppendEntries: 'MsgApp',
  AppendEntriesReply: 'MsgAppResp',
};
/** A new cluster of etcd starts in term 1, and the model in term 0. */
const FIRST_TERM = 1;
const POSITION = '[logterm: 1, index: 3]';

export const idOf = (node: string): string => `${node.slice(1)}abc`.repeat(4);
const msOf = (us: number): number => START_MS + Math.floor((us * SCALE) / 1000);

export function simulate(seed: number, hasFaults = true): Simulation {
  const random = createSeededRandom(seed + 7);
  const network = { latency: { kind: 'uniform', minUs: 50, maxUs: 3000 }, loss: 0, duplicate: 0, links: [] } as const;
  const spec = randomFaultCluster(seed, { untilUs: UNTIL_US, network, clients: [], workload: [] });
  // Longer faults than the default, so that the cluster is often without a majority.
  const faults = spec.faults.map((fault) =>
    fault.kind === 'crash' && 'atUs' in fault && fault.restartUs !== undefined
      ? { ...fault, restartUs: fault.restartUs + 30_000 + random(600_000) }
      : fault,
  );
  const { log } = run({ ...spec, faults: hasFaults ? faults : [] }, { freeze: false });
  const servers = spec.nodes.map(({ id }) => id);
  const state = new Map<string, Server>();
  const lines: SimulatedLine[] = [];
  const leaderships: Leadership[] = [];
  const contacts: Contact[] = [];
  const sends = new Map<number, { readonly ms: number; readonly body: EventDetails['send']['body'] }>();
  const isChatty = random(2) === 0;
  let ms = START_MS;

  const write = (node: string, message: string, fields = '', isStart = false): void => {
    const time = new Date(ms).toISOString();
    const text = `{"level":"info","ts":"${time}","caller":"etcdserver/server.go:1","msg":"${message}"${fields}}`;
    lines.push({ node, ms, text, isStart });
  };
  const raft = (node: string, message: string): void => write(node, `${idOf(node)} ${message}`);
  const connection = (verb: string, peer: string): void => {
    for (const [node, { isDown, pausedAt }] of state) {
      const fields = `,"local-member-id":"${idOf(node)}","remote-peer-id":"${idOf(peer)}"`;
      if (node !== peer && !isDown && pausedAt === undefined)
        write(node, `${verb} TCP streaming connection with remote peer`, fields);
    }
  };
  const start = (node: string, term: number): void => {
    state.set(node, { role: 'follower', term, leader: null, isDown: false, pausedAt: undefined, isCampaigning: false });
    write(node, 'starting an etcd server', '', true);
    write(node, 'restarting local member', `,"cluster-id":"c1","local-member-id":"${idOf(node)}"`);
    raft(node, `became follower at term ${term}`);
    connection('established', node);
  };
  const endLeadership = (node: string): void => {
    for (const leadership of leaderships) if (leadership.node === node) leadership.to = Math.min(leadership.to, ms);
  };

  const receive = (node: string, server: Server, { msg, from, type }: EventDetails['deliver']): void => {
    const { ms: sent, body } = sends.get(msg)!;
    const term = Number(body['term']) + FIRST_TERM;
    if (term > server.term && type !== 'PreVote')
      raft(
        node,
        `[term: ${server.term}] received a ${TYPES[type]} message with higher term from ${idOf(from)} [term: ${term}]`,
      );
    if (type === 'AppendEntries' && term >= server.term) contacts.push({ node, term, sent, received: ms });
    const isAwaited =
      type === 'PreVoteReply' ? server.role === 'pre-candidate' : server.role === 'candidate' && term === server.term;
    if (body['voteGranted'] !== undefined && isAwaited)
      raft(
        node,
        `received ${TYPES[type]}${body['voteGranted'] === true ? '' : ' rejection'} from ${idOf(from)} at term ${server.term}`,
      );
  };
  const change = (
    node: string,
    server: Server,
    set: Partial<{ role: string; currentTerm: number; leader: string | null }>,
  ): void => {
    const { role = server.role, currentTerm, leader = server.leader } = set;
    const term = currentTerm === undefined ? server.term : currentTerm + FIRST_TERM;
    if (role !== server.role || term !== server.term) {
      raft(node, `became ${role} at term ${term}`);
      endLeadership(node);
      if (role === 'leader') leaderships.push({ node, term, from: ms, to: Infinity });
      server.isCampaigning = role.includes('candidate');
    }
    if (leader !== server.leader) {
      const [before, after] = [server.leader && idOf(server.leader), leader && idOf(leader)];
      const verb =
        after === null
          ? `lost leader ${before}`
          : before === null
            ? `elected leader ${after}`
            : `changed leader from ${before} to ${after}`;
      write(node, `raft.node: ${idOf(node)} ${verb} at term ${term}`);
    }
    Object.assign(server, { role, term, leader });
  };
  const resume = (node: string, server: Server): void => {
    const fields = `,"exceeded-duration":"${ms - server.pausedAt!}ms"`;
    if (server.role === 'leader' && !server.isDown && server.pausedAt !== undefined)
      write(node, 'leader failed to send out heartbeat on time', fields);
    server.pausedAt = undefined;
  };

  for (const node of servers) start(node, FIRST_TERM);
  for (let i = 0; i < log.length; i++) {
    const node = servers[log.node[i]!];
    const server = state.get(node!);
    if (node === undefined || server === undefined) continue;
    ms = msOf(log.t[i]!);
    const is = <K extends keyof EventDetails>(kind: K): EventDetails[K] | undefined =>
      log.kind[i] === KIND[kind] ? (log.detail(i) as EventDetails[K]) : undefined;
    const [send, deliver, timer, vote, changed] = [is('send'), is('deliver'), is('timer'), is('vote'), is('state')];
    if (deliver !== undefined || timer !== undefined) {
      server.isCampaigning = timer?.name === 'election';
      if (isChatty && random(8) === 0) write(node, 'apply request took too long');
    }
    if (server.isCampaigning && timer !== undefined) {
      raft(node, `is starting a new election at term ${server.term}`);
      if (server.role === 'pre-candidate') raft(node, `became pre-candidate at term ${server.term}`);
    }
    if (deliver !== undefined) receive(node, server, deliver);
    if (changed !== undefined) change(node, server, changed.set);
    if (send !== undefined) {
      sends.set(send.msg, { ms, body: send.body });
      if (server.isCampaigning && !/Reply|Append/.test(send.type))
        raft(node, `${POSITION} sent ${TYPES[send.type]} request to ${idOf(send.to)} at term ${server.term}`);
    }
    if (vote?.granted === true && vote.for !== node) {
      const type = typeof vote.round === 'number' ? 'MsgVote' : 'MsgPreVote';
      raft(node, `${POSITION} cast ${type} for ${idOf(vote.for)} ${POSITION} at term ${server.term}`);
    }
    if (is('crash') !== undefined) {
      server.isDown = true;
      endLeadership(node);
      // A machine that loses power closes no connection.
      if (random(3) > 0) connection('lost', node);
    }
    if (is('restart') !== undefined) start(node, server.term);
    if (is('pause') !== undefined) server.pausedAt = ms;
    if (is('resume') !== undefined) resume(node, server);
  }
  return { servers, lines, leaderships, contacts };
}

/** Returns the terms whose leader reached a majority with requests that it sent and that arrived in this time. */
export function workingTerms({ servers, contacts }: Simulation, from: number, to: number): number[] {
  const during = contacts.filter(({ sent, received }) => sent > from && received < to);
  return [...new Set(during.map(({ term }) => term))].filter(
    (term) =>
      (new Set(during.filter((each) => each.term === term).map(({ node }) => node)).size + 1) * 2 > servers.length,
  );
}
