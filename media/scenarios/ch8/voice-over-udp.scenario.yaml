# The same call and the same lost frame. bob plays each frame 70 ms after it was spoken, with one gap of 20 ms.
faultline: 1
title: "UDP: a lost packet leaves a gap but no delay"
about: alice sends audio frames over UDP, and frame 3 is lost. bob plays a gap of 20 ms, and all other frames on time.
topics: [UDP, jitter buffer, packet loss, TCP versus UDP]
model: voice-call
covers: [U7]
params: { transport: udp, frames: 8, interval: 20ms, playoutDelay: 40ms, rto: 200ms }
seed: 1
nodes: { speaker: [alice], listener: [bob] }
network:
  latency: 30ms
faults:
  - lose: { type: Frame, nth: 3 }
until: 1s
expect:
  - holds: played-in-order
  - holds: steady-delay
  - violated: nothing-lost
  - event: { kind: send, type: Retransmit, count: 0 }
verdict:
  text: UDP doesn’t retransmit the lost frame, so the audio has a gap but no extra delay.
notes:
  - at: { kind: lose, type: Frame }
    see: ch8/tcp-and-udp#playout-delay
    text: Frame 3 is lost, and UDP doesn’t retransmit it.
  - at: { kind: timer, node: bob, name: play udp, nth: 1 }
    see: ch8/tcp-and-udp#playout-delay
    text: bob has buffered the first frame for 40 ms. This playout delay gives slower frames time to arrive.
  - at: { kind: state, node: bob, role: gap }
    see: ch8/tcp-and-udp#playout-delay
    text: Frame 3 is due but has not arrived, so the audio has a gap of 20 ms.
  - at: { kind: state, node: bob, role: playing, nth: 2 }
    see: ch8/tcp-and-udp#choosing-a-transport-protocol
    text: Frame 4 is played on time. The loss doesn’t affect any later frame.
