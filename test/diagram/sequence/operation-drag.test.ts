/** The operation and the time of a drag in the sequence diagram. */
import { expect, test } from 'vitest';
import { draggedTimeUs, operationOfRow, rowY } from '../../../src/diagram/sequence/operation-drag';
import { KIND } from '../../../src/trace/trace';
import { eventsOf, lessonDraft, traceOf } from '../../scenario/edit/lesson-drafts';
import { layoutOf, storyPart } from './pictures';

function drawn(id: string) {
  const trace = traceOf(lessonDraft(id));
  const layout = layoutOf(trace, storyPart({ trace, noted: [] }));
  return { trace, layout, operations: layout.diagram.rows.map((row) => operationOfRow(trace, row)) };
}

test.each(['isolation-write-skew', 'quorum-small', 'last-write-loses'])(
  'in %s, each operation has a row, from which down is later and up is earlier',
  (id) => {
    const { trace, layout, operations } = drawn(id);
    const ys = Array.from({ length: layout.boxes.at(-1)!.bottom + 100 }, (_, y) => y);
    for (const invoke of eventsOf(trace, KIND.invoke)) {
      const row = operations.indexOf(invoke);
      const times = ys.map((y) => draggedTimeUs(trace, layout, row, y));
      expect(draggedTimeUs(trace, layout, row, rowY(layout, row))).toBe(trace.t[invoke]);
      expect(times).toEqual(times.toSorted((a, b) => a - b));
      expect(times.at(-1)).toBeGreaterThan(trace.t[eventsOf(trace, KIND.return).at(-1)!]!);
    }
  },
);

test('a retry and a response are no handles of their operation', () => {
  expect(drawn('reply-lost').operations.filter((event) => event !== undefined)).toHaveLength(1);
});
