// @module-tag slow
/** Two scenario runs as two stories, in the editor of a laptop. */
import type { Locator } from 'playwright-core';
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { remedyScenarios } from '../../../src/host/compare/remedy-scenarios';
import { readScenario } from '../../../src/host/scenario/run/scenario-run';
import { chaptersOf } from '../../../src/notes/course/chapters';
import { pathOf } from '../../../src/notes/course/paths';
import { bundledGallery } from '../../bundled';
import { bundledSide } from '../../host/scenario-pair';
import type { SideText } from '../../host/scenario-pair';
import { sampleOf } from '../../sampling';
import { showBundled, showOnlySide, showPair } from '../bundled-run';
import { sharedStage } from '../harness';
import type { Stage, View } from '../harness';
import { switchView } from '../view-switch';

/** The editor in a window of 1280 × 720 with the side bar open. */
const LAPTOP = { width: 924, height: 595 };

let stage: Stage;
let view: View;
beforeAll(async () => {
  stage = await sharedStage();
});
afterEach(() => view?.close());
afterAll(() => stage?.close());

const openEmpty = (size = LAPTOP): Promise<View> =>
  stage.open({ scene: 'none', first: true, query: '&story', ...size });
const texts = (selector: string): Promise<string[]> => view.page.locator(selector).allTextContents();
const position = (): Promise<string> => view.page.locator('.where').innerText();
const times = (): Promise<string[]> => texts('.story-pair .time.current');
const isStacked = async (): Promise<boolean> => (await view.page.locator('.story-pair.stacked').count()) > 0;

/** Goes to the first step. */
async function openPair(left: string, right: string): Promise<void> {
  view = await openEmpty();
  await showPair(view, bundledSide(left), bundledSide(right));
  await view.command('first');
}

async function press(key: string): Promise<void> {
  await view.page.keyboard.press(key);
  await view.nextFrames();
}

/** Returns a what-if of *Process pause* whose story is much shorter than the original. */
function shortPause(): SideText {
  const original = bundledSide('lease-expires');
  const text = original.text.replace('for: 15s', 'for: 2s').replace('fencing: false', 'fencing: true');
  return { ...original, text, changes: ['a short pause, with fencing'], original };
}

test.each([
  ['lease-expires', 'its what-if', LAPTOP],
  ['saga-no-key', 'lease-pause', { ...LAPTOP, height: 420 }],
  ['isolation-write-skew', 'isolation-write-skew-prevented', { width: 624, height: 548 }],
])('%s and %s open with both results in view', async (left, right, size) => {
  view = await openEmpty(size);
  await showPair(view, bundledSide(left), right === 'its what-if' ? shortPause() : bundledSide(right));
  await measure(view);
  await view.screenshot(`pair-results-${left}`);
  const ringsInView = (): Promise<boolean[]> =>
    view.page.locator('.story-pair .diagram').evaluateAll((diagrams) =>
      diagrams.map((diagram) => {
        const { top, bottom } = diagram.querySelector('.view')!.getBoundingClientRect();
        const ring = diagram.querySelector('.picture .decisive')?.getBoundingClientRect();
        return ring !== undefined && ring.top >= top && ring.bottom <= bottom;
      }),
    );
  await expect.poll(ringsInView).toEqual([true, true]);
  expect(await texts('.caption[data-look=waiting]')).toEqual([]);
  expect(await view.errors()).toEqual([]);
});

test('from the results, a step back leads to the last step, and D to the first difference', async () => {
  view = await openEmpty();
  await showPair(view, bundledSide('reply-lost'), bundledSide('reply-lost-with-key'));
  await expect.poll(() => texts('.sentence-bar mark')).toHaveLength(2);
  await press('ArrowLeft');
  await expect.poll(() => texts('.sentence-bar mark')).toEqual([]);
  expect(await position()).toBe('Step 8 of 8');
  await press('ArrowRight');
  await expect.poll(() => view.announced()).toMatch(/Results\. First run: .*twice.* Second run: .*once/);
  await press('d');
  await expect.poll(() => view.announced()).toContain('First difference.');
});

