// @module-tag slow
/** The places of the rows and the signs of a sequence diagram. The oracle is the geometry that the browser reports. */
import type { Locator } from 'playwright-core';
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { MODELS } from '../../../src/models/registry';
import { LESSONS, lessonTextOf } from '../../../src/notes/course/lessons';
import { runWithinBudget } from '../../../src/player/run/what-if';
import { openDraft } from '../../../src/scenario/edit/draft';
import { sampleOf } from '../../sampling';
import { traceOfSteps } from '../../trace/traces';
import type { Step } from '../../trace/traces';
import { hostedRun, showBundled } from '../bundled-run';
import { sharedStage } from '../harness';
import type { Stage, View } from '../harness';
import { readSequence, sequenceSettled } from '../sequence-reader';
import { switchView } from '../view-switch';

const SHORT = ['last-write-loses', 'quorum-majority', 'split-brain', 'isolation-write-skew'];
const OTHERS = [...LESSONS.keys()].filter((id) => lessonTextOf(id) !== undefined && !SHORT.includes(id));
const LESSON_IDS = [...SHORT, ...sampleOf(OTHERS, 1)];
const SMALL = { width: 924, height: 595 };

let stage: Stage;
let view: View;
beforeAll(async () => {
  stage = await sharedStage();
});
afterEach(() => view?.close());
afterAll(() => stage?.close());

const inSequence = (selector: string): Locator => view.page.locator('fl-sequence-view').locator(selector);

test.for(LESSON_IDS)('%s has one picture for all stops, in which nothing overlaps', async (id) => {
  const stops = [await open(id, { asks: true })];
  while (await view.page.evaluate(pressNext)) stops.push(await read());
  const ending = stops.at(-1)!;
  const finalYs = new Map(ending.rows.map((row) => [row.id, row.y]));
  expect(stops.length).toBeGreaterThan(3);
  for (const [k, { rows, ...stop }] of stops.entries()) {
    const moved = rows.filter((row) => !row.isInFlight && row.y !== finalYs.get(row.id));
    const { laneXs } = ending;
    expect.soft({ ...stop, moved }, `stop ${k}`).toMatchObject({ overlaps: [], clipped: [], moved: [], laneXs });
  }
  if (SHORT.includes(id)) expect(ending).toMatchObject({ overflowPx: 0, hidesCause: false });
  expect(await view.errors()).toEqual([]);
});

test('a lost reply ends in a cross before its receiver', async () => {
  await open('reply-lost');
  const [alice, shop] = await centresOf('.seq-lifeline');
  const [cross] = await centresOf('.seq-cross');
  expect(cross).toBeGreaterThan(alice! + 20);
  expect(cross).toBeLessThan(shop! - 20);
  expect(await inSequence('.seq-message:has(.seq-cross) .seq-arrowhead').count()).toBe(0);
});

test('each clock reading has a dial, and its own highlight', async () => {
  await open('last-write-loses');
  expect(await inSequence('.highlighted:has(.seq-dial)').allTextContents()).toEqual(['clock 22 ms', 'clock 12 ms']);
  expect(await inSequence('.highlighted').count()).toBe(2);
});

test('a wall stands between the sides, below its name, and stops their messages', async () => {
  await open('split-brain');
  const [, db1, db2] = await centresOf('.seq-lifeline');
  const [wall] = await centresOf('.seq-wall');
  expect(wall).toBeGreaterThan(db1!);
  expect(wall).toBeLessThan(db2!);
  expect((await centresOf('.seq-cross')).map((x) => x > wall! && x < wall! + 12)).toEqual([true, true]);
  const [line, name] = await Promise.all(
    ['.seq-wall', '[data-look=wall]'].map((each) => inSequence(each).boundingBox()),
  );
  expect(line!.y).toBeGreaterThan(name!.y);
  expect(await inSequence('[data-look=wall]').getAttribute('aria-label')).toContain('alice, db-1 | bob, db-2, monitor');
});

