faultline: 1
extend: accord-far-replica.scenario.yaml
title: "Electorate: only nearby replicas vote on the fast path"
about: The electorate of Accord contains only berlin and paris. The commit takes 20 ms, because it doesn’t wait for the distant replica sydney.
topics: [electorate, Accord, fast quorum]
covers: [R17]
params: { electorate: 2 }
verdict:
  at: { kind: decide }
  text: Only the nearby replicas vote on the fast path, so the commit doesn’t wait for sydney.
notes:
  - at: { kind: decide }
    see: ch5/accord#the-fast-quorum-and-the-electorate
    text: Both members of the electorate have accepted the timestamp, so the write commits after 20 ms. sydney has not even received the request yet.
