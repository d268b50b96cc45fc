/** A former leader must not change data that a later leader has written or read. */
import type { Finding, Invariant, Monitor } from '../../../kernel/api/model';
import { ignored } from '../../parts/evidence';
import type { StorageState } from './state';

/** Each event that recorded the storage's writes, with their number at that point. */
const writeEvents: Monitor<{ readonly event: number; readonly count: number }[]> = {
  init: () => [],
  onState(events, { set, event }) {
    const { writes } = set as Partial<StorageState>;
    if (writes !== undefined) events.push({ event, count: writes.length });
  },
};

const noOldWriter: Invariant = {
  id: 'no-old-writer',
  summary: 'After a leader has written, the storage accepts no write from an earlier leader.',
  held: 'no former leader overwrites a newer leader’s value',
  failure: 'a write under an expired lease is accepted',
  see: 'ch8/process-pauses#fencing-tokens',
  when: 'always',
  check(view) {
    const store = view.byRole('storage')[0]!;
    const { writes } = store.state as StorageState;
    for (let i = 1; i < writes.length; i++) {
      const [previous, current] = [writes[i - 1]!, writes[i]!];
      if (current.token >= previous.token) continue;
      const detail = `${current.by} writes with token ${current.token} after ${previous.by} wrote with token ${previous.token}`;
      return {
        detail,
        text: `${current.by} overwrites ${previous.by}’s “${previous.value}” with “${current.value}” after its lease has expired`,
        transcript: detail,
        events: view
          .observe(writeEvents)
          .filter(({ count }) => count === i || count === i + 1)
          .map(({ event }) => event),
      };
    }
    return undefined;
  },
  missingWork: ({ log, params }) =>
    params['fencing'] === true && !ignored('Write', 'fenced')(log)
      ? 'no write reaches the storage after a higher token'
      : undefined,
};

/** The read with the highest token, and the first later write with a lower token. */
const writeAfterRead: Monitor<{ read?: { by: string; token: number; event: number }; finding?: Finding }> = {
  init: () => ({}),
  onState(state, { set, event }) {
    const { lastRead, writes } = set as Partial<StorageState>;
    const { read } = state;
    if (lastRead != null && lastRead.token > (read?.token ?? 0)) state.read = { ...lastRead, event };
    const write = writes?.at(-1);
    if (read === undefined || write === undefined || write.token >= read.token) return;
    state.finding ??= {
      detail: `${write.by} writes “${write.value}” under an expired lease, after ${read.by} has read the data`,
      events: [read.event, event],
    };
  },
};

const readStaysValid: Invariant = {
  id: 'read-stays-valid',
  summary: 'After a leader has read, the storage accepts no write from an earlier leader.',
  condition: 'The storage must check fencing tokens, and it must see the new token no later than the first read.',
  failure: 'a write under an expired lease invalidates a read',
  see: 'ch8/process-pauses#fencing-tokens',
  when: 'always',
  check: (view) => view.observe(writeAfterRead).finding,
};

export const invariants: readonly Invariant[] = [noOldWriter, readStaysValid];
