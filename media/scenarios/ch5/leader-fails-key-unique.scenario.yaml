faultline: 1
extend: leader-fails-key-reused.scenario.yaml
title: "Epoch in the key: a failover can’t reuse keys"
about: Each leader prefixes its generated keys with its epoch. The row “honey” is still lost in the failover, but no other row gets its key.
topics: [auto-increment key, failover]
covers: [R4]
params: { numbers: by-epoch }
expect:
  - holds: key-used-once
  - event: { kind: return, node: alice, status: ok, count: 2 }
  - event: { kind: violation, name: acknowledged-survives }
  - event: { kind: violation, name: one-leader }
verdict:
  at: { kind: return, node: alice, status: ok, nth: 2 }
  text: Each key includes the leader’s epoch, so the new leader can’t reuse the key of the lost row.
notes:
  - at: { kind: return, nth: 1 }
    see: ch5/failover#reused-primary-keys
    text: "The row “honey” gets key 1-1: the first key of epoch 1."
  - at: { kind: return, nth: 2 }
    see: ch5/failover#reused-primary-keys
    text: The row “bread” gets key 2-1. A lookup of key 1-1 returns nothing instead of the wrong row.
