faultline: 1
extend: saga-ok.scenario.yaml
title: "Forward recovery: a saga resumes from its log"
about: The coordinator crashes after it has sent the request to the hotel. It restarts, reads its log, and retries that step.
topics: [forward recovery, saga log, saga]
covers: [T5]
faults:
  - crash: { node: trip, after: { kind: send, type: Do, to: hotel }, restart: 100ms }
expect:
  - holds: all-or-compensated
  - holds: booked-once
  - event: { kind: return, node: alice, status: ok }
verdict:
  at: { kind: return, node: alice, status: ok }
  text: The restarted coordinator resumes from its log, so the saga completes.
notes:
  - at: { kind: restart }
    see: ch7/sagas#saga-log-and-recovery
    text: The log has no result for the hotel, so the coordinator retries. The hotel detects the duplicate by the saga’s id.
