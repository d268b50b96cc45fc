import { describe, expect, test } from 'vitest';
import { MODELS } from '../../../src/models/registry';
import { KIND } from '../../../src/kernel/event';
import type { EventDetails } from '../../../src/kernel/event';
import { parseScenario } from '../../../src/scenario/parse/parse';
import { runScenario } from '../../../src/scenario/run/run';
import { createLedger } from '../../../src/trace/quorums/ledger';
import { markAt, markEvent, tallyAt } from '../../../src/trace/quorums/ledger-round';
import type { LedgerRound } from '../../../src/trace/quorums/ledger-round';
import type { Trace } from '../../../src/trace/trace';
import { bundledFiles } from '../../bundled';
import { traceOfSteps } from '../traces';

function bundled(id: string): Trace {
  return runScenario(parseScenario(bundledFiles(`/${id}.scenario.yaml`)[0]!.text, MODELS).scenario!).trace;
}

function roundsOf(trace: Trace): readonly LedgerRound[] {
  const ledger = createLedger(trace);
  expect(ledger.update()).toBe(true);
  return ledger.at(trace.length, Infinity).rounds;
}

/** Formats each member's status at a step, such as `s1 late, s2 counted`. */
function marks(round: LedgerRound, step: number): string {
  return round.members.map((member) => `${member.name} ${markAt(member, step)}`).join(', ');
}

describe('election', () => {
  const trace = bundled('raft-election');
  const [term] = roundsOf(trace);

  test('is one round with its candidate, threshold and quorum', () => {
    expect(roundsOf(trace)).toHaveLength(1);
    expect([term!.round, term!.candidate, term!.counter, term!.need, term!.of]).toEqual(['term 1', 's4', 's4', 3, 5]);
    const quorum = term!.members.filter(({ counted }) => counted >= 0 && counted <= term!.crossed);
    expect(quorum.map(({ name }) => name)).toEqual(['s3', 's4', 's5']);
  });
  test('updates at each step and marks votes after the quorum as late', () => {
    expect(marks(term!, 0)).toBe('s1 none, s2 none, s3 none, s4 none, s5 none');
    expect(marks(term!, 42)).toBe('s1 none, s2 voted, s3 voted, s4 counted, s5 voted');
    expect(tallyAt(term!, 50)).toEqual({ have: 2, reached: false, event: 49 });
    expect(marks(term!, trace.length)).toBe('s1 late, s2 late, s3 counted, s4 counted, s5 counted');
    expect(tallyAt(term!, trace.length)).toEqual({ have: 3, reached: true, event: 59 });
    expect(term!.members.map((member) => markEvent(member, trace.length))).toEqual([52, 42, 28, 18, 35]);
  });
});

describe('rounds', () => {
  test('have no late vote at the instant of the quorum', () => {
    expect(marks(roundsOf(bundled('paxos-duel'))[0]!, Infinity)).toBe('a1 counted, a2 counted, a3 voted');
  });
  test('have no late vote if the voter’s reply is lost', () => {
    const text = bundledFiles('/raft-election.scenario.yaml')[0]!.text;
    const lossy = `${text}\nfaults:\n  - lose: { type: RequestVoteReply, from: s2, nth: 1 }\n`;
    const [term] = roundsOf(runScenario(parseScenario(lossy, MODELS).scenario!).trace);
    expect(marks(term!, Infinity)).toContain('s2 voted');
  });
  test('are separate per candidate, and a vote for one counts as refused for the other', () => {
    const [a, b, nextTerm] = roundsOf(bundled('raft-split-vote'));
    expect([a!.round, b!.round, nextTerm!.round]).toEqual(['term 1', 'term 1', 'term 2']);
    expect(marks(a!, Infinity)).toBe('s1 refused, s2 counted, s3 counted, s4 refused');
    expect(marks(b!, Infinity)).toBe('s1 counted, s2 refused, s3 refused, s4 counted');
    expect([a!.crossed, b!.crossed]).toEqual([-1, -1]);
    expect(marks(nextTerm!, Infinity)).toBe('s1 late, s2 counted, s3 counted, s4 counted');
  });
  test('without vote events take their members from the responses', () => {
    const rounds = roundsOf(bundled('register-remembers'));
    expect(
      rounds.map(
        ({ round, counter, members }) =>
          `${counter} ${round}: ${members
            .filter(({ counted }) => counted >= 0)
            .map(({ name }) => name)
            .join(' ')}`,
      ),
    ).toEqual([
      'alice query 1: replica-1 replica-3',
      'alice store 2: replica-1 replica-2',
      'bob query 1: replica-2 replica-3',
      'bob store 2: replica-2 replica-3',
    ]);
  });
  test('link to their decision', () => {
    const trace = bundled('lock-one-owner');
    const decided = roundsOf(trace).filter(({ decided }) => decided >= 0);
    expect(decided.map(({ round }) => round)).toEqual(['accept 2', 'accept 4']);
    expect(trace.kind[decided[0]!.decided]).toBe(KIND.decide);
  });
  test('link to a decision even without a quorum, such as an abort', () => {
    const trace = traceOfSteps([
      { t: 0, node: 'coordinator', kind: 'note', text: 'asks both' },
      { t: 1, node: 'p1', kind: 'vote', round: 7, voter: 'p1', for: 'coordinator', granted: true },
      { t: 2, node: 'p2', kind: 'vote', round: 7, voter: 'p2', for: 'coordinator', granted: false },
      { t: 3, node: 'coordinator', kind: 'quorum', round: 7, have: 1, need: 2, of: 2, reached: false, cause: 2 },
      { t: 3, node: 'coordinator', kind: 'decide', value: 'abort', cause: 2 },
    ]);
    expect(roundsOf(trace).map(({ crossed, decided }) => [crossed, decided])).toEqual([[-1, 4]]);
  });
  test('are listed again when their count restarts', () => {
    const rounds = roundsOf(bundled('stepping-down')).filter(({ round }) => round === 'heartbeat 1');
    expect(rounds.map(({ crossed, counts }) => [crossed >= 0, counts[0]!.have])).toEqual([
      [true, 3],
      [false, 1],
    ]);
  });
});

