// @module-tag slow
/** A verdict has no false colour or cause: split brain, untested faults, several changes and missed responses. */
import { describe, expect, test } from 'vitest';
import { eventCaption } from '../../src/trace/labels/caption';
import { find, matches } from '../../src/trace/match';
import { readSpans } from '../../src/trace/periods/spans';
import { nodeOf } from '../../src/trace/trace';
import type { EventDetails, Trace } from '../../src/trace/trace';
import { stepsOf } from '../../src/why/steps';
import { crash, delay, disconnect, drop, lose, pause, set } from './changes';
import type { Change } from './changes';
import { openBundled, tryWhatIf } from './what-if-trials';
import type { Trial } from './what-if-trials';

async function whatIf(id: string, ...changes: Change[]): Promise<Trial> {
  const original = await openBundled(id);
  let current = original;
  for (const change of changes) current = (await tryWhatIf(current, change(current.run.trace), original))!;
  return current as Trial;
}

const restart =
  (node: string, atMs: number): Change =>
  () => ({ do: 'restart', node, atUs: atMs * 1_000 });

const reboot =
  (node: string, atMs: number): Change =>
  () => ({ do: 'crash', node, atUs: atMs * 1_000, restartUs: (atMs + 2) * 1_000 });

const deliver: Change = (trace) => ({ do: 'undo', event: find(trace, { kind: 'lose' }) });

const promote: Change = () => ({ do: 'add-operation', client: 'standby-2', op: 'promote', args: {}, atUs: 600_000 });

describe('two primaries', () => {
  test.for<readonly [name: string, id: string, changes: Change[]]>([
    ['a restart after the promotion', 'replication-semi-synchronous', [restart('primary', 521)]],
    ['a restart before the promotion', 'replication-semi-synchronous', [restart('primary', 200)]],
    ['a second promotion', 'replication-semi-synchronous', [promote]],
    ['a restart and a fault', 'replication-semi-synchronous', [restart('primary', 521), pause('alice', 1, 5)]],
    ['a disconnected Raft leader', 'raft-election', [disconnect('s4', 230)]],
  ])('%s is not green, and the bar names both', async ([, id, changes]) => {
    const { bar } = await whatIf(id, ...changes);
    expect(bar!.kind).toBe('neutral');
    expect(bar!.text.match(/each act as the (?:primary|leader)/g)).toHaveLength(1);
  });

  test.for<readonly [id: string, change: Change]>([
    ['lease-expires', set('fencing', true)],
    ['lease-expires-fenced', pause('node-2', 1, 5)],
    ['two-centres-siblings', reboot('east', 31)],
  ])('fenced or intended leaders stay green in %s', async ([id, change]) => {
    expect((await whatIf(id, change)).bar!.kind).toBe('remedy');
  });

  test('the script is named if it replaces a running leader', async () => {
    const early = await whatIf('failover-manual-crash', restart('db-1', 20_000));
    expect(early.bar!.assumptions!.join()).toContain('script starts the failover although db-1 is running');
    const late = await whatIf('failover-manual-crash', restart('db-1', 80_000));
    expect([late.bar!.kind, late.bar!.assumptions]).toEqual(['failure', undefined]);
  });
});

describe('“so”', () => {
  function countsOf(trace: Trace): { event: number; text: string }[] {
    return matches(trace, { kind: 'quorum' }).map((event) => {
      const { have, of } = trace.detail(event) as EventDetails['quorum'];
      return { event, text: `${nodeOf(trace, event)} gets only ${have} of ${of}` };
    });
  }

  test.for([
    [50, 60],
    [1, 60],
    [36, 37],
  ] as const)('leads to no earlier count of votes after crashes at %i and %i ms', async ([first, second]) => {
    const { bar, run } = await whatIf('raft-crash-before-commit', crash('s3', first), crash('s2', second));
    const lastCrash = find(run.trace, { kind: 'crash', node: 's2' });
    const earlier = countsOf(run.trace).filter(({ event }) => event < lastCrash);
    expect(earlier).not.toEqual([]);
    expect(earlier.filter(({ text }) => bar!.text.includes(text))).toEqual([]);
  });

  test('leads to a count of votes that the change causes', async () => {
    const { bar } = await whatIf('commit-all-yes', crash('c', 11));
    expect(bar!.text).toMatch(/^c crashes, so tm gets only 2 of 3 votes/);
  });
});

