/** Tests captions: their form in all bundled scenarios, and their default words. */
import { describe, expect, test } from 'vitest';
import { pinNote } from '../../../src/notes/user/pins';
import { captionSourceOf, eventCaption, stepCaption } from '../../../src/trace/labels/caption';
import { traceOf } from '../../../src/trace/trace';
import type { Show } from '../../../src/trace/trace';
import { stepsOf } from '../../../src/why/steps';
import { bundledFiles, idOf, isFlagship } from '../../bundled';
import type { BundledFile } from '../../bundled';
import { sharedParse, sharedRun } from '../../bundled-runs';
import { catalogueSample } from '../../sampling';
import { traceOfSteps } from '../traces';
import type { Step } from '../traces';

const FILES = bundledFiles('.scenario.yaml');

function captionsOf({ text, files }: BundledFile): string[] {
  const scenario = sharedParse(text, files).scenario!;
  const { trace } = sharedRun(scenario);
  const noted = scenario.notes.map((note) => pinNote(note, trace).event);
  const steps = stepsOf(trace, noted);
  return Array.from({ length: steps.count }, (_, k) => steps.captionOf(k + 1));
}

const DEFECTS = {
  'no full stop': /[^.?!…]$/,
  'a semicolon': /;/,
  'a third sentence': /\. .*\. /,
  'a label after a name': /(?:^|\. )\S+: /,
  'a placeholder': /[{}]|undefined|\bnull\b/,
  'the name of a field': /(?:sets|updates) “” to (?:empty|\d+ entr)|updates (?:“”|its state)/,
  'a label without a verb': /\brecords “”/,
  'a time with microseconds': /\d\d\.\d{3} ms|\.\d{4,} s/,
  'a repeated verb': /\b(times|loses|gets|sends|reads|becomes) [^.]*and \1\b| and (?:out|up|back)\b/,
  'more than 25 words': /(?:\S+ ){25}/,
};

test.each(catalogueSample(FILES, isFlagship).map((file) => ({ file, id: idOf(file.path) })))(
  'each caption of $id is one or two short sentences',
  ({ file }) => {
    const defects = captionsOf(file).flatMap((caption) =>
      Object.entries(DEFECTS).flatMap(([defect, pattern]) =>
        pattern.test(caption.replace(/“[^”]*”/g, '“”')) ? [`${defect}: ${caption}`] : [],
      ),
    );
    expect(defects, 'A caption is one or two short sentences. Add or shorten a rule in `show.captions`').toEqual([]);
  },
);

test.each([
  [2, "bob writes “rice” to db. Meanwhile, db handles alice's request and stores “tea”."],
  [6, "alice writes “tea+jam” to db. Meanwhile, db handles bob's request and returns “tea” and “rice”."],
  [7, 'db keeps “tea+jam” and “rice” as siblings. Meanwhile, bob reads “tea” and “rice”.'],
  [12, 'alice writes “tea+jam+rice+oil” to db. bob gets the acknowledgement for “tea+rice+figs”.'],
])('in step %i of the shopping cart, the second sentence does not read as an effect of the first', (step, caption) => {
  expect(captionsOf(FILES.find(({ path }) => idOf(path) === 'cart-five-writes')!)[step - 1]).toBe(caption);
});

