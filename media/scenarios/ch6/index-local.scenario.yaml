faultline: 1
title: "Local index: a query waits for the slowest shard"
about: Each shard indexes its own recipes by category, and the link to shard-2 is slow. A write needs one shard, but a query for “soup” must wait for all three.
topics: [local index, secondary index, scatter/gather]
model: secondary-index
covers: [P7]
params: { index: local, data: 'tart=dessert, pho=soup' }
seed: 1
nodes: { client: [alice], shard: [shard-1, shard-2, shard-3] }
network:
  latency: 5ms
  links:
    - { between: [alice, shard-2], latency: 35ms }
    - { from: shard-3, to: shard-1, latency: 30ms }
workload:
  - { at: 0ms, client: alice, op: put, args: { key: miso, term: soup } }
  - { at: 15ms, client: alice, op: query, args: { term: soup } }
until: 200ms
expect:
  - holds: fresh-query
  - event: { kind: return, name: query, result: [miso, pho] }
story: { toScale: true }
lanes: [shard-1, shard-2, alice, shard-3]
labels:
  - { sends: Put, say: "add {term} “{key}”" }
  - { sends: Query, say: "index query: “{term}”" }
  - { sends: Matches, where: { keys: [] }, say: no match }
  - { sends: Matches, say: "found: {keys}" }
  - { sends: Index, say: "index update: {term} “{key}”" }
verdict:
  at: { kind: return, name: query }
  text: The query finds the new recipe, but it asks every shard and waits 70 ms for the slowest one.
  result: the query waits 70 ms for shard-2
  neutral: true
  highlight:
    phrase: waits 70 ms for the slowest one
    events:
      - { kind: deliver, type: Query, node: shard-2 }
      - { kind: deliver, type: Matches, from: shard-2 }
notes:
  - at: { kind: deliver, type: Put }
    see: ch6/secondary-indexes#local-indexes
    text: A *secondary index* finds records by a field that is not their key. The name “miso” selects shard-3, which stores the recipe and its index entry in one atomic write. Each lifeline shows the index of its shard.
    highlight:
      phrase: its index entry
      events: [{ kind: deliver, type: Put }]
      values: [{ at: { kind: deliver, type: Put }, text: miso }]
  - at: { kind: invoke, name: query }
    see: ch6/secondary-indexes#local-indexes
    text: A *local index* covers only the records of its own shard, so alice sends the query to all three shards. This is scatter/gather, as in a range scan over hashed keys.
    highlight:
      phrase: to all three shards
      events:
        - { kind: send, type: Query, to: shard-1 }
        - { kind: send, type: Query, to: shard-2 }
        - { kind: send, type: Query, to: shard-3 }
  - at: { kind: deliver, type: Matches, nth: 2 }
    see: ch6/secondary-indexes#local-indexes
    text: Two shards have responded after 10 ms, and shard-3 has found “miso”. But alice must still wait for shard-2, whose network link is slow.
    highlight:
      phrase: alice must still wait for shard-2
      events: [{ kind: send, type: Query, to: shard-2 }]
  - at: { kind: return, name: query }
    see: ch6/secondary-indexes#local-indexes
    text: shard-2 responds after 70 ms. Without its response, alice would have missed the recipe “pho”.
    highlight:
      phrase: shard-2 responds after 70 ms
      events: [{ kind: deliver, type: Matches, from: shard-2 }]
