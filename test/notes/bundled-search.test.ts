/** The book's terms find the bundled scenarios that show them. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { shortNameOf } from '../../src/notes/course/contents';
import { passageOf } from '../../src/notes/search/passages';
import { createScenarioSearch } from '../../src/notes/search/scenarios';
import { createSearch } from '../../src/notes/search/search-index';
import { bundledGallery, root } from '../bundled';

const gallery = bundledGallery();
const search = createScenarioSearch(gallery);
const idsFor = (query: string): string[] => search(query).map(({ id }) => id);

test.each(['quorum', 'splt brain', 'lost upd', 'why does a read return a stale value'])(
  'the first query, “%s”, has the hits of the whole index',
  (query) => {
    const entries = gallery.scenarios.map(({ id, title, topics, about }) => ({
      item: id,
      title,
      names: topics.map((name) => ({ name, weight: 1 })),
      text: about,
    }));
    const fresh = createSearch(entries);
    const first = fresh(query);
    expect(first.length).toBeGreaterThan(1);
    expect(fresh(query)).toEqual(first);
  },
);

test('the name of a lesson finds that lesson first', { tags: 'slow' }, () => {
  const lessons = gallery.scenarios.flatMap(({ id }) => (shortNameOf(id) === undefined ? [] : id));
  expect(lessons).toContain('raft-election');
  expect(lessons.map((id) => idsFor(shortNameOf(id)!)[0])).toEqual(lessons);
});

test.each([
  ['read-after-write', /^own-write-vanishes/],
  ['read your writes', /^own-write-vanishes/],
  ['semi-sync', /^replication-semi-synchronous/],
  ['split brain', /^split-brain$/],
  ['splt brain', /^split-brain$/],
  ['write skew', /^isolation-write-skew$/],
  ['wirte skew', /^isolation-write-skew$/],
  ['2PC', /^commit-(all-yes|in-doubt)/],
  ['двухфазного коммита', /^commit-(all-yes|in-doubt)/],
  ['lost update', /^isolation-lost-update$/],
  ['snapshot isolation', /^(isolation-|report-snapshot)/],
  ['Kafka', /^kafka-/],
  ['ISR', /^kafka-/],
  ['CRDT', /^two-centres-(set|counter)/],
  ['hinted handoff', /^hinted-handoff/],
  ['consistent hashing', /^(rebalance-ring|ring-.*-virtual-nodes)/],
  ['why would a worldwide video delivery network rely on consistent hashing', /^rebalance-ring$/],
  ['consistent prefix', /^answer-before-question/],
  ['replication lag', /^(eventually-consistent|own-write)/],
  ['idempotency', /^reply-lost/],
  ['linearizability', /^later-reader-sees-less$/],
  ['линеаризуемость', /^later-reader-sees-less$/],
  ['глава 8', /^reply-lost$/],
  ['lease', /^lease-expires$/],
  ['Riak', /^quorum-/],
  ['why is alice charged twice', /^reply-/],
  ['GC pause', /^lease-expires$/],
  ['шардирование', /^shard-/],
  ['failover', /^(leader-fails|failover-)/],
  ['fencing', /fenc|stonith/],
  ['Raft', /^raft-/],
  ['master', /^replication-/],
  ['master-slave', /^replication-/],
  ['master-master', /^two-centres/],
  ['мастер-мастер', /^two-centres/],
  ['slave lag', /^eventually-consistent$/],
  ['atomic broadcast', /^log-first-claim-wins$/],
  ['ZooKeeper', /^raft-lock-service$/],
  ['WAL', /^(sqlite-wal|list-log)/],
])('“%s” finds %s first', (query, id) => {
  expect(
    idsFor(query)[0],
    'A search must find the introductory scenario first. Set `start` for the term in media/topics, or remove the term from the `topics` of the other scenario',
  ).toMatch(id);
});

test.each([
  'gossip protocol',
  'what is a gossip protocol',
  'hash index',
  'LSM',
  'LSM-дерево',
  'chapter 3',
  'graph database',
  'column storage',
])('“%s” finds nothing', (query) => {
  expect(
    idsFor(query),
    'No scenario shows this term. Remove it from media/topics, or from this list if a new scenario shows it',
  ).toEqual([]);
});

test('four in five queries of readers find a right scenario in the top three', { tags: 'slow' }, () => {
  const lines = readFileSync(join(root, 'test/fixtures/reader-queries.txt'), 'utf8').trim().split(/\r?\n/).slice(1);
  const missed = lines.filter((line) => {
    const [query, pattern] = line.split(' => ') as [string, string];
    return !idsFor(query)
      .slice(0, 3)
      .some((id) => new RegExp(pattern).test(id));
  });
  expect(missed.length / lines.length, missed.join('\n')).toBeLessThanOrEqual(0.2);
});

test('a term that a section mentions only in passing finds nothing', () => {
  const idsWith = (text: string): string[] => {
    const ofSections = [...gallery.passages.ofSections, passageOf(['reply-lost'], 'Retries', [text])];
    const passages = { ...gallery.passages, ofSections };
    return createScenarioSearch({ ...gallery, passages })('semaphore').map(({ id }) => id);
  };
  expect(idsWith('A semaphore is one example.')).toEqual([]);
  expect(idsWith('A semaphore limits retries. Each retry acquires the semaphore.')).toEqual(['reply-lost']);
});

test('a term with two meanings finds both', () => {
  expect(idsFor('fencing').slice(0, 6)).toEqual(
    expect.arrayContaining(['split-brain-stonith', 'lease-expires-fenced']),
  );
});

test('every topic has a scenario, and its first scenario shows it', () => {
  const wrong = gallery.topics.filter(
    ({ term, start }) => !gallery.scenarios.some(({ id, topics }) => topics.includes(term) && (start ?? id) === id),
  );
  expect(
    wrong.map(({ term }) => term),
    'Each term in media/topics must be in the `topics` of a scenario, and of its `start` scenario if it has one',
  ).toEqual([]);
});
