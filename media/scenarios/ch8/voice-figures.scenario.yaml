# One second of audio with 5% packet loss. Each packet goes to both a TCP receiver and a UDP receiver.
#   faultline run voice-figures --runs 1000
# The statistics are the lost frames and the delay from speaking to playback.
faultline: 1
title: "TCP versus UDP: loss and delay on the same network"
about: A TCP receiver and a UDP receiver get the same packets, of which 5% are lost. Run it with many seeds to compare lost frames and delay.
topics: [TCP versus UDP, TCP, UDP, packet loss]
story: { without: [Frame, Ack] }
model: voice-call
covers: [U7]
params: { transport: both, frames: 50, interval: 20ms, playoutDelay: 40ms, rto: 200ms }
seed: 1
nodes: { speaker: [alice], listener: [bob] }
network:
  latency: { uniform: [20ms, 50ms] }
  loss: 0.05
until: 10s
expect:
  - holds: played-in-order
panels:
  chart:
    node: bob
    lines:
      - { label: frames played by TCP, field: tcp.played.length }
      - { label: frames played by UDP, field: udp.played.length }
    marks:
      - { label: Lost frames, at: { kind: lose, type: Frame } }
      - { label: TCP retransmissions, at: { kind: send, type: Retransmit } }
verdict:
  at: { kind: violation, name: steady-delay }
  text: TCP waits for the retransmission of a lost frame, so it adds delay where UDP leaves a gap.
  remedy: false
notes:
  - at: { kind: lose, type: Frame, nth: 1 }
    see: ch8/tcp-and-udp#loss-versus-delay
    text: Both receivers miss this frame. UDP plays a gap, and TCP waits for the retransmission.
