faultline: 1
extend: update-overtakes-insert.scenario.yaml
title: "Causal delivery: an update waits for its insert"
about: alice inserts a row in the east, and bob updates it in the south. The west receives the update first, and buffers it until the insert arrives.
topics: [causal consistency, all-to-all topology]
covers: [R12]
params: { causal: true }
expect:
  - holds: cause-before-effect
  - holds: leaders-converge
verdict:
  at: { kind: deliver, type: Update, from: east, to: west }
  text: The west buffers the update until the insert arrives, so it applies the two writes in causal order.
  result: the update follows the insert
notes:
  - at: { kind: deliver, type: Update, from: east, to: west }
    see: ch5/several-leaders#replication-topologies
    text: The insert arrives. The west applies the insert, and then the buffered update.
