# Patroni. These rules apply together with those for PostgreSQL, because one log often has the lines of both.
title: Patroni
detect: 'INFO: (no action\. +[Ii] am |Lock owner: \S+; I am |promoted self to leader|demot(ed|ing) self )'
leaderRole: primary
termName: timeline
splitBrain: true
rules:
  - match: 'no action\. I am \((?<member>[^)]+)\)'
    self: $member
    examples: ['INFO: no action. I am (pg-1), the leader with the lock']

  # Start and stop of PostgreSQL. Patroni repeats that PostgreSQL is not running, and only the first line counts.
  - match: 'Postgresql is not running'
    if: $running
    restart: true
    examples: ['WARNING: Postgresql is not running.']
  - match: '(?<running>no action\.|postmaster pid=|is ready to accept|checkpoint complete)|Postgresql is not running'
    examples: ['WARNING: Postgresql is not running.']
  - match: 'INFO: postmaster pid=\d'
    restart: true
    examples: ['INFO: postmaster pid=28605']
  - match: 'INFO: (Leader key released|Demoting self \((immediate|offline))'
    stop: true
    examples: ['INFO: Leader key released', 'INFO: Demoting self (immediate-nolock)']

  # Roles
  - match: 'no action\. +[Ii] am (\([^)]+\),? )?the leader with the lock'
    role: primary
    was: primary
    examples: ['INFO: no action. I am (pg-1), the leader with the lock', 'INFO: no action.  i am the leader with the lock']
  - match: 'promoted self to leader'
    was: standby
    role: primary
    examples: ['INFO: promoted self to leader by acquiring session lock']
  - match: 'no action\. +[Ii] am (\([^)]+\),? )?a secondary,? and (i am )?following a leader( \((?<leader>[^)]+)\))?'
    role: standby
    leader: { node: $leader }
    reaches: leader
    examples: ['INFO: no action. I am (pg-1), a secondary, and following a leader (pg-0)']
  - match: '(manual failover|switchover): demoting myself'
    was: primary
    handover: true
    note: starts a switchover
    examples: ['INFO: manual failover: demoting myself', 'INFO: switchover: demoting myself']
  - match: 'INFO: demoted self '
    was: primary
    role: standby
    examples: ['INFO: demoted self because failed to update leader lock in DCS']

  # The leader lock is in the distributed configuration store (DCS).
  - match: 'failed to update leader lock|INFO: (demot\w+ self because )?DCS is not accessible'
    note: cannot reach the leader lock
    examples: ['ERROR: failed to update leader lock']
  - match: 'INFO: DCS is not accessible'
    was: standby
    suspects: leader
    examples: ['INFO: DCS is not accessible']
  # The loser of an ordinary race for the lock logs this line once. If it repeats, no node has taken the lock.
  - match: 'following a different leader because [Ii] am not (the healthiest node|allowed to promote)'
    if: $refused
    suspects: leader
  - match: '(?<refused>following a different leader) because|no action\. '
  - match: 'following a different leader because [Ii] am not '
    was: standby
    note: may not take the leader lock
    examples: ['INFO: following a different leader because i am not the healthiest node']