describe('a prepared transaction', () => {
  test('holds its lock on a crashed participant, and its block continues', async () => {
    const { bar, run } = await whatIf('commit-in-doubt', crash('a', 111), reboot('b', 300));
    expect(bar!.text).toContain('holds locks on a, b, c');
    const { trace } = run;
    const changes: string[] = [];
    const read = readSpans(trace, (event, _, texts) => changes.push(`${nodeOf(trace, event)}: ${texts?.[0]}`));
    for (let event = 0; event < trace.length; event++) read(event, () => trace.detail(event));
    expect(changes).toEqual(['a: in doubt', 'b: in doubt', 'c: in doubt']);
  });

  test('is still in doubt if all participants crash', async () => {
    const { bar } = await whatIf('commit-in-doubt', crash('a', 111), crash('b', 111), crash('c', 111));
    expect(bar).toMatchObject({ kind: 'failure', text: expect.stringContaining('holds locks on a, b, c') });
  });

  test.for([
    ['before its vote', 1],
    ['after the commit', 200],
  ] as const)('is not in doubt on a participant that crashes %s', async ([, atMs]) => {
    const { run } = await whatIf('commit-all-yes', crash('a', atMs));
    expect(matches(run.trace, { kind: 'violation' })).toEqual([]);
  });
});

test('the rule of a call is about the frames that were sent', async () => {
  expect((await whatIf('frame-lost-udp', crash('alice', 1))).bar!.text).toContain(
    'every frame that was sent is played',
  );
});

describe('several changes', () => {
  test.for<readonly [name: string, first: Change, start: string]>([
    ['a repair', deliver, '“Reply charged” is no longer lost, and the shop crashes and restarts'],
    ['a remedy', set('idempotencyKey', true), 'The design includes an idempotency key, and the shop crashes'],
  ])('%s is named beside a fault, and neither gets the credit', async ([, first, start]) => {
    const { bar } = await whatIf('reply-lost', first, reboot('shop', 1));
    expect(bar!.text.slice(0, start.length)).toBe(start);
    expect(bar!.text).not.toContain(', so ');
  });

  test('the retry is named between a lost response and its result', async () => {
    const { bar } = await whatIf('stale-map-trusted', set('redirect', true), lose({ node: 'node-2', to: 'alice' }));
    expect(bar!.text).toContain('to alice is lost. alice retries, and alice gets the total 15');
  });

  test('no change is named if one has no name', async () => {
    const { bar } = await whatIf('reply-lost', set('timeout', 500_000), crash('shop', 1));
    expect(bar!.text).toMatch(/^alice’s charge now times out/);
  });
});

describe('a response that the client misses', () => {
  test.for<readonly [id: string, change: Change, clause: string]>([
    ['reply-lost', lose({ type: 'Charge' }), 'times out, although the shop responds with “Reply charged”.'],
    ['commit-all-yes', crash('alice', 21), 'is interrupted, although tm responds with “committed”.'],
    ['reply-lost', pause('shop', 1, 300), 'times out, although the shop responds with “Reply charged” too late.'],
  ])('is named in %s', async ([id, change, clause]) => {
    expect((await whatIf(id, change)).bar!.text).toContain(clause);
  });

  test.for<readonly [name: string, id: string, changes: Change[]]>([
    ['it was lost before the crash of its sender', 'reply-lost', [crash('shop', 109)]],
    ['it was sent before the crash of its sender', 'reply-lost', [crash('shop', 31)]],
    ['the verdict names its loss', 'commit-all-yes', [lose({ type: 'Result' })]],
    ['the verdict names its delay', 'commit-all-yes', [delay({ type: 'Result' }, 60_000)]],
    ['no server gets the request', 'reply-lost', [crash('shop', 1)]],
    ['it is a heartbeat', 'timeout-short', [set('queueLimit', 1), reboot('dispatcher', 2_511)]],
  ])('is not named if %s', async ([, id, changes]) => {
    expect((await whatIf(id, ...changes)).bar!.text).not.toContain('responds with');
  });
});

