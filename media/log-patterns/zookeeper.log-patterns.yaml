# Apache ZooKeeper ensembles.
title: ZooKeeper
detect: 'QuorumPeer(\[myid=\d|Config|Main)|\[myid:\d*\] - '
termName: epoch
rules:
  - match: 'Reading configuration from'
    restart: true
    examples: ['[main:QuorumPeerConfig@177] - Reading configuration from: zk1.cfg']

  # Roles. A leader works once a quorum has accepted its epoch, which is the upper half of the zxid.
  - match: ' (?:-|INFO) LOOKING( \([\w.]+\))?$'
    role: looking
    suspects: leader
    examples: ['QuorumPeer@1438] - LOOKING']
  - match: ' (?:-|INFO) (FOLLOWING|OBSERVING)( \([\w.]+\))?$'
    role: follower
    reaches: leader
    examples: ['QuorumPeer@1520] - FOLLOWING']
  - match: ' (?:-|INFO) LEADING( \([\w.]+\))?$'
    reaches: leader
    examples: ['QuorumPeer@1532] - LEADING']
  - match: 'Have quorum of supporters.* zxid: (?<epoch>0x[0-9a-f]+)00000000\b'
    role: leader
    term: $epoch
    examples: ['Have quorum of supporters, sids: [[1, 2]]; starting up and setting last processed zxid: 0x200000000']
  # Old versions print the zxid in decimal.
  - match: 'Have quorum of supporters.* zxid: [1-9]'
    role: leader
    examples: ['Have quorum of supporters; starting up and setting last processed zxid: 4294967296']
  - match: 'Not sufficient followers synced'
    was: leader
    suspects: majority
    note: has no quorum
    examples: ['Shutdown called. For the reason Not sufficient followers synced, only synced with sids: [ [2] ]']
  - match: 'Exception when (following|observing) the leader'
    was: follower
    suspects: leader
    examples: ['Follower@131] - Exception when following the leader']

  # Synchronization with the leader
  - match: 'Getting a (diff|snapshot) from (the )?leader|Truncating log to get in sync with the leader'
    reaches: leader
    examples: ['Getting a diff from the leader 0x0', 'Getting a snapshot from leader 0x200000000']
  - match: 'Truncating log to get in sync with the leader (?<zxid>0x[0-9a-f]+)'
    diverged:
      text: truncated its log after zxid $zxid. The discarded transactions were never committed.
      safe: true
    examples: ['Truncating log to get in sync with the leader 0x100000004']
