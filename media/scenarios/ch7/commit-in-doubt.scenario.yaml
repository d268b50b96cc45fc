faultline: 1
extend: commit-all-yes.scenario.yaml
title: "In doubt: a coordinator crash blocks all participants"
about: All three participants vote Yes, and the coordinator crashes before it logs a decision. The participants keep their locks, so alice’s locking read is blocked.
topics: [in-doubt transaction, coordinator failure, two-phase commit]
covers: [T6, C8]
also:
  workload:
    - { at: 100ms, client: alice, op: read, args: { from: a } }
faults:
  - crash: { node: tm, before: { kind: disk, nth: 1 } }
expect:
  - holds: all-agree
  - violated: no-lock-for-ever
  - event: { kind: return, name: read, status: ok, count: 0 }
verdict:
  text: The coordinator crashed before it decided, so the participants keep their locks and alice’s read waits.
  result: "no decision: the locks stay"
  highlight:
    phrase: The coordinator crashed before it decided
    events: [{ kind: crash }]
labels:
  - { sends: 'Yes', say: "{$node}: Yes" }
notes:
  - at: { kind: deliver, type: Prepare, from: tm, to: a }
    see: ch7/atomic-commit#in-doubt-transactions
    text: Each participant votes Yes, and keeps its lock on the row “x”. It is now *in doubt* until it learns the decision, which normally takes milliseconds.
    highlight:
      phrase: Each participant votes Yes
      events:
        - { kind: send, type: 'Yes', node: a }
        - { kind: send, type: 'Yes', node: b }
        - { kind: send, type: 'Yes', node: c }
  - at: { kind: deliver, from: alice, to: a }
    see: ch7/atomic-commit#in-doubt-transactions
    text: The participants can neither commit nor abort, because they can’t see the log of tm. So “x” stays locked, and alice’s read, which needs that lock, waits.
    highlight:
      phrase: alice’s read, which needs that lock, waits
  - at: { kind: violation }
    see: ch7/atomic-commit#in-doubt-transactions
    text: alice’s read times out. The participants are still in doubt, and keep their locks until tm recovers.
    highlight:
      phrase: The participants are still in doubt
      values:
        - { at: { kind: deliver, type: Prepare, to: a }, text: in doubt }
        - { at: { kind: deliver, type: Prepare, to: b }, text: in doubt }
        - { at: { kind: deliver, type: Prepare, to: c }, text: in doubt }
