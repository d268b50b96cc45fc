faultline: 1
extend: failover-manual-crash.scenario.yaml
title: "Automatic failover on a crash: a write waits 10 s"
about: The leader crashes, and the monitor promotes db-2 without an operator. alice’s write succeeds when her client retries it on db-2.
topics: [automatic failover, failover]
covers: [R6]
params: { recovery: automatic }
workload:
  - { at: 6s, client: alice, op: put, args: { key: cart, value: tea } }
until: 20s
expect:
  - event: { kind: return, node: alice, status: ok, count: 1 }
  - holds: one-leader
verdict:
  at: { kind: return, node: alice, status: ok }
  text: The monitor promotes a follower after the crash, so alice’s write succeeds without an operator.
notes:
  - at: { kind: return, node: alice }
    see: ch5/failover#automatic-and-manual-failover
    text: The write took 10 seconds, which is the client’s timeout. db-2 was already the leader 9 seconds before the retry.
