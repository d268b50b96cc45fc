# The remedy for quorum-small: the same network and requests, with larger quorums.
faultline: 1
extend: quorum-small.scenario.yaml
title: "Overlapping quorums: a read sees the acknowledged write"
about: With three replicas, alice’s write and bob’s read each wait for two responses. replica-2 is in both quorums, so bob reads the write.
topics: [quorum reads and writes, leaderless replication, quorum condition]
covers: [R14]
params: { w: 2, r: 2 }
# Without anti-entropy, a replica stays stale after a lost message or a crash.
explore: { only: [delay, duplicate, pause] }
expect:
  - holds: fresh-read
  - holds: replicas-converge
  - event: { kind: return, node: bob, result: pasta }
verdict:
  at: { kind: quorum, node: bob, have: 2, reached: true }
  text: replica-2 is in both quorums, so bob reads alice’s acknowledged write.
  result: bob reads the latest write
  highlight:
    phrase: replica-2 is in both quorums
    events: [{ kind: deliver, type: Value, from: replica-2 }]
    votes:
      - { at: { kind: quorum, node: alice, reached: true }, voters: [replica-2] }
      - { at: { kind: quorum, node: bob, reached: true }, voters: [replica-2] }
  background:
    - { kind: send, type: Put, to: replica-3 }
    - { kind: send, type: Get, to: replica-1 }
    - { kind: send, type: Value, from: replica-1 }
    - { kind: send, type: Stored, from: replica-3 }
controls:
  - { label: Write quorum w, set: params.w, from: 1, to: 3 }
  - { label: Read quorum r, set: params.r, from: 1, to: 3 }
notes:
  - at: { kind: deliver, type: Stored, from: replica-1 }
    see: ch5/quorums#read-and-write-quorums
    text: replica-1 has responded. But w = 2, so alice waits for a second replica.
    highlight:
      phrase: replica-1 has responded
  - at: { kind: return, node: alice }
    see: ch5/quorums#read-and-write-quorums
    text: replica-2 completes the write quorum. alice has waited 110 ms. With w = 1, she would have waited only 20 ms.
    highlight:
      phrase: replica-2 completes the write quorum
      events: [{ kind: deliver, type: Stored, from: replica-2 }]
      votes: [{ at: { kind: quorum, node: alice, reached: true }, voters: [replica-2] }]
  - at: { kind: deliver, type: Value, from: replica-3 }
    see: ch5/quorums#read-and-write-quorums
    text: bob’s first response is “no value”, because replica-3 has not received the write yet. But r = 2, so he needs a second response.
    highlight:
      phrase: bob’s first response is “no value”
  - at: { kind: return, node: bob }
    see: ch5/quorums#read-and-write-quorums
    text: replica-2 is in both quorums, so they *overlap*. Its response has version 1 (v1), which is newer than “no value”. So bob reads “pasta” without waiting for replica-1.
    highlight:
      phrase: replica-2 is in both quorums
      events: [{ kind: deliver, type: Value, from: replica-2 }]
      votes:
        - { at: { kind: quorum, node: alice, reached: true }, voters: [replica-2] }
        - { at: { kind: quorum, node: bob, reached: true }, voters: [replica-2] }
