/** Reads a `boxes` figure of the messages that each node has sent and that have not arrived. No node can see it. */
import { createIntList } from '../../base/structures/int-list';
import type { IntList } from '../../base/structures/int-list';
import { KIND, labelOf } from '../trace';
import type { BoxesFigure, Trace } from '../trace';
import type { Box } from './data';
import { MAX_SHORT_LIST, bodyOf, hasRole, headOf, headingOf, nodesOf, visibleNodes } from './reader';
import type { Emit, FigureReader, ListContext } from './reader';
import { NO_VALUES, fillFrom } from './values';

/** Number of a node's latest messages that are examined. */
const MAX_SENDS = 100;
const LARGE_MESSAGES = 24;

export function createLinkReader(trace: Trace, figure: BoxesFigure, emit: Emit): FigureReader {
  const isShown = hasRole(trace, figure.role);
  const sends: (IntList | undefined)[] = [];

  return {
    kinds: [KIND.send],
    read(event) {
      const node = trace.node[event]!;
      if (!isShown(node)) return;
      (sends[node] ??= createIntList()).push(event);
      const queue = inFlight(node, event);
      if (queue.length > 1)
        emit({ event, part: 0, boxes: [boxOf(event, event)], isNew: false, list: contextOf(event, queue) });
    },
    at(step, viewer) {
      if (viewer.node !== undefined) return undefined;
      const { nodes, omitted } = visibleNodes(nodesOf(trace, figure.role), viewer);
      const rows = nodes.map((node) => {
        const queue = inFlight(node, step);
        const boxes = queue.slice(0, LARGE_MESSAGES).map((send) => boxOf(send, step));
        return { ...headingOf(trace, node, step, viewer), length: queue.length, boxes };
      });
      const head = headOf(figure);
      return { is: 'boxes', ...head, omitted, first: 1, rows };
    },
  };

  /** Returns the sends that have not ended after an event, or that were lost at its instant, oldest first. */
  function inFlight(node: number, step: number): readonly number[] {
    const list = sends[node];
    const count = list?.before(step + 1) ?? 0;
    const open: number[] = [];
    for (let k = Math.max(0, count - MAX_SENDS); k < count; k++) {
      const send = list!.at(k);
      const end = trace.partner[send]!;
      if (end < 0 || end > step || (trace.kind[end] === KIND.lose && trace.t[end] === trace.t[step])) open.push(send);
    }
    return open;
  }

  function contextOf(send: number, queue: readonly number[]): ListContext {
    const kept = queue.filter((each) => !isLost(each, send));
    const position = kept.indexOf(send);
    return {
      length: kept.length,
      first: position,
      last: position,
      isAddition: position >= 0,
      whole: kept.length <= MAX_SHORT_LIST ? kept.map((each) => boxOf(each, send)) : undefined,
    };
  }

  function boxOf(send: number, step: number): Box {
    const text = fillFrom(figure.say, bodyOf(trace, send) ?? null, NO_VALUES) ?? labelOf(trace, send);
    return { text, look: isLost(send, step) ? 'lost' : 'pending' };
  }

  /** A full queue drops a message at the instant of its send, but in a later event. */
  function isLost(send: number, step: number): boolean {
    const end = trace.partner[send]!;
    return end >= 0 && trace.kind[end] === KIND.lose && (end <= step || trace.t[end] === trace.t[send]);
  }
}
