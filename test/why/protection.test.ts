import { expect, test } from 'vitest';
import { choicesInEffect, protectionIn, ruleOf } from '../../src/why/outcome/protection';
import { bundledRun } from '../notes/runs';

test('a longer timeout is no protection, because a slower node still exceeds it', () => {
  const rule = ruleOf(bundledRun('timeout-short'));
  const mitigated = bundledRun('timeout-long');
  expect(choicesInEffect(mitigated.scenario.world)).toMatchObject([
    { name: 'a longer timeout', protects: expect.arrayContaining([...rule.properties]) },
  ]);
  expect(protectionIn(mitigated, rule)).toBeUndefined();
});

test('an idempotency key is a protection', () => {
  const rule = ruleOf(bundledRun('reply-lost'));
  expect(protectionIn(bundledRun('reply-lost-with-key'), rule)).toMatch(/idempotency key/);
});

test.each([
  ['waiting for the coordinator', 'commit-all-yes', 'commit-heuristic'],
  ['phoenix servers', 'phoenix-failover', 'phoenix-overwrites-patch'],
  ['a shared-nothing architecture', 'machines-shared-nothing', 'machines-shared-disk'],
  ['a total computed from the copies', 'photos-same-names', 'photos-running-total'],
  ['a token on the first read', 'lease-read-fenced', 'lease-old-token-first'],
  ['a masking quorum', 'register-masking', 'register-liar'],
  ['more than three generals per traitor', 'generals-four-general-lies', 'generals-three-general-lies'],
  ['3f + 1 replicas', 'pbft-two-stories', 'pbft-two-liars'],
])('“%s” has no parameters, and is in effect in %s but not in %s', (name, remedy, failure) => {
  const namesIn = (id: string) => choicesInEffect(bundledRun(id).scenario.world).map((choice) => choice.name);
  expect(namesIn(remedy)).toContain(name);
  expect(namesIn(failure)).not.toContain(name);
});
