faultline: 1
extend: saga-pivot.scenario.yaml
title: "Backward recovery: a timeout refunds the payment"
about: The pivot is the last step, a letter, and the ticket service before it is down. The coordinator times out and compensates the payment.
topics: [backward recovery, compensating transaction, pivot transaction, saga]
covers: [T5]
params: { pivot: letter }
nodes: { client: [alice], coordinator: [trip], service: [card, tickets, letter] }
expect:
  - holds: all-or-compensated
  - event: { kind: return, node: alice, status: fail }
verdict:
  at: { kind: return, node: alice, status: fail }
  text: The saga has not reached its pivot, so the coordinator compensates the completed steps.
notes:
  - at: { kind: deliver, type: Compensate, to: card }
    see: ch7/sagas#pivot-transaction
    text: The payment is refunded. This works only for steps that can be compensated, unlike a letter that has been sent.
