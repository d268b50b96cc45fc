/** The inlay hints of a scenario, and how a text and its diagram follow each other, with the real extension. */
import { describe, expect, test } from 'vitest';
import { lessonWindow } from './lesson-window';
import { showSource } from './source-window';
import type { InlayHint } from './walk/fake/values';
import { Range, TabInputText, Uri } from './walk/fake/values';
import { FOLDER } from './walk/fake/window';

const REQUEST = '- { at: 0ms, client: alice, op: charge }';
const FAULT = '- lose: { type: Reply, nth: 1 }';
const SCENARIO = `faultline: 1
model: request-reply
params: { timeout: 100ms, retries: 1 }
nodes: { client: [alice], server: [shop] }
workload:
  ${REQUEST}
faults:
  ${FAULT} # the first reply
expect:
  - holds: charged-at-most-once
`;
const STORY = 'sequenceDiagram\n  alice->>shop: Charge\n  %% a comment\n  shop-->>alice: Charged\n';

interface HintProvider {
  onDidChangeInlayHints(listener: () => void): unknown;
  provideInlayHints(document: object, range: Range, token?: object): Promise<InlayHint[]>;
}

async function openText(name: string, text: string, viewType?: string) {
  const { window, settled, page } = await lessonWindow('reply-lost');
  const uri = Uri.file(`${FOLDER}/${name}`);
  await settled(window.disk.write(uri, text));
  if (viewType !== undefined) await settled(window.execute('vscode.openWith', uri, viewType));
  const source = await settled(showSource(window, uri));
  const provider = window.inlayHints as HintProvider;
  const hints = async () => {
    const [range, token] = [new Range(0, 0, 99, 0), { isCancellationRequested: false }];
    const found = await settled(provider.provideInlayHints(source.editor.document, range, token));
    return found.map(({ position, label }) => `${position.line + 1}:${position.character} ${label}`);
  };
  return { ...source, provider, window, uri, settled, page, hints };
}

describe('the hints', { tags: 'slow' }, () => {
  test('follow each valid edit without a diagram, and vanish while the file has an error', async () => {
    const { hints, replace } = await openText('mine.scenario.yaml', SCENARIO);
    expect(await hints()).toEqual([
      '6:42 returns “charged” at 140 ms',
      '8:51 loses Reply at 35 ms',
      '10:31 ✗ not as expected',
    ]);
    replace('nth: 1', 'nth: x');
    expect(await hints()).toEqual([]);
    replace('nth: x', 'nth: 2');
    expect(await hints()).toEqual([
      '6:42 returns “charged” at 40 ms',
      '8:51 no effect: it matches no message',
      '10:31 ✓ as expected',
    ]);
  });

  test('wait for a pause in the typing, and are then computed once', async () => {
    const { hints, provider, replace, window, uri } = await openText('mine.scenario.yaml', SCENARIO);
    await hints();
    let refreshes = 0;
    provider.onDidChangeInlayHints(() => refreshes++);
    window.diagnosed.clear();
    for (const nth of [1, 2, 3]) {
      replace(`nth: ${nth}`, `nth: ${nth + 1}`);
      const nextKey = { isDue: false };
      window.clock.setTimeout(() => (nextKey.isDue = true), 150);
      while (!nextKey.isDue) await window.clock.step();
    }
    expect(window.diagnosed).not.toContain(uri.path);
    expect(await hints()).toContain('8:51 no effect: it matches no message');
    expect([refreshes, window.diagnosed.has(uri.path)]).toEqual([0, true]);
  });

  test('use the run of the diagram', async () => {
    const { hints, page, replace } = await openText('mine.scenario.yaml', SCENARIO, 'faultline.scenario');
    const { run } = page();
    expect(await hints()).toHaveLength(3);
    replace('nth: 1', 'nth: 2');
    expect(await hints()).toHaveLength(3);
    expect(page().run).toBe(run + 1);
  });
});

describe('a text and its diagram', { tags: 'slow' }, () => {
  test('follow each other, and only a step in the diagram scrolls the text', async () => {
    const { editor, page, settled, moveCursorTo, focusDiagram, replace } = await openText(
      'mine.scenario.yaml',
      SCENARIO,
      'faultline.scenario',
    );
    await settled(moveCursorTo('lose:'));
    const [loss, ...others] = page().source!.cursor!.events;
    expect([page().source!.cursor!.isRevealed, others, page().step, editor.marked]).toEqual([true, [], 0, []]);

    await settled(focusDiagram());
    await settled(page().goTo(loss!));
    const line = `${FAULT} # the first reply`;
    expect([page().source, editor.marked, editor.revealed]).toEqual([{ is: 'visible' }, [line], [line]]);

    await settled(moveCursorTo('op: charge'));
    await settled(replace('faultline: 1\n', 'faultline: 1\n\n'));
    await settled(moveCursorTo('retries'));
    await settled(page().goTo(loss! - 1));
    expect([page().source, editor.marked, editor.revealed]).toEqual([{ is: 'focused' }, [REQUEST], [line]]);
  });

  test('do so for a Mermaid file too', async () => {
    const { editor, page, settled, moveCursorTo, focusDiagram } = await openText(
      'pay.mmd',
      STORY,
      'faultline.recording',
    );
    await settled(moveCursorTo('a comment'));
    expect(page().source).toEqual({ is: 'focused' });
    await settled(moveCursorTo('Charged'));
    const [reply] = page().source!.cursor!.events;
    await settled(focusDiagram());
    expect(editor.marked).toEqual(['alice->>shop: Charge']);
    await settled(page().goTo(reply!));
    expect(editor.marked).toEqual(['shop-->>alice: Charged']);
  });
});

test.for([
  ['pay.mmd', STORY, 'faultline.recording'],
  ['mine.scenario.yaml', SCENARIO, 'faultline.scenario'],
] as const)(
  'the source of %s opens beside its diagram, although that group has its tab',
  { tags: 'slow' },
  async ([name, text, viewType]) => {
    const { window, settled } = await lessonWindow('reply-lost');
    const uri = Uri.file(`${FOLDER}/${name}`);
    await settled(window.disk.write(uri, text));
    await settled(window.tabs.open(new TabInputText(uri)));
    await settled(window.execute('vscode.openWith', uri, viewType));
    await settled(window.execute('faultline.openSource', uri));
    expect(window.tabs.all.map(({ activeTab }) => activeTab?.input instanceof TabInputText)).toEqual([false, true]);
  },
);
