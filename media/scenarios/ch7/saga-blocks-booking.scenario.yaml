faultline: 1
title: "Saga without isolation: bob misses a seat that stays free"
about: alice’s saga holds the last seat when bob tries to book it. Her card is then declined, so the seat stays free although bob could have paid.
topics: [saga, isolation]
model: saga
covers: [T5]
params: { free: flight=1, declined: alice }
seed: 1
nodes: { client: [alice, bob], coordinator: [trip], service: [flight, card] }
workload:
  - { at: 0ms, client: alice, op: book }
  - { at: 30ms, client: bob, op: book }
until: 500ms
expect:
  - violated: refused-for-good
  - holds: all-or-compensated
verdict:
  text: alice’s saga commits her booking, so bob’s request is refused. A compensation then frees the seat.
  result: the seat is free, but bob was refused
  highlight:
    phrase: commits her booking
    events: [{ kind: deliver, type: Do, to: flight, nth: 1 }, { kind: deliver, type: Refused, from: flight }]
lanes: [card, alice, bob, trip, flight]
labels:
  - { sends: Book, say: book }
  - { sends: Compensate, say: compensate }
  - { sends: Compensated, say: done }
  - { sends: Cancelled, say: not booked, caption: "tells {$receivers} that the trip is not booked" }
  - { event: return, where: { f: book, status: fail }, say: not booked, caption: gets no trip }
  - { field: log, say: "" }
notes:
  - at: { kind: deliver, type: Do, from: trip, to: flight, nth: 1 }
    see: ch7/sagas#local-transactions
    text: The service “flight” books the last seat for alice. Her saga is not finished, because the payment is still missing.
    highlight:
      phrase: books the last seat for alice
  - at: { kind: deliver, type: Do, from: trip, to: card }
    see: ch7/sagas#compensating-transactions
    text: The service “card” declines alice’s payment. “trip” doesn’t know that yet. It will undo her booking with another transaction, which is called a *compensation*.
    highlight:
      phrase: declines alice’s payment
      events: [{ kind: deliver, type: Do, from: trip, to: card }]
  - at: { kind: deliver, type: Do, from: trip, to: flight, nth: 2 }
    see: ch7/sagas#lack-of-isolation
    text: alice’s booking is already committed, so “flight” refuses bob. Meanwhile, “trip” learns that her payment has failed, and requests the compensation.
    highlight:
      phrase: “flight” refuses bob
  - at: { kind: violation }
    see: ch7/sagas#lack-of-isolation
    text: The compensation cancels alice’s booking, so the seat is free again. But it can’t undo the refusal of bob, whose payment would have succeeded.
    highlight:
      phrase: cancels alice’s booking
      events: [{ kind: deliver, type: Compensate }]
