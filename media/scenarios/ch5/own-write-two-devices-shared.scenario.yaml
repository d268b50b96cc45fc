faultline: 1
extend: own-write-two-devices.scenario.yaml
title: "Shared log position: the laptop sees the phone’s post"
about: The phone stores the log position of alice’s post in a central directory. The laptop looks up that position before it reads, so it sees the post.
topics: [cross-device read-after-write, log position, read-after-write consistency]
covers: [R8]
params: { shared: true }
expect:
  - session: read-your-writes
verdict:
  at: { kind: return, name: get, status: ok }
  text: The laptop looks up the log position of the phone’s write, so it sees the post.
  result: alice-laptop reads “hello”
notes:
  - at: { kind: send, type: Remember }
    see: ch5/replication-lag#cross-device-read-after-write-consistency
    text: The phone stores position 1 in the directory. The write returns only after the directory has confirmed it.
  - at: { kind: send, type: Read }
    see: ch5/replication-lag#cross-device-read-after-write-consistency
    text: The laptop got position 1 from the directory. The follower must reach that position before it responds.
