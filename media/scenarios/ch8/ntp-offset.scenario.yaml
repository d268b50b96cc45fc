# Compute the offset from the four readings: ((T2 − T1) + (T3 − T4)) / 2.
faultline: 1
title: "NTP: four clock readings give the offset"
about: The laptop’s clock is 200 ms behind the time server, and each message takes 40 ms. The laptop computes the exact offset from four clock readings.
topics: [NTP, NTP offset and delay, clock skew]
model: ntp
covers: [U22]
params: { work: 10ms }
seed: 1
nodes: { client: [laptop], server: [server] }
clocks:
  laptop: { offset: -200ms }
network:
  latency: 40ms
workload:
  - { at: 500ms, client: laptop, op: poll }
story: { toScale: true }
until: 2s
# A delay, a pause or a late duplicate can make the two directions unequal, which is the limit that ntp-asymmetric shows.
explore: { only: [lose, crash, partition] }
expect:
  - event: { kind: return, status: ok, count: 1 }
  - holds: offset-accurate
verdict:
  at: { kind: return }
  text: Both directions take 40 ms, so ((T2 − T1) + (T3 − T4)) / 2 is the true offset, 200 ms.
  result: the laptop computes an offset of 200 ms and a delay of 80 ms
notes:
  - at: { kind: deliver, type: Request }
    see: ch8/clocks#ntp-offset-and-delay
    text: T2 − T1 is 240 ms. This is the offset plus the delay of the request.
  - at: { kind: deliver, type: Response }
    see: ch8/clocks#ntp-offset-and-delay
    text: T3 − T4 is 160 ms, the offset minus the delay of the response. The mean of 240 ms and 160 ms is 200 ms.
