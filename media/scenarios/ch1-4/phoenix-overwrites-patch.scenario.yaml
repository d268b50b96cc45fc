faultline: 1
extend: snowflake-failover.scenario.yaml
title: "Phoenix server: a rebuild removes a manual change"
about: The operator raises the upload limit manually on blue. The next scheduled rebuild restores the limit from the recipe, so the drift is noticed quickly.
topics: [phoenix server, configuration drift]
covers: [F4]
params: { rebuildEvery: 1.4s }
workload:
  - { at: 1s, client: ops, op: patch, args: { server: blue, setting: limit, value: '50' } }
  - { at: 2s, client: alice, op: upload, args: { mb: 20 } }
  - { at: 4.5s, client: alice, op: upload, args: { mb: 20 } }
faults: []
until: 5s
expect:
  - holds: no-drift
  - event: { kind: return, node: alice, status: fail, count: 1 }
verdict:
  at: { kind: violation }
  text: The rebuild removes the manual change, so blue rejects an upload that it accepted before.
  remedy: false
notes:
  - at: { kind: timer, node: blue, name: build }
    see: ch1-4/snowflake-servers#phoenix-servers
    text: The rebuild removes the manual change from blue. A permanent change must be made in the recipe.
