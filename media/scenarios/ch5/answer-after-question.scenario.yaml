faultline: 1
extend: answer-before-question.scenario.yaml
title: "Causal order: the answer waits for its question"
about: Each update lists the writes that its leader had already applied. The west receives bob’s answer first, and buffers it until alice’s question arrives.
topics: [causal consistency, consistent prefix reads]
covers: [R10]
params: { causal: true }
expect:
  - holds: cause-before-effect
  - session: writes-follow-reads
  - holds: leaders-converge
verdict:
  at: { kind: deliver, type: Update, from: east, to: west }
  text: The west applies the answer only after its question, so no reader sees them in the wrong order.
  result: the answer follows its question
notes:
  - at: { kind: deliver, type: Update, from: south, to: west }
    see: ch5/several-leaders#consistent-prefix-reads
    text: The answer depends on write 1 of the east, which has not arrived. The west buffers the answer.
  - at: { kind: deliver, type: Update, from: east, to: west }
    see: ch5/several-leaders#consistent-prefix-reads
    text: The question arrives. The west applies it, and then applies the buffered answer.