test('a message that stops at a wall names a receiver beyond the next lane', async () => {
  const scenario = `faultline: 1
model: last-write-wins
nodes: { client: [ann], replica: [paris, tokyo, johannesburg] }
workload: [{ at: 5ms, client: ann, op: add, args: { amount: 1 } }]
faults: [{ partition: { at: 0ms, groups: [[ann, paris], [tokyo, johannesburg]] } }]
until: 50ms`;
  const opened = openDraft(scenario, MODELS);
  if (!opened.ok) throw new Error(opened.message);
  const { trace } = runWithinBudget(opened.draft.scenario);
  view = await stage.open({ trace, first: true, query: '&track-work', ...SMALL });
  await view.show('Sequence diagram');
  expect(await read()).toMatchObject({ overlaps: [], clipped: [] });
  const remarks = await inSequence('text').filter({ hasText: /^lost/ }).allTextContents();
  expect(remarks).toEqual(['lost', 'lost (to johannesburg)']);
});

test('votes are ticks on the lanes of their voters, whose names a screen reader gets', async () => {
  await open('quorum-majority');
  const [, first, second, third] = await centresOf('.seq-lifeline');
  expect((await centresOf('.seq-tick.granted')).sort((a, b) => a - b)).toEqual([first, second, second, third]);
  expect(await centresOf('.seq-tick.missing')).toEqual([third, first]);
  const spoken = await inSequence('.scroller').ariaSnapshot();
  expect(spoken).toContain('Votes granted: replica-1, replica-2; missing: replica-3');
  expect(spoken).toContain('overlap with alice: replica-2');
  expect(await view.axe()).toEqual([]);
});

test('a click and a note hit their event, also if two rows are level', async () => {
  await open('quorum-majority');
  const { jsonl } = await hostedRun('quorum-majority');
  const events = jsonl
    .split('\n')
    .slice(1)
    .map((line): unknown => JSON.parse(line));
  const click = async (target: Locator): Promise<number> => {
    await target.click({ force: true });
    await view.page.evaluate(sequenceSettled);
    return view.step();
  };
  const arrow = inSequence('.seq-message').first();
  const value = inSequence('.seq-note-text').filter({ hasText: 'dinner' }).first();
  const [arrowBox, valueBox] = [(await arrow.boundingBox())!, (await value.boundingBox())!];
  expect(valueBox.y).toBeLessThan(arrowBox.y + arrowBox.height);
  expect(events[await click(inSequence('.seq-tick.granted').last())]).toMatchObject({ kind: 'quorum', node: 'bob' });
  const response = await click(inSequence('.seq-label').nth(1));
  expect(events[response]).toMatchObject({ kind: 'deliver', node: 'alice' });
  expect(events[await click(value)]).toMatchObject({ node: 'replica-1' });
  expect(events[await click(arrow.locator('text'))]).toMatchObject({ kind: 'deliver', node: 'replica-1' });

  const notes = [{ event: response, text: 'Of a reader', isInNotesFile: true as const }];
  await view.page.evaluate(
    (all) => window.fakeHost.send({ type: 'annotations', run: 1, notes: all, verdicts: [] }),
    notes,
  );
  await view.page.evaluate(sequenceSettled);
  expect(await click(inSequence('.seq-badge'))).toBe(response);
});

test('a right click takes the lane under the pointer', async () => {
  await open('raft-election');
  const { y } = (await inSequence('.seq-note').first().boundingBox())!;
  const nodes: unknown[] = [];
  for (const x of await centresOf('.seq-lifeline')) {
    await view.page.mouse.click(x, y + 5, { button: 'right' });
    const context = await view.page.locator('fl-sequence-view').getAttribute('data-vscode-context');
    nodes.push((JSON.parse(context!) as { node: string }).node);
  }
  expect(nodes).toEqual(['s1', 's2', 's3', 's4', 's5']);
  expect(await view.page.evaluate(() => 'faultlineMermaid' in globalThis)).toBe(false);
});

test('a right click on a lifeline has the time of that point', async () => {
  await open('raft-election');
  const { y, height } = (await inSequence('.seq-note').first().boundingBox())!;
  await view.page.mouse.click((await centresOf('.seq-lifeline'))[0]!, y + height - 2, { button: 'right' });
  const context = await view.page.locator('fl-sequence-view').getAttribute('data-vscode-context');
  expect(JSON.parse(context!)).toMatchObject({ node: 's1', when: expect.any(Object) });
});

