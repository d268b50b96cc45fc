// @module-tag slow
/** Steps through the first visit of every scenario that has a question, with only *Next* and one answer. */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { PREDICTIONS } from '../../../src/notes/predictions/all';
import { hostedRun, showHosted } from '../bundled-run';
import { sharedStage } from '../harness';
import type { Stage, View } from '../harness';

interface Screen {
  readonly step: number;
  readonly event: number;
  readonly text: string;
  readonly pageText: string;
  readonly primaryButtons: readonly string[];
  readonly isQuestion: boolean;
  readonly hasFeedback: boolean;
  readonly resultSigns: number;
  readonly outcomeSigns: number;
}

let stage: Stage;
let view: View;
beforeAll(async () => {
  stage = await sharedStage();
  view = await stage.open({ scene: 'none', first: true, query: '&story', width: 924, height: 595 });
});
afterAll(async () => {
  await view?.close();
  await stage?.close();
});

/** Runs in the page, because a round trip for each step would be slow. */
async function readVisit(): Promise<Screen[]> {
  const all = (selector: string): HTMLElement[] =>
    [...document.querySelectorAll<HTMLElement>(selector)].filter((element) => element.checkVisibility());
  const screens: Screen[] = [];
  while (screens.length < 100) {
    while (window.fakeHost.pending > 0) await new Promise(requestAnimationFrame);
    // A change of the view renders the side area in the next frame, without the throttle for a burst of steps.
    await window.fakeHost.deliver({ type: 'command', command: 'showDiagram' });
    await new Promise(requestAnimationFrame);
    const card = all('.prediction')[0];
    const choice = all('.choice:enabled')[0];
    const position = all('.where .index')[0]!;
    screens.push({
      step: Number(/\d+/.exec(position.textContent)![0]),
      event: Number(position.dataset['event']),
      text:
        (
          card?.querySelector('.ask') ?? all('.words, .introduction, [aria-label=Answer], .rule')[0]
        )?.textContent.trim() ?? '',
      pageText: all('.heading, .split')
        .map(({ innerText }) => innerText)
        .concat(all('.panels .panel').map(({ ariaLabel }) => ariaLabel ?? ''))
        .join('\n'),
      primaryButtons: all('.primary').map(({ textContent }) => textContent.trim()),
      isQuestion: choice !== undefined,
      hasFeedback: all('[aria-label=Answer]').length > 0,
      resultSigns: all('.sentence-bar, .decisive').length,
      outcomeSigns: all('.panels:not(.main), [role=tab], #side-tab-why, .value-control').length,
    });
    if (all('.primary')[0]?.getAttribute('title')?.includes('Sequel')) break;
    (choice ?? all('.primary')[0]!).click();
  }
  return screens;
}

test.each([...PREDICTIONS.keys()])('%s', async (id) => {
  const run = await hostedRun(id);
  const { isAfterResult, title } = run.prediction!;
  await showHosted(view, { ...run, next: { title: 'Sequel' } }, false);
  await view.page.evaluate(() => window.fakeHost.send({ type: 'predict' }));
  await view.page.getByRole('button', { name: 'Show the whole run' }).waitFor();
  const screens = await view.page.evaluate(readVisit);

  // lessons/stops.ts checks the stops of a lesson.
  const steps = [...new Set(screens.map(({ step }) => step))];
  if (run.info.lesson === undefined) expect(steps).toEqual(steps.map((_, k) => k + 1));
  expect(screens.filter(({ text }) => text === '')).toEqual([]);
  expect(screens.filter(({ isQuestion }) => isQuestion)).toHaveLength(1);
  expect(screens.filter(({ hasFeedback }) => hasFeedback)).toHaveLength(1);
  const frames = run.panels?.is === 'frames' ? run.panels.frames : [];
  const outcomes = [run.info.about, run.info.title].filter((text) => text !== title);
  for (const [k, screen] of screens.slice(0, -1).entries()) {
    const isPredicting = !isAfterResult && k <= screens.findIndex(({ hasFeedback }) => hasFeedback);
    const nextStepEvent = screens.find(({ step }) => step > screen.step)?.event ?? Infinity;
    const nextEvent = Math.min(nextStepEvent, isPredicting ? run.prediction!.lastShown + 1 : Infinity);
    const hasResult = !isPredicting && run.sentence!.event < nextEvent;
    const laterResult = hasResult ? undefined : run.sentence!.text;
    const laterNotes = run.notes.filter(({ event }) => event >= nextEvent).map(({ text }) => text);
    const laterFrames = frames.filter(({ event }) => event >= nextEvent).map(({ caption }) => caption);
    expect({
      step: screen.step,
      revealed: [...outcomes, laterResult, ...laterNotes, ...laterFrames].filter(
        (text) => text !== undefined && screen.pageText.includes(text),
      ),
      outcomeSigns: screen.outcomeSigns + (hasResult ? 0 : screen.resultSigns),
      primaryButtons: screen.primaryButtons,
    }).toEqual({
      step: screen.step,
      revealed: [],
      outcomeSigns: 0,
      primaryButtons: screen.isQuestion ? ['Skip'] : ['Next'],
    });
  }
  const last = screens.at(-1)!;
  const label = run.info.lesson === undefined ? /^Next scenario \S/ : /^Next lesson \S/;
  expect(last.primaryButtons).toEqual([expect.stringMatching(label)]);
  await expect
    .poll(async () => (await view.page.locator('.split').innerText()).split(run.sentence!.text))
    .toHaveLength(2);
});
