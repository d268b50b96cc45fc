# etcd, in JSON and in text, and other programs that use its Raft library.
title: etcd
detect: '\[logterm: \d+, index: \d+|newRaft \w+ \[peers|raft\.node: \w+ |"caller":"(etcdserver|rafthttp|etcdmain|mvcc)/| \| (etcdserver|rafthttp|etcdmain): '
# A new cluster starts in term 1, and holds its first election for term 2.
firstTerm: 2
rules:
  # Names
  - match: '(starting local|forcing restart|starting|forcing restart of) member(".*"local-member-id":"| )(?<id>[0-9a-f]+)\b'
    self: $id
    examples:
      - '"msg":"starting local member","local-member-id":"9e737febb6b99eee","cluster-id":"8ce58d01f1ded6a8"}'
      - 'etcdserver: restarting member 423b42ce2ce66e49 in cluster 8ce58d01f1ded6a8 at commit index 9'
  - match: 'member(".*"cluster-id":"| [0-9a-f]+ in cluster )(?<cluster>[0-9a-f]+)'
    cluster: { name: $cluster }
    examples: ['"msg":"starting local member","local-member-id":"9e737febb6b99eee","cluster-id":"8ce58d01f1ded6a8"}']

  # Start and stop
  - match: '"msg":"Running: "|"msg":"starting an etcd server"|etcdmain: etcd Version: '
    restart: true
    examples: ['2026-12-26 18:45:39.810333 I | etcdmain: etcd Version: 3.4.16']
  - match: '"msg":"closed etcd server"|received (terminated|interrupt) signal, shutting down'
    stop: true
    examples: ['"msg":"closed etcd server","name":"etcd1"}', 'pkg/osutil: received terminated signal, shutting down...']
  - match: 'forcing restart (of )?member'
    note: forces a new cluster
    examples: ['etcdserver: forcing restart of member a1 in cluster c3 at commit index 9']
  - match: '"msg":"alarm raised","alarm":"(?<alarm>\w+)'
    note: 'alarm raised: $alarm'
    examples: ['"msg":"alarm raised","alarm":"NOSPACE","from":"7ca43302e3a49610"}']
  - match: 'alarm (?<alarm>\w+) raised by peer'
    note: 'alarm raised: $alarm'
    examples: ['etcdserver: alarm NOSPACE raised by peer 7ca43302e3a49610']
  - match: 'removed member(".*"removed-remote-peer-id":"| )(?<removed>[0-9a-f]+)\b'
    note: removed member @removed
    examples:
      - '"msg":"removed member","cluster-id":"c3","local-member-id":"a1","removed-remote-peer-id":"b2"'
      - 'etcdserver/membership: removed member b2 from cluster c3'
  - match: 'failed to send out heartbeat on time.*?(exceeded-duration":"|timeout for )(?<late>[\d.hmsµun]+)'
    was: leader
    stall: $late
    examples:
      - '"msg":"leader failed to send out heartbeat on time; took too long","exceeded-duration":"10.068049414s"}'
      - 'failed to send out heartbeat on time (exceeded the 100ms timeout for 9.261115112s, to 9e737febb6b99eee)'

  # Roles
  - match: '\b(?<node>[0-9a-f]+) \[term: (?<term>\d+)\] received a Msg\w+ message with higher term'
    term: $term
    examples: ['a1 [term: 2] received a MsgHeartbeat message with higher term from b2 [term: 3]']
  - match: '\b(?<node>[0-9a-f]+) became (?<role>follower|pre-candidate|candidate|leader) at term (?<term>\d+)'
    role: $role
    term: $term
    examples: ['9e737febb6b99eee became leader at term 2']
  - match: 'raft\.node: (?<node>[0-9a-f]+) (elected leader|changed leader from \w+ to) (?<leader>\w+) at term (?<term>\d+)'
    leader: { node: $leader, term: $term }
    reaches: leader
    examples:
      - 'raft.node: a1 elected leader b2 at term 2'
      - 'raft.node: a1 changed leader from a1 to b2 at term 3'
  - match: 'raft\.node: (?<node>[0-9a-f]+) (lost leader|changed leader from) (?<leader>\w+)'
    leader: { node: $leader, former: true }
    examples: ['raft.node: a1 lost leader b2 at term 3']
  - match: '\b(?<node>[0-9a-f]+) stepped down to follower since quorum is not active'
    was: leader
    suspects: majority
    note: has no quorum
    examples: ['a1 stepped down to follower since quorum is not active']
  - match: '\b(?<node>[0-9a-f]+) (is starting a new election at term|no leader at term|lost leader )'
    suspects: leader
    examples:
      - 'a1 is starting a new election at term 2'
      - 'a1 no leader at term 2; dropping index reading msg'
      - 'raft.node: a1 lost leader b2 at term 3'
  - match: 'lost (the )?TCP streaming connection with (peer |remote peer".*"remote-peer-id":")(?<peer>[0-9a-f]+)'
    suspects: $peer
    examples:
      - 'rafthttp: lost the TCP streaming connection with peer a4081436d7aba43 (stream Message reader)'
      - '"msg":"lost TCP streaming connection with remote peer","local-member-id":"a1","remote-peer-id":"b2"}'
  - match: 'established (a )?TCP streaming connection with (peer |remote peer".*"remote-peer-id":")(?<peer>[0-9a-f]+)'
    reaches: $peer
    examples: ['rafthttp: established a TCP streaming connection with peer a4081436d7aba43 (stream Message reader)']
  - match: 'TCP streaming connection with remote peer".*"local-member-id":"(?<id>[0-9a-f]+)'
    self: $id
    examples: ['"msg":"lost TCP streaming connection with remote peer","local-member-id":"a1","remote-peer-id":"b2"}']

  # Elections. A line has the term of its writer, which is the term of the message only if the vote is granted.
  - match: '\b(?<node>[0-9a-f]+) \[[^\]]*\] sent Msg(?<type>Vote|PreVote) request to (?<peer>\w+) at term (?<term>\d+)'
    send: { to: $peer, type: $type, term: $term }
    examples: ['a1 [logterm: 1, index: 3] sent MsgVote request to b2 at term 2']
  - match: 'received a Msg(?<type>Vote|Heartbeat|App|Snap)(?<response>Resp)? message with higher term from (?<peer>\w+) \[term: (?<term>\d+)'
    receive: { from: $peer, type: $type$response, term: $term }
    examples: ['a1 [term: 2] received a MsgHeartbeat message with higher term from b2 [term: 3]']
  - match: '\b(?<node>[0-9a-f]+) \[[^\]]*\] cast MsgVote for (?<peer>\w+) .* at term (?<term>\d+)'
    receive: { from: $peer, type: Vote, term: $term }
    vote: { for: $peer, term: $term }
    send: { to: $peer, type: Vote granted, term: $term }
    examples: ['a1 [logterm: 1, index: 3, vote: 0] cast MsgVote for b2 [logterm: 1, index: 3] at term 2']
  - match: '\b(?<node>[0-9a-f]+) \[[^\]]*\] cast MsgPreVote for (?<peer>\w+) '
    receive: { from: $peer, type: PreVote }
    send: { to: $peer, type: PreVote granted }
    examples: ['a1 [logterm: 1, index: 3, vote: 0] cast MsgPreVote for b2 [logterm: 1, index: 3] at term 1']
  - match: '\b(?<node>[0-9a-f]+) \[[^\]]*\] rejected Msg(?<type>Vote|PreVote) from (?<peer>\w+) '
    receive: { from: $peer, type: $type }
    send: { to: $peer, type: $type refused }
    examples: ['a1 [logterm: 2, index: 5, vote: a1] rejected MsgVote from b2 [logterm: 1, index: 3] at term 2']
  - match: '\b(?<node>[0-9a-f]+) \[[^\]]*\] ignored Msg(?<type>Vote|PreVote) from (?<peer>\w+) .*: lease is not expired'
    receive: { from: $peer, type: $type, ignored: lease is not expired }
    examples:
      - 'a1 [logterm: 2, index: 9, vote: a1] ignored MsgVote from b2 [logterm: 2, index: 9] at term 2: lease is not expired'
  - match: '\b(?<node>[0-9a-f]+) received MsgVoteResp from (?<peer>\w+) at term (?<term>\d+)'
    receive: { from: $peer, type: Vote granted, term: $term }
    vote: { voter: $peer, for: $node, term: $term }
    examples: ['a1 received MsgVoteResp from b2 at term 2']
  - match: '\b(?<node>[0-9a-f]+) received MsgPreVoteResp from (?<peer>\w+) at term'
    receive: { from: $peer, type: PreVote granted }
    examples: ['a1 received MsgPreVoteResp from b2 at term 2']
  # Only a candidate logs a rejection, and a candidate has no leader.
  - match: '\b(?<node>[0-9a-f]+) received Msg(?<type>Vote|PreVote)Resp rejection from (?<peer>\w+) at term'
    receive: { from: $peer, type: $type refused }
    suspects: leader
    examples: ['a1 received MsgVoteResp rejection from b2 at term 2']

  # Leadership transfer
  - match: '\b(?<node>[0-9a-f]+) sen[dt]s? MsgTimeoutNow to (?<peer>\w+)'
    was: leader
    send: { to: $peer, type: TimeoutNow }
    handover: true
    examples: ['a1 sends MsgTimeoutNow to b2 immediately as b2 already has up-to-date log']
  - match: '\b(?<node>[0-9a-f]+) \[term \d+\] received MsgTimeoutNow from (?<peer>\w+)'
    receive: { from: $peer, type: TimeoutNow }
    handover: true
    examples: ['b2 [term 3] received MsgTimeoutNow from a1 and starts an election to get leadership.']

  # Log repair
  - match: 'found conflict at index (?<index>\d+) \[existing term: (?<old>[1-9]\d*), conflicting term: \d+'
    note: truncates its log at $index
    diverged:
      text: truncated its log at index $index. The discarded entries of term $old were never committed.
      safe: true
    examples: ['found conflict at index 10 [existing term: 2, conflicting term: 3]']