test('a lesson keeps its main panel, and shows its messages as a sequence diagram', async () => {
  await open('cannot-tell-apart');
  const areVisible = (): Promise<boolean[]> =>
    Promise.all(['.panels.main', 'fl-sequence-view'].map((each) => view.page.locator(each).isVisible()));
  expect(await areVisible()).toEqual([false, true]);
  await switchView(view.page, 'Panel');
  await expect.poll(areVisible).toEqual([true, false]);
  await view.command('showSequence');
  await expect.poll(areVisible).toEqual([false, true]);
  await switchView(view.page, 'Panel');
  await view.page.locator('.panels.main').press('i');
  await expect.poll(areVisible).toEqual([false, false]);
  expect(await view.page.locator('.diagram .view').isVisible()).toBe(true);
});

test('Next plays a motion that ends in the still picture', async () => {
  const pictures: string[] = [];
  for (const reducedMotion of ['reduce', 'no-preference'] as const) {
    if (pictures.length > 0) await view.close();
    await open('reply-lost', { asks: true });
    await view.page.emulateMedia({ reducedMotion });
    const motions = await view.page.locator('fl-sequence-view').evaluateHandle((element) => {
      const seen = { hasMoved: false };
      new MutationObserver(() => (seen.hasMoved = true)).observe(element, { attributeFilter: ['data-moving'] });
      return seen;
    });
    await view.page.evaluate(pressNext);
    await read();
    await view.page.locator('fl-sequence-view:not([data-moving])').waitFor();
    expect(await motions.jsonValue()).toEqual({ hasMoved: reducedMotion !== 'reduce' });
    pictures.push(JSON.stringify(await read()));
  }
  expect(pictures[1]).toBe(pictures[0]);
});

test('a large window enlarges a story only as far as it fits', async () => {
  await open('raft-lock-service', { size: { width: 1564, height: 955 } });
  expect(await read()).toMatchObject({ overflowPx: 0, hidesCause: false });
});

test('long names and markup stay text, and do not touch the icons', async () => {
  const names = ['Card Payment Service of the Bank', '<b>Wide Warehouse</b> Management', 'Booking Coordinator'];
  const steps: Step[] = names.map((node, k) => ({
    t: k,
    node,
    kind: 'note',
    text: `<img src=x> ${'word '.repeat(40)}`,
  }));
  view = await stage.open({ trace: traceOfSteps(steps, names), first: true, query: '&track-work', ...SMALL });
  await view.show('Sequence diagram');
  expect(await read()).toMatchObject({ overlaps: [], clipped: [] });
  expect(await inSequence('.seq-name').allTextContents()).toEqual(names);
  expect(await inSequence('.seq-note-text').first().textContent()).toContain('<img src=x>');
});

/** Opens the introduction of a first visit, or else the ending. */
async function open(id: string, { asks = false, size = SMALL } = {}): ReturnType<typeof read> {
  view = await stage.open({ scene: 'none', first: true, query: '&story&track-work', ...size });
  await showBundled(view, id, { asks });
  if (asks) await view.page.getByRole('button', { name: 'Show the whole run' }).waitFor();
  else await view.command('last');
  await view.show('Sequence diagram');
  return read();
}

async function read(): Promise<ReturnType<typeof readSequence>> {
  await view.page.evaluate(sequenceSettled);
  return view.page.evaluate(readSequence);
}

/** Runs in the page. Presses a choice or *Next*, and returns false at the ending. */
function pressNext(): boolean {
  const visible = (selector: string): HTMLElement | undefined =>
    [...document.querySelectorAll<HTMLElement>(selector)].find((each) =>
      each.checkVisibility({ visibilityProperty: true }),
    );
  if (visible('.lesson-ending') !== undefined) return false;
  (visible('.choice:enabled') ?? visible('.next .primary')!).click();
  return true;
}

function centresOf(selector: string): Promise<number[]> {
  return inSequence(selector).evaluateAll((all) =>
    all.map((each) => each.getBoundingClientRect()).map(({ x, width }) => Math.round(x + width / 2)),
  );
}
