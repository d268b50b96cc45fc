faultline: 1
extend: own-write-vanishes.scenario.yaml
title: "Log position: a follower waits for alice’s write"
about: The leader returns the log position of alice’s post, and her read includes that position. The follower delays its response until it has applied the post.
topics: [log position, read-after-write consistency]
covers: [R8]
params: { readFrom: position }
expect:
  - session: read-your-writes
  - holds: replicas-converge
verdict:
  at: { kind: return, name: get, status: ok }
  text: The follower responds only after it has reached the log position of the write, so alice sees her post.
  result: alice reads “hello”
notes:
  - at: { kind: send, type: Read }
    see: ch5/replication-lag#reading-your-own-writes
    text: The read requires log position 1, which is the position of alice’s post.
  - at: { kind: send, type: Value }
    see: ch5/replication-lag#reading-your-own-writes
    text: The follower has reached position 1 and responds. The read took 100 ms longer, but added no load on the leader.
