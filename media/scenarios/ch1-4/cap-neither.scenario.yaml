faultline: 1
extend: cap-answer.scenario.yaml
title: "CAP, single leader: neither consistent nor available"
about: A network partition separates bob’s follower from the leader. His read returns stale data, and his write fails.
topics: [CAP theorem, network partition, stale read]
covers: [F2]
params: { mode: follow }
until: 2.9s
also:
  workload:
    - { at: 2.2s, client: bob, op: write, args: { value: icy } }
expect:
  - violated: no-stale-read
  - event: { kind: return, node: bob, status: fail, count: 1 }
verdict:
  text: The partition separates bob’s follower from the leader, so his read is stale and his write fails.
notes:
  - at: { kind: lose, type: Gossip, from: left-1, to: right }
    see: ch1-4/consistent-or-available#neither-consistent-nor-available
    text: The leader has acknowledged “closed”, but the network partition keeps the write from bob’s follower.
  - at: { kind: violation }
    see: ch1-4/consistent-or-available#neither-consistent-nor-available
    text: bob’s follower has not received the value “closed”, so his read is stale. The system is not consistent.
  - at: { kind: return, node: bob, status: fail }
    see: ch1-4/consistent-or-available#neither-consistent-nor-available
    text: bob’s write fails because the leader is unreachable. The system is not available either.
