// Raft with one replicated register: leader election and log replication. The section numbers refer to Ongaro and
// Ousterhout, “In Search of an Understandable Consensus Algorithm”. It has no snapshots and no membership changes.
import { Client, Node, Refused, Timeout, type Remote, type Rules } from './faultline';

/** A number writes that value. Reads go through the log too, so a deposed leader cannot return a stale value. */
type Command = number | 'read' | 'no-op';
type Entry = { term: number; id: string; command: Command };

const HEARTBEAT_MS = 100;
const MIN_ELECTION_MS = 150;

export class Server extends Node {
  static names = ['s1', 's2', 's3'];
  static durable = ['term', 'votedFor', 'log'];
  static hidden = ['role', 'nextIndex', 'matchIndex'];

  term = 0;
  // Try it: remove 'votedFor' from `durable`. A server can then vote twice in one term.
  votedFor: string | null = null;
  /** The entry with index 1 is `log[0]`. */
  log: Entry[] = [];
  role: 'follower' | 'candidate' | 'leader' = 'follower';
  commitIndex = 0;
  nextIndex: Record<string, number> = {};
  matchIndex: Record<string, number> = {};

  #electionTimer = this.timer('election', () => this.#startElection());
  #heartbeatTimer = this.timer('heartbeat', () => this.#replicateToAll());

  run() {
    this.#resetElectionTimer();
  }

  // Leader election (§5.2)

  #startElection() {
    const term = ++this.term;
    this.votedFor = this.name;
    this.#setRole('candidate');
    this.#resetElectionTimer();
    let votes = 1;
    if (this.#isMajority(votes)) this.#becomeLeader();
    this.#peers().forEach(async (peer) => {
      const response = await peer.requestVote(term, this.log.length, this.#termAt(this.log.length));
      this.#observeTerm(response.term);
      if (this.role !== 'candidate' || this.term !== term) return;
      if (response.granted && this.#isMajority(++votes)) this.#becomeLeader();
    });
  }

  requestVote(term: number, lastIndex: number, lastTerm: number) {
    this.#observeTerm(term);
    const ownLastTerm = this.#termAt(this.log.length);
    // The election restriction (§5.4.1). Try it: set this to true, and a new leader can lack a committed entry.
    const isUpToDate = lastTerm > ownLastTerm || (lastTerm === ownLastTerm && lastIndex >= this.log.length);
    const granted = term === this.term && isUpToDate && (this.votedFor ?? this.caller) === this.caller;
    if (granted) {
      this.votedFor = this.caller!;
      this.#resetElectionTimer();
    }
    return { term: this.term, granted };
  }

