/** The chapter note of a step follows the run. */
import { describe, expect, test } from 'vitest';
import { MODELS } from '../../src/models/registry';
import { originalsOf } from '../../src/notes/course/namesake';
import { pinNotes } from '../../src/notes/user/pins';
import { buildDeck } from '../../src/player/build-deck';
import { openRun } from '../../src/player/run/open-run';
import { sectionInDeck } from '../../src/player/run/step-section';
import { runWhatIf } from '../../src/player/run/what-if';
import { sectionOfStep } from '../../src/rpc/note-section';
import type { Gesture } from '../../src/scenario/edit/gesture';
import { bundledIdOf } from '../../src/scenario/parse/base-path';
import { parseScenario } from '../../src/scenario/parse/parse';
import { faultEvents } from '../../src/scenario/run/fault-events';
import { runUnjudged } from '../../src/scenario/run/run';
import { sentenceOf, withSentence } from '../../src/trace/lesson';
import { find, matches } from '../../src/trace/match';
import type { EventRule } from '../../src/trace/match';
import type { EventDetails, Trace } from '../../src/trace/trace';
import { runSections } from '../../src/why/run-sections';
import { stepsOf } from '../../src/why/steps';
import { bundledFiles, bundledGallery, idOf } from '../bundled';
import { memoryEnvironment } from '../player/environment';
import { OWN_SUBJECTS, ownScenarioText } from './own-scenarios';

const FILE = 'mine.scenario.yaml';
const NETWORKS = 'ch8/unreliable-networks';
const SHOP = `faultline: 1
model: request-reply
nodes: { client: [alice], server: [shop] }
workload: [{ at: 10ms, client: alice, op: charge }]
`;

const bundledText = (id: string | undefined): string | undefined =>
  bundledFiles('.scenario.yaml').find(({ path }) => idOf(path) === id)?.text;

function open(text: string) {
  const parsed = parseScenario(text, MODELS, { at: FILE, read: (path) => bundledText(bundledIdOf(path)) });
  expect(parsed.scenario, JSON.stringify(parsed.problems)).toBeDefined();
  const scenario = parsed.scenario!;
  const { trace } = runUnjudged(scenario);
  const { notes } = pinNotes(scenario, trace);
  const sections = runSections(scenario, trace, originalsOf(bundledGallery(), FILE, scenario));
  const steps = stepsOf(
    trace,
    notes.map(({ event }) => event),
  );
  const at = (rule: EventRule) => sectionOfStep(notes, sections, steps.eventsOf(steps.stepOf(find(trace, rule))));
  return { scenario, trace, at, ending: sectionOfStep(notes, sections, 'ending') };
}

/** The run of a bundled scenario, without its links. */
const unlinked = (id: string) => open(`faultline: 1\nextend: ${id}\nnotes: []`);

describe('a fault of the user', () => {
  test.each<[string, EventRule, string]>([
    ['lose: { type: Charge, nth: 1 }', { kind: 'lose' }, `${NETWORKS}#lost-request`],
    ['lose: { type: Reply, nth: 1 }', { kind: 'lose' }, `${NETWORKS}#lost-reply`],
    ['delay: { type: Charge, nth: 1, by: 5ms }', { kind: 'deliver' }, 'ch8/partitions-and-delays#unbounded-delays'],
    ['duplicate: { type: Charge, after: 5ms }', { kind: 'deliver', node: 'shop', nth: 2 }, NETWORKS],
    ['crash: { node: shop, at: 15ms }', { kind: 'crash' }, `${NETWORKS}#node-crash`],
    ['crash: { node: shop, after: { kind: send } }', { kind: 'crash' }, `${NETWORKS}#node-crash`],
    ['pause: { node: shop, at: 15ms, for: 30ms }', { kind: 'pause' }, `${NETWORKS}#paused-node`],
    ['partition: { at: 5ms, groups: [[alice], [shop]] }', { kind: 'partition' }, 'ch8/partitions-and-delays'],
    ['clock: { node: shop, at: 15ms, jump: 1s }', { kind: 'clock-set' }, 'ch8/clocks#clock-steps'],
    ['clock: { node: shop, at: 15ms, drift: 100ppm }', { kind: 'clock-set' }, 'ch8/clocks#clock-drift'],
  ])('%s has its section at its step only', (fault, rule, see) => {
    const { at, ending } = open(`${SHOP}faults:\n  - ${fault}`);
    expect(at(rule)).toBe(see);
    expect([at({ kind: 'invoke' }), ending]).not.toContain(see);
  });

  test('is no lost request if it is between servers', () => {
    expect(open(ownScenarioText('promotion')).at({ kind: 'lose', type: 'Replicate' })).toBe(NETWORKS);
  });

  test('is only the added one in a variant', () => {
    const { at } = open(
      'faultline: 1\nextend: leader-fails\nnotes: []\nalso:\n  faults: [{ crash: { node: db-2, at: 3s } }]',
    );
    expect(at({ kind: 'crash', node: 'db-1' })).toMatch(/^ch5\/failover/);
    expect(at({ kind: 'crash', node: 'db-2' })).toBe(`${NETWORKS}#node-crash`);
  });

  test('is at the message that the kernel drops', () => {
    const { scenario, trace } = open(ownScenarioText('cart'));
    const isDropped = (run: Trace, event: number) => (run.detail(event) as EventDetails['lose']).reason === 'dropped';
    for (const rule of [{}, { type: 'Put' }, { from: 'database' }, { to: 'client-2' }]) {
      for (let nth = 1; nth <= matches(trace, { kind: 'send' }).length; nth++) {
        const faults = [{ kind: 'lose', ...rule, nth }] as const;
        const changed = runUnjudged({ ...scenario, world: { ...scenario.world, faults } }).trace;
        const dropped = matches(changed, { kind: 'lose' }).filter((event) => isDropped(changed, event));
        expect(faultEvents(faults[0], faults, changed)).toEqual(dropped);
      }
    }
  });
});

