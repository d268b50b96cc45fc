# node-1 is slow for two seconds while it sends an e-mail. Later, node-2 crashes.
# timeout-long differs in one parameter.
faultline: 1
title: "Short timeout: a slow node’s job runs twice"
about: The dispatcher suspects a node after 1.5 seconds without a heartbeat. It detects a crash quickly, but also reassigns the job of a slow node.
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
  - { at: 4s, client: dispatcher, op: email }
faults:
  - slow: { node: node-1, at: 1.05s, until: 3.3s, factor: 4 }
  - crash: { node: node-2, at: 3.9s }
until: 7.8s
expect:
  - violated: strong-accuracy
  - violated: sent-once
  - holds: some-node-left
  - event: { kind: return, status: ok, count: 2 }
verdict:
  at: { kind: violation, name: sent-once }
  text: The dispatcher suspects a node that is only slow, so ann gets the same e-mail twice.
  remedy: false
notes:
  - at: { kind: timer-set, node: node-1, name: send e-mail 1 }
    see: ch8/timeouts#heartbeats-and-false-suspicions
    text: node-1 is slow and starts to send an e-mail. Its next heartbeat must wait until this job is finished.
  - at: { kind: state, node: dispatcher, name: "suspected, jobs", nth: 1 }
    see: ch8/timeouts#heartbeats-and-false-suspicions
    text: The dispatcher suspects node-1 and reassigns its e-mail to node-2. But node-1 is still working on that e-mail.
  - at: { kind: violation, name: sent-once }
    see: ch8/timeouts#heartbeats-and-false-suspicions
    text: Both nodes have sent the e-mail, although no node has crashed and no message was lost.
  - at: { kind: crash }
    see: ch8/timeouts#heartbeats-and-false-suspicions
    text: node-2 really crashes.
  - at: { kind: state, node: dispatcher, name: "suspected, jobs", nth: 2 }
    see: ch8/timeouts#heartbeats-and-false-suspicions
    text: The dispatcher detects the crash after only 0.6 seconds. This is the advantage of a short timeout.
