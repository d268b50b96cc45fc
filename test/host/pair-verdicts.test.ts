// @module-tag slow
/** Each side of a comparison has the verdict and the colour of its single view. */
import { expect, test } from 'vitest';
import { describeSteps } from '../../src/host/scenario/what-if/what-if';
import { nextStep } from '../../src/host/scenario/what-if/what-if-edits';
import { MODELS } from '../../src/models/registry';
import { openDraft } from '../../src/scenario/edit/draft';
import { sentenceOf } from '../../src/trace/lesson';
import { shownVerdict } from '../../webview/store/run/shown-verdict';
import { bundledSide, comparedScenarios, openSide } from './scenario-pair';
import type { SideText } from './scenario-pair';

interface SingleView {
  readonly side: SideText;
  readonly verdict: { readonly text: string; readonly kind: string };
}

/** Returns the views of a lesson and of its what-ifs, with each control at both of its ends. */
async function singleViews(id: string): Promise<SingleView[]> {
  const original = bundledSide(id);
  const opened = openDraft(original.text, MODELS, original.files);
  if (!opened.ok) throw new Error(opened.message);
  const scenario = openSide(original);
  scenario.show();
  await scenario.settled();
  const views: SingleView[] = [{ side: original, verdict: sentenceOf(scenario.run!.trace)! }];
  const controls = opened.draft.scenario.controls!;
  const [firstEnds, secondEnds] = controls.map(({ values }) => [0, values.length - 1]);
  for (const positions of firstEnds!.flatMap((first) => secondEnds!.map((second) => [first, second]))) {
    const planned = nextStep([], opened.draft, { do: 'set-controls', controls, positions }, undefined);
    if (!planned.ok) continue;
    scenario.setWhatIf([planned.step]);
    await scenario.settled();
    const side = { ...original, text: planned.step.text, changes: [describeSteps([planned.step])], original };
    views.push({ side, verdict: shownVerdict(scenario.run!.ghost!)! });
  }
  scenario.dispose();
  return views;
}

test.each(['lease-pause', 'reply-lost', 'quorum-small'])(
  'a what-if of %s keeps its verdict on each side, beside any run',
  async (id) => {
    const views = await singleViews(id);
    expect(views.length).toBeGreaterThan(3);
    for (const [k, left] of views.entries()) {
      const right = views[(k + 1) % views.length]!;
      const { stories } = (await comparedScenarios(left.side, right.side)).run!;
      const expected = [left, right].map(({ verdict: { text, kind } }) => ({ text, kind }));
      expect.soft(stories!.map(({ trace }) => sentenceOf(trace))).toMatchObject(expected);
    }
  },
);
