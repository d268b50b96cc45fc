# With any number of messengers, the loss of the last required one makes a general attack alone.
faultline: 1
title: "Two generals: the last acknowledgement is lost"
about: Ada and Ben exchange six messages to agree on an attack, and each attacks only after receiving three. The last message is lost, so Ben attacks alone.
topics: [two generals problem, common knowledge]
model: two-generals
covers: [U18]
params: { messengers: 6, firstNeeds: 3, secondNeeds: 3, dawn: 10h }
seed: 1
nodes: { first: [Ada], second: [Ben] }
network:
  latency: 1h
faults:
  - lose: { type: Messenger, nth: 6 }
until: 11h
expect:
  - violated: never-alone
  - event: { kind: deliver, count: 5 }
verdict:
  text: The last acknowledgement is lost, so Ben attacks alone.
  highlight:
    phrase: The last acknowledgement is lost
    events: [{ kind: lose }]
controls:
  - { label: Messages that Ada needs, set: params.firstNeeds, from: 1, to: 3 }
  - { label: Lost message, set: faults.0.lose.nth, from: 1, to: 6 }
notes:
  - at: { kind: deliver, nth: 1 }
    see: ch8/two-generals#common-knowledge
    text: Ben now knows the plan. Ada can’t know that it has arrived, so he sends an acknowledgement (ack).
    highlight:
      phrase: Ben now knows the plan
  - at: { kind: deliver, nth: 2 }
    see: ch8/two-generals#common-knowledge
    text: Ada now knows that Ben has the plan. But Ben can’t know that his ack has arrived, so she acknowledges it too. Agreeing over such an unreliable link is the *two generals problem*.
    highlight:
      phrase: Ada now knows that Ben has the plan
  - at: { kind: lose }
    see: ch8/two-generals#the-impossibility-proof
    text: Message 6 is lost. Ben’s lifeline looks exactly as if it had arrived.
    highlight:
      phrase: Message 6 is lost
  - at: { kind: violation }
    see: ch8/two-generals#the-impossibility-proof
    text: At dawn, Ben attacks, because he has three messages. Ada has only two, so she stays.
    highlight:
      phrase: Ben attacks
      events: [{ kind: decide, node: Ada }, { kind: decide, node: Ben }]
