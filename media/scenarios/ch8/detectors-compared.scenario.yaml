# The network has jitter and 1% loss. The server is slow for ten seconds, and crashes after 25 seconds.
#   faultline run detectors-compared --runs 50 --set fixed=200ms --set threshold=3
# The statistics are falseSuspicionsFixed and detectionTimeFixedUs, and likewise for Tcp and Phi.
faultline: 1
title: "Failure detectors: accuracy on a changing network"
about: A server is slow for ten seconds, recovers, and then crashes. Run it with many seeds to compare a fixed timeout, TCP’s timer and the φ detector.
topics: [failure detector, adaptive timeout, phi accrual failure detector, detection time]
story: { without: [Ping, Pong] }
model: adaptive-timeout
covers: [U6]
params: { every: 500ms, fixed: 200ms, minRto: 10ms, threshold: 3, minDeviation: 10ms, window: 20 }
seed: 1
nodes: { monitor: [monitor], server: [server] }
network:
  latency: { normal: { mean: 30ms, sd: 8ms } }
  loss: 0.01
faults:
  - slow: { node: server, at: 8s, until: 18s, factor: 8 }
  - crash: { node: server, at: 25.25s }
until: 30s
expect:
  - event: { kind: crash, count: 1 }
  - holds: measured-truly
panels:
  chart:
    node: monitor
    maxTime: 1.5s
    lines:
      - { label: round-trip time, field: rttUs }
      - { label: TCP’s timer, field: rtoUs }
      - { label: fixed timeout, param: fixed }
    marks:
      - { label: "False suspicions: fixed", at: { kind: violation, name: fixed-accurate } }
      - { label: "False suspicions: TCP", at: { kind: violation, name: tcp-accurate } }
      - { label: "False suspicions: φ", at: { kind: violation, name: phi-accurate } }
      - { label: The server crashes, at: { kind: crash } }
verdict:
  at: { kind: violation, name: fixed-accurate }
  text: The server becomes slow, so all three detectors suspect it although it is running.
  remedy: false
notes:
  - at: { kind: deliver, type: Pong, nth: 7 }
    see: ch8/timeouts#adaptive-timeouts
    text: The response to ping 7 takes 81 ms, which is longer than usual. The φ detector has suspected the server 4 ms before it arrives.
  - at: { kind: deliver, type: Pong, nth: 17 }
    see: ch8/timeouts#adaptive-timeouts
    text: The slow server responds to ping 17 after 469 ms. All three detectors have suspected the server, but only the fixed timeout doesn’t adapt.
  - at: { kind: crash }
    see: ch8/timeouts#adaptive-timeouts
    text: The server crashes. The detection time of each detector is measured from here.
  - at: { kind: lose, type: Ping, reason: receiver-down, nth: 1 }
    see: ch8/timeouts#adaptive-timeouts
    text: The crashed server doesn’t respond to ping 52. The fixed timeout detects the crash first, then the φ detector, and then TCP’s timer.
