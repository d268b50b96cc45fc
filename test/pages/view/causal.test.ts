// @module-tag slow
/** Causality in the view: cones, causal chains, navigation along causes, and the single-node view. */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { resolveLink } from '../../../src/notes/markdown/links';
import { sharedStage } from '../harness';
import type { Stage, View } from '../harness';
import { DIVERGING_LOGS, DIVERGING_WORKLOAD } from '../../user-code/diverging-logs';
import { runProtocol } from '../../user-code/protocols';
import { shapesOf } from '../../shapes';

let stage: Stage;
beforeAll(async () => {
  stage = await sharedStage();
});
afterAll(() => stage?.close());

async function goTo(view: View, event: number): Promise<void> {
  await view.page.evaluate((to) => window.fakeHost.send({ type: 'goTo', event: to }), event);
  await expect.poll(() => view.step()).toBe(event);
}

const liveText = (view: View) => view.page.locator('[aria-live]').first().innerText();
const shadow = (view: View, tag: string) =>
  view.page.evaluate((name) => document.querySelector(name)?.shadowRoot?.textContent?.replace(/\s+/g, ' ') ?? '', tag);

test('marks and describes the past and future of an event, also after a reload', async () => {
  const view = await stage.open({ scene: 'reply-lost' });
  await goTo(view, 8);
  expect(await view.page.locator('.picture .cone').count()).toBe(0);
  await view.page.keyboard.press('x');
  await expect.poll(async () => (await shapesOf(view.page, '.cone.past')).length).toBe(2);
  expect((await shapesOf(view.page, '.dim')).length).toBeGreaterThan(3);
  expect(await view.page.locator('.banner.cones').innerText()).toMatch(
    /At step 9\s+causal past: 6\s+causal future: 18\s+concurrent, dimmed: 6/,
  );
  await expect
    .poll(() => shadow(view, 'fl-cone-facts'))
    .toContain(
      '6 events on 2 nodes could have affected it. It could affect 18 events on 2 nodes. 6 are concurrent with it.',
    );
  await view.page.reload();
  await view.page.locator('.banner.cones').waitFor();
  await view.page.keyboard.press('x');
  await expect.poll(() => view.page.locator('.picture .dim').count()).toBe(0);
  // The event list has the same information as text.
  await view.page.keyboard.press('x');
  await view.show('Event list');
  const asides = async (): Promise<string> =>
    (await view.page.locator('fl-events-list .item .aside').allInnerTexts()).join(' ');
  await expect.poll(asides).toMatch(/before step 9[^]*concurrent with step 9[^]*lost at step \d+: dropped on the way/);
  expect(await view.page.locator('.banner.cones').isVisible()).toBe(true);
  await view.page.getByRole('button', { name: 'Stop dimming' }).click();
  await expect.poll(asides).not.toContain('before step 9');
  expect(await view.errors()).toEqual([]);
  await view.close();
});

test('navigates to causes and effects, and lists the causal chain and dims the rest on request', async () => {
  const view = await stage.open({ scene: 'reply-lost' });
  await goTo(view, 12);
  await view.page.keyboard.press('w');
  const why = view.page.locator('.why-answer');
  await expect.poll(() => why.innerText()).toMatch(/^Why step 13 happened[^]*alice calls charge/);
  const dimmed = (): Promise<number> => view.page.locator('.picture .dim:visible').count();
  await expect.poll(dimmed).toBeGreaterThan(0);
  const before = await view.step();
  await view.page.keyboard.press('ControlOrMeta+ArrowUp');
  await expect.poll(() => view.step()).toBeLessThan(before);
  // The answer stays while stepping.
  await expect.poll(() => why.innerText()).toMatch(/^Why step 13 happened[^]*sends “Reply.*” to alice/);
  await view.page.keyboard.press('ControlOrMeta+ArrowDown');
  await expect.poll(() => liveText(view)).toContain('Effect 1 of');
  await view.nextFrames();
  const first = await view.step();
  // VS Code uses this key to move the editor.
  await view.page.keyboard.press('ControlOrMeta+Alt+ArrowRight');
  await view.nextFrames();
  expect(await view.step()).toBe(first);
  await view.page.keyboard.press('ControlOrMeta+Alt+ArrowDown');
  await expect.poll(() => view.step()).toBeGreaterThan(first);
  await view.page.keyboard.press('Escape');
  await expect.poll(dimmed).toBe(0);
  // The tab follows the step without dimming, and the lost reply is part of the violation's chain.
  await view.tab('Why');
  await view.page.keyboard.press('v');
  await expect.poll(() => why.innerText()).toMatch(/from the shop to alice is lost[^]*the response was lost/);
  expect(await dimmed()).toBe(0);
  await why.locator('.chain li').first().hover();
  await expect.poll(dimmed).toBeGreaterThan(0);
  await view.page.mouse.move(0, 0);
  await expect.poll(dimmed).toBe(0);
  expect(await view.axe()).toEqual([]);
  expect(await view.errors()).toEqual([]);
  await view.close();
});

