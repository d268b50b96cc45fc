/** The “Assert …” commands add what the run shows to the scenario's expectations, in one edit. Loaded on first use. */
import { window } from 'vscode';
import type { Gesture } from '../../../scenario/edit/gesture';
import { plainText } from '../../../base/wording/text';
import type { Changes } from '../changes/changes';
import { SCENARIO_EDITOR } from '../../open';
import type { View } from '../../view/views';

const STALE_RUN = 'the text has changed in the meantime. Try again';

/** Expects the event that the menu was opened on, or else the current one. */
export async function expectThis(changes: Changes, view: View, argument: unknown): Promise<void> {
  const { run, event } = parseMenuTarget(argument);
  const at = event ?? view.step?.event;
  if (at !== undefined) await addExpectation(changes, view, run, { do: 'expect', event: at });
}

/** Expects a field's value at the current step. Without a menu argument, prompts for the field. */
export async function expectState(changes: Changes, view: View, argument: unknown): Promise<void> {
  const { run, node, field } = parseMenuTarget(argument);
  const step = view.step?.event;
  if (step === undefined) return;
  const chosen =
    node !== undefined && field !== undefined
      ? { node, field }
      : await pickField(view, step, 'Assert This Value', 'Select a field. The scenario will expect its current value.');
  if (chosen !== undefined) await addExpectation(changes, view, run, { do: 'expect-field', ...chosen, step });
}

/** Expects a field's value at the end of the run, regardless of the current step. */
export async function expectAtEnd(changes: Changes, view: View, argument: unknown): Promise<void> {
  const { run, node, field } = parseMenuTarget(argument);
  const end = (view.feed.run?.trace.length ?? 0) - 1;
  if (end < 0) return;
  const chosen =
    node !== undefined && field !== undefined
      ? { node, field }
      : await pickField(
          view,
          end,
          'Assert This Value at the End',
          'Select a field. The scenario will expect its value at the end of this run.',
        );
  if (chosen !== undefined) await addExpectation(changes, view, run, { do: 'expect-end', ...chosen });
}

async function addExpectation(changes: Changes, view: View, run: number | undefined, gesture: Gesture): Promise<void> {
  if (view.viewType !== SCENARIO_EDITOR || view.feed.run === undefined) return;
  const { number } = view.feed.run;
  const stale = (run !== undefined && run !== number) || (view.step !== undefined && view.step.run !== number);
  const why = stale ? STALE_RUN : await changes.make(view, () => gesture);
  if (why !== undefined) view.send({ type: 'refused', reason: why });
}

async function pickField(
  view: View,
  step: number,
  title: string,
  placeHolder: string,
): Promise<{ readonly node: string; readonly field: string } | undefined> {
  const { run } = view.feed;
  if (run === undefined) return undefined;
  const states = await (await import('../../view/queries')).statesAt(run, { run: run.number, step });
  const current = run.trace.header.nodes[run.trace.node[step] ?? -1]?.id;
  const sorted = [...states].sort((a, b) => Number(b.id === current) - Number(a.id === current));
  const items = sorted.flatMap(({ id, state }) =>
    Object.entries(state).map(([field, value]) => ({
      label: field,
      description: id,
      detail: plainText(value, 100),
      node: id,
      field,
    })),
  );
  const chosen = await window.showQuickPick(items, { title, placeHolder, matchOnDescription: true });
  return chosen && { node: chosen.node, field: chosen.field };
}

function parseMenuTarget(argument: unknown): {
  readonly run?: number;
  readonly event?: number;
  readonly node?: string;
  readonly field?: string;
} {
  if (argument === null || typeof argument !== 'object') return {};
  const { run, event, node, field } = argument as { readonly [key: string]: unknown };
  return {
    ...(typeof run === 'number' ? { run } : {}),
    ...(typeof event === 'number' ? { event } : {}),
    ...(typeof node === 'string' ? { node } : {}),
    ...(typeof field === 'string' ? { field } : {}),
  };
}