describe('without phrases for captions', () => {
  /** Returns the caption of the events from `first` on, as one step. */
  function captionOf(steps: readonly Step[], first = 0, show: Show = {}): string {
    const plain = traceOfSteps(steps);
    const events = steps.map((_, i) => i).slice(first);
    return stepCaption(captionSourceOf(traceOf({ ...plain.header, show }, plain)), events);
  }
  const prepare: Step[] = [
    { t: 0, node: 's3', kind: 'send', msg: 1, to: 's1', type: 'prepare', body: { ballot: 2 } },
    { t: 5, node: 's1', kind: 'deliver', cause: 0, msg: 1, from: 's3', type: 'prepare' },
    { t: 5, node: 's1', kind: 'state', cause: 1, set: { promised: 2 } },
    { t: 5, node: 's1', kind: 'send', cause: 1, msg: 2, to: 's3', type: 'promise', body: {} },
  ];

  test.each([
    ['worker', 'worker', 'The worker starts.'],
    ['worker-2', 'worker', 'worker-2 starts.'],
    ['worker-2', 'leader', 'worker-2 starts as leader.'],
  ])('the start of %s as %s does not repeat the name', (node, role, caption) => {
    expect(captionOf([{ t: 0, node, kind: 'state', role, set: {} }])).toBe(caption);
  });

  test('the arrival stands for its handler', () => {
    const says = [{ sends: 'prepare', say: 'prepare(ballot {ballot})' }];
    expect(captionOf(prepare, 1, { says })).toBe('s1 receives prepare(ballot 2) from s3.');
  });

  test('a step names an arrival by its noun, and the caption of the event keeps the label', () => {
    const show = { says: [{ sends: 'prepare', say: 'ballot {ballot}' }], nouns: { prepare: 'prepare request' } };
    const plain = traceOfSteps(prepare);
    expect(captionOf(prepare, 1, show)).toBe('s1 receives the prepare request from s3.');
    expect(eventCaption(traceOf({ ...plain.header, show }, plain), 1)).toBe('s1 receives “ballot 2” from s3');
  });

  test.each([
    ['promises {promised}', 's1 promises 2.'],
    ['ballot {promised}: promised', 's1 records “ballot 2: promised”.'],
    ['bookings at noon?', 's1 records “bookings at noon?”.'],
  ])('the label “%s” of a stored trace becomes a sentence', (say, caption) => {
    expect(captionOf(prepare, 1, { says: [{ field: 'promised', say }] })).toBe(caption);
  });

  test('two timeouts in one step have one verb', () => {
    const timers = ['timeout', 'read timeout'].flatMap((name, k): Step[] => [
      { t: k * 1000, node: 'x', kind: 'timer-set', timer: k + 1, name, due: 5000 },
    ]);
    const fired = ['timeout', 'read timeout'].map((name, k): Step => ({
      t: 5000,
      node: 'x',
      kind: 'timer',
      cause: k,
      timer: k + 1,
      name,
    }));
    const says = ['timeout', 'read timeout'].map((timer) => ({ timer, say: 'times out' }));
    expect(captionOf([...timers, ...fired], 2, { says })).toBe('x times out after 5 ms.');
    const steps: Step[] = [
      { t: 0, node: 'x', kind: 'invoke', op: 1, f: 'ping' },
      timers[0]!,
      { ...fired[0]!, cause: 1 },
      { t: 5000, node: 'x', kind: 'return', cause: 2, op: 1, f: 'ping', status: 'unknown' },
    ];
    const caption = captionOf(steps, 2, { says: [...says, { event: 'return', say: 'times out' }] });
    expect(caption).toBe('x times out after 5 ms.');
  });

  test('a power cut that loses nothing is not the sync of a protocol', () => {
    const steps: Step[] = [
      { t: 1, node: 'x', kind: 'crash', facts: { powerCut: true } },
      { t: 1, node: 'x', kind: 'disk', cause: 0, op: 'sync', file: '*', durable: true },
    ];
    const phrases = [{ event: 'disk', where: { op: 'sync' }, say: 'syncs {file}' }] as const;
    for (const show of [{}, { says: phrases }, { captions: phrases }])
      expect(captionOf(steps, 0, show)).toBe('x loses power and keeps its unsynced writes.');
  });

  test('a shared sentence inflects its verb, and no name', () => {
    const steps = ['w1', 'w2'].flatMap((node, k) =>
      ['redis', 'postgres'].map((to, j): Step => ({
        t: 0,
        node,
        kind: 'send',
        msg: 2 * k + j + 1,
        to,
        type: 'ping',
        body: {},
      })),
    );
    expect(captionOf(steps)).toBe('w1 and w2 send “ping” to redis and postgres.');
  });

  test('nodes that do the same share a sentence, and a third actor has none', () => {
    const steps: Step[] = [
      { t: 1, node: 'x', kind: 'invoke', op: 1, f: 'read' },
      { t: 1, node: 'a', kind: 'crash' },
      { t: 1, node: 'b', kind: 'crash' },
      { t: 1, node: 'server', kind: 'decide', value: 'red' },
    ];
    expect(captionOf(steps)).toBe('a and b crash. The server decides “red”.');
  });
});
