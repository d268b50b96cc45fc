faultline: 1
extend: saga-card-refused.scenario.yaml
title: "Saga without isolation: a cancelled booking blocks bob"
about: alice’s saga holds the last seat when bob tries to book it. Her payment then fails, so neither client gets the seat.
topics: [saga, isolation]
covers: [T5]
params: { free: 'flight=1, card=0' }
nodes: { client: [alice, bob], coordinator: [trip], service: [flight, card] }
workload:
  - { at: 0ms, client: alice, op: book }
  - { at: 30ms, client: bob, op: book }
expect:
  - violated: refused-for-good
  - holds: all-or-compensated
verdict:
  text: bob sees a booking that alice’s saga later cancels, so neither client gets the seat.
notes:
  - at: { kind: deliver, type: Do, from: trip, to: flight, nth: 1 }
    see: ch7/sagas#lack-of-isolation
    text: alice’s saga books the last seat. The step commits, so other sagas see it immediately.
  - at: { kind: deliver, type: Do, from: trip, to: flight, nth: 2 }
    see: ch7/sagas#lack-of-isolation
    text: The flight refuses bob, because alice’s unfinished saga holds the seat.
  - at: { kind: violation }
    see: ch7/sagas#lack-of-isolation
    text: The seat is free again, but bob has already been refused. He saw an intermediate state of alice’s saga.
