/** The declaration of controls, their tracks at the edges, and their what-ifs in the editor. */
import { describe, expect, onTestFinished, test } from 'vitest';
import { movedText, trackText } from '../../src/base/control';
import { createViewControls } from '../../src/host/scenario/changes/view-controls';
import type { ShownWhatIf } from '../../src/host/scenario/changes/view-controls';
import { openScenario } from '../../src/host/scenario/open/open-scenario';
import { describeSteps } from '../../src/host/scenario/what-if/what-if';
import type { LiveRun } from '../../src/host/view/feed';
import { MODELS } from '../../src/models/registry';
import { runTrack } from '../../src/player/run/control-track';
import { runWhatIf } from '../../src/player/run/what-if';
import type { Change } from '../../src/scenario/edit/change';
import { openDraft } from '../../src/scenario/edit/draft';
import type { Draft } from '../../src/scenario/edit/draft';
import { applyToDraft } from '../../src/scenario/edit/edit-scenario';
import { parseScenario } from '../../src/scenario/parse/parse';
import { hashOf, runScenario } from '../../src/scenario/run/run';
import { hashTrace } from '../../src/trace/hash';
import { matches } from '../../src/trace/match';
import { bundledFiles, idOf } from '../bundled';

const BASE = `faultline: 1
model: request-reply
nodes: { client: [alice], server: [shop] }
params: { timeout: 100ms, retries: 1 }
network: { loss: 0 }
workload: [{ at: 0ms, client: alice, op: charge }]
faults:
  - lose: { type: Reply, nth: 1 }
  - slow: { node: shop, at: 200ms, until: 300ms, factor: 2 }
until: 400ms
`;
const TIMEOUT = 'params.timeout, from: 100ms, to: 900ms, step: 400ms';
const KEY = 'params.idempotencyKey';
const SLOW = 'faults.1.slow.at, from: 200ms, to: 400ms, step: 200ms';

const textWith = (...sets: string[]): string =>
  `${BASE}controls:\n${sets.map((set, k) => `  - { label: C${k}, set: ${set} }\n`).join('')}`;
const draftOf = (text: string): Draft => (openDraft(text, MODELS) as { draft: Draft }).draft;

describe('the declaration', () => {
  test.for<[string, unknown[]]>([
    [KEY, [false, true]],
    ['params.retries, from: 0, to: 3', [0, 1, 2, 3]],
    ['params.timeout, from: 50ms, to: 130ms, step: 60ms', [50_000, 100_000, 110_000, 130_000]],
    ['network.loss, from: 0.1, to: 0.4, step: 0.1', [0, 0.1, 0.2, 0.3, 0.4]],
  ])('has both ends and the own value: %s', ([set, values]) => {
    expect(draftOf(textWith(set)).scenario.controls![0]!.values).toEqual(values);
  });

  test.for<[string, string]>([
    ['params.timeout, from: 1s, to: 1s', 'range is empty'],
    ['params.timeout, from: 2s, to: 1s', 'range is empty'],
    ['params.timeout, from: 1s', 'needs the key "to"'],
    ['params.timeout, from: 5, to: 1s', 'unit'],
    ['params.timeout, from: 1s, to: 2s, step: 0ms', 'at most 100 steps'],
    ['faults.1.slow.node', 'a control sets a number'],
    [KEY, 'another control'],
  ])('reports an error at its line: %s', ([set, message]) => {
    const { problems } = parseScenario(textWith(KEY, set), MODELS);
    expect(problems).toMatchObject([{ severity: 'error', line: 13 }]);
    expect(problems[0]!.message).toContain(message);
  });

  test.for(['params.timeot', 'faults.2.slow.at, from: 1s, to: 2s'])('without a target is a warning: %s', (set) => {
    const { problems, scenario } = parseScenario(textWith(KEY, set), MODELS);
    expect(problems).toMatchObject([{ severity: 'warning', line: 13 }]);
    expect(problems[0]!.message).toContain(`no value "${set.split(',')[0]}"`);
    expect(scenario!.controls!.map(({ label }) => label)).toEqual(['C0']);
  });

  test.for<[string, object]>([
    ['from: 1, to: 3, switch: true', { isSwitch: true, values: [1, 3], texts: ['off', 'on'] }],
    ['from: 1, to: 2', { isSwitch: false, values: [1, 2] }],
    ['from: 0, to: 3, switch: true', { isSwitch: false, values: [0, 1, 2, 3] }],
  ])('a number has a switch on request, if its value is one of the ends: %s', ([range, control]) => {
    expect(draftOf(textWith(`params.retries, ${range}`)).scenario.controls).toMatchObject([control]);
  });

  test('changes no hash', () => {
    expect(hashOf(runScenario(draftOf(textWith(SLOW)).scenario))).toBe(hashOf(runScenario(draftOf(BASE).scenario)));
  });

  test.for<[Change, string[]]>([
    [{ do: 'remove', path: ['faults', 0] }, ['faults.0.slow.at']],
    [{ do: 'insert', path: ['faults'], at: 1, value: { lose: { type: 'Charge' } } }, ['faults.2.slow.at']],
    [{ do: 'remove', path: ['faults', 1] }, []],
    [{ do: 'remove', path: ['faults'] }, []],
  ])('follows its value through an edit: %j', ([change, sets]) => {
    for (const others of [[], [KEY]]) {
      const { draft } = applyToDraft(draftOf(textWith(SLOW, ...others)), change) as { draft: Draft };
      expect(draft.value.controls?.map(({ set }) => set) ?? []).toEqual([...sets, ...others]);
    }
  });

  const EXTEND = 'faultline: 1\nextend: base.scenario.yaml\n';
  const PAUSE = '{ pause: { node: shop, at: 320ms, for: 50ms } }';
  test.for<[string, string, number, string]>([
    ['without extend', BASE, 1, 'slow'],
    ['with inherited faults', EXTEND, 1, 'slow'],
    ['with its own faults', `${EXTEND}faults: [{ lose: { type: Reply, nth: 1 } }, ${PAUSE}]\n`, 1, 'pause'],
    ['with a fault under also', `${EXTEND}also:\n  faults: [${PAUSE}]\n`, 2, 'pause'],
  ])('keeps its layout and comments %s', ([, head, index, fault]) => {
    const controlsAt = (at: number): string =>
      `controls:\n  # Ask first.\n  - label: Start # keep short\n    set: faults.${at}.${fault}.at\n    from: 200ms\n    to: 320ms\n`;
    const files = { at: 'variant.scenario.yaml', read: () => BASE };
    for (const removed of ['', '  - { label: Loss, set: faults.0.lose.nth, from: 1, to: 2 }\n']) {
      const { draft } = openDraft(head + controlsAt(index) + removed, MODELS, files) as { draft: Draft };
      const { text } = (applyToDraft(draft, { do: 'remove', path: ['faults', 0] }) as { draft: Draft }).draft;
      expect(text.slice(text.indexOf('controls:'))).toBe(controlsAt(index - 1));
    }
  });
});