test('a step of both stories is at the same height', async () => {
  await openPair('reply-lost', 'reply-lost-with-key');
  const rows = view.page.locator('.story-pair .gutter .time:visible', { hasText: /^100\sms$/ });
  const tops = (): Promise<number[]> => rows.evaluateAll((all) => all.map((each) => each.getBoundingClientRect().top));
  const overflowPx = (): Promise<number[]> =>
    view.page
      .locator('.story-pair .view')
      .evaluateAll((all) => all.map((each) => each.scrollHeight - each.clientHeight));
  await view.nextFrames();
  await expect.poll(overflowPx).toEqual([0, 0]);
  await expect.poll(() => tops().then(([left, right]) => left! - right!)).toBeCloseTo(0, 0);
  await view.screenshot('pair-aligned');
});

test('the remedy of write skew is gray except for the abort, on the lanes of the failure', async () => {
  await openPair('isolation-write-skew', 'isolation-write-skew-prevented');
  await measure(view);
  const coloured = await texts('.story-pair > :last-child .label.type:not(.muted):visible');
  expect(coloured.join(' ')).toMatch(/^aborted:\snot\sserializable$/);
  expect(await texts('.story-pair > :first-child .muted:visible')).toEqual([]);
  const [left, right] = await view.page
    .locator('.story-pair .diagram')
    .evaluateAll((diagrams) =>
      diagrams.map((diagram) =>
        [...diagram.querySelectorAll('.head:not([hidden])')].map((head) =>
          Math.round(head.getBoundingClientRect().x - diagram.getBoundingClientRect().x),
        ),
      ),
    );
  expect(right).toEqual(left);
  await view.screenshot('pair-gray');
});

test('a long pair scrolls as one picture', async () => {
  await openPair('isolation-write-skew', 'isolation-write-skew-prevented');
  await view.page.setViewportSize({ ...LAPTOP, height: 360 });
  await measure(view);
  const views = view.page.locator('.story-pair .view');
  await views.first().hover();
  await view.page.mouse.wheel(0, 40);
  await expect
    .poll(() => views.evaluateAll(([left, right]) => left!.scrollTop >= 40 && left!.scrollTop === right!.scrollTop))
    .toBe(true);
});

test('two scenarios with a main picture show their finished figures, and their messages on request', async () => {
  await openPair('rebalance-mod', 'rebalance-partitions');
  const moved = async (): Promise<string[]> =>
    (await texts('.story-pair .panels text')).filter((text) => /^\d+\smoved$/.test(text));
  await expect.poll(moved).toHaveLength(2);
  expect(await texts('.story-pair .future, .story-pair .view:visible, .pair-remark')).toEqual([]);
  await view.screenshot('pair-figures');
  expect(await view.axe()).toEqual([]);
  await switchView(view.page, 'Space-time');
  await expect.poll(moved).toEqual([]);
  expect(await texts('.story-pair .view:visible')).toHaveLength(2);
  expect(await view.errors()).toEqual([]);
});

test('one slider steps both stories, and D goes to each difference', async () => {
  await openPair('reply-lost', 'reply-lost-with-key');
  const { page } = view;
  expect(await texts('.story-pair h2')).toEqual([expect.stringMatching(/^Lost reply/), expect.stringMatching(/key/)]);
  expect(await texts('.sentence-bar.failure, .sentence-bar.remedy')).toHaveLength(2);
  expect(await page.locator('.side').isVisible()).toBe(false);
  await expect.poll(() => texts('.pair-remark')).toEqual(['Gray: the same in both']);
  expect(await texts('.caption[data-look=different]')).toHaveLength(2);

  const steps = [await times()];
  const differing: string[] = [];
  while (
    await page.getByRole('button', { name: 'Step forward' }).evaluate((button) => !button.hasAttribute('disabled'))
  ) {
    await press('ArrowRight');
    steps.push(await times());
    const [left, right] = await texts('.story-pair .caption');
    if (left !== right) differing.push(await position());
  }
  expect(steps.map((each) => each.join(' | '))).toEqual([
    '0 | 0',
    '10 ms | 10 ms',
    '30 ms | 30 ms',
    '35 ms | 35 ms',
    '100 ms | 100 ms',
    '110 ms | 110 ms',
    '130 ms | 110 ms',
    '140 ms | 120 ms',
    '140 ms | 120 ms',
  ]);
  await press('Home');
  const visited = new Set<string>();
  for (let k = 0; k < steps.length; k++) visited.add(await press('d').then(position));
  // The last pair of captions is that of the ending.
  expect([...visited]).toEqual(expect.arrayContaining(differing.slice(0, -1)));
  expect(visited).not.toContain('Step 4 of 8');

  await page.getByRole('slider').fill('6');
  await expect.poll(() => texts('.caption[data-look=waiting]')).toEqual(['Only the other run has this step.']);
  await expect.poll(() => view.announced()).toMatch(/First run: .* twice for order 1\. Second run: Only the other run/);
  await page.locator('.sentence-bar.remedy').click();
  await expect.poll(times).toEqual(['110 ms', '110 ms']);
  expect(await view.axe()).toEqual([]);
  expect(await view.errors()).toEqual([]);
});

