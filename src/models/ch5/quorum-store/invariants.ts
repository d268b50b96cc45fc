/** Guarantees of quorum reads and writes, and eventual convergence of the replicas. */
import type { Plain } from '../../../base/plain';
import type { Invariant, Monitor, NodeView, ObservedEvent, OperationView, WorldView } from '../../../kernel/api/model';
import { findLastPosition } from '../../parts/log';
import { lostUpdates } from './knowledge';
import type { LostUpdate } from './knowledge';
import {
  hasNewerThan,
  isAtLeast,
  isHome,
  keyOf,
  mergeSiblings,
  mergeVersions,
  valueOf,
  versionOf,
  visibleValue,
} from './state';
import type { Entries, Params, ReplicaState, Siblings, Version } from './state';

/** The merged version of a key's acknowledged writes as of a return event, and the last write that advanced it. */
interface Acknowledged {
  readonly event: number;
  readonly version: Version;
  readonly write: OperationView;
}
/** A stale read, with the version that it should have returned. */
type StaleRead = Acknowledged & { readonly read: OperationView };
interface ClientHistory {
  readonly writesByKey: Map<string, Acknowledged[]>;
  reads: number;
  staleReads: number;
  firstStale?: StaleRead;
  slowestUs: number;
  slowest?: OperationView;
}

const clientHistory: Monitor<ClientHistory> = {
  init: () => ({ writesByKey: new Map(), reads: 0, staleReads: 0, slowestUs: 0 }),
  onReturn(history, returned) {
    const { operation, event } = returned;
    const durationUs = operation.returnedUs! - operation.invokedUs;
    if (durationUs > history.slowestUs) [history.slowestUs, history.slowest] = [durationUs, operation];
    if (operation.status !== 'ok') return;
    const version = returned.version as Version;
    const key = keyOf(operation);
    let writes = history.writesByKey.get(key);
    if (writes === undefined) history.writesByKey.set(key, (writes = []));
    if (operation.name === 'put') {
      const previous = writes.at(-1);
      if (previous !== undefined && isAtLeast(previous.version, version)) writes.push({ ...previous, event });
      else writes.push({ event, version: mergeVersions(previous?.version ?? 0, version), write: operation });
      return;
    }
    history.reads++;
    const expected = writes[findLastPosition(writes, (write) => write.event < operation.invoke) - 1];
    if (expected === undefined || isAtLeast(version, expected.version)) return;
    history.staleReads++;
    history.firstStale ??= { ...expected, read: operation };
  },
};

function quoted(value: Plain | undefined): string {
  return value == null
    ? 'nothing'
    : [value]
        .flat()
        .map((value) => `“${String(value)}”`)
        .join(' and ');
}

const freshRead: Invariant = {
  id: 'fresh-read',
  condition:
    'A read is guaranteed to return the latest write only if its quorum includes a replica that still has that write.',
  summary: 'A read returns the latest write that was acknowledged before it started, or a newer one.',
  held: 'no read is stale',
  failure: 'stale read',
  see: 'ch5/quorums#read-and-write-quorums',
  when: 'always',
  check(view) {
    const { firstStale } = view.observe(clientHistory);
    if (firstStale === undefined) return undefined;
    const { read, write } = firstStale;
    return {
      detail: `${read.client} reads ${quoted(read.result)}, and “${valueOf(write)}” was written before`,
      text: `${read.client} reads ${quoted(read.result)}, but “${valueOf(write)}” was already acknowledged`,
      events: [write.invoke, read.invoke],
    };
  },
};

const answeredInTime: Invariant = {
  id: 'answered-in-time',
  summary: 'No operation takes longer than `deadline`.',
  failure: 'an operation misses its deadline',
  see: 'ch5/quorums#slow-replicas-and-tail-latency',
  when: 'always',
  check(view) {
    const { deadline } = view.params as Params;
    const { slowest, slowestUs } = view.observe(clientHistory);
    if (deadline === 0 || slowestUs <= deadline) return undefined;
    return {
      detail: `${slowest!.client} has waited for ${Math.round(slowestUs / 1000)} ms`,
      text: `${slowest!.client} waited ${Math.round(slowestUs / 1000)} ms`,
      events: [slowest!.invoke],
    };
  },
  skipped: (view) => ((view.params as Params).deadline === 0 ? 'no `deadline` is set' : undefined),
};

const acknowledgedSurvives: Invariant = {
  id: 'acknowledged-survives',
  isDurability: true,
  summary: 'At the end, a running replica has each acknowledged write or a newer version.',
  held: 'no acknowledged write is lost',
  condition: 'A replica that has stored the write must still be running.',
  failure: 'an acknowledged write is on no running replica',
  see: 'ch5/quorums#read-and-write-quorums',
  when: 'end',
  check(view) {
    for (const [key, writes] of view.observe(clientHistory).writesByKey) {
      const last = writes.at(-1);
      if (last === undefined || isAtLeast(versionOf(survivingSiblings(view, key)), last.version)) continue;
      return {
        detail: `“${valueOf(last.write)}” was written ok, and no replica has it`,
        text: `“${valueOf(last.write)}” was acknowledged, but no running replica has it`,
        events: [last.write.invoke],
      };
    }
    return undefined;
  },
};

