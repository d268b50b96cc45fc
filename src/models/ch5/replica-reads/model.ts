/**
 * Replication lag as users see it: writes go to the leader, and reads go to followers that receive them later.
 *
 * Follows Kleppmann, "Designing Data-Intensive Applications", chapter 5, "Problems with Replication Lag". The
 * guarantees are from Terry et al., "Session Guarantees for Weakly Consistent Replicated Data", PDIS 1994, §3. Waiting
 * for a position is their §4, with one log instead of version vectors. A follower requests the writes that it
 * missed after a restart, and when it detects a gap in the log.
 */
import type { Model } from '../../../kernel/api/model';
import { allOf, changed, delivered } from '../../parts/evidence';
import { client } from './client';
import { convergenceUs, invariants } from './invariants';
import { directory, follower, leader } from './replica';
import { show } from './show';
import { params } from './state';

const key = { type: 'text', default: 'status', maxChars: 40, summary: 'The key.' } as const;

export const model: Model = {
  id: 'replica-reads',
  title: 'Reading from replicas',
  chapter: 'ch5',
  source:
    'Kleppmann, Designing Data-Intensive Applications, 2017, chapter 5, Problems with Replication Lag; Terry et ' +
    'al., Session Guarantees for Weakly Consistent Replicated Data, PDIS 1994, §3 and §4',
  see: 'ch5/replication-lag',
  summary:
    'Writes go to the leader, and reads go to lagging followers. Without session guarantees, users miss their ' +
    'own writes or read older states than before.',
  simplifications: [
    'The leader sends no heartbeats. A follower detects a lost `Replicate` or `Resume` only at the next write, a ' +
      'retried read or a restart.',
    'The leader never changes, and its log is durable as soon as it is appended.',
    'Clients retry only requests to replicas for a read. After any other timeout, the outcome is unknown.',
    'The directory is a single node with durable state.',
  ],
  params,
  roles: {
    client: {
      summary: 'A device of a user: alice-phone and alice-laptop belong to alice.',
      icon: 'person',
      names: ['alice-phone'],
      min: 1,
      max: 16,
      process: client,
    },
    leader: {
      summary: 'Accepts all writes and orders them in its log.',
      icon: 'database',
      names: ['leader'],
      min: 1,
      max: 1,
      process: leader,
    },
    follower: {
      summary: 'Applies the writes in log order, and serves reads.',
      icon: 'database',
      names: ['follower-1', 'follower-2'],
      min: 1,
      max: 10,
      process: follower,
    },
    directory: {
      summary: 'Stores the highest log position that any device of a user has written or read.',
      icon: 'server',
      names: [],
      min: 0,
      max: 1,
      process: directory,
    },
  },
  messages: {
    Write: { noun: 'write request', summary: 'Requests a write of a key.', from: ['client'], to: ['leader'] },
    Written: {
      noun: 'acknowledgement',
      summary: 'Acknowledges a write, with its log position, or rejects a compare-and-set.',
      from: ['leader'],
      to: ['client'],
    },
    Replicate: {
      noun: 'replicated write',
      summary: 'A write and its log position.',
      from: ['leader'],
      to: ['follower'],
      reliable: true,
    },
    Resume: {
      noun: 'catch-up request',
      reliable: true,
      summary: 'Requests the writes after a log position, following a restart or a gap.',
      from: ['follower'],
      to: ['leader'],
    },
    Read: {
      noun: 'read request',
      summary: 'Requests a key from a replica that has reached a minimum log position.',
      from: ['client', 'follower'],
      to: ['leader', 'follower'],
    },
    Value: {
      noun: 'response',
      summary: 'The value of the key, and the replica’s log position.',
      from: ['leader', 'follower'],
      to: ['client'],
    },
    Remember: {
      noun: 'log position',
      summary: 'Stores a log position that a device of the user has written or read.',
      from: ['client'],
      to: ['directory'],
    },
    Recall: {
      noun: 'request for the log position',
      summary: 'Requests the highest log position of a user.',
      from: ['client'],
      to: ['directory'],
    },
    Position: {
      noun: 'log position',
      summary: 'The highest log position of the user.',
      from: ['directory'],
      to: ['client'],
    },
  },
  ifLost: 'A real follower streams the log over a connection, and resumes at its position if that breaks.',
  operations: {
    put: {
      summary: 'Write a key.',
      role: 'client',
      args: { key, value: { type: 'text', default: 'back from Rome', maxChars: 80, summary: 'The value to write.' } },
    },
    cas: {
      summary: 'Compare-and-set: write a key only if it has the expected value. The result is true or false.',
      role: 'client',
      args: {
        key,
        from: { type: 'text', default: 'back from Rome', maxChars: 80, summary: 'The expected value.' },
        to: { type: 'text', default: 'at work', maxChars: 80, summary: 'The value to write.' },
      },
    },
    get: { summary: 'Read a key.', role: 'client', args: { key } },
  },
  objects: ['kv'],
  show,
  designChoices: [
    {
      name: 'reading from the leader after a write',
      params: { readFrom: 'leader-after-write' },
      opposite: { name: 'reads from any follower', params: { readFrom: 'any' } },
      protects: ['reads-own-write'],
      hasActed: allOf(changed('wroteUs'), delivered('Read')),
      effect: 'For some time after its write, a client reads from the leader.',
      condition: 'It fails if a follower still lags when the client returns to the followers.',
      cost: 'It adds load on the leader.',
      see: 'ch5/replication-lag#reading-your-own-writes',
      scenario: 'ch5/own-write-from-leader',
    },
    {
      name: 'tracking the log position',
      params: { readFrom: 'position' },
      opposite: { name: 'reads from any follower', params: { readFrom: 'any' } },
      protects: ['reads-own-write'],
      hasActed: delivered('Read'),
      effect: 'Each read carries the position of the client’s last write, so it works for any lag.',
      cost: 'A lagging follower must wait, or forward the read to the leader.',
      see: 'ch5/replication-lag#reading-your-own-writes',
      scenario: 'ch5/own-write-by-position',
    },
    {
      name: 'a log position shared between devices',
      params: { shared: true },
      protects: ['reads-own-write'],
      applies: ({ params: { readFrom } }) => readFrom === 'position',
      isInEffect: ({ params: { shared, readFrom } }) => shared === true && readFrom === 'position',
      hasActed: delivered('Remember'),
      effect: 'A central directory stores the position for each user.',
      cost: 'Each operation also waits for the directory.',
      see: 'ch5/replication-lag#cross-device-read-after-write-consistency',
      scenario: 'ch5/own-write-two-devices-shared',
    },
    {
      name: 'a sticky session',
      params: { readFrom: 'sticky' },
      opposite: { name: 'reads from any follower', params: { readFrom: 'any' } },
      protects: ['reads-move-forward'],
      hasActed: delivered('Read'),
      effect: 'All reads of a user go to the same follower.',
      condition: 'If that follower fails, the next one may have an older state.',
      see: 'ch5/replication-lag#monotonic-reads',
      scenario: 'ch5/reads-sticky',
    },
    {
      name: 'tracking the log position',
      params: { readFrom: 'position' },
      opposite: { name: 'reads from any follower', params: { readFrom: 'any' } },
      protects: ['reads-move-forward'],
      hasActed: delivered('Read'),
      effect: 'Each read requires at least the position of the previous response.',
      cost: 'A lagging follower must wait, or forward the read to the leader.',
      see: 'ch5/replication-lag#monotonic-reads',
      scenario: 'ch5/reads-by-position',
    },
    {
      name: 'reading only from the leader',
      params: { readFrom: 'leader' },
      opposite: { name: 'reads from any follower', params: { readFrom: 'any' } },
      protects: ['linearizable'],
      hasActed: delivered('Read'),
      effect: 'All operations use one copy of the data, so each takes effect when the leader executes it.',
      condition: 'With failover, the leader must also have every acknowledged write, and confirm that it still leads.',
      cost: 'The followers serve no reads, and reads fail while the leader is unreachable.',
      see: 'ch9/linearizability#the-recency-guarantee',
      scenario: 'ch9/reads-overlap-write',
    },
  ],
  invariants,
  stats(view): { readonly [name: string]: number } {
    const us = convergenceUs(view);
    return us === undefined ? {} : { convergenceUs: us };
  },
};
