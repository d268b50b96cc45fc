faultline: 1
extend: replication-synchronous-stops.scenario.yaml
title: "Semi-sync: writes continue with one standby down"
about: Each commit waits for any one of two standbys, and standby-2 is down. standby-1 confirms the write, so the primary acknowledges it.
topics: [semi-synchronous replication]
covers: [R1]
params: { waitFor: 1 }
expect:
  - event: { kind: return, name: write, status: ok, count: 1 }
  - holds: acknowledged-survives
verdict:
  at: { kind: return, name: write, status: ok }
  text: One standby is enough to confirm the write, so the crash of the other standby blocks nothing.
notes:
  - at: { kind: return, name: write }
    see: ch5/leaders-and-followers#synchronous-and-asynchronous-replication
    text: The write is on two disks. If standby-1 also fails before standby-2 restarts, writes are blocked.
