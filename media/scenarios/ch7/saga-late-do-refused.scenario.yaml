faultline: 1
extend: saga-late-do.scenario.yaml
title: "Idempotent saga step: a late request is refused"
about: The request to the hotel arrives after its compensation. The hotel has stored the saga as compensated, so it refuses the request.
topics: [saga, compensating transaction, idempotency]
covers: [T5]
params: { idempotent: true }
expect:
  - holds: all-or-compensated
verdict:
  at: { kind: deliver, type: Do, to: hotel }
  text: The hotel has stored the compensation, so it refuses the late request and no booking remains.
  result: the hotel refuses the late request
notes:
  - at: { kind: deliver, type: Compensate, to: hotel }
    see: ch7/sagas#delayed-requests
    text: The hotel has no booking to cancel, but it records that this saga is compensated.
  - at: { kind: deliver, type: Do, to: hotel }
    see: ch7/sagas#delayed-requests
    text: The delayed request belongs to a compensated saga, so the hotel refuses it.
