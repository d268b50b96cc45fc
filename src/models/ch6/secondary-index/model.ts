/**
 * Secondary indexes of a sharded database, partitioned by document (local) or by term (global).
 *
 * The local index follows Riak's “Secondary Indexes Reference”: it is written atomically with the document, and a query
 * merges the results of all shards. The global index is updated asynchronously, like a global secondary index of DynamoDB.
 */
import type { Model } from '../../../kernel/api/model';
import { delivered } from '../../parts/evidence';
import { client } from './client';
import { freshQuery } from './invariants';
import { shard } from './shard';
import { show } from './show';
import { params } from './state';

const key = { type: 'text', default: 'ramen', maxChars: 40, summary: 'The primary key of the document.' } as const;
const term = { type: 'text', default: 'soup', maxChars: 40, summary: 'The value of the indexed field.' } as const;

export const model: Model = {
  id: 'secondary-index',
  title: 'Local and global secondary indexes',
  chapter: 'ch6',
  source:
    'Kleppmann, Designing Data-Intensive Applications, 2017, chapter 6, Partitioning and Secondary Indexes; Riak KV, Secondary Indexes Reference; Amazon DynamoDB Developer Guide, Global Secondary Indexes',
  see: 'ch6/secondary-indexes',
  summary:
    'A query on local indexes waits for every shard. A query on a global index needs one shard, but can miss an acknowledged write.',
  simplifications: [
    'A document has one indexed field and cannot be deleted. A query matches one term, and returns only primary keys.',
    'Keys and terms are placed by hash. Shards are not replicated and never move.',
    'If a document and its term belong to the same shard, that entry of the global index is updated with the write.',
    'Clients do not retry, and a shard discards a duplicated write. A query returns no partial result.',
  ],
  params,
  roles: {
    client: {
      summary: 'Writes documents, and queries them by term.',
      icon: 'person',
      names: ['alice'],
      min: 1,
      max: 16,
      process: client,
    },
    shard: {
      summary: 'Stores some documents and a part of the index.',
      icon: 'database',
      names: ['shard-1', 'shard-2', 'shard-3'],
      min: 1,
      max: 16,
      process: shard,
    },
  },
  messages: {
    Put: { noun: 'write request', summary: 'A document to store.', from: ['client'], to: ['shard'] },
    Stored: { noun: 'acknowledgement', summary: 'Acknowledges a write.', from: ['shard'], to: ['client'] },
    Query: { noun: 'query', summary: 'Requests the keys for a term.', from: ['client'], to: ['shard'] },
    Matches: {
      noun: 'response',
      summary: 'The keys that this shard has for the term.',
      from: ['shard'],
      to: ['client'],
    },
    Index: {
      noun: 'index update',
      summary: 'Adds a document to the global index, under its new term.',
      from: ['shard'],
      to: ['shard'],
    },
    Unindex: {
      noun: 'index update',
      summary: 'Removes the entry for the previous term of a document.',
      from: ['shard'],
      to: ['shard'],
    },
    Indexed: { noun: 'acknowledgement', summary: 'Acknowledges an index update.', from: ['shard'], to: ['shard'] },
  },
  operations: {
    put: { summary: 'Write a document, or change its term.', role: 'client', args: { key, term } },
    query: { summary: 'Find the keys of the documents that have a term.', role: 'client', args: { term } },
  },
  objects: [],
  show,
  designChoices: [
    {
      name: 'local indexes',
      tradeOff: 'a local index makes each query wait for all shards, and a global index can be stale',
      params: { index: 'local' },
      opposite: { name: 'a global index', params: { index: 'global' } },
      protects: ['fresh-query'],
      hasActed: delivered('Put'),
      effect: 'A shard stores a document and its index entry in one atomic write.',
      cost: 'Each query goes to every shard, and waits for the slowest.',
      see: 'ch6/secondary-indexes#local-indexes',
      scenario: 'ch6/index-local',
    },
  ],
  invariants: [freshQuery],
  stats: (view) => ({
    slowestQueryUs: view.operations.reduce(
      (max, { name, invokedUs, returnedUs = invokedUs }) =>
        name === 'query' ? Math.max(max, returnedUs - invokedUs) : max,
      0,
    ),
  }),
};
