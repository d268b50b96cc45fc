/** An update of a document is a possible lost update only if it can overwrite a concurrent one. */
import { expect, it } from 'vitest';
import { conflictAmong } from '../../src/span-analysis/overlaps/conflict';
import type { Span } from '../../src/spans/span';
import { span } from './spans';

const update = (...statements: (readonly [q: object, u: object])[]): object => ({
  update: '?',
  updates: statements.map(([q, u]) => ({ q, u })),
});
const ID = { _id: '?' };

function request(trace: string, start: number, writeAt: number, operation: string, command: object): Span[] {
  const call = (id: string, at: number, name: string, query: object): Span =>
    span(`${trace}/${trace}-${id}`, at, at + 2, {
      trace,
      kind: 'client',
      attributes: {
        'db.system.name': 'mongodb',
        'db.collection.name': 'orders',
        'db.operation.name': name,
        'db.query.text': JSON.stringify(query),
      },
    });
  return [
    span(trace, start, writeAt + 10, { trace }),
    call('read', start + 5, 'find', { find: '?', filter: ID }),
    call('write', writeAt, operation, command),
  ];
}

it.each<[string, object, boolean]>([
  ['update', update([ID, { $inc: { total: 5 } }]), false],
  ['update', update([ID, { $push: { items: { $each: ['?'] } }, $set: { updatedAt: '?' } }]), false],
  ['update', update([ID, { $setOnInsert: { total: '?' } }]), false],
  ['update', update([ID, [{ $set: { total: { $add: ['$total', 5] } } }]]), false],
  ['update', update([{ ...ID, __v: 3 }, { $set: { total: '?' } }]), false],
  ['update', update([{ $and: [ID, { version: 3 }] }, { total: '?', version: 4 }]), false],
  ['update', update([{ ...ID, state: { $in: ['?'] } }, { $set: { state: '?', total: '?' } }]), false],
  ['findAndModify', { findAndModify: 'orders', query: ID, update: { $max: { total: 5 } } }, false],
  ['updateOne', { condition: ID, updates: { $addToSet: { tags: '?' } } }, false],
  ['update', update([ID, { $set: { total: '?' } }]), true],
  ['update', update([ID, { $set: { total: '?' }, $inc: { __v: 1 } }]), true],
  ['update', update([ID, { $set: { total: '?' }, $inc: { edits: 1 } }]), true],
  ['update', update([ID, { $set: { note: '{"$inc":{"n":1}}' } }]), true],
  [
    'update',
    update([
      { ...ID, tenant: '?' },
      { ...ID, total: '?' },
    ]),
    true,
  ],
  ['update', update([ID, { $inc: { total: 5 } }], [ID, { $set: { total: '?' } }]), true],
  ['update', { update: '?', updates: '?' }, true],
])('%s %j can lose an update: %s', (operation, command, canLose) => {
  const requests = [request('a', 0, 500, operation, command), request('b', 100, 120, operation, command)];
  expect(conflictAmong(requests)?.conflict).toBe(canLose ? 'read-then-write' : undefined);
});
