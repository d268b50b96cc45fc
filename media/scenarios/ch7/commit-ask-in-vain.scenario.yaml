faultline: 1
extend: commit-in-doubt.scenario.yaml
title: "2PC blocking: no participant knows the decision"
about: The coordinator crashes, and the participants ask each other for the decision. All three are in doubt, so they remain blocked.
topics: [cooperative termination, in-doubt transaction, two-phase commit]
params: { ask: true }
expect:
  - holds: all-agree
  - violated: no-lock-for-ever
verdict:
  text: No participant knows the decision, so all three stay in doubt and keep their locks.
notes:
  - at: { kind: deliver, type: Prepare, from: tm, to: a }
    see: ch7/atomic-commit#cooperative-termination
    text: Each participant votes Yes. It is now in doubt, and must keep its locks until it knows the decision.
  - at: { kind: crash }
    see: ch7/atomic-commit#cooperative-termination
    text: The coordinator may have logged a decision just before this crash. The participants can’t find out, so they must wait.
