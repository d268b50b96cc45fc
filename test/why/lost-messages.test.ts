/** A reader loses the drawn messages of the lessons. A `reliable` message is only delayed. */
import { expect, test } from 'vitest';
import { openDraft } from '../../src/scenario/edit/draft';
import { changeMenuOf } from '../../src/scenario/offers/menu';
import { changeSetupOf } from '../../src/scenario/offers/setup';
import { unmatchedProblems } from '../../src/scenario/run/unmatched';
import { MODELS } from '../../src/models/registry';
import { runWhatIf } from '../../src/player/run/what-if';
import { whatIfText } from '../../src/scenario/edit/what-if';
import { runScenario } from '../../src/scenario/run/run';
import { eventCaption } from '../../src/trace/labels/caption';
import { find, matches } from '../../src/trace/match';
import { storyEvents } from '../../src/trace/story/story';
import { KIND, labelOf, nodeOf } from '../../src/trace/trace';
import type { EventDetails, Trace } from '../../src/trace/trace';
import { assumptionsBrokenIn } from '../../src/why/assumptions';
import { catalogueSample, sampleOf } from '../sampling';
import { endingMenus } from '../scenario/edit/ending-menus';
import { crash, disconnect, lose } from './changes';
import { openBundled, pathScenarios, tryWhatIf } from './what-if-trials';
import type { Trial } from './what-if-trials';

const ARRIVAL_CAVEAT = /assumes that every [^.]+ arrives|never arrives? at/;
const LESSONS = catalogueSample(pathScenarios(), (id) => id === 'isolation-write-skew');

function wordsOf({ bar }: Trial): string {
  return [bar!.text, ...(bar!.assumptions ?? []), ...(bar!.details ?? [])].join(' ');
}

function sendAt(trace: Trace, event: number): EventDetails['send'] {
  return trace.detail(event) as EventDetails['send'];
}

function waitingClients(trace: Trace): string[] {
  return matches(trace, { kind: 'invoke' }).flatMap((call) => (trace.partner[call]! < 0 ? nodeOf(trace, call) : []));
}

/** Returns the sends of the messages that arrive on a link, in the order of arrival. */
function arrivals(trace: Trace, from: string, to: string): number[] {
  return matches(trace, { kind: 'deliver', from, to }).map((delivery) => trace.cause[delivery]!);
}

test.for(LESSONS)('a lost reliable message of %s is sent again', async (id) => {
  const original = await openBundled(id);
  const before = original.run.trace;
  const { messages } = original.draft.scenario.world.model;
  const drawn = storyEvents(before).filter((event) => before.kind[event] === KIND.send);
  const reliable = drawn.filter((send) => messages[labelOf(before, send)]?.reliable === true);
  const others = drawn.filter((send) => !reliable.includes(send));
  for (const event of [...sampleOf(reliable, 2), ...sampleOf(others, 1)]) {
    const trial = await tryWhatIf(original, { do: 'lose', event });
    if (trial === undefined) continue;
    const { trace } = trial.run;
    const where = `event ${event}: ${wordsOf(trial)}`;
    expect(wordsOf(trial), where).not.toMatch(ARRIVAL_CAVEAT);
    expect(trial.draft.text.includes('resend: true'), where).toBe(reliable.includes(event));
    if (!reliable.includes(event)) continue;
    const [from, { to }] = [nodeOf(before, event), sendAt(before, event)];
    const copy = matches(trace, { kind: 'send' }).find((send) => trace.cause[send] === event);
    if (copy === undefined || trace.kind[trace.partner[copy]!] !== KIND.deliver) {
      const crashes = matches(trace, { kind: 'crash' }).filter((each) => [from, to].includes(nodeOf(trace, each)));
      expect(crashes.length + matches(trace, { kind: 'partition' }).length, where).toBeGreaterThan(0);
      continue;
    }
    expect(sendAt(trace, copy).body, where).toEqual(sendAt(before, event).body);
    expect(storyEvents(trace), where).toContain(copy);
    expect(trial.bar!.text, where).toContain('is lost and sent again');
    expect(waitingClients(before), where).toEqual(expect.arrayContaining(waitingClients(trace)));
    const earlier = arrivals(trace, from, to).slice(0, arrivals(trace, from, to).indexOf(copy));
    expect(
      earlier.filter((send) => send > event && messages[labelOf(trace, send)]!.reliable),
      where,
    ).toEqual([]);
  }
});

test.for(LESSONS)(
  'no first crash entry at the ending of %s gets a caveat about arrival',
  { tags: 'slow' },
  async (id) => {
    const original = await openBundled(id);
    const entries = endingMenus(original.draft, original.run.trace).flatMap((menu) =>
      menu.entries.filter(({ label }) => label === 'Crash').slice(0, 1),
    );
    expect(entries).not.toEqual([]);
    for (const { change } of sampleOf(entries, 2))
      expect(wordsOf((await tryWhatIf(original, change.gesture))!)).not.toMatch(ARRIVAL_CAVEAT);
  },
);

