faultline: 1
extend: jitter-wait-for-all.scenario.yaml
title: "Slow replica masked: with w = 2, writes stay fast"
about: replica-2 pauses at random times. Each write waits for the fastest two of three replicas, so the pauses add no latency.
topics: [slow replica, quorum reads and writes]
covers: [R18]
params: { w: 2 }
# A quorum masks one paused replica. A crashed or partitioned replica misses the write and stays stale.
explore: { only: [pause], nodes: [replica-2] }
expect:
  - holds: answered-in-time
  - holds: fresh-read
  - holds: replicas-converge
verdict:
  at: { kind: return, status: ok, nth: 2 }
  text: A write waits only for the two fastest replicas, so one paused replica doesn’t delay it.
  result: alice gets the acknowledgement for “sushi”
notes:
  - at: { kind: return, nth: 2 }
    see: ch5/quorums#slow-replicas-and-tail-latency
    text: The write takes 10 ms, because it does not wait for the paused replica-2.
