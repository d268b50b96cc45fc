faultline: 1
extend: saga-coordinator-crash.scenario.yaml
title: "Saga retry: the hotel is booked twice without a key"
about: The coordinator restarts and retries its request to the hotel. The hotel uses no idempotency key, so it books a second room.
topics: [saga, idempotency]
covers: [T5]
params: { idempotent: false }
expect:
  - violated: booked-once
verdict:
  text: The hotel has no idempotency key to detect the retry, so it books a second room.
notes:
  - at: { kind: deliver, type: Do, from: trip, to: hotel, nth: 1 }
    see: ch7/sagas#saga-log-and-recovery
    text: The hotel books a room, but the crashed coordinator can’t record this in its log.
  - at: { kind: restart, node: trip }
    see: ch7/sagas#saga-log-and-recovery
    text: The log doesn’t show whether the hotel has booked a room, so the coordinator retries.
  - at: { kind: violation }
    see: ch7/sagas#saga-log-and-recovery
    text: The hotel has executed the same step twice. The retry was necessary, so the hotel must detect duplicate requests.
