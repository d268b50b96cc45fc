/** The receiver takes requests between the slices of an analysis. */
import { afterEach, expect, it, vi } from 'vitest';
import { createLiveTraces } from '../../src/receiver/received';
import { batchOf, request } from './requests';

afterEach(() => {
  vi.restoreAllMocks();
  vi.useRealTimers();
});

it('takes a request during an analysis, and lists it in the next update', () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  let nowMs = 0;
  vi.spyOn(performance, 'now').mockImplementation(() => (nowMs += 5));
  const counts: number[] = [];
  const live = createLiveTraces((event) => void (event.type === 'update' && counts.push(event.list.received)));
  for (let n = 1; n <= 30; n++) live.ingest(batchOf(request(n, {})));
  vi.advanceTimersToNextTimer();
  expect(counts).toEqual([]);
  expect(live.ingest(batchOf(request(31, {})))).toEqual({});
  vi.runAllTimers();
  expect(counts).toEqual([31]);
});