test.for<[string, string[]]>([
  [SLOW, ['violation', 'invalid']],
  ['params.retries, from: 0, to: 1', ['unprotected harm', 'violation']],
  ['faults.0.lose.nth, from: 1, to: 2', ['violation', 'inconclusive']],
  // The retry follows `until`.
  [TIMEOUT, ['violation', 'violation', 'violation']],
])('a track shows no false success: %s', ([set, track]) => {
  const controls = draftOf(textWith(set)).scenario.controls!;
  expect(runTrack({ scenario: BASE, controls, positions: [0], control: 0 })).toEqual(track);
});

test.for([
  { order: 'wall-clock', position: 0, isLost: true },
  { order: 'wall-clock', position: 1, isLost: false },
  { order: 'version-vector', position: 0, isLost: false },
])('the outcome names a lost concurrent write: %j', ({ order, position, isLost }) => {
  const scenario = `faultline: 1
model: last-write-wins
params: { order: ${order} }
nodes: { client: [alice, bob], replica: [node-1, node-2] }
network: { latency: 2ms }
workload: [{ at: 0ms, client: alice, op: add }, { at: 9ms, client: bob, op: add }]
until: 100ms
controls: [{ label: bob writes at, set: workload.1.at, from: 1ms, to: 9ms, step: 4ms }]
`;
  const controls = draftOf(scenario).scenario.controls!;
  const response = runWhatIf({ scenario, gesture: { do: 'set-controls', controls, positions: [position] } });
  expect(response).toHaveProperty('run.whatIf.caveats', isLost ? [expect.stringContaining('lost update')] : []);
});

test('separates a value from a label that ends in a number', () => {
  const [control] = draftOf(textWith(KEY)).scenario.controls!;
  const texts = ['Key', 'Key of shop-2'].map((label) => movedText([{ ...control!, label }], [1]));
  expect(texts).toEqual(['Key on', 'Key of shop-2: on']);
});

test('names the value of a switch only if its label names just the parameter', () => {
  const [control] = draftOf(textWith(KEY)).scenario.controls!;
  const level = { ...control!, path: ['params', 'level'], values: ['none', 'read-committed'] };
  const texts = ['Isolation level', 'Read committed level', 'No dirty reads'].map((label) =>
    movedText([{ ...level, label }], [1]),
  );
  expect(texts).toEqual(['Isolation level on (read-committed)', 'Read committed level on', 'No dirty reads on']);
});

test('omits the scenario’s value from a track that has no position for it', () => {
  const [control] = draftOf(textWith(KEY)).scenario.controls!;
  expect(trackText({ ...control!, own: -1 }, ['violation', 'violation'])).toBe('Fails: off and on.');
});

test('names both positions of a switch that have the same result', () => {
  const [control] = draftOf(textWith(KEY)).scenario.controls!;
  expect(trackText(control!, ['violation', 'violation'])).toContain('Fails: off and on.');
});