test('Y and a search show the merged picture at the same event, and Share gets both stories', async () => {
  await openPair('reply-lost', 'reply-lost-with-key');
  const { page } = view;
  await page.locator('.story-pair .view').first().press('n');
  await expect.poll(times).toEqual(['35 ms', '35 ms']);
  const loss = await view.step();
  await press('y');
  await page.locator('.banner.comparison').waitFor();
  expect([await page.locator('.story-pair').count(), await view.step()]).toEqual([0, loss]);
  await press('y');
  await expect.poll(times).toEqual(['35 ms', '35 ms']);
  await view.command('find');
  await page.locator('.picture .origin-row').first().waitFor({ state: 'attached' });
  await view.show('Key events');
  await expect.poll(times).toEqual(['35 ms', '35 ms']);

  await view.command('exportPicture');
  const exportedRuns = await page.evaluate(() =>
    window.fakeHost.received.flatMap((each) =>
      each.type === 'picture' ? each.scene.stories!.map(({ run }) => run) : [],
    ),
  );
  expect(new Set(exportedRuns).size).toBe(2);
  expect(await view.errors()).toEqual([]);
});

test('I shows each story as the sequence diagram that it has alone, with the same steps', async () => {
  const ids = ['reply-lost', 'reply-lost-with-key'] as const;
  const wordsIn = async (diagram: Locator): Promise<string[]> => {
    await diagram.locator('.seq-highlight').first().waitFor();
    return (await diagram.locator('svg text').allTextContents()).join(' ').split(/\s+/);
  };
  const alone: string[][] = [];
  for (const id of ids) {
    view = await openEmpty();
    await showBundled(view, id);
    await view.press('i');
    alone.push(await wordsIn(view.page.locator('fl-sequence-view')));
    await view.close();
  }
  await openPair(...ids);
  await view.page.locator('.story-pair .view').first().press('n');
  await expect.poll(position).toBe('Step 4 of 8');
  const captions = await texts('.story-pair .caption');
  await press('i');
  const diagrams = view.page.locator('.story-pair fl-sequence-view');
  expect([await wordsIn(diagrams.first()), await wordsIn(diagrams.last())]).toEqual(alone);
  expect([await position(), await texts('.story-pair .caption')]).toEqual(['Step 4 of 8', captions]);
  expect(await view.page.evaluate(() => document.activeElement?.localName)).toBe('fl-sequence-view');
  await view.screenshot('pair-sequence');
  expect(await view.axe()).toEqual([]);
  await diagrams.last().locator('.seq-label').last().click({ force: true });
  await expect.poll(position).toBe('Step 8 of 8');
  await press('i');
  await expect.poll(times).toEqual(['140 ms', '120 ms']);
  expect(await view.errors()).toEqual([]);
});

test('a moved lane moves in both stories, and a narrow window stacks them', async () => {
  await openPair('reply-lost', 'reply-lost-with-key');
  const lanesFromLeft = (): Promise<string[]> =>
    view.page
      .locator('.story-pair .head:not([hidden]) .name')
      .evaluateAll((names) =>
        names
          .toSorted((a, b) => a.getBoundingClientRect().x - b.getBoundingClientRect().x)
          .map((name) => name.textContent),
      );
  await view.page.evaluate(() => window.fakeHost.send({ type: 'command', command: 'moveLaneLeft', node: 'shop' }));
  await expect.poll(lanesFromLeft).toEqual(['shop', 'alice', 'shop', 'alice']);
  expect(await isStacked()).toBe(false);
  await view.page.setViewportSize({ width: 600, height: 800 });
  await expect.poll(isStacked).toBe(true);
  await view.page.setViewportSize(LAPTOP);
  await expect.poll(isStacked).toBe(false);
});

test('runs of different protocols have no matched steps, and equal runs have no difference', async () => {
  await openPair('reply-lost', 'lease-pause');
  expect(await texts('.pair-remark')).toEqual(['Unrelated runs: no matched steps']);
  expect(await texts('.story-pair .muted, .caption[data-look=different]')).toEqual([]);
  await press('End');
  expect(await times()).toEqual(['140 ms', '17.11 s']);
  const fenced = bundledSide('lease-pause-fenced');
  await showPair(view, fenced, { ...fenced, changes: ['no change'] });
  expect(await texts('.pair-remark')).toEqual(['The key events are the same']);
  expect(await view.errors()).toEqual([]);
});