test('a remedy can be tried, and links to its scenario', async () => {
  const view = await stage.open({ scene: 'with-remedy' });
  await view.page.keyboard.press('v');
  await view.page.getByRole('button', { name: 'Why, and what prevents it' }).click();
  const remedy = view.page.locator('.why-answer .remedies li');
  expect(await remedy.innerText()).toMatch(
    /^An idempotency key\.\s+Try it\s+Compare\s+The server recognizes the retry/,
  );
  await remedy.getByText('Try it', { exact: true }).click();
  await remedy.getByText('Open the scenario').click();
  await remedy.getByText('Compare', { exact: true }).click();
  const [tried, opened, compared] = await view.page.evaluate(() =>
    window.fakeHost.received.filter(({ type }) => type === 'experiment' || type === 'openLink'),
  );
  expect(tried).toMatchObject({ experiment: { params: { idempotencyKey: true } } });
  expect(compared).toEqual({ ...tried, isCompared: true });
  expect(opened?.type === 'openLink' && resolveLink(opened.href, opened.base)).toMatchObject({
    path: 'media/scenarios/ch8/reply-lost-with-key.scenario.yaml',
  });
  await view.close();
});

test('the tables of a protocol with many fields do not cover Why in a low window', async () => {
  const { trace } = runProtocol(DIVERGING_LOGS, DIVERGING_WORKLOAD);
  const view = await stage.open({ trace, width: 1100, height: 420, first: true, query: '&story' });
  await view.page.keyboard.press('v');
  await view.page.keyboard.press('w');
  await view.page.locator('.why-answer').waitFor();
  // The tables would leave the tab too little height, so they are in Details.
  await view.tab('Details');
  await view.page.locator('#pane-figures .figure').first().waitFor();
  expect(await view.page.locator('.top-figures').isVisible()).toBe(false);
  await view.close();
});

test('reaches the causal chain of a violation with the keyboard', async () => {
  const view = await stage.open({ scene: 'reply-lost' });
  const { page } = view;
  await page.keyboard.press('v');
  await page.keyboard.press('w');
  await page.locator('.why-answer .step').first().waitFor();
  const inChain = () => page.evaluate(() => document.activeElement?.matches('.why-answer .step'));
  for (let tabs = 0; tabs < 80 && !(await inChain()); tabs++) await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await expect.poll(() => liveText(view)).toContain('alice calls charge');
  await expect.poll(() => page.evaluate(() => document.activeElement?.getAttribute('aria-current'))).toBe('step');
  expect(await view.errors()).toEqual([]);
  await view.close();
});

test('announces each cause on the way from a violation to its root', async () => {
  const view = await stage.open({ scene: 'reply-lost' });
  const { keyboard } = view.page;
  await keyboard.press('v');
  await expect.poll(() => view.announced()).toContain('is charged twice');
  await keyboard.press('w');
  await expect.poll(() => liveText(view)).toMatch(/^Why: /);
  const causes: string[] = [];
  for (let event = await view.step(); causes.length < 30;) {
    await keyboard.press('ControlOrMeta+ArrowUp');
    // The root announces that it has no cause.
    await expect.poll(() => liveText(view)).toMatch(new RegExp(`say what caused|^Step (?!${event + 1}\\b)`));
    const text = await liveText(view);
    if (text.includes('say what caused')) break;
    const cause = Number(/^Step (\d+)/.exec(text)![1]) - 1;
    expect(cause).toBeLessThan(event);
    causes.push(text);
    event = cause;
  }
  expect(causes.length).toBeGreaterThan(2);
  expect(causes).toContainEqual(expect.stringMatching(/shop receives the request from alice/));
  expect(causes).toContainEqual(expect.stringMatching(/alice sends “Charge.*” to the shop/));
  expect(causes.at(-1)).toContain('alice calls charge');
  await view.close();
});

