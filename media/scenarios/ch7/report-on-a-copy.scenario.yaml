faultline: 1
extend: report-skewed.scenario.yaml
title: "Data warehouse: a report runs on a copy"
about: A data warehouse copies the database periodically, and the report runs there. The sum is consistent as of the last copy, and no writer waits.
topics: [data warehouse, long-running read]
covers: [T9]
nodes: { session: [alice, bob], database: [db], warehouse: [copy] }
expect:
  - holds: no-read-skew
  - event: { kind: return, node: alice, result: 400 }
verdict:
  at: { kind: return, node: alice, result: 400 }
  text: The report reads a consistent copy, so its sum is correct and it blocks no writer.
  result: alice gets the sum 400
notes:
  - at: { kind: return, node: alice }
    see: ch7/isolation#long-running-reads
    text: The report used a copy from before bob’s transfer. It is consistent, but stale.
