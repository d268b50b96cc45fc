# Redis and Valkey, with Sentinel.
title: Redis Sentinel
# The roles are spelled out as alternatives, so that lines without one of these literals are skipped quickly.
detect: '\d(:M |:S |:X |:C )\d\d \w\w\w \d{4} \d\d:\d\d:\d\d\.\d+ [-.*#] | role=(primary|replica|sentinel) timestamp=| is starting oO0Oo|\+(sdown|monitor) master |\+switch-master '
leaderRole: master
termName: epoch
splitBrain: true
# The letter after the id is the role. A child process, and the first lines of a start, have the letter C.
process: '^\[?(?<id>\d+)(:[MSX] |\] \d\d \w{3} )'
routine: [PSYNC, sync]
rules:
  - match: 'Running mode=cluster|Cluster state changed|Failover election won|FAIL message received from'
    unsupported: These logs are from Redis or Valkey in cluster mode, which the bundled patterns do not cover.
    examples: ['* Cluster state changed: ok']

  # Names. A server logs its port at the start, and its address when a sentinel reconfigures it.
  - match: 'Running mode=\w+, port=(?<port>\d+)'
    self: ':$port'
    examples: ['26009:M 26 Dec 2026 18:48:18.076 * Running mode=standalone, port=23001.']
  - match: ' enabled \(user request from .* laddr=(?<address>\S+)'
    self: $address
    examples: ["* MASTER MODE enabled (user request from 'id=6 addr=127.0.0.1:54118 laddr=127.0.0.1:23003 fd=11"]
  - match: 'Sentinel ID is (?<id>\w{8})'
    self: $id
    kind: sentinel
    role: sentinel
    examples: ['# Sentinel ID is ccef98579412d809069d8b4513364f404b5e5f96']
  - match: '\+sentinel sentinel (?<id>\w{8})\w+ (?<host>\S+) (?<port>\d+)'
    alias: { name: $id, of: '$host:$port' }
    examples: ['* +sentinel sentinel 7aa43674b4b5a3e875fa8709e71537db0c4fd792 127.0.0.1 23013 @ cache 127.0.0.1 23001']
  - match: '\+slave slave \S+ (?<host>\S+) (?<port>\d+) @ (?<name>\S+)'
    cluster: { node: '$host:$port', name: $name }
    examples: ['* +slave slave 127.0.0.1:23002 127.0.0.1 23002 @ cache 127.0.0.1 23001']

  # Start and stop
  - match: ' is starting oO0Oo'
    restart: true
    examples: ['# oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo', '* oO0OoO0OoO0Oo Valkey is starting oO0OoO0OoO0Oo']
  - match: ', pid=\d+, just started'
    restart: true
    examples: ['* Valkey version=9.1.0, bits=64, commit=30d80890, modified=0, pid=14957, just started']
  - match: ' is now ready to exit, bye bye'
    stop: true
    examples: ['# Valkey is now ready to exit, bye bye...']

  # Servers. The letter after the process id is the role, except during a change of the role.
  - match: '(\d:M|role=primary) .*Ready to accept connections'
    role: master
    examples: ['26009:M 26 Dec 2026 18:48:18.076 * Ready to accept connections']
  - match: '(\d:S|role=replica) .*Ready to accept connections'
    role: replica
    examples: ['26011:S 26 Dec 2026 18:48:18.119 * Ready to accept connections']
  - match: '(\d:M|role=primary) .*(asks for synchronization|Background saving started|Connection with replica )|Before turning into a replica'
    was: master
    examples: ['26009:M 26 Dec 2026 18:48:38.659 # Connection with replica client id #3 lost.']
  - match: '(\d:S|role=replica) .*Background saving started|Connection with (master|primary) lost'
    was: replica
    examples: ['26013:M 26 Dec 2026 18:48:34.138 # Connection with master lost.']
  - match: '(MASTER|PRIMARY) MODE enabled( \(user request .*name=sentinel-(?<sentinel>\w{8}))?'
    was: replica
    receive: { from: $sentinel, type: REPLICAOF NO ONE }
    role: master
    examples:
      - "* MASTER MODE enabled (user request from 'id=6 fd=11 name=sentinel-84a9dccd-cmd age=9')"
      - "* PRIMARY MODE enabled (user request from 'id=6 fd=13 name=*redacted* user=*redacted*')"
  - match: '(REPLICAOF|SLAVE OF) \S+ enabled( \(user request .*name=sentinel-(?<sentinel>\w{8}))?'
    receive: { from: $sentinel, type: REPLICAOF }
    role: replica
    examples: ["* REPLICAOF 127.0.0.1:23003 enabled (user request from 'id=12 fd=11 name=sentinel-7aa43674-cmd age=10')"]
  - match: 'Error condition on socket for SYNC|timeout: no data nor PING|Timeout connecting to the (MASTER|PRIMARY)'
    was: replica
    suspects: leader
    examples: ['# Error condition on socket for SYNC: Connection refused']
  - match: 'Reconnecting to (MASTER|PRIMARY) (?<master>[^\s"]+)"?$'
    suspects: leader
    leader: { node: $master, former: true }
    examples: ['* Reconnecting to PRIMARY 127.0.0.1:33001']
  - match: 'Executing user requested FAILOVER|FAILOVER requested to|MODE enabled \(failover request'
    handover: true
    examples: ["* Executing user requested FAILOVER of 'cache'", '* FAILOVER requested to any replica.']

  # Replication
  - match: 'onnecting to (MASTER|PRIMARY) (?<master>[^\s"]+)'
    examples: ['* Connecting to MASTER 127.0.0.1:23001', '* Reconnecting to PRIMARY 127.0.0.1:33001']
  - match: '(Master|Primary) replied to PING, replication can continue'
    role: replica
    send: { to: $master, type: PSYNC }
    reaches: leader
    examples: ['* Master replied to PING, replication can continue...']
  - match: 'Replica (?<replica>\S+) asks for synchronization'
    receive: { from: $replica, type: PSYNC }
    send: { to: $replica, type: sync }
    examples: ['* Replica 127.0.0.1:23002 asks for synchronization']
  - match: 'Full resync from (master|primary)|Successful partial resynchronization with'
    receive: { type: sync }
    examples: ['* Full resync from master: d3590673ebe047fbb4028477476db536c2238db2:0']
  - match: 'Requested offset for second ID was (?<own>\d+), but I can reply up to (?<common>\d+)'
    diverged:
      node: $replica
      text: diverged from the new master after replication offset $common. A full resync replaces its data, so any write after that offset is lost.
    examples: ['* Partial resynchronization not accepted: Requested offset for second ID was 29047, but I can reply up to 851']
  # A first synchronization logs a mismatch too. So it counts only after a restart of a master that had replicas, and
  # not if the master has reloaded its append-only file.
  - match: '(?<restarted> is starting) oO0Oo|DB loaded from append only file|Synchronization with replica \S+ succeeded'
    examples: ['* DB loaded from append only file: 0.002 seconds']
  - match: 'Synchronization with replica (?<synchronized>\S+) succeeded'
    examples: ['* Synchronization with replica 127.0.0.1:24301 succeeded']
  - match: 'Replication ID mismatch'
    if: $restarted $synchronized
    diverged:
      node: $replica
      text: has data from before the restart of the master. A full resync replaces that data, so any write that the master did not reload from disk is lost.
    examples: ["* Partial resynchronization not accepted: Replication ID mismatch (Replica asked for '2d1c'"]
  - match: 'Flushing old data'
    note: replaces its data
    examples: ['* MASTER <-> REPLICA sync: Flushing old data']

  # Sentinels
  - match: '\+monitor master (?<name>\S+) (?<host>\S+) (?<port>\d+)'
    kind: sentinel
    leader: { node: '$host:$port', former: true }
    cluster: { node: '$host:$port', name: $name }
    examples: ['# +monitor master cache 127.0.0.1 23001 quorum 2']
  - match: '\+sdown master (?<name>\S+) (?<host>\S+) (?<port>\d+)'
    kind: sentinel
    suspects: '$host:$port'
    leader: { node: '$host:$port', former: true }
    cluster: { node: '$host:$port', name: $name }
    note: suspects the master
    examples: ['# +sdown master cache 127.0.0.1 23001']
  - match: '-role-change master \S+ (?<host>\S+) (?<port>\d+) new reported role is slave'
    kind: sentinel
    follower: '$host:$port'
    examples: ['- -role-change master cache 127.0.0.1 23001 new reported role is slave']
  - match: '\+sdown sentinel \S+ (?<host>\S+) (?<port>\d+)'
    kind: sentinel
    suspects: '$host:$port'
    examples: ['# +sdown sentinel 1d0c86421afa6d1ffa05084cb039fe41be519cb4 127.0.0.1 24311 @ cache 127.0.0.1 24300']
  - match: '-sdown sentinel \S+ (?<host>\S+) (?<port>\d+)'
    reaches: '$host:$port'
    examples: ['# -sdown sentinel 1d0c86421afa6d1ffa05084cb039fe41be519cb4 127.0.0.1 24311 @ cache 127.0.0.1 24300']
  - match: '-sdown master (?<name>\S+) (?<host>\S+) (?<port>\d+)'
    cluster: { node: '$host:$port', name: $name }
    reaches: '$host:$port'
    examples: ['# -sdown master cache 127.0.0.1 23001']
  - match: '\+tilt #tilt mode entered'
    note: suspends failovers (TILT)
    examples: ['# +tilt #tilt mode entered']
  - match: '\+odown master (?<name>\S+) (?<host>\S+) (?<port>\d+) #quorum (?<count>\d+)'
    cluster: { node: '$host:$port', name: $name }
    note: '$count agree: master is down'
    examples: ['# +odown master cache 127.0.0.1 23001 #quorum 2/2']
  - match: '\+new-epoch (?<epoch>\d+)'
    kind: sentinel
    was: sentinel
    term: $epoch
    examples: ['# +new-epoch 1']
  - match: '\+try-failover master (?<name>\S+) (?<host>\S+) (?<port>\d+)'
    role: candidate
    cluster: { node: '$host:$port', name: $name }
    examples: ['# +try-failover master cache 127.0.0.1 23001']
  - match: '\+vote-for-leader (?<choice>\w{8})\w+ (?<epoch>\d+)'
    vote: { for: $choice, term: $epoch }
    send: { to: $choice, type: 'Vote for @choice', term: $epoch }
    examples: ['# +vote-for-leader 84a9dccdde163820ec9abe71e89da02569a39e29 1']
  - match: ' (?<voter>\w{8})\w{32} voted for (?<candidate>\w{8})\w+ (?<round>\d+)'
    receive: { from: $voter, type: 'Vote for @candidate', term: $round }
    vote: { voter: $voter, for: $candidate, term: $round }
    examples: ['# ccef98579412d809069d8b4513364f404b5e5f96 voted for 84a9dccdde163820ec9abe71e89da02569a39e29 1']
  - match: '\+elected-leader master'
    self: $choice
    role: leader
    examples: ['# +elected-leader master cache 127.0.0.1 23001']
  - match: '\+failover-state-send-slaveof-noone slave \S+ (?<host>\S+) (?<port>\d+)'
    send: { to: '$host:$port', type: REPLICAOF NO ONE }
    examples: ['* +failover-state-send-slaveof-noone slave 127.0.0.1:23003 127.0.0.1 23003 @ cache 127.0.0.1 23001']
  # The address after the name of the group is that of the old master. An excerpt may have no earlier line about it.
  - match: '\+promoted-slave slave \S+ \S+ \d+ @ (?<name>\S+) (?<host>\S+) (?<port>\d+)'
    cluster: { node: '$host:$port', name: $name }
    leader: { node: '$host:$port', former: true }
    examples: ['# +promoted-slave slave 127.0.0.1:23003 127.0.0.1 23003 @ cache 127.0.0.1 23001']
  - match: '\+promoted-slave slave \S+ (?<host>\S+) (?<port>\d+) @ (?<name>\S+)'
    cluster: { node: '$host:$port', name: $name }
    leader: { node: '$host:$port', term: $epoch }
    examples: ['# +promoted-slave slave 127.0.0.1:23003 127.0.0.1 23003 @ cache 127.0.0.1 23001']
  - match: '\+(slave-reconf-sent-be|slave-reconf-sent|convert-to-slave|fix-slave-config) slave \S+ (?<host>\S+) (?<port>\d+)'
    send: { to: '$host:$port', type: REPLICAOF }
    examples: ['* +convert-to-slave slave 127.0.0.1:23001 127.0.0.1 23001 @ cache 127.0.0.1 23003']
  - match: '\+config-update-from sentinel (?<sentinel>\w{8})'
    receive: { from: $sentinel, type: New configuration }
    examples: ['# +config-update-from sentinel 84a9dccdde163820ec9abe71e89da02569a39e29 127.0.0.1 23012 @ cache']
  - match: '\+switch-master (?<name>\S+) (?<host>\S+) (?<port>\d+)'
    kind: sentinel
    leader: { node: '$host:$port', former: true }
    cluster: { node: '$host:$port', name: $name }
    examples: ['# +switch-master cache 127.0.0.1 23001 127.0.0.1 23003']
  # The switch resets the master's state, which ends the suspicion without a line -sdown.
  - match: '\+switch-master (?<name>\S+) \S+ \d+ (?<host>\S+) (?<port>\d+)'
    role: sentinel
    leader: { node: '$host:$port', term: $epoch }
    reaches: leader
    cluster: { node: '$host:$port', name: $name }
    examples: ['# +switch-master cache 127.0.0.1 23001 127.0.0.1 23003']
  - match: '-failover-abort-(?<reason>[\w-]+) master (?<name>\S+) (?<host>\S+) (?<port>\d+)'
    cluster: { node: '$host:$port', name: $name }
    role: sentinel
    note: 'aborts: $reason'
    examples: ['# -failover-abort-not-elected master cache 127.0.0.1 23001']
