# node-1 is slow while it sends an e-mail. timeout-long has the same slowdown, and then a crash.
faultline: 1
title: "Short timeout: a slow node’s job runs twice"
about: The dispatcher suspects a node after 1.5 seconds without a heartbeat. node-1 is only slow, but its job is reassigned to node-2.
topics: [timeout, failure detector, false suspicion, heartbeat]
model: failure-detector
covers: [U4]
params: { timeout: 1.5s, heartbeat: 1s, work: 500ms }
seed: 1
nodes: { dispatcher: [dispatcher], node: [node-1, node-2], customer: [ann] }
network:
  latency: 10ms
workload:
  - { at: 1.1s, client: dispatcher, op: email }
faults:
  - slow: { node: node-1, at: 1.05s, factor: 4 }
until: 5s
expect:
  - violated: sent-once
  - violated: strong-accuracy
  - holds: some-node-left
  - event: { kind: return, status: ok, count: 1 }
verdict:
  at: { kind: violation, name: sent-once }
  text: The dispatcher suspects a node that is only slow, so ann gets the same e-mail twice.
  result: ann gets the e-mail twice
  remedy: false
  background:
    - { kind: send, type: Done }
    - { kind: state, node: node-2 }
  highlight:
    phrase: suspects a node that is only slow
    events:
      - { kind: state, node: dispatcher, name: "suspected, jobs", nth: 1 }
      - { kind: deliver, type: Job, node: node-2 }
    values: [{ at: { kind: state, node: node-1, name: queue, nth: 2 }, text: heartbeat }]
lanes: [node-1, dispatcher, node-2, ann]
controls:
  - { label: Timeout, set: params.timeout, from: 1.1s, to: 5s, step: 200ms }
notes:
  - at: { kind: deliver, type: Heartbeat, from: node-1, nth: 1 }
    see: ch8/timeouts#heartbeats-and-false-suspicions
    text: "node-1 sends a *heartbeat* every second, to show that it is running. Each heartbeat restarts the dispatcher’s timeout. This timeout is a *failure detector*: it decides which nodes to treat as crashed."
    highlight:
      phrase: a *heartbeat* every second
  - at: { kind: state, node: node-1, name: queue, nth: 2 }
    see: ch8/timeouts#heartbeats-and-false-suspicions
    text: node-1 has become slow, so its next heartbeat waits behind e-mail 1. A heartbeat normally takes 10 ms, but this one will arrive 1.17 s late.
    highlight:
      phrase: its next heartbeat waits
      values: [{ at: { kind: state, node: node-1, name: queue, nth: 2 }, text: heartbeat }]
  - at: { kind: timer, node: dispatcher, name: timeout node-1 }
    see: ch8/timeouts#heartbeats-and-false-suspicions
    text: The dispatcher suspects node-1 and reassigns its e-mail to node-2. But node-1 is still working on that e-mail.
    highlight:
      phrase: suspects node-1 and reassigns its e-mail
      events:
        - { kind: state, node: dispatcher, name: "suspected, jobs", nth: 1 }
        - { kind: send, type: Job, to: node-2 }
  - at: { kind: violation, name: sent-once }
    see: ch8/timeouts#heartbeats-and-false-suspicions
    text: ann already has the e-mail from node-2. node-1 doesn’t know that it was replaced, so it also sends the e-mail.
    highlight:
      phrase: it also sends the e-mail
      events: [{ kind: deliver, type: Email, from: node-2 }, { kind: deliver, type: Email, from: node-1 }]
