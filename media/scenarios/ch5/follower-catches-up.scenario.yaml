faultline: 1
extend: follower-too-far-behind.scenario.yaml
title: "Catch-up recovery: a standby fetches the missing entry"
about: The standby is down while alice writes “bread”. After its restart it reports its last log position, and the primary sends the missing entry.
topics: [follower failure, log shipping]
covers: [R3]
params: { keep: 1000 }
expect:
  - event: { kind: send, type: Wal, from: primary, count: 3 }
  - atEnd: { node: standby, state: { flushed: 2, applied: 2 } }
  - holds: standby-is-prefix
verdict:
  at: { kind: deliver, type: Wal, nth: 2 }
  text: The restarted standby reports its log position, so the primary sends only the missing entry.
notes:
  - at: { kind: restart }
    see: ch5/leaders-and-followers#follower-failure-and-catch-up-recovery
    text: The standby recovers entry 1 from its own disk. It requests the log after that position.
  - at: { kind: send, type: Wal, nth: 3 }
    see: ch5/leaders-and-followers#follower-failure-and-catch-up-recovery
    text: The primary sends only entry 2, “bread”. The standby already has entry 1.