describe('a fault that no drawn event follows', () => {
  test.for<readonly [id: string, change: Change, start: string]>([
    ['commit-all-yes', crash('tm', 500), 'tm crashes'],
    ['reply-lost-with-key', reboot('shop', 500), 'The shop crashes and restarts'],
    ['reply-lost-with-key', pause('shop', 500, 50), 'The shop is paused for 50 ms'],
    ['quorum-majority', disconnect('replica-1', 2_000), 'replica-1 is disconnected'],
  ])('is gray in %s, and the bar says when it happens instead of the rule', async ([id, change, start]) => {
    const { bar } = await whatIf(id, change);
    expect(bar!.kind).toBe('neutral');
    expect(bar!.text).toMatch(new RegExp(`^${start} after the last response, but [^.]*\\.$`));
  });

  test('keeps the failure of the lesson', async () => {
    const { bar } = await whatIf('reply-lost', crash('shop', 500));
    expect(bar).toMatchObject({
      kind: 'failure',
      text: expect.stringMatching(/^The shop crashes[^.]*\. As in the lesson/),
    });
  });

  test('is green if an election follows', async () => {
    const { bar } = await whatIf('raft-election', crash('s4', 300));
    expect(bar).toMatchObject({ kind: 'remedy', text: expect.stringMatching(/^s4 crashes, so s\d is now the leader/) });
  });
});

describe('a verdict after an added fault', () => {
  test('keeps the error that is the subject of its lesson', async () => {
    const { bar } = await whatIf('queue-in-switch', drop({ type: 'Request', from: 'switch', nth: 1 }));
    expect(bar!.text).toMatch(/alice’s request times out\..*carol’s request still times out/);
  });

  test('limits a rule to this run if the fault hides the failure of the lesson', async () => {
    const { bar } = await whatIf('reads-go-back', drop({ type: 'Read', from: 'bob', nth: 1 }));
    expect(bar!.text).toMatch(/\. In this run, no user reads an older value after a newer one\.$/);
  });

  test('is not green if a repair has removed the work of the remedy', async () => {
    const reconnect: Change = () => ({ do: 'reconnect', node: 'db-1', atUs: 10_051_000 });
    const late = delay({ from: 'power', nth: 1 }, 5_000);
    const { bar } = await whatIf('split-brain-stonith', late, reconnect);
    expect(bar).toMatchObject({ kind: 'neutral', text: expect.stringContaining('leader rejects the second') });
  });

  test('states no rule about an edit that is not synced yet', async () => {
    const { bar } = await whatIf('offline-edit-lost', disconnect('server', 60_049));
    expect(bar!.text).toMatch(/ device still has an edit that the server has not confirmed\.$/);
  });

  test('names the work that a fault removes', async () => {
    const { bar } = await whatIf('update-finds-no-row', drop({ type: 'Put', from: 'alice', nth: 1 }));
    expect(bar!.text).toMatch(/bob’s \w+ fails.*\. No write overtakes another\.$/);
  });

  test('names the booking that has blocked a client', async () => {
    const { bar } = await whatIf('saga-blocks-booking', drop({ type: 'Compensate', nth: 1 }));
    expect(bar!.text).toContain('As in the lesson, bob was refused because of alice’s booking');
  });

  test('has the words of its lesson for the steps of a claim', async () => {
    const { run } = await whatIf('raft-lock-service', pause('s3', 1, 1));
    const steps = stepsOf(run.trace);
    const text = Array.from({ length: steps.count }, (_, k) => steps.captionOf(k + 1)).join(' ');
    expect(text).toContain('app-9 asks s2 for the lock');
    expect(text).not.toMatch(/to x/);
  });

  test('mentions no reads in a run without them', async () => {
    const { run } = await openBundled('isolation-dirty-write');
    const violation = find(run.trace, { kind: 'violation', name: 'serializable' });
    expect(eventCaption(run.trace, violation)).toBe('no serial order gives this result');
  });
});

describe('the heading of a what-if', () => {
  const read: Change = () => ({ do: 'add-operation', client: 'alice', op: 'read', args: {}, atUs: 101_000 });

  test.for<readonly [id: string, change: Change, heading: string]>([
    ['reply-lost', lose({ type: 'Charge' }), 'the request “Charge 10, order 1” is lost'],
    ['reply-lost', deliver, '“Reply charged” is no longer lost'],
    ['commit-all-yes', read, 'alice reads x at 101 ms'],
    [
      'replication-semi-synchronous',
      restart('primary', 521),
      'the primary crashes at 62 ms, and restarts 459 ms later',
    ],
  ])('has the words of the diagram in %s', async ([id, change, heading]) => {
    expect((await whatIf(id, change)).words).toBe(heading);
  });

  test('names a lost message as the verdict does', async () => {
    const { words, bar } = await whatIf('split-brain-stonith', drop({ type: 'IsOff' }));
    expect(words).not.toContain('IsOff');
    expect(bar!.text.toLowerCase()).toContain(words.toLowerCase());
  });
});
