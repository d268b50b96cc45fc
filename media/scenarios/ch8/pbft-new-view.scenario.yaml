# Continues pbft-two-stories through the view change.
faultline: 1
title: "PBFT new view: a prepared request keeps its number"
about: A Byzantine primary assigns sequence number 1 to two requests, and only alice’s request commits. After a view change, the new primary keeps that request at number 1 and gives bob’s request number 2.
topics: [view change, equivocation, PBFT, Byzantine fault]
model: pbft
covers: [U19]
params: { f: 1, viewChangeTimeout: 60ms, clientTimeout: 100ms }
seed: 4
nodes: { client: [alice, bob], replica: [replica-0, replica-1, replica-2, replica-3] }
network:
  latency: 10ms
workload:
  - { at: 0ms, client: alice, op: append, args: { value: 7 } }
  - { at: 6ms, client: bob, op: append, args: { value: 8 } }
faults:
  - lie: { node: replica-0, behaviour: equivocate }
until: 400ms
story: { without: [Prepare, Commit, Reply] }
expect:
  - holds: agreement
  - holds: one-order
  - event: { kind: return, status: ok, count: 2 }
  - event: { kind: state, role: primary, node: replica-1, count: 1 }
verdict:
  at: { kind: return, node: bob, status: ok }
  text: The new view keeps the prepared request at its sequence number, so the correct replicas execute the same order.
panels:
  frames:
    - { at: { kind: decide, nth: 2 }, text: "View 0: only replica-1 and replica-3 have executed alice’s request." }
    - { at: { kind: decide, node: replica-2, nth: 1 }, text: "View 1 keeps that request at number 1, so replica-2 executes it too." }
    - { at: { kind: return, node: bob }, text: "bob’s request gets number 2 on every correct replica." }
notes:
  - at: { kind: send, node: alice, type: Request }
    see: ch8/byzantine-faults#byzantine-quorums
    text: alice and bob each send a request. The Byzantine primary will assign sequence number 1 to both.
  - at: { kind: decide, nth: 2 }
    see: ch8/byzantine-faults#byzantine-quorums
    text: replica-1 and replica-3 have executed alice’s request with sequence number 1.
  - at: { kind: timer, node: replica-2, name: request }
    see: ch8/byzantine-faults#view-changes
    text: replica-2 times out while waiting for bob’s request to commit. One replica alone can’t force a view change.
  - at: { kind: send, node: replica-3, type: ViewChange }
    see: ch8/byzantine-faults#view-changes
    text: replica-3 requests a view change. Its message includes the certificate for alice’s request at sequence number 1.
  - at: { kind: send, type: NewView }
    see: ch8/byzantine-faults#view-changes
    text: "`NewView` includes a quorum of `ViewChange` messages, so every backup can verify the new primary’s proposals."
  - at: { kind: decide, node: replica-2, nth: 1 }
    see: ch8/byzantine-faults#view-changes
    text: replica-2 executes alice’s request with sequence number 1, like the other correct replicas.
  - at: { kind: return, node: bob }
    see: ch8/byzantine-faults#view-changes
    text: bob’s request has sequence number 2. It was delayed, but every correct replica has executed it once and in the same order.
