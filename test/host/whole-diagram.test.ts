/** The editor opens a whole diagram. A link or another view selects an execution, and keeps its event. */
import { expect, test, vi } from 'vitest';
import { goToLocation } from '../../src/host/documents/open-run';
import type { Host } from '../../src/host/host';
import { openTrace } from '../../src/host/recording/open-trace';
import { switchBranches } from '../../src/host/recording/switch-branches';
import { newSignal } from '../../src/host/signal';
import type { View } from '../../src/host/view/views';
import { authoredLinesOf } from '../../src/trace/authored';
import { Uri } from './walk/fake/values';

vi.mock('vscode', () => ({ commands: {}, window: {} }));
vi.mock('../../src/host/files', () => ({ nameOf: String }));
vi.mock('../../src/host/open', () => ({
  RECORDING_EDITOR: 'recording',
  SCENARIO_EDITOR: '',
  TRACE_EDITOR: '',
  openDiagram() {},
}));

const SOURCE = 'sequenceDiagram\ntitle Vote\nalt yes\na->>b: ok\nelse no\na->>b: ok\nend\nloop later\na->>b: ok\nend';
const ok = (nth: number, fields = {}) =>
  ({ kind: 'event', rule: { kind: 'send', type: 'ok', nth, ...fields } }) as const;

async function openEditor() {
  const feed = openTrace({
    path: '/vote.mmd',
    opensWhole: true,
    bytes: async () => new TextEncoder().encode(SOURCE),
    layout: () => undefined,
    promptLayout: async () => undefined,
    onLoadStart() {},
    onRead() {},
    onError: (error) => expect.unreachable(String(error)),
  });
  await feed.settled();
  let event = 1;
  const view = {
    uri: Uri.file('/vote.mmd'),
    viewType: 'recording',
    panel: { visible: true },
    feed,
    get step() {
      return { run: feed.run!.number, event };
    },
    showExecution: feed.showExecution,
    send: (message: { event: number }) => (event = message.event),
  } as unknown as View;
  const host = { views: { all: [view], changed: newSignal() } } as unknown as Host;
  /** Returns the shown execution, and the condition of the current message. */
  const position = (): string => {
    const { info, trace } = feed.run!;
    const { branch } = authoredLinesOf(trace)!.find((line) => line.event === event)!;
    return `${info.executions!.isWhole ? 'whole' : info.executions!.shown} ${branch!.condition}`;
  };
  return { host, view, position };
}

test('opens with all branches under its title, and without a warning', async () => {
  const { view, position } = await openEditor();
  expect(view.feed.run).toMatchObject({ missing: [], info: { title: 'Vote' } });
  expect(position()).toBe('whole yes');
});

test.each([
  [ok(2), undefined, 'whole later'],
  [{ kind: 'step', event: 5 } as const, undefined, '1 later'],
  [ok(2), { execution: 1 }, '1 later'],
  [ok(1), { execution: 2 }, '2 no'],
  [ok(2, { branches: 'all' }), { execution: 1 }, '2 no'],
  [ok(2, { branches: 'all' }), { execution: 1, isWhole: true }, 'whole no'],
])('follows the link %j in %j', async (location, choice, expected) => {
  const { host, view, position } = await openEditor();
  await goToLocation(host, view.uri, location, choice);
  expect(position()).toBe(expected);
});

test('switches to the execution of the current message, and back', async () => {
  const { host, view, position } = await openEditor();
  await goToLocation(host, view.uri, ok(2, { branches: 'all' }));
  for (const expected of ['2 no', 'whole no']) {
    await switchBranches(host, view, view.step!.run, view.step!.event);
    expect(position()).toBe(expected);
  }
});
