import { model } from '../../../../src/models/ch5/replica-reads/model';
import { testFaultClasses } from '../../fault-classes';

testFaultClasses(model, {
  setups: [
    `
params: { readFrom: position, shared: true }
nodes: { client: [alice-phone, alice-laptop, bob], directory: [directory] }
workload:
  - { at: 0ms, client: alice-phone, op: put, args: { key: post, value: hello } }
  - { at: 5ms, client: bob, op: put, args: { key: photo, value: nice } }
  - { at: 100ms, client: alice-laptop, op: get, args: { key: photo } }
  - { at: 200ms, client: alice-phone, op: get, args: { key: post } }
  - { at: 400ms, client: bob, op: put, args: { key: post, value: welcome } }
  - { at: 5s, client: bob, op: put, args: { key: photo, value: great } }
faults:
  - crash: { node: follower-2, at: 300ms, restart: 500ms }
until: 10s`,
  ],
});
