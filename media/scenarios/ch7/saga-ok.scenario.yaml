faultline: 1
title: "Saga: three services each commit one step"
about: A coordinator books a flight, a hotel and a payment in three services. Each service commits its step immediately.
topics: [saga]
model: saga
covers: [T5]
seed: 1
nodes: { client: [alice], coordinator: [trip], service: [flight, hotel, card] }
workload:
  - { at: 0ms, client: alice, op: book }
until: 500ms
expect:
  - holds: all-or-compensated
  - event: { kind: return, node: alice, status: ok }
verdict:
  at: { kind: return, node: alice }
  text: All three services commit their steps, so the trip is booked without a compensation.
notes:
  - at: { kind: deliver, type: Done }
    see: ch7/sagas#local-transactions
    text: The flight is committed and visible to other clients, although the saga has not finished.
