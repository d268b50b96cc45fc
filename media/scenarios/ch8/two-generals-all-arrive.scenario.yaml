faultline: 1
title: "Two generals: all messages arrive, but doubt remains"
about: Ada and Ben exchange six messages, and none is lost. Both attack, but Ben can’t know whether his last acknowledgement has arrived.
topics: [two generals problem, common knowledge]
model: two-generals
covers: [U18]
params: { messengers: 6, firstNeeds: 3, secondNeeds: 3, dawn: 10h }
seed: 1
nodes: { first: [Ada], second: [Ben] }
network:
  latency: 1h
until: 11h
expect:
  - holds: never-alone
  - event: { kind: deliver, count: 6 }
  - event: { kind: decide, value: attack, count: 2 }
verdict:
  at: { kind: decide, node: Ben }
  text: No message confirms the last one, so Ben attacks without knowing that Ada will attack.
  remedy: false
notes:
  - at: { kind: send, nth: 6 }
    see: ch8/two-generals#the-impossibility-proof
    text: Ben can’t know whether this last message arrives. Until dawn, he observes the same events if it is lost.