describe('in the editor', () => {
  const hashes = ({ trace }: LiveRun): Promise<string[]> => Promise.resolve([hashTrace(trace)]);

  async function open(text: string) {
    const scenario = openScenario({
      text: () => text,
      writability: { bundled: false, readOnly: false },
      onProblems() {},
      onError: (error) => expect.unreachable(String(error)),
    });
    scenario.show();
    onTestFinished(() => scenario.dispose());
    const shown: ShownWhatIf = {
      steps: () => scenario.whatIf,
      original: () => scenario.original?.run,
      push: ({ step }) => Promise.resolve(void scenario.setWhatIf([...scenario.whatIf, step])),
      undo: () => scenario.setWhatIf(scenario.whatIf.slice(0, -1)),
    };
    const controls = createViewControls(scenario, shown);
    return { scenario, shown, controls, key: (await controls.state())!.key };
  }

  test('each release is one step with the previewed run, and the own values end the what-if', async () => {
    const { scenario, controls, key } = await open(textWith(TIMEOUT, KEY));
    const moves = [
      { control: 0, positions: [2, 0] },
      { control: 1, positions: [2, 1] },
      { control: 0, positions: [0, 1] },
    ];
    for (const [k, move] of moves.entries()) {
      const [preview] = await controls.previews({ key, settings: [move.positions] }, hashes);
      expect(await controls.set({ key, ...move })).toEqual({});
      expect([scenario.whatIf.length, hashTrace(scenario.run!.trace)]).toEqual([k + 1, preview![0]]);
    }
    expect([describeSteps(scenario.whatIf), scenario.parsed!.scenario!.world.untilUs]).toEqual(['C1: on', 400_000]);
    expect(await controls.track({ key, control: 0, positions: [0, 1] })).toEqual([
      'protected',
      'protected',
      'protected',
    ]);
    await controls.set({ key, control: 1, positions: [0, 0] });
    expect(scenario.whatIf).toEqual([]);
  });

  test.for(['before', 'during'])(
    'applies a switch to a failing run that a search shows %s the request',
    async (when) => {
      const { scenario, shown, controls, key } = await open(textWith(SLOW, KEY));
      const own = scenario.run!;
      const failing = { ...own, code: { ...own.code!, scenarioText: BASE.replace('retries: 1', 'retries: 3') } };
      const earlier = when === 'during' ? [own] : [];
      shown.original = () => earlier.pop() ?? failing;
      const pushed: unknown[] = [];
      shown.push = ({ draft }) => Promise.resolve(void pushed.push(draft.scenario.world.params));
      expect(await controls.set({ key, control: 1, positions: [0, 1] })).toEqual({});
      expect(pushed).toMatchObject([{ retries: 3, idempotencyKey: true }]);
      // A failing run has its own faults.
      expect((await controls.set({ key, control: 0, positions: [1, 1] })).problem).toContain('has changed');
    },
  );

  test.for([
    { charges: 1, isFull: true },
    { charges: 20, isFull: false },
  ])('a batch of previews has the first settings, and fewer of longer runs: %j', async ({ charges, isFull }) => {
    const text = textWith('params.retries, from: 0, to: 19');
    const { controls, key } = await open(text.replace('op: charge', `$&, repeat: { count: ${charges}, every: 100us }`));
    const settings = Array.from({ length: 20 }, (_, k) => [19 - k]);
    const retries = ({ scenario }: LiveRun): Promise<unknown[]> => Promise.resolve([scenario!.world.params['retries']]);
    const batch = await controls.previews({ key, settings }, retries);
    expect(batch).toEqual(settings.slice(0, Math.max(1, batch.length)));
    expect(batch.length === 16).toBe(isFull);
  });

  test('refuses a position that cannot run, with the reason', async () => {
    const { scenario, controls, key } = await open(textWith(SLOW));
    expect((await controls.set({ key, control: 0, positions: [1] })).problem).toContain('until');
    expect(scenario.whatIf).toEqual([]);
  });

  test('updates a long run on release only', { tags: 'slow' }, async () => {
    const { scenario, controls, key } = await open(
      textWith(KEY).replace('op: charge', 'op: charge, repeat: { count: 500, every: 100us }'),
    );
    expect(await controls.previews({ key, settings: [[1]] }, hashes)).toEqual([[]]);
    await controls.set({ key, control: 0, positions: [1] });
    expect(scenario.run!.scenario!.world.params['idempotencyKey']).toBe(true);
  });
});

test('the backoff switch extends the retry storm until both searches succeed', { tags: 'slow' }, () => {
  const scenario = bundledFiles('.scenario.yaml').find(({ path }) => idOf(path) === 'retry-storm')!.text;
  const controls = draftOf(scenario).scenario.controls!;
  const response = runWhatIf({ scenario, gesture: { do: 'set-controls', controls, positions: [1] } });
  if ('refusal' in response) throw new Error(response.refusal);
  const { trace } = runScenario(draftOf(response.run.whatIf!.scenario).scenario);
  expect(matches(trace, { kind: 'return', status: 'ok' })).toHaveLength(2);
  expect(response.run.whatIf!.verdict?.kind).toBe('remedy');
});
