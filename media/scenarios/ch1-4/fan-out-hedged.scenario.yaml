faultline: 1
extend: fan-out-slowest.scenario.yaml
title: "Hedged request: a second backend responds first"
about: A page needs responses from four backends, and one backend is slow. After 40 ms, the frontend requests the missing part from another backend and uses the first response.
topics: [hedged request, tail latency, fan-out]
covers: [F1]
params: { hedgeAfter: 40ms }
expect:
  - event: { kind: send, type: Part, count: 5 }
  - event: { kind: deliver, type: PartDone, ignored: has that part already, count: 1 }
  - holds: every-part-once
verdict:
  at: { kind: return }
  text: The hedged request gets a response first, so the page doesn’t wait for the slow backend.
notes:
  - at: { kind: timer, name: hedge }
    see: ch1-4/response-time#hedged-requests
    text: The response from `photos` is overdue. The frontend sends a hedged request to `shops`, which has a copy of that part.
  - at: { kind: return }
    see: ch1-4/response-time#hedged-requests
    text: alice receives the page after 90 ms. Without the hedged request, it takes 1.04 seconds.
