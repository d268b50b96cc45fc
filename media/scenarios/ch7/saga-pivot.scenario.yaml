faultline: 1
extend: saga-ok.scenario.yaml
title: "Pivot transaction: after the payment, the saga retries"
about: The payment is the pivot, and the ticket service is down. The saga can no longer abort, so it retries until the tickets are issued.
topics: [pivot transaction, forward recovery, saga]
covers: [T5]
params: { pivot: card, retries: 1 }
nodes: { client: [alice], coordinator: [trip], service: [card, tickets] }
faults:
  - crash: { node: tickets, at: 10ms, restart: 250ms }
until: 1s
expect:
  - holds: all-or-compensated
  - event: { kind: return, node: alice, status: ok }
  - event: { kind: send, type: Compensate, count: 0 }
verdict:
  at: { kind: return, node: alice, status: ok }
  text: The saga has passed its pivot, so the coordinator retries the last step until it succeeds.
  result: alice learns that the trip is booked
notes:
  - at: { kind: deliver, type: Done, from: card }
    see: ch7/sagas#pivot-transaction
    text: The pivot has committed. From now on, the coordinator retries failed steps and never compensates.
