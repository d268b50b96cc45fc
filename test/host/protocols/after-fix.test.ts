// @module-tag slow
/** After a fix, the diagram shows the faults of the latest counterexample. */
import { expect, test } from 'vitest';
import { shownRunStatus } from '../../../src/host/protocols/shown-run';
import { createViewControls } from '../../../src/host/scenario/changes/view-controls';
import { editedFailures } from '../../../src/host/scenario/what-if/edited-failures';
import { nextStep, runEditedFailure } from '../../../src/host/scenario/what-if/what-if-edits';
import type { NextStep } from '../../../src/host/scenario/what-if/what-if-edits';
import { openDraft } from '../../../src/scenario/edit/draft';
import type { Draft } from '../../../src/scenario/edit/draft';
import type { Gesture } from '../../../src/scenario/edit/gesture';
import { gestureOf } from '../../../src/why/gesture';
import { CODE, SCENARIO, openProtocol } from './open-protocol';

/** `rename` is a wrong fix, whose counterexample duplicates another message. */
const SHOP = `import { Node, parameters } from './faultline';
const params = parameters({ rename: false, unique: false });
export class Shop extends Node {
  async run() { const bank = this.one(Bank); await (params.rename ? bank.debit() : bank.pay()); }
}
export class Bank extends Node {
  paid = 0;
  pay() { this.paid = params.unique ? 1 : this.paid + 1; }
  debit() { this.paid = params.unique ? 1 : this.paid + 1; }
}
export const always = { once: (world) => world.one(Bank).paid < 2 };`;
const SEARCH = 'faultline: 1\nmodel: ./p.ts\nuntil: 1s\nexplore: { faults: 1, only: [duplicate] }\n';
const FIXED = SHOP.replace('unique: false', 'unique: true');

type Opened = Awaited<ReturnType<typeof openProtocol>>;

/** Returns the state of the verdict, and the messages that the displayed run duplicates. */
function shown({ feed, live }: Opened): unknown[] {
  return [live.verdict?.state, ...feed.run!.scenario!.world.faults.map((fault) => 'type' in fault && fault.type)];
}

/** Applies a gesture as a control does, which always starts from the run without a what-if. */
async function whatIf({ open, feed, settled }: Opened, gesture: Gesture): Promise<void> {
  const previous = feed.run!;
  const original = editedFailures.get(previous)?.original ?? previous;
  const { draft } = openDraft(original.code!.scenarioText!, [], open.files) as { draft: Draft };
  const next = nextStep([], draft, gesture, undefined) as NextStep;
  const run = await runEditedFailure(next.draft, [next.step], original);
  editedFailures.set(run, { steps: [next.step], previous, original });
  feed.pin(run);
  await settled();
}

test('a switch keeps the latest fault that still occurs', async () => {
  const opened = await openProtocol(SHOP, SEARCH);
  expect(shown(opened)).toEqual(['failed', 'pay']);
  await whatIf(opened, gestureOf({ params: { rename: true } }));
  expect(shown(opened)).toEqual(['failed', 'debit']);
  await whatIf(opened, gestureOf({ params: { rename: true, unique: true } }));
  expect(shown(opened)).toEqual(['passed', 'debit']);
  expect(shownRunStatus(opened.live, opened.feed, [])).toEqual({ coversRun: true, canSaveTest: true });
  await whatIf(opened, gestureOf({ params: { unique: true } }));
  expect(shown(opened)).toEqual(['passed', 'pay']);
});

test('an edit of the code keeps the latest fault whose method still exists', async () => {
  const opened = await openProtocol(SHOP, SEARCH);
  await opened.edit(CODE, SHOP.replace('rename: false', 'rename: true'));
  await opened.edit(CODE, SHOP.replaceAll('false', 'true'));
  expect(shown(opened)).toEqual(['passed', 'debit']);
  await opened.edit(CODE, FIXED.replace(/^ {2}debit.*/m, ''));
  expect(shown(opened)).toEqual(['passed', 'pay']);
  await opened.edit(CODE, FIXED.replaceAll('pay(', 'charge('));
  expect(shown(opened)).toEqual(['passed']);
});

test('an edit of the scenario keeps the fault only if it changes nothing but parameters', async () => {
  const opened = await openProtocol(SHOP, SEARCH);
  await opened.edit(SCENARIO, `${SEARCH}params: { unique: true }\n`);
  expect([...shown(opened), opened.feed.run!.verdicts[0]!.ok]).toEqual(['passed', 'pay', true]);
  await opened.edit(SCENARIO, SEARCH.replace('duplicate', 'lose'));
  expect(shown(opened)).toEqual(['passed']);
});

test('a switch on the replay gets its own verdict, and Undo restores that of the fix', async () => {
  const opened = await openProtocol(SHOP, SEARCH);
  await opened.edit(CODE, FIXED);
  await whatIf(opened, gestureOf({ params: { unique: false } }));
  expect(shown(opened)).toEqual(['failed', 'pay']);
  opened.feed.pin(editedFailures.get(opened.feed.run!)!.previous);
  await opened.settled();
  expect(shown(opened)).toEqual(['passed', 'pay']);
});

test('a schedule that the user has changed keeps its own verdict', async () => {
  const opened = await openProtocol(SHOP, SEARCH);
  await whatIf(opened, { do: 'set-seed', value: 7 });
  expect(shownRunStatus(opened.live, opened.feed, [])).toEqual({ coversRun: false, canSaveTest: false });
});

test('a failure of the scenario’s own run can be saved as a test, until it is fixed', async () => {
  const { live, feed, edit } = await openProtocol(SHOP.replace('paid < 2', 'paid < 1'), SEARCH);
  expect([feed.pinned, shownRunStatus(live, feed, []).canSaveTest]).toEqual([undefined, true]);
  expect(live.ownRunTest?.text).toMatch(/holds: once\nfoundBy:/);
  await edit(CODE, FIXED);
  expect(shownRunStatus(live, feed, []).canSaveTest).toBe(false);
});

test('a control has no track beside a search', async () => {
  const { open, feed } = await openProtocol(SHOP, SEARCH);
  const controls = createViewControls(open, {
    steps: () => [],
    original: () => feed.run,
    push: async () => undefined,
    undo() {},
  });
  const { key, positions } = (await controls.state())!;
  expect(await controls.track({ key, positions, control: 0 })).toEqual([]);
});
