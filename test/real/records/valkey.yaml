# Observed on Valkey by `npm run test:real -- --record`. Do not edit.
version: 9.1.0
outcomes:
  leader-fails:
    - "alice put: ok"
    - "alice put: ok"
    - "db-1 is: follower"
    - "db-1 has: bread"
    - "db-2 is: leader"
    - "db-2 has: bread"
  split-brain:
    - "bob put: ok"
    - "alice put: ok"
    - "db-1 is: leader"
    - "db-1 has: alice"
    - "db-2 is: leader"
    - "db-2 has: bob"
  split-brain-fenced:
    - "bob put: ok"
    - "db-2 is: leader"
    - "db-2 has: bob"
  failover-automatic-crash:
    - "alice put: ok"
    - "db-2 is: leader"
    - "db-2 has: tea"
  failover-manual-crash:
    - "alice put: ok"
    - "db-2 is: leader"
    - "db-2 has: tea"
  failover-automatic-slowdown:
    - "alice put: ok"
    - "db-1 is: follower"
    - "db-1 has: nothing"
    - "db-2 is: leader"
    - "db-2 has: nothing"
  failover-manual-slowdown:
    - "alice put: ok"
    - "db-1 is: leader"
    - "db-1 has: tea"
    - "db-2 is: follower"
    - "db-2 has: tea"
  stale-map-trusted:
    - "alice add: 5"
  stale-map:
    - "redirection: MOVED"
    - "alice add: 15"
  move-ask:
    - "redirection: ASK"
    - "alice add: 15"
  move-answer-lost:
    - "redirection: MOVED"
    - "alice add: 20"
  move-copy-then-switch:
    - "alice add: 15"
    - "alice get: 10"
  move-redirect:
    - "the request waits: true"
    - "alice add: 15"
    - "alice get: 15"
  move-redirect, kind of redirection:
    - "redirection: ASK"
