faultline: 1
title: "Fan-out: the slowest backend sets the response time"
about: A page needs responses from four backends, and each is slow for 1% of its requests. This time one backend is slow, so the page takes more than a second.
topics: [fan-out, response time, tail latency]
model: fan-out
covers: [F1]
seed: 96
nodes: { client: [alice], frontend: [web], backend: [news, maps, photos, shops] }
workload:
  - { at: 0ms, client: alice, op: search, args: { value: lisbon } }
until: 1.5s
expect:
  - event: { kind: timer, node: photos, name: slow part }
  - event: { kind: timer, name: slow part, count: 1 }
  - holds: every-part-once
  - holds: as-slow-as-the-slowest
verdict:
  at: { kind: return, status: ok }
  text: The page waits for all responses, so one slow backend makes the whole page slow.
  remedy: false
notes:
  - at: { kind: deliver, type: PartDone, nth: 3 }
    see: ch1-4/response-time#fan-out
    text: Three of four parts arrive 30 ms after the queries. The frontend must still wait for the fourth.
  - at: { kind: timer, name: slow part }
    see: ch1-4/response-time#fan-out
    text: "The backend `photos` finishes after one second. It is not faulty: every backend is this slow for 1% of its requests."
