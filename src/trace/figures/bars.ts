/** Reads a `bars` figure: a number for each node, or a series with a number for each change, message or operation. */
import { countText } from '../../base/wording/count';
import { formatTime } from '../../base/wording/time';
import { isStateReset } from '../state/state-index';
import { KIND, labelOf, nodeOf } from '../trace';
import type { BarsFigure, EventDetails, Trace } from '../trace';
import { colourCode } from './data';
import type { Bar, BarsData } from './data';
import { bodyOf, countUpTo, hasRole, headOf, nodesOf, setsAny, stateValues, visibleNodes } from './reader';
import type { Emit, FigureReader, Viewer } from './reader';
import { amountText, fill, member, numberAt } from './values';
import type { Values } from './values';

/** Number of bars of a series that are shown. */
const MAX_SERIES = 8;

interface Reading {
  readonly event: number;
  readonly bar: Bar;
}

export function createBarsReader(trace: Trace, figure: BarsFigure, emit: Emit): FigureReader {
  const { value = {}, sends, unit, limit } = figure;
  const measures: readonly (readonly [label: string, path: string])[] =
    typeof value === 'string' ? [['', value]] : Object.entries(value);
  const isShown = hasRole(trace, figure.role);
  const limitPath = typeof limit === 'string' && limit !== 'mean' ? limit : undefined;
  const paths = measures.map(([, path]) => path);
  const mayChange = setsAny(trace, figure.history === true ? paths : [...paths, figure.of, limitPath]);
  const ranks = new Map(nodesOf(trace, figure.role).map((node, rank) => [node, rank]));
  /** The readings of each measure of each node. A reading without a bar is the removal of its field. */
  const readings = new Map<number, { readonly event: number; readonly bar?: Bar }[][]>();
  /** The series of all nodes, and of each node. */
  const series: Reading[] = [];
  const seriesOf = new Map<number, Reading[]>();

  return {
    kinds: [
      ...(sends !== undefined ? [KIND.deliver] : measures.length > 0 ? [KIND.state] : []),
      ...(figure.operations === true ? [KIND.return] : []),
    ],
    read(event) {
      if (trace.kind[event] === KIND.return) readOperation(event);
      else if (!isShown(trace.node[event]!)) return;
      else if (trace.kind[event] === KIND.deliver) readMessage(event);
      else if (mayChange(event)) readState(event);
    },
    at,
  };

  function barOf(name: string, amount: number, values: Values): Bar {
    const total = numberAt(figure.of, values);
    const text =
      total === undefined ? amountText(amount, unit) : `${amountText(amount, '')} of ${amountText(total, unit)}`;
    return { name, value: amount, text, total, limit: typeof limit === 'number' ? limit : numberAt(limitPath, values) };
  }

  function addToSeries(event: number, bar: Bar): void {
    const node = trace.node[event]!;
    if (!seriesOf.has(node)) seriesOf.set(node, []);
    for (const list of [series, seriesOf.get(node)!]) list.push({ event, bar });
  }

  function readState(event: number): void {
    const node = trace.node[event]!;
    const values = stateValues(trace, node, event);
    if (!readings.has(node))
      readings.set(
        node,
        measures.map(() => []),
      );
    measures.forEach(([label, path], part) => {
      const amount = numberAt(path, values);
      const list = readings.get(node)![part]!;
      if (amount === undefined) {
        if (isStateReset(trace, event)) list.push({ event });
        return;
      }
      const last = list.at(-1)?.bar;
      const isInitial = trace.t[event] === 0;
      const name = label === '' || ranks.size > 1 ? `${nodeOf(trace, event)} ${label}`.trim() : label;
      const colour = label === '' && ranks.size > 1 ? colourCode('owner', ranks.get(node) ?? 0) : undefined;
      const before = isInitial || last === undefined ? undefined : last.value === amount ? last.before : last.value;
      const bar = { ...barOf(name, amount, values), colour, before };
      list.push({ event, bar });
      if (bar.text === last?.text || (last === undefined && amount === 0)) return;
      if (figure.history === true) {
        const time = formatTime(Number(trace.t[event]!.toPrecision(3)));
        addToSeries(event, { ...bar, name: fill(figure.say, values) ?? `at ${time}`, before: undefined });
      }
      emit({ event, part, boxes: [{ text: `${label} ${bar.text}`.trim(), look: 'safe', colour }], isNew: true });
    });
  }

  function readMessage(event: number): void {
    if (labelOf(trace, event) !== sends) return;
    const values: Values = (name) => member(bodyOf(trace, event), name);
    const amount = numberAt(paths[0], values);
    const { from } = trace.detail(event) as EventDetails['deliver'];
    if (amount !== undefined) addToSeries(event, barOf(fill(figure.say, values) ?? from, amount, values));
  }

  function readOperation(event: number): void {
    const invoke = trace.partner[event]!;
    if (invoke < 0) return;
    const { f, status } = trace.detail(event) as EventDetails['return'];
    const us = trace.t[event]! - trace.t[invoke]!;
    addToSeries(event, {
      name: `${nodeOf(trace, event)}: ${f}`,
      value: us,
      text: amountText(us, 'us') + (status === 'ok' ? '' : status === 'fail' ? ', failed' : ', unknown'),
      colour: colourCode('client', trace.node[event]!),
      limit: typeof limit === 'number' ? limit : undefined,
    });
  }

  function at(step: number, viewer: Viewer): BarsData | undefined {
    const measured = figure.history === true ? [] : [...readings.keys()].sort((a, b) => a - b);
    const { nodes, omitted } = visibleNodes(measured, viewer);
    const barsOf = (node: number): Bar[] =>
      readings.get(node)!.flatMap((list) => list[countUpTo(list, step) - 1]?.bar ?? []);
    const visible = viewer.node === undefined ? series : (seriesOf.get(viewer.node) ?? []);
    const count = countUpTo(visible, step);
    let bars = [
      ...nodes.flatMap(barsOf),
      ...visible.slice(Math.max(0, count - MAX_SERIES), count).map(({ bar }) => bar),
    ];
    if (bars.length === 0 && viewer.node !== undefined) return undefined;
    if (limit === 'mean' && viewer.node === undefined) {
      const amounts = (measured.length > 0 ? measured.flatMap(barsOf) : bars).flatMap((bar) =>
        bar.value > 0 ? [bar.value] : [],
      );
      const sum = amounts.reduce((total, amount) => total + amount, 0);
      const isComplete = amounts.length > 0 && sum === (figure.sum ?? sum);
      if (isComplete) bars = bars.map((bar) => ({ ...bar, limit: sum / amounts.length }));
    }
    const last = bars.flatMap((bar) => bar.limit ?? []).at(-1);
    const word = figure.limitWord ?? (limit === 'mean' ? 'mean' : 'limit');
    return {
      is: 'bars',
      ...headOf(figure),
      omitted: omitted ?? (count > MAX_SERIES ? countText(count - MAX_SERIES, 'earlier value') : undefined),
      bars,
      limitText:
        last === undefined ? undefined : `${word}: ${amountText(last, figure.operations === true ? 'us' : unit)}`,
    };
  }
}
