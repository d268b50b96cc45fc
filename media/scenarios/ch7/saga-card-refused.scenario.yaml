faultline: 1
extend: saga-ok.scenario.yaml
title: "Compensation: a refused payment cancels two bookings"
about: The flight and the hotel are booked when the payment is refused. The coordinator compensates both steps in reverse order.
topics: [compensating transaction, saga]
covers: [T5]
params: { free: 'flight=9, hotel=9, card=0' }
expect:
  - holds: all-or-compensated
  - event: { kind: return, node: alice, status: fail }
verdict:
  at: { kind: return, node: alice, status: fail }
  text: The payment is refused, so the coordinator compensates the bookings in reverse order.
notes:
  - at: { kind: deliver, type: Refused }
    see: ch7/sagas#compensating-transactions
    text: The payment is refused. The earlier steps are already committed, so each needs a compensating transaction.
  - at: { kind: deliver, type: Compensate, to: flight }
    see: ch7/sagas#compensating-transactions
    text: The flight was booked first, so it is compensated last.
