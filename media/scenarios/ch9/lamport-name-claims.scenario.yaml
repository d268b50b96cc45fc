faultline: 1
title: "Lamport timestamps: the winner is known too late"
about: alice and carol both claim the name “fox” in a chat, and the claim with the lower Lamport timestamp wins. All nodes end with the same order, but carol’s claim looks like the first until alice’s claim arrives.
topics: [Lamport clock, total order, uniqueness constraint]
model: logical-clocks
covers: [C6]
params: { clock: lamport, uniqueName: fox }
nodes: { person: [alice, bob, carol] }
network:
  latency: 10ms
  links:
    - { from: alice, to: carol, latency: 60ms }
workload:
  - { at: 0ms, client: bob, op: post, args: { text: names? } }
  - { at: 20ms, client: alice, op: post, args: { text: "fox: alice" } }
  - { at: 40ms, client: carol, op: post, args: { text: "fox: carol" } }
until: 120ms
expect:
  - holds: cause-first
  - violated: one-winner
  - atEnd: { node: carol, state: { page: [names?, "fox: alice", "fox: carol"] } }
verdict:
  text: The name has two winners for 40 ms, because carol can’t know that an earlier claim is in flight.
  result: "two winners: alice and carol"
  highlight:
    phrase: an earlier claim is in flight
    events: [{ kind: deliver, from: alice, to: carol }]
    values:
      - { at: { kind: send, node: alice }, text: alice }
      - { at: { kind: send, node: carol }, text: carol }
  background: [{ kind: send, node: bob }]
controls:
  - { label: Latency from alice to carol, set: network.links.0.latency, from: 5ms, to: 80ms }
lanes: [bob, alice, carol]
labels:
  - { event: invoke, where: { value.text: "fox: alice" }, say: claims the name “fox” }
  - { event: invoke, where: { value.text: "fox: carol" }, say: claims the name “fox” }
  - { event: invoke, say: "posts “{value.text}”" }
  - { sends: Post, where: { text: "fox: alice", stamp.time: null }, say: "claim name “fox”, timestamp {stamp.count}" }
  - { sends: Post, where: { text: "fox: carol", stamp.time: null }, say: "claim name “fox”, timestamp {stamp.count}" }
  - { field: page, where: { page.0: "fox: alice" }, say: "winner: alice" }
  - { field: page, where: { page.0: "fox: carol" }, say: "winner: carol" }
  - { field: page, where: { page.0: names?, page.1: "fox: alice" }, say: "winner: alice" }
  - { field: page, where: { page.0: names?, page.1: "fox: carol" }, say: "winner: carol" }
  - { figure: Displayed posts, say: "{text}" }
notes:
  - at: { kind: deliver, from: bob, to: carol }
    see: ch9/ordering#lamport-timestamps
    text: "bob’s question has a *Lamport timestamp*: his event counter, 1, with his name to break ties. A receiver takes the maximum of its counter and the timestamp, and adds 1. So alice and carol now have 2, as their lifelines show."
    highlight:
      phrase: alice and carol now have 2
      events:
        - { kind: deliver, from: bob, to: alice }
        - { kind: deliver, from: bob, to: carol }
  - at: { kind: send, node: alice, nth: 1 }
    see: ch9/ordering#lamport-timestamps
    text: alice adds 1 to her counter, and claims the name “fox” with the timestamp 3. Her message to carol is slow.
    highlight:
      phrase: claims the name “fox” with the timestamp 3
      events: [{ kind: send, node: alice, to: carol }]
      values: [{ at: { kind: send, node: alice }, text: alice }]
  - at: { kind: send, node: carol, nth: 1 }
    see: ch9/ordering#timestamp-order-and-uniqueness
    text: "carol also claims “fox” with the timestamp 3. The timestamps give a *total order*: of any two events, one comes first. “alice” sorts before “carol”, so carol has lost. But in her own list, she is the winner."
    highlight:
      phrase: in her own list, she is the winner
      values: [{ at: { kind: send, node: carol }, text: carol }]
  - at: { kind: deliver, from: alice, to: carol }
    see: ch9/ordering#timestamp-order-and-uniqueness
    text: alice’s claim arrives, and carol sorts it before her own. All nodes now agree on the winner, but carol may already have used the name.
    highlight:
      phrase: carol sorts it before her own
      events: [{ kind: deliver, from: alice, to: carol }]
      values: [{ at: { kind: deliver, from: alice, to: carol }, text: alice }]
