// @module-tag slow
/** Each entry of *Share…* has the requests and the view that are on screen, and nothing private. */
import { expect, test } from 'vitest';
import { LOCK_WAIT, fileOf, traceIdOf } from '../formats/together-spans';
import { Sharer } from './share-window';
import type { Output } from './share-window';
import type { Page } from './walk/fake/page';

type Kind = 'space-time' | 'sequence' | 'timeline' | 'tree';

interface Shown {
  open(sharer: Sharer): Promise<unknown>;
  readonly kind: Kind;
  /** Each output has all of these, and none of `lacks`. */
  readonly has: readonly string[];
  readonly lacks: RegExp;
}

const FILES = {
  'shop.otlp.jsonl': fileOf(LOCK_WAIT),
  'story.mmd': 'sequenceDiagram\n  alice->>shop: Pay\n  shop--xalice: Paid\n',
  'mine.scenario.yaml': 'faultline: 1\nextend: reply-lost\ntitle: Mine\n',
};
const FAILING = LOCK_WAIT.map((request, k) => ({
  ...request,
  calls: request.calls.map((call) => ({ ...call, error: `denied for Mark-${k}` })),
}));
const SCENES: Record<Kind, Page['scene']> = {
  'space-time': {},
  sequence: { view: 'sequence', story: true },
  timeline: { timeDirection: 'right', spacing: 'scale', story: true },
  tree: { tree: { folds: undefined } },
};
/** These outputs are text, or have one kind of picture. */
const WITHOUT_VIEW = ['copyMermaid', 'copyMarkdown', 'copyLink'];

const inFile =
  (...requests: number[]) =>
  async (sharer: Sharer) => {
    await sharer.openRecording('shop.otlp.jsonl');
    await sharer.showTraces(requests.map(traceIdOf));
  };
const live =
  (...requests: number[]) =>
  async (sharer: Sharer, spans = fileOf(LOCK_WAIT)) => {
    await sharer.receive(spans);
    await sharer.showTraces(requests.map(traceIdOf));
  };
const SCENARIO = { open: ({ club }: Sharer) => club.open('mine.scenario.yaml'), has: ['alice'], lacks: /events/i };
/** A file opens at its longest request, and the live diagram at its newest one. */
const ONE = { has: ['POST /orders'], lacks: /reindex|PUT/ };
const TWO = { has: ['POST /orders', 'PUT /events'], lacks: /reindex/ };

const VIEWS: Record<string, Shown> = {
  'a scenario': { ...SCENARIO, kind: 'space-time', lacks: /reindex/ },
  'the sequence diagram of a scenario': { ...SCENARIO, kind: 'sequence', lacks: /reindex/ },
  'a story': { open: (sharer) => sharer.openRecording('story.mmd'), kind: 'sequence', has: ['Pay'], lacks: /reindex/ },
  'the timeline of a request': { ...ONE, open: inFile(1), kind: 'timeline' },
  'the tree of a request': { ...ONE, open: inFile(1), kind: 'tree' },
  'the sequence diagram of a request': { ...ONE, open: inFile(1), kind: 'sequence' },
  'the space-time diagram of a request': { ...ONE, open: inFile(1), kind: 'space-time' },
  'several requests': { ...TWO, open: inFile(2, 1), kind: 'sequence' },
  'a live request': { ...ONE, open: live(1), kind: 'timeline' },
  'the tree of a live request': { ...ONE, open: live(1), kind: 'tree' },
  'several live requests': { ...TWO, open: live(2, 1), kind: 'sequence' },
};

function kindOf({ text, deck }: Output): Kind {
  const page = deck?.pages[0];
  if (page?.timeline) return page.timeline.sequence ? 'sequence' : page.timeline.isTree ? 'tree' : 'timeline';
  if (page) return page.view ?? deck!.view ?? 'space-time';
  if (text.includes('class="seq-')) return 'sequence';
  if (text.includes('class="span-text" x=') && !text.includes('class="span-lane-name')) return 'tree';
  return text.includes('class="span-lane-name') ? 'timeline' : 'space-time';
}

test.each(Object.entries(VIEWS))('each output of %s matches it', async (_, { open, kind, has, lacks }) => {
  const sharer = await Sharer.open(FILES);
  await open(sharer);
  await sharer.showView(SCENES[kind]);
  const entries = await sharer.entries();
  expect(entries).toEqual(expect.arrayContaining(['exportPicture', 'present', 'exportPlayer']));
  for (const entry of entries) {
    const output = await sharer.share(entry);
    expect.soft(output.text, entry).not.toBe('');
    expect.soft(output.text, entry).not.toMatch(lacks);
    expect.soft(output.text, entry).not.toContain('secret');
    if (entry !== 'copyLink') for (const text of has) expect.soft(output.text, entry).toContain(text);
    if (!WITHOUT_VIEW.includes(entry)) expect.soft(kindOf(output), entry).toBe(kind);
  }
});

