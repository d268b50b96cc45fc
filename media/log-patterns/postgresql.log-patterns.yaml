# PostgreSQL streaming replication, with English messages in the formats stderr, csvlog and jsonlog.
title: PostgreSQL
detect: '\d \w+ \[\d+\] (LOG|ERROR|FATAL):  |(LOG: +(\w{5}: )?|")(starting PostgreSQL \d|database system (is|was) |(checkpoint|restartpoint) starting: |received promote request|started streaming WAL)|FATAL: +could not (receive data from WAL|connect to the primary)'
leaderRole: primary
termName: timeline
splitBrain: true
rules:
  - match: '(: +|")starting PostgreSQL \d'
    restart: true
    examples: ['LOG:  starting PostgreSQL 15.18 on x86_64-pc-linux-gnu']
  - match: '(: +|")database system is shut down'
    stop: true
    examples: ['LOG:  database system is shut down']

  # Roles. Only a primary starts checkpoints; a standby starts restartpoints.
  - match: '(: +|")database system is ready to accept connections'
    role: primary
    examples: ['LOG:  database system is ready to accept connections']
  - match: '(: +|")database system is ready to accept read[- ]only connections|(: +|")entering standby mode'
    role: standby
    examples: ['LOG:  database system is ready to accept read-only connections', 'LOG:  entering standby mode']
  - match: '(: +|")checkpoint starting:(?! end-of-recovery)'
    was: primary
    examples: ['LOG:  checkpoint starting: time']
  - match: '(: +|")restartpoint starting:'
    was: standby
    examples: ['LOG:  restartpoint starting: time']
  - match: '(: +|")(received promote request|promote trigger file found)'
    was: standby
    note: is told to promote
    examples: ['LOG:  received promote request']
  - match: '(: +|")selected new timeline ID: (?<timeline>\d+)'
    was: standby
    term: $timeline
    examples: ['LOG:  selected new timeline ID: 2']

  # Streaming
  - match: '(started streaming WAL from primary|restarted WAL streaming) at \S+ on timeline (?<timeline>\d+)'
    role: standby
    term: $timeline
    leader: { term: $timeline }
    examples:
      - 'LOG:  started streaming WAL from primary at 0/3000000 on timeline 1'
      - 'LOG:  restarted WAL streaming at 0/4000000 on timeline 2'
  - match: 'could not receive data from WAL stream|terminating walreceiver due to timeout'
    was: standby
    suspects: leader
    note: loses the WAL stream
    examples: ['FATAL:  could not receive data from WAL stream: server closed the connection unexpectedly']
  - match: 'could not connect to the primary server'
    was: standby
    suspects: leader
    examples: ['FATAL:  streaming replication receiver "walreceiver" could not connect to the primary server: refused']

  # Divergence
  - match: 'new timeline (?<timeline>\d+) forked off current database system timeline \d+ before current recovery point'
    diverged:
      text: has WAL that timeline $timeline lacks, so it cannot follow the new primary. It needs pg_rewind or a new base backup, which discards that WAL.
    examples: ['LOG:  new timeline 2 forked off current database system timeline 1 before current recovery point 0/30001B8']
  - match: 'requested timeline (?<timeline>\d+) (is not a child of this server''s history|does not contain minimum recovery point)'
    diverged:
      text: has WAL that timeline $timeline lacks, so it cannot follow the new primary. It needs pg_rewind or a new base backup, which discards that WAL.
    examples: ["FATAL:  requested timeline 2 is not a child of this server's history"]
  - match: '(could not start WAL streaming|could not receive data from WAL stream): .*on timeline (?<timeline>\d+) is not in this server''s history'
    diverged:
      text: has WAL on timeline $timeline that the primary lacks, so it cannot follow the primary. It needs pg_rewind or a new base backup, which discards that WAL.
    examples:
      - "FATAL:  could not start WAL streaming: ERROR:  requested starting point 0/4000000 on timeline 1 is not in this server's history"
