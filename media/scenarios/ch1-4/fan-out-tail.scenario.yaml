faultline: 1
title: "Tail latency: with 100 backends, 63% of pages are slow"
about: A page needs responses from 100 backends, and each is slow for 1% of its requests. On average, 63% of the pages take longer than a second.
topics: [tail latency, percentile, response time, fan-out]
model: fan-out
covers: [F1]
seed: 53
nodes: { client: [alice], frontend: [web], backend: 100 }
workload:
  - { at: 0ms, client: alice, op: search, args: { value: lisbon } }
story: { toScale: true }
until: 1.5s
expect:
  - holds: every-part-once
  - stat: { name: slowRequests, of: mean, runs: 1000, from: 0.573, to: 0.695 }
# A separate lifeline for “news” alone would reveal the slow backend before the question.
lanes: [alice, web, news, maps]
verdict:
  at: { kind: return, status: ok }
  text: The page waits for all responses, so one slow backend makes the whole page slow.
  result: one backend delays the page
  remedy: false
  highlight:
    phrase: one slow backend
    events: [{ kind: deliver, type: PartDone, from: news }]
    values: [{ at: { kind: deliver, type: PartDone, nth: 99 }, text: news }]
notes:
  - at: { kind: deliver, type: PartDone, nth: 99 }
    see: ch1-4/response-time#percentiles
    text: "Response times are described with *percentiles*: the median is the p50, and 99% of requests finish within the *p99*. After 40 ms, the frontend has 99 parts of the page. It must still wait for the backend “news”."
    highlight:
      phrase: wait for the backend “news”
      values: [{ at: { kind: deliver, type: PartDone, nth: 99 }, text: news }]
  - at: { kind: deliver, type: PartDone, nth: 100 }
    see: ch1-4/response-time#tail-latency-amplification
    text: “news” responds after one second. The median of the 100 backends is 10 ms, and their mean is 20 ms. Both hide alice’s wait. Only the high percentiles, the *tail latency*, show such waits.
    highlight:
      phrase: “news” responds after one second
  - at: { kind: return }
    see: ch1-4/response-time#tail-latency-amplification
    text: alice gets the page after 1.04 s. In 200 runs, 61% of pages are slow, near the expected 63%.
    highlight:
      phrase: alice gets the page after 1.04 s
