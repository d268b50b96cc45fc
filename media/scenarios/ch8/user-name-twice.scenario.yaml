# A partition isolates tokyo. mia registers "fox" in dublin, and leo registers it in tokyo.
# user-name-once differs in one parameter.
faultline: 1
title: "Uniqueness constraint: a username is registered twice"
about: Each data centre checks only its own table, and a network partition isolates tokyo. mia and leo both register the username “fox”.
topics: [uniqueness constraint, check-then-act, network partition]
model: only-one
covers: [U17]
params: { decide: own-belief, timeout: 200ms, retryDelay: 100ms, patience: 2s }
nodes: { client: [mia, leo], node: [dublin, tokyo, oregon] }
network:
  latency: 40ms
  links:
    - { from: mia, to: dublin, latency: 2ms }
    - { from: dublin, to: mia, latency: 2ms }
    - { from: leo, to: tokyo, latency: 2ms }
    - { from: tokyo, to: leo, latency: 2ms }
workload:
  - { at: 100ms, client: mia, op: create, args: { key: fox } }
  - { at: 300ms, client: leo, op: create, args: { key: fox } }
faults:
  - partition: { at: 50ms, until: 550ms, groups: [[tokyo], [dublin, oregon]] }
until: 4s
expect:
  - violated: one-owner
  - notLinearizable: kv
verdict:
  text: Each data centre checks only its own table, so mia and leo both register the same name.
notes:
  - at: { kind: lose, type: Replicate, nth: 1 }
    see: ch8/majority#check-then-act
    text: dublin has registered “fox” for mia, but the partition stops the replication to tokyo.
  - at: { kind: state, node: tokyo, name: found }
    see: ch8/majority#check-then-act
    text: tokyo checks its own table, which is stale, and finds the name free.
  - at: { kind: violation }
    see: ch8/majority#check-then-act
    text: mia and leo both own the name, although leo’s request came 200 ms later.
  - at: { kind: heal }
    see: ch8/majority#check-then-act
    text: The partition heals, but the tables still differ. One of the two users will have to lose the name.