test('an author’s section wins at its step, and lasts except at a fault', () => {
  const { at, ending } = open(`${SHOP}faults: [{ lose: { type: Reply, nth: 1 } }, { crash: { node: shop, at: 90ms } }]
notes: [{ at: { kind: lose }, see: ch8/timeouts }]`);
  const sections = (['invoke', 'lose', 'crash', 'return'] as const).map((kind) => at({ kind }));
  expect(sections).toEqual([NETWORKS, 'ch8/timeouts', `${NETWORKS}#node-crash`, 'ch8/timeouts']);
  expect(ending).toBe('ch8/timeouts');
});

test('a copy of a bundled scenario has its first section from the start', () => {
  expect(open(bundledText('reply-lost')!).at({ kind: 'invoke' })).toBe(`${NETWORKS}#lost-reply`);
});

describe('the subject', () => {
  test('is the violation that the result names, which need not be the first', () => {
    const { scenario, trace } = open(ownScenarioText('doctors'));
    const event = find(trace, { kind: 'violation', name: 'serializable' });
    const named = withSentence(trace, { event, text: 'It fails.', kind: 'failure' });
    expect(runSections(scenario, named)?.subject).toBe('ch7/isolation#serializability');
  });

  test('can be the failure of a checker, which also labels the result', () => {
    const { trace, ending } = open('faultline: 1\nextend: later-reader-sees-less\ntitle: Mine\nnotes: []');
    expect([ending, sentenceOf(trace)?.result]).toEqual(['ch9/linearizability', 'not linearizable']);
  });

  test('is a design choice only if it has acted', () => {
    const withKey = `${SHOP}params: { idempotencyKey: true }\n`;
    expect(open(withKey).ending).toBe(NETWORKS);
    expect(open(`${withKey}faults: [{ lose: { type: Reply, nth: 1 } }]`).ending).toBe(`${NETWORKS}#idempotency-keys`);
  });

  test('is the choice that prevents a violation, if one setting adds several', () => {
    expect(unlinked('isolation-lost-update-prevented').ending).toBe('ch7/isolation#lost-updates');
    expect(unlinked('isolation-phantom-prevented').ending).toBe('ch7/isolation#phantoms');
  });
});

describe('the player', { tags: 'slow' }, () => {
  /** Returns the distinct headings of the steps, and then that of the ending. */
  async function headings(text: string, change?: (trace: Trace) => Gesture): Promise<(string | undefined)[]> {
    const { deck } = await buildDeck({ files: [FILE] }, memoryEnvironment({ [FILE]: text }));
    const original = deck.pages.at(-1)!.run!;
    let shown = openRun(original, 800);
    if (change !== undefined) {
      const response = runWhatIf({ scenario: original.whatIf!.scenario, gesture: change(shown.trace) });
      if ('refusal' in response) throw new Error(response.refusal);
      shown = openRun(response.run, 800);
    }
    const ofSteps = new Set(shown.steps.map(({ events }) => sectionInDeck(deck, original, shown, events)));
    return [...ofSteps, sectionInDeck(deck, original, shown, 'ending')].map((see) => see && deck.sections[see]!.title);
  }
  const lose =
    (type: string) =>
    (trace: Trace): Gesture => ({ do: 'lose', event: find(trace, { kind: 'send', type }) });

  test.each(Object.entries(OWN_SUBJECTS))('ends %s with “%s”', async (name, heading) => {
    expect((await headings(ownScenarioText(name))).at(-1)).toBe(heading);
  });

  test('has the sections of a what-if', async () => {
    expect(await headings(SHOP, lose('Reply'))).toEqual(['Idempotency keys', 'Lost reply', 'Idempotency keys']);
    expect((await headings(bundledText('reply-lost')!, lose('Charge'))).slice(0, 2)).toEqual([
      'Unknown outcome',
      'Lost request',
    ]);
  });
});