test.each<typeof live>([inFile, live])(
  'several requests keep their report, and quote only the selected error (%#)',
  async (open) => {
    const sharer = await Sharer.open({ 'shop.otlp.jsonl': fileOf(FAILING) });
    await open(2, 1)(sharer, fileOf(FAILING));
    await sharer.showView(SCENES.sequence);
    sharer.window.pickItems = (rows) => rows.filter(({ label }) => label.includes('Mark-1'));
    const { text, deck } = await sharer.share('present');
    expect(deck!.pages[0]!.title).toBe('2 requests: POST /orders, PUT /events');
    const captions = deck!.pages[0]!.timeline!.steps.map(({ caption }) => caption).join();
    expect(captions).toMatch(/Mark-1/);
    expect(captions).toMatch(/\(text \d\)/);
    expect(text).not.toContain('Mark-2');
  },
);

test('the outputs of a subtree have no other call', async () => {
  const sharer = await Sharer.open(FILES);
  await sharer.openRecording('shop.otlp.jsonl');
  await sharer.showView({ ...SCENES.timeline, focusSpan: 1 });
  for (const entry of ['exportPicture', 'copyPicture', 'copyMarkdown', 'exportNotes', 'insertRecording', 'present']) {
    const { text } = await sharer.share(entry);
    expect.soft(new Set(text.match(/BEGIN|COMMIT|SELECT events/g)).size, entry).toBe(1);
  }
});

test('the export of one request offers an annotated diagram of several, and names its requests', async () => {
  const sharer = await Sharer.open(FILES);
  await inFile(1, 0)(sharer);
  await sharer.club.run('addNoteToWhole', { text: 'Both wait' });
  await sharer.showTraces([traceIdOf(1)]);
  await sharer.showView(SCENES.timeline);
  for (const entry of await sharer.entries())
    expect.soft((await sharer.share(entry)).text, entry).not.toMatch(/Both wait|reindex/);
  let offered: object[] = [];
  sharer.window.pickItems = (rows) => (offered = rows.filter(({ label }) => label.startsWith('Diagram')));
  const { deck } = await sharer.share('present');
  expect(offered).toMatchObject([
    { label: 'Diagram of 2 requests, with 1 note', detail: expect.stringMatching(/POST \/reindex.*POST \/orders/) },
  ]);
  expect(deck!.pages.map(({ html }) => html.includes('Both wait'))).toEqual([false, true]);
});

test.each(['mine.scenario.yaml', 'story.mmd'])('no output of %s has a private note', async (file) => {
  const sharer = await Sharer.open({ ...FILES, '.git/HEAD': '', '.gitignore': 'private/\n' });
  const isScenario = file.endsWith('.yaml');
  await (isScenario ? sharer.club.open(file) : sharer.openRecording(file));
  for (const [text, isPrivate] of [
    ['Text-public', false],
    ['Text-private', true],
  ] as const)
    await sharer.club.settled(
      sharer.page.saveNote({ place: { on: 'event', event: 0 }, text, author: 'Anna', date: '', isPrivate }),
    );
  expect(sharer.page.notes.map(({ text }) => text)).toEqual(expect.arrayContaining(['Text-public', 'Text-private']));
  if (isScenario) expect((await sharer.askAssistant()).match(/Text-\w+/g)).toEqual(['Text-public']);
  for (const entry of (await sharer.entries()).filter((each) => each !== 'copyLink'))
    expect.soft(new Set((await sharer.share(entry)).text.match(/Text-\w+/g)), entry).toEqual(new Set(['Text-public']));
});

test.each([
  ['private/base', false],
  ['public/base', true],
])('a picture or Mermaid text of a child of %s has the note of that base: %s', async (base, hasNote) => {
  const sharer = await Sharer.open({
    [`${base}.scenario.yaml`]: 'faultline: 1\nextend: reply-lost\nnotes: [{ at: { kind: invoke }, text: Text-base }]\n',
    'child.scenario.yaml': `faultline: 1\nextend: ${base}.scenario.yaml\n`,
  });
  await sharer.club.open('child.scenario.yaml');
  const entries = (await sharer.entries()).filter((entry) => /picture|mermaid/i.test(entry));
  expect(entries.length).toBeGreaterThan(2);
  for (const entry of entries) expect.soft((await sharer.share(entry)).text.includes('Text-base'), entry).toBe(hasNote);
});

test.each(['private/base', 'child'])('an assistant gets no note of the private scenario in %s', async (name) => {
  const sharer = await Sharer.open({
    'private/base.scenario.yaml':
      'faultline: 1\nextend: reply-lost\nnotes: [{ at: { kind: invoke }, text: Text-private }]\n',
    'child.scenario.yaml': 'faultline: 1\nextend: private/base.scenario.yaml\n',
  });
  await sharer.club.open(`${name}.scenario.yaml`);
  const { event } = sharer.page.notes.find(({ text }) => text === 'Text-private')!;
  await sharer.club.settled(sharer.page.goTo(event));
  const text = await sharer.askAssistant();
  expect(text).toContain('step 1 of');
  expect(text).not.toContain('Text-private');
});