test('in Write skew, a lost query arrives later, and the next statement waits for it', async () => {
  const original = await openBundled('isolation-write-skew');
  const gesture = lose({ type: 'Update', node: 'anna' })(original.run.trace);
  const trial = (await tryWhatIf(original, gesture))!;
  const { trace } = trial.run;
  const sends = arrivals(trace, 'anna', 'db');
  expect(sends.map((send) => [labelOf(trace, send), sendAt(trace, send).attempt])).toEqual([
    ['Read', undefined],
    ['Update', 2],
    ['Commit', undefined],
  ]);
  expect(eventCaption(trace, sends[1]!)).toBe('anna sends “update anna” to db again');
  const menu = changeMenuOf(changeSetupOf(trial.draft.scenario.world), trace, { message: sends[1]! });
  expect(menu.entries.map(({ label }) => label)).toEqual(['Deliver the first attempt']);
  const inPlayer = runWhatIf({ scenario: whatIfText(original.draft, 'What-if'), writtenKind: 'failure', gesture });
  expect(inPlayer).toMatchObject({ run: { whatIf: { verdict: trial.bar } } });
});

test('a second loss selects the same message as it would without the retransmission', async () => {
  const original = await openBundled('isolation-write-skew');
  const first = (await tryWhatIf(original, lose({ type: 'Done', to: 'anna' })(original.run.trace)))!;
  const second = (await tryWhatIf(first, lose({ type: 'Done', to: 'anna', nth: 3 })(first.run.trace), original))!;
  expect(second.draft.scenario.world.faults.map((fault) => 'nth' in fault && fault.nth)).toEqual([1, 2]);
  expect(waitingClients(second.run.trace)).toEqual([]);
});

test('a disconnected client waits without a caveat, and continues after Reconnect', async () => {
  const original = await openBundled('isolation-write-skew');
  const cut = (await tryWhatIf(original, disconnect('anna', 1)(original.run.trace)))!;
  expect(waitingClients(cut.run.trace)).toContain('anna');
  expect(wordsOf(cut)).not.toMatch(ARRIVAL_CAVEAT);
  const healed = (await tryWhatIf(cut, { do: 'reconnect', node: 'anna', atUs: 250_000 }, original))!;
  expect(waitingClients(healed.run.trace)).toEqual([]);
  expect(healed.bar!.text).toMatch(/^anna is disconnected and reconnected \(.+ sent again\)/);
});

test('a message that is lost to a crash gets no caveat, and is not said to be sent again', async () => {
  const original = await openBundled('isolation-write-skew');
  const crashed = (await tryWhatIf(original, crash('db', 1)(original.run.trace)))!;
  expect(wordsOf(crashed)).not.toMatch(ARRIVAL_CAVEAT);
  const lost = (await tryWhatIf(original, lose({ type: 'Read' })(original.run.trace)))!;
  const both = (await tryWhatIf(lost, crash('db', 100)(lost.run.trace), original))!;
  expect(wordsOf(both)).not.toMatch(/sent again|arrives/);
});

function runWith(fault: string): { readonly caveats: string[]; readonly trace: Trace; readonly warnings: string[] } {
  const workload = '[{ at: 0ms, client: anna, op: read }]';
  const text = `faultline: 1\nmodel: isolation\nnodes: { session: [anna] }\nuntil: 1s\nworkload: ${workload}\nfaults: [${fault}]`;
  const opened = openDraft(text, MODELS);
  if (!opened.ok) throw new Error(opened.message);
  const { scenario } = opened.draft;
  const { trace } = runScenario(scenario);
  const warnings = unmatchedProblems(text, scenario, trace).map(({ message }) => message);
  return { trace, warnings, caveats: assumptionsBrokenIn(scenario.world, trace).map((each) => each.text) };
}

test.for(['lose: { type: Read }', 'partition: { until: 50ms, groups: [[anna], [db]] }'])(
  'without the key, the caveat of “%s” names it',
  (fault) => {
    const { trace, caveats } = runWith(fault);
    expect(find(trace, { kind: 'deliver' })).toBe(-1);
    expect(caveats).toEqual([expect.stringMatching(/^This model assumes that every query .+ “resend: true”/)]);
  },
);

test('a message that is lost on every attempt is retried until the end, without a caveat', () => {
  const { trace, caveats, warnings } = runWith('lose: { type: Read, resend: true }');
  expect([matches(trace, { kind: 'send' }).length, caveats, warnings]).toEqual([6, [], []]);
});
