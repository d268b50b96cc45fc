import { describe, expect, test } from 'vitest';
import { EVENT_KINDS } from '../../../src/trace/trace';
import type { EventDetail, EventKind } from '../../../src/trace/trace';
import { eventFacts } from '../../../webview/features/events/event-facts';
import { reasonSentence } from '../../../webview/features/events/event-reasons';
import { eventSentence, kindTitle } from '../../../src/diagram/labels/event-labels';
import type { EventRef } from '../../../src/diagram/labels/event-labels';

const ref = (kind: EventKind, label = '', overrides: Partial<EventRef> = {}): EventRef => ({
  index: 7,
  t: 25_000,
  node: 'alice',
  kind,
  label,
  ...overrides,
});

test.each<[EventRef, EventDetail, columns: string, full: string]>([
  [
    ref('send', 'Charge'),
    { msg: 1, to: 'shop', type: 'Charge', body: {} },
    'alice sends Charge',
    'alice sends Charge to the shop',
  ],
  [
    ref('deliver', 'Reply', { other: 'bob' }),
    { msg: 1, from: 'bob', type: 'Reply', duplicate: true, ignored: 'stale term' },
    'alice receives Reply from bob',
    'alice ignores Reply from bob again (stale term)',
  ],
  [ref('crash'), { by: 'power' }, 'alice crashes', 'alice is switched off by power'],
  [ref('restart'), { by: 'power' }, 'alice restarts', 'alice is switched on by power'],
  [
    ref('lose', 'Reply', { other: 'bob' }),
    { msg: 1, to: 'alice', type: 'Reply', reason: 'partition' },
    'Reply from bob to alice is lost',
    'Reply from bob to alice is lost in the network partition',
  ],
  [
    ref('timer-set', 'timeout'),
    { timer: 1, name: 'timeout', due: 125_000 },
    'alice starts its “timeout” timer',
    'alice starts its “timeout” timer for 100 ms',
  ],
  [
    ref('partition'),
    { groups: [['alice'], ['shop', 'bob']] },
    'the network is partitioned',
    'a network partition separates alice from the shop and bob',
  ],
  [
    ref('clock-set', 'wall'),
    { from: 9_000_000, to: 4_000_000 },
    'the clock of alice is changed',
    'the clock of alice jumps back by 5 s',
  ],
  [ref('state', 'term, role'), { set: { term: 2 }, role: 'leader' }, 'alice updates its state', 'alice becomes leader'],
  [
    ref('vote', 'bob'),
    { round: 2, voter: 'carol', for: 'bob', granted: false },
    'alice counts a vote',
    'carol refuses to vote for bob',
  ],
  [
    ref('quorum'),
    { round: 2, have: 2, need: 2, of: 3, reached: true },
    'alice counts the votes',
    'alice has a quorum of 2 of 3',
  ],
  [
    ref('invoke', 'charge'),
    { op: 1, f: 'charge', value: { amount: 10 } },
    'alice calls charge',
    'alice calls charge(10)',
  ],
  [
    ref('return', 'charge'),
    { op: 1, f: 'charge', value: 10, status: 'unknown' },
    'alice completes charge',
    'alice does not know the outcome of charge(10)',
  ],
  [ref('violation', 'once'), { invariant: 'once', detail: 'twice', events: [] }, 'once is violated', 'twice'],
])('%o', (event, detail, columns, full) => {
  expect(eventSentence(event)).toBe(columns);
  expect(eventSentence(event, detail)).toBe(full);
});

test('has a phrase and a title for every kind without event details', () => {
  for (const kind of EVENT_KINDS) {
    expect(eventSentence(ref(kind, 'x'))).not.toBe('');
    expect(kindTitle(kind)).toMatch(/^[A-Z]/);
    expect(eventFacts(ref(kind, 'x'), undefined, undefined).records).toEqual([]);
  }
});

test('escapes control characters in names', () => {
  expect(eventSentence(ref('send', 'a\nb\u202E', { other: 'c\td' }))).toBe('alice sends “a\\nb\\u202e” to c\\td');
});

describe('reasonSentence', () => {
  const lost = (reason: string): string | undefined =>
    reasonSentence(ref('lose', 'Reply', { other: 'shop' }), {
      msg: 1,
      to: 'alice',
      type: 'Reply',
      reason,
    } as EventDetail);

  test('gives a different explanation for each loss reason', () => {
    const sentences = ['dropped', 'partition', 'receiver-down', 'queue-full', 'in-flight'].map(lost);
    expect(new Set(sentences).size).toBe(5);
    for (const sentence of sentences) expect(sentence).toMatch(/^(?=.*Reply)(?=.*alice).*\.$/);
    expect(lost('partition')).toBe(
      'The network is partitioned between shop and alice, so this Reply could not get through. shop has no way to know.',
    );
  });

  test('explains ignored, delayed and duplicate messages', () => {
    const deliver = ref('deliver', 'Write', { other: 'bob' });
    expect(reasonSentence(deliver, { msg: 1, from: 'bob', type: 'Write', ignored: 'fenced' })).toBe(
      'alice discarded it. The reason it gave: fenced.',
    );
    expect(reasonSentence(deliver, { msg: 1, from: 'bob', type: 'Write', arrived: 5_000, duplicate: true })).toBe(
      'This is a further copy: alice received the same Write before. It reached alice at 5 ms and waited there until the pause was over.',
    );
    expect(reasonSentence(deliver, { msg: 1, from: 'bob', type: 'Write' })).toBeUndefined();
    expect(reasonSentence(deliver, { msg: 1, from: 'bob', type: 'Write', waited: 40_000 })).toBe(
      'This link keeps messages in order. The message arrived 40 ms later, because it was retransmitted or waited for an earlier one.',
    );
  });

  test('explains that a node was switched off', () => {
    expect(reasonSentence(ref('crash'), { by: 'power' })).toBe('alice did not fail by itself: power switched it off.');
    expect(reasonSentence(ref('crash'), {})).toBeUndefined();
  });
});

describe('facts', () => {
  test('include the endpoints of a lost message and the body from its send', () => {
    const { facts, records } = eventFacts(
      ref('lose', 'Reply', { other: 'shop' }),
      { msg: 3, to: 'alice', type: 'Reply', reason: 'dropped' },
      { msg: 3, to: 'alice', type: 'Reply', body: { ok: true } },
    );
    expect(facts.map(({ name, value }) => `${name}: ${value}`)).toEqual([
      'From: shop',
      'To: alice',
      'Type: Reply',
      'Message: no. 3',
    ]);
    expect(records).toEqual([{ name: 'Body', value: { ok: true } }]);
  });

  test('show a list or long text as a tree and a short value inline', () => {
    const displayed = (value: EventDetail): string[] => {
      const { facts, records } = eventFacts(ref('decide'), value, undefined);
      return [...facts.map(({ value: shown }) => shown), ...records.map(({ value: shown }) => JSON.stringify(shown))];
    };
    expect(displayed({ value: 'apples' })).toEqual(['apples']);
    expect(displayed({ value: ['a', 'b'] })).toEqual(['{"0":"a","1":"b"}']);
    expect(displayed({ value: 'x'.repeat(100) })).toEqual([`{"Value":"${'x'.repeat(100)}"}`]);
  });
});

test('the facts of a message have the label of its receiver', () => {
  const send = ref('send', 'GET', { labelOfNode: (id) => `coder (${id})` });
  const { facts } = eventFacts(send, { msg: 1, to: 'fixer', type: 'GET', body: {} }, undefined);
  expect(facts.slice(0, 2).map(({ value }) => value)).toEqual(['alice', 'coder (fixer)']);
});
