// @module-tag slow
/** Presses each key of the legend and each menu entry, in a seeded order, in each kind of view and in both diagrams. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import * as fc from 'fast-check';
import type { Locator } from 'playwright-core';
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { CLOCKS } from '../../../src/rpc/messages';
import { sentenceOf } from '../../../src/trace/lesson';
import { root } from '../../bundled';
import { fixture } from '../../formats/drawn';
import { bundledSide } from '../../host/scenario-pair';
import { RUN_SEED } from '../../sampling';
import { openBundled, tryWhatIf } from '../../why/what-if-trials';
import { hostedRun, showBundled, showHosted, showPair } from '../bundled-run';
import { sharedStage, textOf } from '../harness';
import type { Stage, View } from '../harness';

type Action = { readonly key: string } | { readonly menu: string; readonly entry: string };

const MENUS = ['view-choice', 'view-menu'];
/** The keys whose name in the legend is not their name in the browser. */
const KEY_NAMES: { readonly [shown: string]: string } = {
  '←': 'ArrowLeft',
  '→': 'ArrowRight',
  '↑': 'ArrowUp',
  '↓': 'ArrowDown',
  '−': '-',
  '1–9': '1',
  'Page Up': 'PageUp',
  'Page Down': 'PageDown',
};
const EXCEPTION =
  /(Type|Range|Syntax|Reference)Error|JSON at position|Cannot read prop|is not a function|\[object |can’t be shown/;

let stage: Stage;
let view: View;
beforeAll(async () => {
  stage = await sharedStage();
});
afterEach(() => view?.close());
afterAll(() => stage?.close());

const KINDS: { readonly [kind: string]: () => Promise<void> } = {
  lesson: () => showBundled(view, 'reply-lost', { asks: true }),
  'what-if': showWhatIf,
  comparison: showComparison,
  async 'merged comparison'() {
    await showComparison();
    await view.show('All events');
  },
  'span trace': () => showRecording('spans', gunzipSync(fixture('recorded/checkout-timeout.otlp.jsonl.gz'))),
  log: () => showRecording('logs', readFileSync(join(root, 'media/traces/clusters/redis-split-brain.log'))),
};
const CASES = Object.keys(KINDS).flatMap((kind) => [[kind, 'showDiagram'] as const, [kind, 'showSequence'] as const]);

test.for(CASES)('every offered action works in a %s after %s', { timeout: 180_000 }, async ([kind, showDiagram]) => {
  view = await stage.open({ scene: 'none', first: true, query: '&story', width: 924, height: 595 });
  await KINDS[kind]!();
  await view.command(showDiagram);
  expect(await defects()).toEqual([]);
  await view.screenshot(`offered-${kind}-${showDiagram}`);
  const actions = [...(await offeredKeys()), ...(await offeredEntries())];
  expect(actions.length).toBeGreaterThan(30);
  const shuffled = fc.shuffledSubarray(actions, { minLength: actions.length });
  const history: string[] = [];
  for (const action of (await fc.sample(shuffled, { seed: RUN_SEED, numRuns: 1 }))[0]!) {
    history.push('key' in action ? action.key : action.entry);
    await perform(action);
    expect(await defects(), `seed ${RUN_SEED}: ${history.join(', ')}`).toEqual([]);
    await leaveMode(action);
    await restoreComparison(kind);
    await view.page.evaluate((command) => window.fakeHost.deliver({ type: 'command', command }), showDiagram);
    await settle();
  }
});

function showComparison(): Promise<void> {
  return showPair(view, bundledSide('reply-lost'), bundledSide('reply-lost-with-key'));
}

async function showWhatIf(): Promise<void> {
  const [hosted, original] = [await hostedRun('reply-lost'), await openBundled('reply-lost')];
  const controls = original.draft.scenario.controls!;
  const { run, words } = (await tryWhatIf(original, { do: 'set-controls', controls, positions: [0, 0] }))!;
  const info = { ...hosted.info, ...run.info, isWhatIf: true } as const;
  await showHosted(
    view,
    { ...hosted, jsonl: textOf(run.trace), info, notes: [], sentence: sentenceOf(run.trace) },
    false,
  );
  await view.page.evaluate((change) => {
    window.fakeHost.send({ type: 'whatIf', state: { words: change, canRedo: false, target: 'copy' } });
    window.fakeHost.ghost('reply-lost');
  }, words);
}

async function showRecording(scene: string, content: Buffer): Promise<void> {
  await view.page.evaluate(
    ([name, text]) => {
      window.recorded = text;
      window.fakeHost.show(name);
    },
    [scene, content.toString()] as const,
  );
  await view.page.locator('.stage [data-run], fl-sequence-view svg.sequence').first().waitFor({ state: 'attached' });
}

async function offeredKeys(): Promise<Action[]> {
  await view.command('legend');
  await view.page.locator('.legend[open]').waitFor();
  const names = new Set(await view.page.locator('.legend kbd').allTextContents());
  await view.page.keyboard.press('Escape');
  return [...names]
    .filter((name) => !name.endsWith('Drag'))
    .map((name) => ({ key: KEY_NAMES[name] ?? (name.length === 1 ? name.toLowerCase() : name) }));
}

async function offeredEntries(): Promise<Action[]> {
  const actions: Action[] = [];
  for (const menu of MENUS) {
    const entries = await (await openMenu(menu)).allTextContents();
    actions.push(...entries.map((entry) => ({ menu, entry })));
    await view.page.keyboard.press('Escape');
  }
  return actions;
}

/** Returns the names of the enabled entries. */
async function openMenu(menu: string): Promise<Locator> {
  await view.page.locator(`[popovertarget=${menu}]`).click();
  return view.page.locator(`#${menu} button:enabled .name`);
}

async function perform(action: Action): Promise<void> {
  if ('entry' in action) return (await openMenu(action.menu)).getByText(action.entry, { exact: true }).click();
  if (action.key === 'Shift+C') await endFirstVisit();
  await view.page
    .locator('.stage :is(.view, fl-sequence-view, .panels):visible')
    .or(view.page.locator('.view-choice'))
    .last()
    .focus();
  await view.page.keyboard.press(action.key);
}

/** An open question refuses the menu of changes. `change-menu.test.ts` checks that refusal. */
async function endFirstVisit(): Promise<void> {
  const wholeRun = view.page.getByRole('button', { name: 'Show the whole run' });
  if (await wholeRun.isVisible()) await wholeRun.click();
  await settle();
}

/** Closes what the action has opened, so that the other actions are still offered. The current step stays. */
async function leaveMode(action: Action): Promise<void> {
  const { page } = view;
  const name = 'key' in action ? action.key : action.entry;
  if (name === 's' || name === 'Single-node view') await view.command('seeAsNode');
  if (name === 'x') await view.command('toggleCones');
  if (name === 'w' || name === 'Why did this happen?') await page.keyboard.press('Escape');
  if (name === 'k' || name === 'Clocks') await cycleClocks();
  if (name === 'Space') await stopPlayback();
  if (await page.locator('dialog[open], :popover-open, .change-menu-backdrop, input:focus, textarea:focus').count())
    await page.keyboard.press('Escape');
}

/** Playback can end at any time, so the check and the click are one task. */
function stopPlayback(): Promise<void> {
  return view.page.evaluate(() => document.querySelector<HTMLElement>('[title="Pause (Space)"]')?.click());
}

/** Shows the remaining clocks, and so returns to the first. With logical clocks, a span trace offers no tree. */
async function cycleClocks(): Promise<void> {
  for (let shown = 1; shown < CLOCKS.length; shown++) {
    await view.command('nextClocks');
    expect(await defects()).toEqual([]);
  }
}

async function restoreComparison(kind: string): Promise<void> {
  if (!kind.endsWith('comparison')) return;
  const isPaired = await view.page.locator('.story-pair').isVisible();
  if (isPaired !== (kind === 'comparison')) await view.show(isPaired ? 'All events' : 'Key events');
}

/** Waits until the host has responded and each sequence diagram is drawn. */
async function settle(): Promise<void> {
  await view.nextFrames();
  await view.page.waitForFunction(
    () =>
      window.fakeHost.pending === 0 &&
      [...document.querySelectorAll('fl-sequence-view')].every(
        (each) =>
          !each.checkVisibility() || each.shadowRoot!.querySelector('.scroller[aria-busy=false], .problem') !== null,
      ),
  );
}

/** Returns the exceptions of the page and the host, the displayed exceptions, and the rejection of an action. */
async function defects(): Promise<string[]> {
  await settle();
  const { page } = view;
  const found = await Promise.all([
    view.errors(),
    page.evaluate(() => window.fakeHost.failures),
    page.getByText(EXCEPTION).allTextContents(),
    page.locator('.toast:visible').allTextContents(),
  ]);
  return found.flat();
}
