faultline: 1
extend: commit-all-yes.scenario.yaml
title: "Presumed abort: one No vote aborts the transaction"
about: Participant b can’t commit and votes No. The coordinator aborts the transaction, and with presumed abort the run needs only two forced writes.
topics: [presumed abort, two-phase commit]
params: { refuse: b }
expect:
  - holds: all-agree
  - holds: no-lock-for-ever
  - event: { kind: return, name: transact, result: aborted, count: 1 }
verdict:
  at: { kind: decide }
  text: One participant votes no, so the transaction aborts on all participants.
notes:
  - at: { kind: send, type: 'No' }
    see: ch7/atomic-commit#prepare-and-commit
    text: Participant b has not voted Yes, so it can abort immediately without waiting for the coordinator.
