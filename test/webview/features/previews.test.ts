/** The requests that a drag sends to the host, and the runs that it shows. */
import { expect, onTestFinished, test, vi } from 'vitest';
import type { PreviewRequest } from '../../../src/rpc/controls';
import { createPreviews } from '../../../webview/features/controls/previews';
import type { Transport } from '../../../webview/store/host/transport';
import { REST_MS } from '../../../webview/ui/lesson/value-control';

const POSITIONS = 9;
const BATCH = 3;
const ROUND_TRIP_MS = 1_000;

/** The number of each run is its position. */
function startDrag() {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const log = {
    batches: [] as number[][],
    outcomes: [] as number[],
    shown: [] as number[],
    shownOutcomes: [] as number[],
  };
  const transport = {
    showPreview(messages: { type: string; run: number }[]) {
      for (const { type, run } of messages) (type === 'open' ? log.shown : log.shownOutcomes).push(run);
    },
    async request(method: string, args: PreviewRequest & { run: number }) {
      if (method === 'previewOutcome') {
        log.outcomes.push(args.run);
        await new Promise((resolve) => setTimeout(resolve, ROUND_TRIP_MS));
        return [{ type: 'outcome', run: args.run }];
      }
      const batch = args.settings.slice(0, BATCH).flat();
      log.batches.push(batch);
      await new Promise((resolve) => setTimeout(resolve, ROUND_TRIP_MS));
      return batch.map((run) => [{ type: 'open', run }]);
    },
  };
  const previews = createPreviews(transport as unknown as Transport);
  const moveTo = (position: number): void => previews.show({ key: 1, control: 0, positions: [position] }, POSITIONS);
  return { log, moveTo, stop: () => previews.stop() };
}

test('loads each position once, nearest to the pointer first', async () => {
  const { log, moveTo } = startDrag();
  moveTo(1);
  moveTo(8);
  await vi.runAllTimersAsync();
  moveTo(4);
  expect(log.batches.map(String)).toEqual(['1,0,2', '8,7,6', '5,4,3']);
  expect(log.shown).toEqual([1, 8, 4]);
});

test('requests only the outcome of the position at which the pointer rests', async () => {
  const { log, moveTo } = startDrag();
  moveTo(1);
  await vi.advanceTimersByTimeAsync(ROUND_TRIP_MS);
  moveTo(8);
  await vi.runAllTimersAsync();
  expect(log.outcomes).toEqual([8]);
});

test.each([
  ['the pointer has moved', 2, [2]],
  ['the drag has ended', undefined, []],
])('discards an outcome that arrives after %s', async (_, position, expected) => {
  const { log, moveTo, stop } = startDrag();
  moveTo(1);
  await vi.advanceTimersByTimeAsync(ROUND_TRIP_MS + REST_MS);
  expect(log.outcomes).toEqual([1]);
  if (position === undefined) stop();
  else moveTo(position);
  await vi.runAllTimersAsync();
  expect(log.shownOutcomes).toEqual(expected);
});
