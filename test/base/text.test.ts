import { describe as group, expect, it } from 'vitest';
import { callText, describe } from '../../src/trace/labels/transcript';
import { oneLine, plainText, truncateText } from '../../src/base/wording/text';
import { nearest } from '../../src/base/wording/suggest';
import { EVERY_KIND, LOST_REPLY, traceOfSteps } from '../trace/traces';

group('text', () => {
  it('quotes values only where necessary', () => {
    expect(
      plainText({ amount: 10, to: 'shop', note: 'two words', list: [1, null, true], empty: {}, word: 'true' }),
    ).toBe('{amount: 10, to: shop, note: "two words", list: [1, null, true], empty: {}, word: "true"}');
  });

  it('limits length and depth', () => {
    const long = plainText(
      Array.from({ length: 10_000 }, (_, i) => i),
      40,
    );
    expect(long).toHaveLength(40);
    expect(long.endsWith('…')).toBe(true);
    let deep: unknown = 1;
    for (let i = 0; i < 5000; i++) deep = [deep];
    expect(plainText(deep as never)).toBe('[[[[[[…]]]]]]');
    expect(truncateText('a😀b', 3)).toBe('a…');
  });

  it('escapes line breaks and control characters', () => {
    const hostile = 'a\nb\tc\u202egnp.exe\u2028d\u0000';
    for (const text of [oneLine(hostile), plainText(hostile), plainText({ [hostile]: hostile })]) {
      expect(text).not.toMatch(/[\n\t\u202e\u2028\u0000]/);
    }
  });

  it('suggests only similar names', () => {
    expect(nearest('delivr', ['send', 'deliver', 'lose'])).toBe('deliver');
    expect(nearest('snd', ['send', 'deliver', 'lose'])).toBe('send');
    expect(nearest('lsoe', ['send', 'deliver', 'lose'])).toBe('lose');
    expect(nearest('banana', ['send', 'deliver', 'lose'])).toBeUndefined();
    expect(nearest('', ['send'])).toBeUndefined();
  });
});

group('describing events', () => {
  it('describes every event kind', () => {
    const trace = traceOfSteps(EVERY_KIND);
    expect(EVERY_KIND.map((_, i) => describe(trace, i))).toMatchInlineSnapshot(`
      [
        "becomes follower, sets term = 1, log = []",
        "becomes leader",
        "invokes write(x, 3)",
        "sends Write to b {x: 3, name: "A \\"quoted\\" <name> & \\n more"}",
        "sets timer retry for 5 ms",
        "sets timer give up for 9 ms",
        "is paused",
        "goes on",
        "receives Write from a {x: 3, name: "A \\"quoted\\" <name> & \\n more"}, which waited 30 µs",
        "receives Write again from a {x: 3, name: "A \\"quoted\\" <name> & \\n more"}, ignores it: already seen",
        "writes wal, not yet durable",
        "renames wal to wal.1, not yet durable",
        "crashes",
        "loses what was not synced of wal",
        "network partition: a | b",
        "sends Write to b",
        "never gets Write from a: the network was partitioned",
        "partition healed: a | b",
        "restarts",
        "reads wall clock: 1.00018 s (between 1 s and 1.00036 s)",
        "reads vector clock: {a: 3, b: 1}",
        "clock jumps back by 1 s, to 190 µs",
        "clock drifts by 200 ppm",
        "votes for a in round 2",
        "has 2 of 2 in round 2, needs 2: quorum reached",
        "decides [x, 3]",
        "timer retry fires",
        "cancels timer give up",
        "returns from write(x, 3): outcome unknown",
        "violates durable: x was lost",
        "note: the end",
        "sends Bye to b",
        "never gets Bye from a: still in flight at the end",
      ]
    `);
  });
  it('describes the events of the lost reply', () => {
    const trace = traceOfSteps(LOST_REPLY);
    expect(describe(trace, 5)).toBe('receives Charge from alice {amount: 10}');
    expect(describe(trace, 8)).toBe('never gets Reply from shop: dropped on the way');
    expect(describe(trace, 17)).toBe('returns from charge(amount: 10): ok charged');
  });
  it('formats operations as calls', () => {
    expect(callText('read', 'x', undefined)).toBe('read(x)');
    expect(callText('cas', 'x', [1, 2])).toBe('cas(x, [1, 2])');
    expect(callText('charge', undefined, { amount: 1, to: 'b' })).toBe('charge(amount: 1, to: b)');
  });
});
