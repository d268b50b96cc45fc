/**
 * Cache invalidation across regions: one region has the leader database, another has a replica, and each has a cache.
 *
 * Follows Instagram Engineering, "Instagration Pt. 2: Scaling our infrastructure to multiple data centers", 2015, and
 * Nishtala et al., "Scaling Memcache at Facebook", NSDI 2013: leases (§3.2.1), invalidation from the database's log
 * (§4.1), and remote markers (§5).
 */
import type { Model } from '../../../kernel/api/model';
import { allOf, delivered, ignored, sent } from '../../parts/evidence';
import { cache } from './cache';
import { database } from './database';
import { invariants, staleUs } from './invariants';
import { show } from './show';
import { params } from './state';
import type { DatabaseState } from './state';
import { web } from './web';

const key = { type: 'text', default: 'comment', maxChars: 40, summary: 'The key of the row.' } as const;

export const model: Model = {
  id: 'cache-regions',
  title: 'Cache invalidation across regions',
  chapter: 'ch5',
  source:
    'Instagram Engineering, Instagration Pt. 2, 2015; Nishtala et al., Scaling Memcache at Facebook, NSDI 2013, ' +
    '§3.2.1, §4.1 and §5',
  see: 'ch5/caches-in-two-regions',
  summary:
    'Each region has a database and a cache. If an invalidation overtakes replication, a reader refills the ' +
    'cache with a stale value.',
  simplifications: [
    'Cache entries have no TTL and are never evicted, so a stale entry stays until the next write.',
    'Invalidations are sent once. At Facebook, undelivered invalidations are buffered and replayed.',
    'A replica detects a lost `Replicate` or `Resume` only at the next write or a restart.',
    'Web servers do not retry. If the cache does not respond, they use the database; if the database does not ' +
      'respond, the outcome is unknown.',
    'Remote markers are stored in the regional cache, so they are lost when it restarts. The invalidation of any write to the key removes the marker; at Facebook, only that of a write from the same region does.',
  ],
  params,
  roles: {
    web: {
      summary: 'Serves the reads and writes of the users in its region.',
      icon: 'server',
      names: ['web-east', 'web-west'],
      min: 1,
      max: 16,
      process: web,
    },
    database: {
      summary: 'The first database is the leader. The others are its followers.',
      icon: 'database',
      names: ['db-east', 'db-west'],
      min: 1,
      max: 8,
      process: database,
    },
    cache: {
      summary: 'Caches rows for the web servers of its region.',
      icon: 'database',
      names: ['cache-east', 'cache-west'],
      min: 1,
      max: 8,
      process: cache,
    },
  },
  messages: {
    Insert: { noun: 'write request', summary: 'Writes a row.', from: ['web'], to: ['database'] },
    Inserted: {
      noun: 'acknowledgement',
      summary: 'Acknowledges a write, with its log position.',
      from: ['database'],
      to: ['web'],
    },
    Replicate: {
      noun: 'replicated write',
      summary: 'Log entries of the leader, starting at a position.',
      from: ['database'],
      to: ['database'],
    },
    Resume: {
      noun: 'catch-up request',
      summary: 'Requests the log after a position, following a restart or a gap.',
      from: ['database'],
      to: ['database'],
    },
    Select: { noun: 'query', summary: 'Queries a row.', from: ['web'], to: ['database'] },
    Row: { noun: 'query result', summary: 'The row as stored in this database.', from: ['database'], to: ['web'] },
    Get: { noun: 'cache lookup', summary: 'Looks up a key in the cache.', from: ['web'], to: ['cache'] },
    Hit: { noun: 'cached value', summary: 'The cached value.', from: ['cache'], to: ['web'] },
    Miss: {
      noun: 'cache miss',
      summary: 'Reports that the key is not cached. It may include a lease or a remote marker.',
      from: ['cache'],
      to: ['web'],
    },
    Wait: {
      noun: 'request to wait',
      summary: 'Tells the web server to retry, because another web server holds the lease.',
      from: ['cache'],
      to: ['web'],
    },
    Fill: { noun: 'cache fill', summary: 'Stores a row from the database in the cache.', from: ['web'], to: ['cache'] },
    Delete: {
      noun: 'invalidation',
      summary: 'Invalidates a key.',
      from: ['web', 'database'],
      to: ['cache'],
      reliable: true,
    },
    Deleted: { noun: 'acknowledgement', summary: 'Confirms an invalidation.', from: ['cache'], to: ['web'] },
    Mark: {
      noun: 'remote marker',
      summary: 'Sets a remote marker, which sends reads of the key to the leader until the write is replicated.',
      from: ['web'],
      to: ['cache'],
      reliable: true,
    },
    Marked: { noun: 'acknowledgement', summary: 'Confirms a remote marker.', from: ['cache'], to: ['web'] },
  },
  ifLost: 'A real system buffers each invalidation and replays it, and cache entries expire.',
  operations: {
    put: {
      summary: 'Write a row.',
      role: 'web',
      args: { key, value: { type: 'text', default: 'what a photo!', maxChars: 80, summary: 'The value to write.' } },
    },
    get: { summary: 'Read a row.', role: 'web', args: { key } },
  },
  objects: ['kv'],
  show,
  designChoices: [
    {
      name: 'log-based invalidation',
      params: { invalidate: 'by-stream' },
      opposite: { name: 'invalidation by the web server', params: { invalidate: 'by-web' } },
      protects: ['cache-catches-up'],
      hasActed: allOf(delivered('Replicate'), delivered('Delete')),
      effect: 'Each database invalidates its region’s cache after it has applied the write.',
      condition: 'The invalidation must arrive, and a fill that arrives after it can still be stale.',
      cost: 'The cache is stale during the replication lag.',
      see: 'ch5/caches-in-two-regions#invalidation-and-replication-lag',
      scenario: 'ch5/cache-invalidated-by-stream',
    },
    {
      name: 'a cache lease',
      params: { lease: true },
      protects: ['cache-catches-up'],
      applies: ({ params: { invalidate } }) => invalidate === 'by-stream',
      isInEffect: ({ params: { lease, invalidate } }) => lease === true && invalidate === 'by-stream',
      hasActed: ignored('Fill', 'lease void'),
      effect: 'An invalidation revokes the lease, so the cache rejects the stale fill.',
      condition: 'The invalidation must reach the cache.',
      cost: 'Other readers of the key wait for the lease holder.',
      see: 'ch5/caches-in-two-regions#leases',
      scenario: 'ch5/cache-lease',
    },
    {
      name: 'a cache lease',
      params: { lease: true },
      protects: ['one-database-read'],
      hasActed: sent('Wait'),
      effect: 'Only the lease holder queries the database.',
      cost: 'The other readers wait and retry the cache.',
      see: 'ch5/caches-in-two-regions#thundering-herd',
      scenario: 'ch5/cache-herd-lease',
    },
    {
      name: 'a remote marker',
      params: { marker: true },
      protects: ['reads-own-write'],
      hasActed: allOf(delivered('Mark'), delivered('Select')),
      effect: 'A read that finds the marker queries the leader.',
      condition: 'The cache must not lose the marker, and a concurrent write can remove it too early.',
      cost: 'That read is slower.',
      see: 'ch5/caches-in-two-regions#remote-markers',
      scenario: 'ch5/cache-remote-marker',
    },
  ],
  invariants,
  stats: (view) => ({
    databaseReads: view.byRole('database').reduce((sum, { state }) => sum + (state as DatabaseState).reads, 0),
    staleUs: staleUs(view),
  }),
};
