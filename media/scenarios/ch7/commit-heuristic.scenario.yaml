faultline: 1
extend: commit-all-yes.scenario.yaml
title: "2PC: a heuristic decision breaks atomicity"
about: An operator aborts the prepared transaction on participant b to release its locks. The other two participants commit.
topics: [heuristic decision, two-phase commit]
faults:
  - lie: { node: b, behaviour: heuristic-abort }
expect:
  - violated: all-agree
verdict:
  text: An operator aborts the prepared transaction on b, so it commits on only two of three databases.
notes:
  - at: { kind: deliver, type: Prepare, from: tm, to: b }
    see: ch7/atomic-commit#heuristic-decisions
    text: Participant b votes Yes, but the operator then aborts its transaction without waiting for the decision.
  - at: { kind: decide, node: tm }
    see: ch7/atomic-commit#heuristic-decisions
    text: All three votes were Yes, so the coordinator decides to commit.
  - at: { kind: violation }
    see: ch7/atomic-commit#heuristic-decisions
    text: Participant b has aborted a transaction that is committed elsewhere. The protocol can’t repair this inconsistency.
