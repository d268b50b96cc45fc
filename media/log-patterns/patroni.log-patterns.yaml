# Patroni, with the log types plain and json. In JSON, a quotation mark precedes the message instead of the level.
# These rules apply together with those for PostgreSQL, because one log often has the lines of both.
title: Patroni
detect: '(INFO: |")(no action\. +[Ii] am |Lock owner: \S+; I am |promoted self to leader|[Dd]emot(ed|ing) self |acquired session lock as a leader)'
leaderRole: primary
termName: timeline
splitBrain: true
programs: [patroni, postgresql, postgres]
rules:
  - match: 'no action\. I am \((?<node>[^)]+)\)'
    examples: ['INFO: no action. I am (pg-1), the leader with the lock']
  # The owner of the lock is the primary only if a later line says so. In a standby cluster, it is a standby.
  - match: 'Lock owner: (None|(?<owner>\S+)); I am (?<node>[^\s"]+)'
    examples: ['INFO: Lock owner: pg-0; I am pg-1']

  # Start and stop of PostgreSQL. Patroni repeats that PostgreSQL is not running, and only the first line counts.
  - match: 'Postgresql is not running'
    if: $running
    restart: true
    examples: ['WARNING: Postgresql is not running.']
  - match: '(?<running>no action\.|postmaster pid=|is ready to accept|checkpoint complete)|Postgresql is not running'
    examples: ['WARNING: Postgresql is not running.']
  - match: '(INFO: |")postmaster pid=\d'
    restart: true
    examples: ['INFO: postmaster pid=28605', '"levelname": "INFO", "message": "postmaster pid=28605"']
  - match: '(INFO: |")(Leader key released|Demoting self \((immediate|offline))'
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
    leader: { node: $owner, former: true }
    examples: ['INFO: promoted self to leader by acquiring session lock']
  - match: 'no action\. +[Ii] am (\([^)]+\),? )?a secondary,? and (i am )?following a leader( \((?<leader>[^)]+)\))?'
    role: standby
    leader: { node: $leader }
    reaches: leader
    examples: ['INFO: no action. I am (pg-1), a secondary, and following a leader (pg-0)']
  - match: 'i am a secondary and i am following a leader'
    leader: { node: $owner }
    examples: ['INFO: no action.  i am a secondary and i am following a leader']
  - match: 'continue to run as a leader because failsafe mode'
    was: primary
    examples: ['INFO: continue to run as a leader because failsafe mode is enabled and all members are accessible']
  - match: '(manual failover|switchover): demoting myself'
    was: primary
    handover: true
    note: starts a switchover
    examples: ['INFO: manual failover: demoting myself', 'INFO: switchover: demoting myself']
  - match: '(INFO: |")(demoting self because .* [Ii] was a leader|Demoting self \(offline)'
    leading: begins to step down
    examples:
      - 'INFO: demoting self because I do not have the lock and I was a leader'
      - 'INFO: Demoting self (offline)'
  - match: '(INFO: |")acquired session lock as a leader'
    leading: acquires the leader lock
    examples: ['INFO: acquired session lock as a leader']
  - match: '(INFO: |")demoted self '
    was: primary
    role: standby
    examples: ['INFO: demoted self because failed to update leader lock in DCS']

  # The leader lock is in the distributed configuration store (DCS). A node that cannot reach the DCS can still
  # reach the primary, so these lines are no complaint.
  - match: 'failed to update leader lock|(INFO: |")(demot\w+ self because )?DCS is not accessible'
    note: cannot reach the leader lock
    examples: ['ERROR: failed to update leader lock']
  # The loser of an ordinary race for the lock logs this line once. If it repeats, no node has taken the lock.
  - match: 'following a different leader because [Ii] am (?<why>not the healthiest node|not allowed to promote)'
    if: $refused
    suspects: leader
    note: 'leaves the leader lock free: $why'
  - match: '(?<refused>following a different leader) because|no action\. '
  - match: 'following a different leader because [Ii] am not '
    was: standby
    examples: ['INFO: following a different leader because i am not the healthiest node']
