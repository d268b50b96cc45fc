# E-mails arrive at random times, and node-3 crashes after 10 seconds. Compare timeouts over many runs:
#   faultline run timeout-sweep --runs 50 --set timeout=1.5s
# The statistics are detectionTimeUs, falseSuspicions and emailsSentTwice.
faultline: 1
title: "Detection time: the trade-off with false suspicions"
about: Three nodes process jobs that arrive at random times, and one node crashes. Run it with many seeds to measure detection time and false suspicions.
topics: [detection time, false suspicion, failure detector, timeout]
story: { without: [Job, Email] }
model: failure-detector
covers: [U4]
params: { timeout: 2s, heartbeat: 1s, work: 300ms, background: 250ms }
seed: 1
nodes: { dispatcher: [dispatcher], node: [node-1, node-2, node-3], customer: [ann] }
network:
  latency: { exponential: { mean: 30ms } }
faults:
  - crash: { node: node-3, at: 10s }
until: 16s
expect:
  - event: { kind: crash, count: 1 }
  - event: { kind: timer, name: timeout node-3 }
verdict:
  at: { kind: timer, name: timeout node-3 }
  text: The dispatcher must wait for its timeout, so it detects the crash only after 1.6 seconds.
  result: the crash is detected after 1.6 s
  remedy: false
notes:
  - at: { kind: deliver, type: Heartbeat, from: node-3, nth: 9 }
    see: ch8/timeouts#detection-time
    text: The dispatcher receives the last heartbeat of node-3, and restarts the timeout of 2 seconds for that node.
  - at: { kind: crash }
    see: ch8/timeouts#detection-time
    text: node-3 crashes. The detection time is measured from here until the dispatcher suspects it.
  - at: { kind: timer, name: timeout node-3, nth: 1 }
    see: ch8/timeouts#detection-time
    text: The timeout for node-3 expires. If node-3 is still running at this point, this is a false suspicion.
