/** Builds small traces with figures, and reads their small and large forms as text. */
import { describeFigure } from '../../../src/trace/figures/describe';
import { figuresOf } from '../../../src/trace/figures/figure-index';
import type { Viewer } from '../../../src/trace/figures/reader';
import { traceOf } from '../../../src/trace/trace';
import type { PlainObject, Trace, TraceHeader } from '../../../src/trace/trace';
import { traceOfSteps } from '../traces';
import type { Step } from '../traces';

/** The role of a node is its name without the number. */
export function traceWith(header: Partial<TraceHeader>, steps: readonly Step[]): Trace {
  const trace = traceOfSteps(steps);
  const nodes = trace.header.nodes.map(({ id }) => ({ id, role: id.replace(/\d+$/, '') }));
  return traceOf({ ...trace.header, ...header, nodes }, trace);
}

export function sets(t: number, node: string, set: PlainObject, role?: string): Step {
  return { t, node, kind: 'state', set, ...(role === undefined ? {} : { role }) };
}

/** Returns the text equivalent of the first figure. */
export function large(trace: Trace, step = trace.length - 1, viewer?: Viewer): readonly string[] | undefined {
  const [data] = figuresOf(trace).at(step, viewer);
  return data && describeFigure(data);
}

const BRACKETS = { safe: '[]', pending: '()', lost: '<>', plain: '' };

/** Returns the small forms by event: `[safe]`, `(pending)` and `<lost>`. */
export function small(trace: Trace): { readonly [event: number]: string } {
  const entries = Array.from({ length: trace.length }, (_, event) => {
    const boxes = figuresOf(trace)
      .changesAt(event)
      .flatMap(({ key, boxes }) =>
        boxes.map((box, k) => (k === 0 && key ? { ...box, text: `${key}: ${box.text}` } : box)),
      );
    return [
      event,
      boxes.map(({ text, look }) => `${BRACKETS[look][0] ?? ''}${text}${BRACKETS[look][1] ?? ''}`).join(' '),
    ] as const;
  });
  return Object.fromEntries(entries.filter(([, text]) => text !== ''));
}
