faultline: 1
extend: accord-replica-down.scenario.yaml
title: "Electorate: the fast path works without a crashed replica"
about: rome is down, and the electorate of Accord contains only berlin and paris. The write commits in one round trip, without a timeout.
topics: [electorate, Accord, fast path]
covers: [R17]
params: { electorate: 2 }
expect:
  - event: { kind: send, type: Accept, count: 0 }
  - event: { kind: return, status: ok, count: 1 }
verdict:
  at: { kind: decide }
  text: The crashed replica is not in the electorate, so the write commits in one round trip.
notes:
  - at: { kind: decide }
    see: ch5/accord#the-fast-quorum-and-the-electorate
    text: Both members of the electorate have accepted the timestamp. The write commits after one round trip, although rome is down.