  #becomeLeader() {
    this.#setRole('leader');
    this.#electionTimer.cancel();
    for (const { name } of this.#peers()) {
      this.nextIndex[name] = this.log.length + 1;
      this.matchIndex[name] = 0;
    }
    // The no-op entry commits the entries of earlier terms (§8).
    this.#append(`term ${this.term}`, 'no-op');
  }

  // Log replication (§5.3)

  #append(id: string, command: Command) {
    this.log.push({ term: this.term, id, command });
    this.#advanceCommitIndex();
    this.#replicateToAll();
  }

  #replicateToAll() {
    for (const peer of this.#peers()) void this.#replicateTo(peer);
    this.#heartbeatTimer.reset(HEARTBEAT_MS);
  }

  async #replicateTo(peer: Remote<Server>): Promise<void> {
    const { term } = this;
    const prevIndex = this.nextIndex[peer.name] - 1;
    const entries = this.log.slice(prevIndex);
    const response = await peer.appendEntries(term, entries, prevIndex, this.#termAt(prevIndex), this.commitIndex);
    this.#observeTerm(response.term);
    if (this.term !== term) return;
    if (response.success) {
      // Responses can arrive out of order, so `matchIndex` must not decrease.
      this.matchIndex[peer.name] = Math.max(this.matchIndex[peer.name], prevIndex + entries.length);
      this.nextIndex[peer.name] = this.matchIndex[peer.name] + 1;
      this.#advanceCommitIndex();
    } else if (this.nextIndex[peer.name] === prevIndex + 1) {
      this.nextIndex[peer.name]--;
      await this.#replicateTo(peer);
    }
  }

  appendEntries(term: number, entries: Entry[], prevIndex: number, prevTerm: number, leaderCommit: number) {
    this.#observeTerm(term);
    if (term < this.term) return { term: this.term, success: false };
    this.#setRole('follower');
    this.#resetElectionTimer();
    if (prevIndex > this.log.length || this.#termAt(prevIndex) !== prevTerm) return { term, success: false };
    let index = prevIndex;
    for (const entry of entries) {
      // Only a conflict truncates the log, because a delayed request can have fewer entries than a later one.
      if (this.#termAt(++index) !== entry.term) this.log = [...this.log.slice(0, index - 1), entry];
    }
    this.commitIndex = Math.max(this.commitIndex, Math.min(leaderCommit, index));
    return { term, success: true };
  }

  /** A leader counts replicas only for entries of its own term (§5.4.2). */
  #advanceCommitIndex() {
    for (let index = this.commitIndex + 1; index <= this.log.length; index++) {
      const replicas = 1 + Object.values(this.matchIndex).filter((match) => match >= index).length;
      if (this.#isMajority(replicas) && this.#termAt(index) === this.term) this.commitIndex = index;
    }
  }

  // Client requests (§8)

  /** Returns the value of the register after the command. A retry has the same `id`, so it is executed once. */
  async submit(id: string, command: Command) {
    if (this.role !== 'leader') throw new Refused('not the leader');
    const { term } = this;
    if (!this.log.some((entry) => entry.id === id)) this.#append(id, command);
    const index = this.log.findIndex((entry) => entry.id === id) + 1;
    await this.until(() => this.commitIndex >= index || this.term !== term);
    if (this.term !== term) throw new Refused('no longer the leader');
    const writes = this.log.slice(0, index).filter((entry) => typeof entry.command === 'number');
    return writes.at(-1)?.command ?? null;
  }

  // Helpers

  /** A higher term in any request or response makes this server a follower (§5.1). */
  #observeTerm(term: number) {
    if (term <= this.term) return;
    this.term = term;
    this.votedFor = null;
    this.#setRole('follower');
    this.#heartbeatTimer.cancel();
    if (!this.#electionTimer.isRunning) this.#resetElectionTimer();
  }

  #resetElectionTimer() {
    this.#electionTimer.reset(MIN_ELECTION_MS + this.random(MIN_ELECTION_MS));
  }

  #setRole(role: Server['role']) {
    if (role !== this.role) this.become((this.role = role));
  }

  #termAt(index: number) {
    return this.log[index - 1]?.term ?? 0;
  }

  #peers() {
    return this.all(Server).filter(({ name }) => name !== this.name);
  }

  #isMajority(count: number) {
    return count > this.all(Server).length / 2;
  }
}

const MAX_ATTEMPTS = 12;

export class User extends Client {
  static names = ['alice', 'bob'];
  // The counter is durable, because an id must not be used again after a crash.
  static durable = ['requests'];
  static hidden = ['requests', 'leader'];
  requests = 0;
  leader = 0;

  async write({ value = 0 }) {
    await this.#submit(value);
  }

  read() {
    return this.#submit('read');
  }

  /** Tries the servers in turn. An earlier attempt may still commit, so the outcome after the last one is unknown. */
  async #submit(command: Command) {
    const id = `${this.name} ${++this.requests}`;
    const servers = this.all(Server);
    for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      try {
        return await this.within(100, servers[this.leader].submit(id, command));
      } catch (error) {
        if (!(error instanceof Refused || error instanceof Timeout)) throw error;
        this.leader = (this.leader + 1) % servers.length;
      }
    }
    throw new Timeout('no leader has responded');
  }
}

// Three safety properties of figure 3. `world.memory` belongs to one invariant, and lasts for one run.
export const always: Rules = {
  'one-leader-per-term': (world) => {
    for (const { name, role, term } of world.all(Server)) {
      if (role !== 'leader') continue;
      const first = (world.memory[term] ??= name);
      if (first !== name) return `${first} and ${name} are both leaders of term ${term}`;
    }
    return true;
  },

  'committed-entries-never-change': (world) => {
    for (const { name, log, commitIndex } of world.all(Server)) {
      for (const [i, { id }] of log.slice(0, commitIndex).entries()) {
        const first = (world.memory[i] ??= id);
        if (first !== id) return `${name} commits “${id}” at index ${i + 1}, where “${first}” was committed`;
      }
    }
    return true;
  },

  'leaders-have-committed-entries': (world) => {
    const committed: { id: string; inTerm: number }[] = (world.memory.committed ??= []);
    for (const { name, role, term, log, commitIndex } of world.all(Server)) {
      if (role !== 'leader') continue;
      const missing = committed.find(({ id, inTerm }, i) => inTerm < term && log[i]?.id !== id);
      if (missing) return `${name} is the leader of term ${term}, but lacks the committed entry “${missing.id}”`;
      for (const { id } of log.slice(committed.length, commitIndex)) committed.push({ id, inTerm: term });
    }
    return true;
  },
};
