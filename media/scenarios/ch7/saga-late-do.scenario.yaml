faultline: 1
extend: saga-ok.scenario.yaml
title: "Late saga step: a request arrives after its compensation"
about: The request to the hotel is delayed, so the coordinator times out and compensates. The request then arrives and books a room for the aborted saga.
topics: [saga, compensating transaction]
covers: [T5]
params: { retries: 0, idempotent: false }
faults:
  - delay: { type: Do, to: hotel, by: 200ms }
expect:
  - violated: all-or-compensated
verdict:
  text: The request arrives after its compensation, so a room stays booked for an aborted saga.
notes:
  - at: { kind: timer, name: ask again }
    see: ch7/sagas#delayed-requests
    text: The request has timed out, but the hotel may have executed it. The coordinator must compensate this step too.
  - at: { kind: deliver, type: Do, to: hotel }
    see: ch7/sagas#delayed-requests
    text: The delayed request books a room. The saga has already ended, so this booking is never compensated.
