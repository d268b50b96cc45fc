// @module-tag slow
/** A restart removes each field that the initial state lacks. No figure of a bundled model may show it afterwards. */
import { expect, test } from 'vitest';
import { parse, stringify } from 'yaml';
import { MODELS } from '../../../src/models/registry';
import { parseScenario } from '../../../src/scenario/parse/parse';
import { runUnjudged } from '../../../src/scenario/run/run';
import type { FigureData } from '../../../src/trace/figures/data';
import { describeFigure } from '../../../src/trace/figures/describe';
import { figuresOf } from '../../../src/trace/figures/figure-index';
import { statesOf } from '../../../src/trace/state/state-index';
import { KIND, nodeOf } from '../../../src/trace/trace';
import type { EventDetails, PlainObject, Trace } from '../../../src/trace/trace';
import { bundledFiles } from '../../bundled';
import { sharedParse, sharedRun } from '../../bundled-runs';

const setAt = (trace: Trace, event: number): PlainObject => (trace.detail(event) as EventDetails['state']).set;

/** Returns the events that give a value to a field that their node's initial state lacks. */
function* optionalWrites(trace: Trace): Generator<{ readonly event: number; readonly field: string }> {
  const initial = new Map<number, PlainObject>();
  for (let event = 0; event < trace.length; event++) {
    if (trace.kind[event] !== KIND.state) continue;
    const set = setAt(trace, event);
    const first = initial.get(trace.node[event]!) ?? set;
    initial.set(trace.node[event]!, first);
    for (const [field, value] of Object.entries(set))
      if (!Object.hasOwn(first, field) && !['[]', '{}', 'null'].includes(JSON.stringify(value))) yield { event, field };
  }
}

function withFault(text: string, fault: object): string {
  const file = parse(text) as { extend?: string; faults?: object[]; also?: { faults?: object[] } };
  const owner = file.extend === undefined ? file : (file.also ??= {});
  owner.faults = [...(owner.faults ?? []), fault];
  return stringify(file);
}

/** The oracle: the same run, in which the node has never had the fields that its reset lacks. */
function withoutRemovedFields(trace: Trace, reset: number): Trace {
  const kept = setAt(trace, reset);
  const detail = (event: number): object => {
    if (event >= reset || trace.kind[event] !== KIND.state || trace.node[event] !== trace.node[reset])
      return trace.detail(event);
    const fields = Object.entries(setAt(trace, event)).filter(([field]) => Object.hasOwn(kept, field));
    return { ...trace.detail(event), set: Object.fromEntries(fields) };
  };
  return Object.create(trace, { detail: { value: detail } }) as Trace;
}

/** A table keeps the row of a key that has lost its value, so only its values are compared. */
function contentOf(data: FigureData | undefined): readonly unknown[] {
  if (data?.is !== 'cells') return data === undefined ? [] : describeFigure(data);
  return data.columns.flatMap(({ cells }) => cells.flat().flatMap(({ text, look }) => (look === 'plain' ? [] : text)));
}

test('no figure shows a field that a restart has removed', () => {
  const checked = new Set<string>();
  for (const { text, files } of bundledFiles('.scenario.yaml')) {
    const original = sharedRun(sharedParse(text, files).scenario!).trace;
    const { model, nodes, show } = original.header;
    for (const { event, field } of optionalWrites(original)) {
      const node = original.node[event]!;
      const name = `${model}: ${field} of ${nodes[node]!.role} in ${show?.figures?.map(({ title }) => title).join()}`;
      if (checked.has(name)) continue;
      const us = original.t[event]!;
      const crash = { node: nodeOf(original, event), at: `${us + 1}us`, restart: `${us + 2}us` };
      const { trace } = runUnjudged(parseScenario(withFault(text, { crash }), MODELS, files).scenario!);
      const reset = trace.kind.findIndex(
        (kind, i) => i > event && kind === KIND.state && trace.kind[i - 1] === KIND.restart && trace.node[i] === node,
      );
      if (reset < 0 || Object.hasOwn(setAt(trace, reset), field)) continue;
      checked.add(name);
      const contentIn = (each: Trace): unknown[] => {
        figuresOf(each).update(reset + 1);
        return figuresOf(each).at(reset, { isObserver: false, node }).map(contentOf);
      };
      expect.soft(contentIn(trace), name).toEqual(contentIn(withoutRemovedFields(trace, reset)));
      statesOf(trace).update();
      expect.soft(statesOf(trace).nodeAt(node, reset).state, name).toEqual(setAt(trace, reset));
    }
  }
  expect([...checked].join('\n')).toContain('round-trips: queue of switch');
}, 300_000);
