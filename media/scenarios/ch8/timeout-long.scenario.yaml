# node-1 is slow for two seconds while it sends an e-mail. Later, node-2 crashes.
faultline: 1
title: "Long timeout: a crash is detected late"
about: The dispatcher suspects a node after 4 seconds without a heartbeat. It tolerates a slow node, but needs 3.1 seconds to detect a crash.
topics: [timeout, failure detector, detection time, heartbeat]
model: failure-detector
covers: [U4]
params: { timeout: 4s, heartbeat: 1s, work: 500ms }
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
  - holds: strong-accuracy
  - holds: sent-once
  - event: { kind: return, status: ok, count: 2 }
verdict:
  at: { kind: state, node: dispatcher, name: "suspected, jobs" }
  text: The timeout is long, so the dispatcher needs 3.1 seconds to detect the crash of node-2.
  result: the crash is detected after 3.1 s
  remedy: false
lanes: [node-1, dispatcher, node-2, ann]
labels:
  - { sends: Done, say: "Done: {email}" }
notes:
  - at: { kind: deliver, type: Heartbeat, from: node-1, nth: 2 }
    see: ch8/timeouts#heartbeats-and-false-suspicions
    text: The heartbeat of node-1 is late but within the timeout, so its e-mail is not reassigned.
  - at: { kind: lose, type: Job }
    see: ch8/timeouts#heartbeats-and-false-suspicions
    text: node-2 has crashed, but the dispatcher has not detected that yet. The job is lost, and the e-mail is delayed.
  - at: { kind: state, node: dispatcher, name: "suspected, jobs", nth: 1 }
    see: ch8/timeouts#heartbeats-and-false-suspicions
    text: The dispatcher detects the crash after 3.1 seconds, and reassigns the e-mail to node-1.