test.each([
  ['has errors', 'model: ['],
  ['is empty', ''],
])('if one side %s, the other story is shown with a banner that names that side', async (_, text) => {
  view = await openEmpty();
  await showOnlySide(view, bundledSide('reply-lost'), { text });
  const banner = await view.page.getByRole('alert').filter({ visible: true }).innerText();
  expect(banner).toMatch(/^Only one side of the comparison runs\.\nLine \d+: B: /);
  expect(await texts('.sentence-bar.failure')).toEqual([expect.stringContaining('charges her twice')]);
  expect(await view.errors()).toEqual([]);
});

async function showMessages(shown: View): Promise<void> {
  await shown.nextFrames();
  if ((await shown.page.locator('.panels.main:visible').count()) > 0) await switchView(shown.page, 'Space-time');
}

/** Measures each diagram of a page, once it is at rest. */
async function measure({ page }: View) {
  await page.evaluate(async () => {
    let quietFrames = 0;
    const observer = new MutationObserver(() => (quietFrames = 0));
    observer.observe(document.querySelector('.stage')!, { subtree: true, childList: true, attributes: true });
    while (quietFrames++ < 4) await new Promise(requestAnimationFrame);
    observer.disconnect();
  });
  return page.locator('.diagram').evaluateAll((diagrams) =>
    diagrams.map((diagram) => {
      const { scrollWidth, clientWidth } = diagram.querySelector('.view')!;
      const drawn = (selector: string): Element[] =>
        [...diagram.querySelectorAll(selector)].filter((each) => each.checkVisibility());
      return {
        lanes: drawn('.head').length,
        sidewaysPx: scrollWidth - clientWidth,
        rings: drawn('.picture .decisive').length,
        counts: drawn('.picture .tick').length,
        // A narrower lane wraps a label at other places, so the words are compared.
        words: drawn('.picture .labels text').flatMap((text) => text.textContent.match(/[\p{L}\p{N}]+/gu) ?? []),
      };
    }),
  );
}

test('each failure on the paths fits beside its remedy, and says all that it says alone', async () => {
  const gallery = bundledGallery();
  const pairs = chaptersOf(gallery)
    .flatMap((chapter) => pathOf(gallery, chapter.id))
    .flatMap(({ id }) => {
      const { text, files } = bundledSide(id);
      const [remedy] = remedyScenarios(readScenario(text, files).scenario!, gallery);
      return remedy === undefined ? [] : [[id, remedy.id] as const];
    });
  expect(pairs.length).toBeGreaterThan(20);
  view = await openEmpty();
  const single = await openEmpty();
  await single.command('toggleSideArea');
  const defects: string[] = [];
  for (const ids of new Set([...pairs.filter(([id]) => id === 'lease-pause'), ...sampleOf(pairs, 8)])) {
    await showPair(view, bundledSide(ids[0]), bundledSide(ids[1]));
    await view.command('first');
    await showMessages(view);
    const sides = await measure(view);
    await view.screenshot(`pair-${ids[0]}`);
    const hasFewLanes = sides.every(({ lanes }) => lanes <= 4);
    if (hasFewLanes && (await isStacked())) defects.push(`${ids[0]}: stacked`);
    const sentences = (await texts('.story-pair .sentence-bar')).filter((text) => text !== '');
    if (sentences.length < ids.length) defects.push(`${ids[0]}: no sentence`);
    for (const [k, id] of ids.entries()) {
      const side = sides[k]!;
      if (side.sidewaysPx > 0) defects.push(`${id}: scrolls sideways`);
      if (!hasFewLanes) continue;
      await showBundled(single, id);
      await showMessages(single);
      const alone = (await measure(single))[0]!;
      const omitted = new Set(alone.words.filter((word) => !side.words.includes(word)));
      if (omitted.size > 0) defects.push(`${id}: omits ${[...omitted].join(' ')}`);
      if (side.rings < alone.rings || side.counts < alone.counts) defects.push(`${id}: omits a ring or a count`);
    }
  }
  await single.close();
  expect(defects).toEqual([]);
  expect(await view.errors()).toEqual([]);
}, 600_000);
