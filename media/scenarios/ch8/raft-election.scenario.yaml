faultline: 1
title: "Majority quorum: three votes win a Raft leader election"
about: Five servers start without a leader. The first server whose election timeout expires requests votes, and becomes the leader with a majority.
topics: [leader election, Raft, consensus, majority quorum]
model: raft
covers: [U16]
seed: 19
nodes: { server: 5, client: 0 }
network:
  latency: { uniform: [5ms, 15ms] }
until: 240ms
expect:
  - event: { kind: state, role: candidate, count: 1 }
  - event: { kind: state, role: leader, count: 1 }
  - event: { kind: vote, count: 5 }
  - holds: election-safety
verdict:
  at: { kind: quorum, reached: true }
  text: Each server votes at most once per term, so the candidate with a majority is the only leader of its term.
  result: a majority elects s4
  highlight:
    phrase: the candidate with a majority
    votes: [{ at: { kind: quorum, reached: true }, voters: [s3, s4, s5] }]
  background:
    - { kind: send, type: AppendEntries }
    - { kind: send, to: s1 }
    - { kind: send, to: s2 }
    - { kind: send, node: s1 }
    - { kind: send, node: s2 }
labels:
  - { event: quorum, where: { reached: false, round.index: null }, say: "{have} of {of} votes" }
notes:
  - at: { kind: send, type: RequestVoteReply, nth: 1 }
    see: ch8/consensus#leader-election
    text: Any single node can fail or be wrong, so nodes decide by voting. s3 grants its vote to s4. Each election has a number, its *term*, and s3 has now used its vote for term 1.
    highlight:
      phrase: s3 grants its vote to s4
  - at: { kind: quorum, nth: 3 }
    see: ch8/consensus#leader-election
    text: A *quorum* is the minimum number of votes for a decision, usually more than half. s4 has three of five votes, which is a majority. It becomes the leader without waiting for the other two.
    highlight:
      phrase: three of five votes
      events: [{ kind: deliver, type: RequestVoteReply, nth: 2 }]
      votes: [{ at: { kind: quorum, reached: true }, voters: [s3, s4, s5] }]
  - at: { kind: deliver, ignored: election is over }
    see: ch8/consensus#leader-election
    text: The vote of s1 arrives after the quorum is complete. s4 would also have won if s1 and s2 had crashed. A second majority, such as s1, s2 and s3, must share a server with the first majority of s3, s4 and s5.
    highlight:
      phrase: The vote of s1
  - at: { kind: deliver, type: AppendEntries }
    see: ch8/consensus#leader-election
    text: s5 learns the result from a heartbeat of the new leader. If the heartbeats stop, a server starts the next election.
    highlight:
      phrase: a heartbeat of the new leader
