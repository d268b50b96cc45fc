faultline: 1
title: "Write skew: both doctors go off call"
about: At least one doctor must stay on call, and the database uses snapshot isolation. anna and ben both see two doctors on call, so both go off call.
topics: [write skew, snapshot isolation, race condition]
model: isolation
covers: [T7]
params: { level: snapshot, rows: 'anna=on call, ben=on call' }
seed: 1
nodes: { session: [anna, ben], database: [db], warehouse: [] }
workload:
  - { at: 0ms, client: anna, op: read, args: { where: = on call } }
  - { at: 10ms, client: ben, op: read, args: { where: = on call } }
  - { at: 40ms, client: anna, op: update, args: { where: anna, to: at home }, ifRead: { minRows: 2 } }
  - { at: 50ms, client: ben, op: update, args: { where: ben, to: at home }, ifRead: { minRows: 2 } }
  - { at: 80ms, client: anna, op: commit }
  - { at: 90ms, client: ben, op: commit }
until: 300ms
expect:
  - violated: no-write-skew
  - violated: serializable
verdict:
  text: Each doctor sees the other on call and updates a different row, so no doctor stays on call.
  highlight:
    phrase: Each doctor sees the other on call
    events:
      - { kind: deliver, type: Done, node: anna }
      - { kind: deliver, type: Done, node: ben }
controls:
  - { label: Serializable isolation, set: params.level, from: snapshot, to: ssi }
labels:
  - { sends: Update, where: { to: at home }, say: "update {where}" }
notes:
  - at: { kind: return, node: ben, name: read }
    see: ch7/isolation#write-skew
    text: Each transaction begins with `SELECT … WHERE on_call`. With *snapshot isolation*, it reads from its own snapshot. anna and ben both read that two doctors are on call, so each may leave.
    highlight:
      phrase: both read that two doctors are on call
      events:
        - { kind: deliver, type: Done, node: anna }
        - { kind: deliver, type: Done, node: ben }
  - at: { kind: deliver, type: Update, from: ben, to: db }
    see: ch7/isolation#write-skew
    text: anna has updated her own row, and ben now updates his, with `UPDATE … SET on_call = false`. Each update invalidates what the other doctor has read.
    highlight:
      phrase: anna has updated her own row, and ben now updates his
      events:
        - { kind: deliver, type: Update, from: anna }
        - { kind: deliver, type: Update, from: ben }
  - at: { kind: deliver, type: Commit, from: anna }
    see: ch7/isolation#write-skew
    text: anna commits. ben’s snapshot still has the old version of her row, in which she is on call.
    highlight:
      phrase: the old version of her row
      values: [{ at: { kind: deliver, type: Commit, from: anna }, text: on call }]
  - at: { kind: violation }
    see: ch7/isolation#write-skew
    text: ben commits too, so no doctor is on call. The transactions read the same rows and updated different ones, so the database detected no conflict. This is *write skew*.
    highlight:
      phrase: no doctor is on call
      values: [{ at: { kind: deliver, type: Commit, from: ben }, text: at home }]
