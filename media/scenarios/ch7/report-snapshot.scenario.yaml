faultline: 1
extend: report-skewed.scenario.yaml
title: "MVCC: a report is consistent and blocks no writer"
about: With snapshot isolation, alice’s report reads four accounts while bob transfers money. The database keeps the old row versions, so the sum is correct.
topics: [multi-version concurrency control, long-running read, snapshot isolation]
covers: [T9]
params: { level: snapshot }
expect:
  - holds: no-read-skew
  - event: { kind: return, node: alice, result: 400 }
verdict:
  at: { kind: return, node: alice, result: 400 }
  text: The report reads a snapshot, so its sum is correct and it blocks no writer.
  result: alice gets the sum 400
notes:
  - at: { kind: return, node: alice }
    see: ch7/isolation#long-running-reads
    text: The sum is 400, as of the report’s snapshot. bob’s transfer didn’t have to wait.