const noWriteVanishes: Invariant = {
  id: 'no-write-vanishes',
  isDurability: true,
  summary: 'At the end, each acknowledged write is still stored, or was replaced by a client that had seen it.',
  held: 'no concurrent write is discarded',
  failure: 'a write is missing that no client chose to replace',
  see: 'ch5/quorums#concurrent-writes',
  when: 'end',
  check(view) {
    const lost = [...lostUpdates(view, (key) => survivingSiblings(view, key))];
    const [first] = lost;
    if (first === undefined) return undefined;
    return {
      detail: `“${valueOf(first.write)}” is gone, and whoever wrote “${first.instead}” had not seen it`,
      text: lostUpdateText(lost.find(({ hasItems }) => !hasItems) ?? first),
      events: [first.write.invoke],
    };
  },
};

function lostUpdateText({ write, instead, hasItems }: LostUpdate): string {
  const cause = `the client that wrote “${instead}” had not seen it`;
  return hasItems
    ? `the write of “${valueOf(write)}” is overwritten: ${cause}, and its value is scripted`
    : `“${valueOf(write)}” is lost: ${cause}`;
}

const replicasConverge: Invariant = {
  id: 'replicas-converge',
  condition:
    'A replica that misses a write stays stale until a read repair, a hinted handoff or anti-entropy reaches it.',
  summary: 'At the end, all running home replicas of a key have the same version.',
  held: 'the running replicas converge',
  isLiveness: true,
  failure: 'the replicas have not converged',
  see: 'ch5/quorums#read-repair-and-anti-entropy',
  when: 'end',
  check(view) {
    const replicas = runningReplicas(view);
    const all = view.byRole('replica').map(({ id }) => id);
    for (const key of new Set(replicas.flatMap(({ state }) => Object.keys((state as ReplicaState).values)))) {
      const homes = replicas
        .filter(({ id }) => isHome(key, id, all, view.params as Params))
        .map(({ id, state }) => ({ id, stored: (state as ReplicaState).values[key] }));
      for (const behind of homes) {
        const ahead = homes.find(({ stored }) => hasNewerThan(stored, behind.stored));
        if (ahead === undefined) continue;
        const [stale, newer] = [behind, ahead].map(({ stored }) => quoted(visibleValue(stored ?? [])));
        return {
          detail: `of ${key}, ${behind.id} has ${stale} and ${ahead.id} ${newer}`,
          text: `for the key ${key}, ${behind.id} has ${stale} and ${ahead.id} ${newer}`,
          transcript: `of ${key}, ${behind.id} has ${stale} and ${ahead.id} ${newer}`,
          events: [ahead, behind].flatMap(({ id }) => view.changes(id, 'values').slice(-1)),
        };
      }
    }
    return undefined;
  },
};

/** Merges the versions of a key on all running replicas, including their hinted writes. */
function survivingSiblings(view: WorldView, key: string): Siblings {
  const entries = runningReplicas(view).flatMap(({ state }) => [
    (state as ReplicaState).values,
    ...Object.values((state as ReplicaState).hints),
  ]);
  if ((view.params as Params).versions === 'none') return entries.flatMap((each) => each[key] ?? []);
  return entries.reduce<Siblings>((acc, each) => mergeSiblings(acc, each[key]), []);
}

function runningReplicas(view: WorldView): readonly NodeView[] {
  return view.byRole('replica').filter(({ up }) => up);
}

export const invariants: readonly Invariant[] = [
  freshRead,
  answeredInTime,
  acknowledgedSurvives,
  noWriteVanishes,
  replicasConverge,
];

export function stats(view: WorldView): { readonly [name: string]: number } {
  const { firstStale, reads, slowestUs, staleReads } = view.observe(clientHistory);
  return { reads, staleReads, slowestUs, tooEarlyUs: firstStale === undefined ? 0 : tooEarlyUs(view, firstStale) };
}

/** The delivered read responses, and every change of a replica's values. */
const replicaHistory: Monitor<{
  readonly responses: ObservedEvent<'deliver'>[];
  readonly changes: { readonly node: string; readonly timeUs: number; readonly values: Entries }[];
}> = {
  init: () => ({ responses: [], changes: [] }),
  onDeliver({ responses }, message) {
    if (message.type === 'Value') responses.push(message);
  },
  onState({ changes }, { node, timeUs, set }) {
    const { values } = set as Partial<ReplicaState>;
    if (values !== undefined) changes.push({ node, timeUs, values });
  },
};

/** Returns how much later a stale read had to start for one of the responding replicas to have the write. */
function tooEarlyUs(view: WorldView, { read, version }: StaleRead): number {
  const { log } = view;
  const { responses, changes } = view.observe(replicaHistory);
  const hasWrite = (values: Entries): boolean => isAtLeast(versionOf(values[keyOf(read)] ?? []), version);
  const gapsUs = responses
    .filter(({ node, event, timeUs }) => node === read.client && event >= read.invoke && timeUs <= read.returnedUs!)
    .flatMap(({ from, event }) => {
      const sentUs = log.t[log.partner[event]!]!;
      const stored = changes.find(({ node, values }) => node === from && hasWrite(values));
      return stored === undefined ? [] : [stored.timeUs - sentUs];
    });
  return gapsUs.length === 0 ? log.t[log.length - 1]! - read.invokedUs : Math.min(...gapsUs);
}