describe('consecutive quorums', () => {
  const pairs = (id: string) =>
    roundsOf(bundled(id)).flatMap(({ round, before }) =>
      before === undefined ? [] : [`${before.round} – ${round}: ${before.shared.join(' ')}`],
    );

  test('report their shared members', () => {
    expect(pairs('paxos-forgetful')).toEqual([
      'prepare 1 – proposal 1: a1 a2',
      'proposal 1 – prepare 2: a2',
      'prepare 2 – proposal 2: a2 a3',
    ]);
    expect(pairs('register-remembers')).toContain('store 2 – query 1: replica-2');
  });
  test('can be disjoint if each has only half of the servers', () => {
    expect(pairs('raft-half-is-no-majority').slice(0, 1)).toEqual(['term 1 – term 1: ']);
    expect(roundsOf(bundled('raft-half-is-no-majority'))[1]!.before!.certain).toBe(true);
  });
});

test('builds a round from a recording that has votes but no quorum events', () => {
  const vote = (voter: string, candidate: string, granted: boolean) => ({
    t: 0,
    node: voter,
    kind: 'vote' as const,
    round: 7,
    voter,
    for: candidate,
    granted,
  });
  const trace = traceOfSteps([vote('a', 'a', true), vote('b', 'a', true), vote('c', 'a', false)]);
  const [round] = roundsOf(trace);
  expect(marks(round!, Infinity)).toBe('a voted, b voted, c refused');
  expect([round!.round, round!.counter, round!.need]).toEqual(['round 7', '', 0]);
});

test('an unrelated message does not make a vote late in a recording without causes', () => {
  const trace = traceOfSteps([
    { t: 0, node: 'a', kind: 'vote', round: 7, voter: 'a', for: 'a', granted: true },
    { t: 1, node: 'b', kind: 'vote', round: 7, voter: 'b', for: 'a', granted: true },
    { t: 2, node: 'a', kind: 'quorum', round: 7, have: 1, need: 1, of: 2, reached: true },
    { t: 3, node: 'c', kind: 'send', msg: 1, to: 'a', type: 'Ping', body: {} },
    { t: 4, node: 'a', kind: 'deliver', cause: 3, msg: 1, from: 'c', type: 'Ping' },
  ]);
  expect(marks(roundsOf(trace)[0]!, Infinity)).toContain('b voted');
});

describe('bundled scenarios', () => {
  const traces = bundledFiles('.scenario.yaml')
    .map(({ path }) => path)
    .filter(
      (path) =>
        /ch8.*(?:raft|paxos|pbft|register|lock|user-name|dead|generals-four|stepping)/.test(path) &&
        !/election-time/.test(path),
    );
  test.each(traces)('%s: every vote and count belongs to a consistent round', (path) => {
    const { text, files } = bundledFiles(path.slice(5))[0]!;
    const trace = runScenario(parseScenario(text, MODELS, files).scenario!).trace;
    const rounds = roundsOf(trace);
    const [votes, counts] = [new Set<number>(), new Set<number>()];
    for (const round of rounds) {
      for (const { event } of round.counts) counts.add(event);
      for (const { votes: cast } of round.members) for (const { event } of cast) votes.add(event);
      for (const { event, have } of round.counts) {
        const named = round.members.filter(({ counted }) => counted >= 0 && counted <= event);
        expect(named.length).toBeLessThanOrEqual(have);
        const { need } = trace.detail(event) as EventDetails['quorum'];
        if (round.crossed === event) expect(have).toBeGreaterThanOrEqual(need);
        if (event < round.crossed) expect(have).toBeLessThan(need);
      }
      expect(new Set(round.members.map(({ name }) => name)).size).toBe(round.members.length);
      if (round.of > 0) expect(round.members.length).toBeLessThanOrEqual(round.of);
      for (const { votes: cast, counted } of round.members) {
        // A counted member that voted must have granted its vote before it was counted.
        if (counted >= 0 && cast.length > 0)
          expect(cast.some(({ event, granted }) => granted && event < counted)).toBe(true);
      }
    }
    for (let i = 0; i < trace.length; i++) {
      if (trace.kind[i] === KIND.vote) expect(votes.has(i), `vote ${i}`).toBe(true);
      if (trace.kind[i] === KIND.quorum) expect(counts.has(i), `count ${i}`).toBe(true);
    }
    // Incremental updates give the same result.
    const incremental = createLedger(trace);
    while (!incremental.update(7));
    expect(incremental.at(trace.length, Infinity).rounds).toEqual(rounds);
  });
});

test('a page contains the most recent rounds that have started by a step', () => {
  const trace = bundled('paxos-duel');
  const ledger = createLedger(trace);
  ledger.update();
  const all = ledger.at(trace.length, Infinity).rounds;
  for (let step = 0; step < trace.length; step += 5) {
    const started = all.filter(({ begins }) => begins <= step);
    const page = ledger.at(step, 3);
    expect(page.rounds).toEqual(started.slice(-3));
    expect([page.begun, page.total, page.next]).toEqual([
      started.length,
      all.length,
      all[started.length]?.begins ?? -1,
    ]);
  }
});