test('leaves the single-node view with Escape', async () => {
  const view = await stage.open({ scene: 'reply-lost' });
  await goTo(view, 14);
  const banner = view.page.locator('.banner.seen-as');
  await view.page.keyboard.press('s');
  await banner.waitFor();
  await view.page.keyboard.press('Escape');
  await banner.waitFor({ state: 'detached' });
  await view.close();
});

test('reveals nothing that the node cannot know in the single-node view', async () => {
  const view = await stage.open({ scene: 'reply-lost' });
  // The reply is lost; alice knows only that she sent the request.
  await goTo(view, 14);
  await view.page.evaluate(() => window.fakeHost.send({ type: 'command', command: 'seeAsNode', node: 'alice' }));
  await view.page.locator('.banner.seen-as').waitFor();
  await expect.poll(() => view.page.locator('.picture .lose:visible').count()).toBe(0);
  expect(await view.page.locator('.picture .label.unknown:visible').allTextContents()).toEqual(['?']);
  expect(
    (await view.page.locator('.picture .labels text:visible').allTextContents()).filter((text) =>
      /lost|Reply|work/.test(text),
    ),
  ).toEqual([]);
  // The panes update in later frames.
  await expect.poll(() => shadow(view, 'fl-event-panel')).toContain('Not known to alice');
  await expect
    .poll(() =>
      view.page.evaluate(() =>
        [...document.querySelector('fl-state-panel')!.shadowRoot!.querySelectorAll('.name')].map(
          (name) => name.textContent,
        ),
      ),
    )
    .toEqual(['alice']);
  await expect.poll(() => liveText(view)).toMatch(/Seen as alice|alice can(not)? know/);
  await view.show('Event list');
  const rows = view.page.locator('fl-events-list [role=row]');
  await rows.nth(3).waitFor();
  const texts = await rows.allInnerTexts();
  expect(texts.some((text) => text.includes('sends “Charge'))).toBe(true);
  expect(texts.filter((text) => /shop|Reply/.test(text) && !/“Charge.*” to the shop/.test(text))).toEqual([]);
  expect(texts.filter((text) => text.includes('cannot know'))).toEqual([]);
  expect(texts.find((text) => text.includes('sends “Charge'))).toContain('fate unknown');
  // The number of hidden events stays hidden, even with a filter.
  const line = view.page.locator('.hidden-line');
  expect(await line.innerText()).toBe('Showing only events that alice can know about.');
  await view.page.evaluate(() => window.fakeHost.send({ type: 'command', command: 'find' }));
  await view.page.getByRole('combobox', { name: 'Find', exact: true }).fill('kind:lose');
  // The result widens the count and moves the filter button, so an earlier click could miss it.
  await view.page.locator('.find-bar .count').getByText('Nothing found').waitFor();
  await view.page.getByRole('button', { name: 'Hide what does not match' }).click();
  await expect
    .poll(() => view.page.locator('.banner.filtered').innerText())
    .toContain('Events are hidden by the filter kind:lose');
  expect(await line.innerText()).not.toMatch(/\d/);
  expect(await view.page.locator('.banner.filtered').innerText()).not.toMatch(/\d/);
  expect(await rows.count()).toBe(1);
  await view.page.locator('.banner.filtered').getByRole('button', { name: 'Show All' }).click();
  expect(await view.axe()).toEqual([]);
  await view.page.click('.banner.seen-as vscode-button');
  await expect.poll(async () => (await rows.allInnerTexts()).some((text) => text.includes('sends “Reply'))).toBe(true);
  expect(await view.errors()).toEqual([]);
  await view.close();
});

test('compares the perspectives of two nodes, and links each row to its event', async () => {
  const view = await stage.open({ scene: 'reply-lost' });
  await view.page.locator('fl-state-panel button.see').first().click();
  const panel = view.page.locator('fl-perspective-panel');
  await panel.locator('#beside').selectOption('shop');
  await expect
    .poll(() => panel.locator('.verdict').innerText())
    .toContain('alice and shop saw different things from row 1 on');
  await panel.locator('td .go', { hasText: 'sends Charge' }).first().click();
  await expect.poll(() => shadow(view, 'fl-event-panel')).toMatch(/alice sends “Charge.*” to the shop/);
  expect(await view.errors()).toEqual([]);
  await view.close();
});
