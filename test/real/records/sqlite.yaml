# Observed on SQLite by `npm run test:real -- --record`. Do not edit.
version: 3.40.1
outcomes:
  sqlite-journal-blocks:
    - "bob read: coffee"
    - "anna update: ok"
    - "carol read: tea"
  sqlite-journal-blocks, journal of the waiting writer:
    - "journal is synced: false"
  sqlite-wal-together:
    - "anna update: ok"
    - "carol read: tea"
    - "bob read: coffee"
  sqlite-journal-crash:
    - "anna update: unknown"
    - "bob read: coffee"
  sqlite-journal-extra:
    - "anna update: ok"
    - "bob read: tea"
  sqlite-journal-extra, synchronous=full:
    - "anna update: ok"
    - "bob read: coffee"
  sqlite-wal-normal:
    - "anna update: ok"
    - "bob read: coffee"
  sqlite-wal-full:
    - "anna update: ok"
    - "bob read: tea"
  sqlite-wal-grows:
    - "anna update: ok"
    - "anna update: ok"
    - "anna update: ok"
    - "frames in the log: 3"
    - "frames copied: 1"
  sqlite-wal-starts-anew:
    - "anna update: ok"
    - "anna update: ok"
    - "anna update: ok"
    - "frames in the log: 1"
    - "frames copied: 0"
  isolation-dirty-read:
    - "bob read: 101"
    - "bob read: 10"
