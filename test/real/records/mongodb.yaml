# Observed on MongoDB by `npm run test:real -- --record`. Do not edit.
version: 8.3.7
outcomes:
  declared-dead:
    - "bob write: ok"
    - "alice write: ok"
    - "alice read: tea"
  stepping-down:
    - "bob write: ok"
    - "alice write: unknown"
    - "alice read: tea"
