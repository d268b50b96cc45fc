# Figure 8 of the Raft paper, with the commit rule of §5.4.2 switched off. raft-figure-8-rule switches it on.
faultline: 1
title: "Raft figure 8: a committed entry is overwritten"
about: The commit rule is switched off, so the leader commits an entry of an earlier term once a majority has stored it. A later leader overwrites that entry.
topics: [Raft commit rule, Raft, log replication]
model: raft
covers: [U16]
params:
  start: leader
  onlyCurrentTerm: false
  heartbeatInterval: 140ms
  electionTimeoutMin: 150ms
  electionTimeoutMax: 250ms
  clientRetry: 20ms
  clientTimeout: 5s
seed: 45
nodes: { server: 5, client: [alice, bob] }
network:
  latency: 10ms
workload:
  - { at: 0ms, client: alice, op: put, args: { key: x, value: 1 } }
  - { at: 195ms, client: bob, op: put, args: { key: x, value: 2 } }
faults:
  - lose: { type: AppendEntries, from: s1, to: s3, nth: 1 }
  - lose: { type: AppendEntries, from: s1, to: s4, nth: 1 }
  - lose: { type: AppendEntries, from: s1, to: s5 }
  - crash: { node: s1, at: 45ms, restart: 150ms }
  - crash: { node: s5, at: 210ms, restart: 220ms, loseSent: 5ms }
  - crash: { node: s1, at: 400ms }
until: 500ms
expect:
  - event: { kind: return, node: alice, status: ok, count: 1 }
  - event: { kind: state, node: s5, role: leader, count: 2 }
  - violated: leader-completeness
  - violated: state-machine-safety
  - holds: election-safety
  - holds: log-matching
panels:
  frames:
    - { at: { kind: crash, node: s1, nth: 1 }, text: "s1 leads term 1. Its entry reaches only s2, and s1 crashes." }
    - { at: { kind: crash, node: s5 }, text: "s5 leads term 2, stores its own entry, and crashes." }
    - { at: { kind: send, node: s1, type: ClientReply }, text: s1 leads term 3 and commits the entry of term 1. }
    - { at: { kind: violation, name: leader-completeness }, text: "s5 wins term 4, because its last entry has a later term." }
    - { at: { kind: violation, name: state-machine-safety }, text: s5 overwrites the committed entry. }
verdict:
  at: { kind: violation, name: state-machine-safety }
  text: s1 commits an entry of an earlier term by counting replicas, so s5 can still overwrite it.
  remedy: false
notes:
  - at: { kind: deliver, node: s2, type: AppendEntries, nth: 1 }
    see: ch8/consensus#the-commit-rule-figure-8
    text: s2 receives the entry of alice from term 1. The messages to s3, s4 and s5 are lost.
  - at: { kind: crash, node: s1, nth: 1 }
    see: ch8/consensus#the-commit-rule-figure-8
    text: The leader s1 crashes. Only two of five servers have the entry of alice, so it is not committed.
  - at: { kind: crash, node: s5 }
    see: ch8/consensus#the-commit-rule-figure-8
    text: The leader s5 crashes. It is the only server with the entry of bob, which is from term 2.
  - at: { kind: return, node: alice }
    see: ch8/consensus#the-commit-rule-figure-8
    text: s1 has committed the entry of alice because a majority has stored it. This is unsafe, because the entry is from term 1 and s1 leads term 3.
  - at: { kind: violation, name: leader-completeness }
    see: ch8/consensus#the-commit-rule-figure-8
    text: s5 wins the election, because its last entry has a later term than the last entries of the voters. But s5 lacks the committed entry of alice.
  - at: { kind: violation, name: state-machine-safety }
    see: ch8/consensus#the-commit-rule-figure-8
    text: s5 has overwritten the entry of alice and commits the entry of bob at the same index. An acknowledged write is lost.
