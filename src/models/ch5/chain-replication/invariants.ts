/** The paper's invariants between neighbouring servers, and the guarantees to clients. */
import type { Invariant, WorldView } from '../../../kernel/api/model';
import { byRequest } from './state';
import type { MasterState, Operations, ServerState } from './state';

/** Returns the running servers of the chain, from head to tail. */
function chainOf(view: WorldView): readonly { readonly id: string; readonly state: ServerState }[] {
  const { chain } = view.byRole('master')[0]!.state as MasterState;
  return view
    .byRole('server')
    .filter(({ id, state, up }) => up && chain.includes(id) && (state as ServerState).place !== 'out');
}

const skippedWithoutServers = (view: WorldView): string | undefined =>
  chainOf(view).length === 0 ? 'no server of the chain is running at the end' : undefined;

const historyIsPrefix: Invariant = {
  id: 'history-is-prefix',
  summary: 'The history of each server is a prefix of the history of its predecessor.',
  failure: 'a server has an update that its predecessor lacks',
  see: 'ch5/chain-replication#failover-in-a-chain',
  when: 'always',
  check(view) {
    const chain = chainOf(view);
    for (let i = 1; i < chain.length; i++) {
      const [predecessor, server] = [chain[i - 1]!, chain[i]!];
      const { length } = server.state.history;
      // Histories are append-only, so if the last entries match, all earlier ones do.
      if (length === 0 || predecessor.state.history[length - 1]?.request === server.state.history[length - 1]!.request)
        continue;
      return {
        detail: `${server.id} has update ${length}, and ${predecessor.id} has another or none`,
        events: view.changes(server.id, 'history').slice(-1),
      };
    }
    return undefined;
  },
};

const sentFillsTheGap: Invariant = {
  id: 'sent-fills-the-gap',
  summary: 'Each server keeps the updates that its successor lacks, so that it can resend them.',
  failure: 'a missing update can’t be resent',
  see: 'ch5/chain-replication#failover-in-a-chain',
  when: 'always',
  check(view) {
    const chain = chainOf(view);
    const index = chain.findIndex(({ state }, i) => i > 0 && chain[i - 1]!.state.acked > state.history.length);
    return index < 0
      ? undefined
      : {
          detail: `${chain[index - 1]!.id} has forgotten what ${chain[index]!.id} has not`,
          events: view.changes(chain[index - 1]!.id, 'acked').slice(-1),
        };
  },
};

const acknowledgedSurvives: Invariant = {
  id: 'acknowledged-survives',
  isDurability: true,
  summary: 'At the end, every server of the chain has every acknowledged write.',
  held: 'no acknowledged write is lost',
  failure: 'a server lacks an acknowledged write',
  see: 'ch5/chain-replication#head-and-tail',
  when: 'end',
  skipped: skippedWithoutServers,
  check(view) {
    for (const { id, state } of chainOf(view)) {
      const lost = view.operations.find(
        (operation) =>
          operation.name === 'write' && operation.status === 'ok' && !byRequest.has(state.history, operation.id),
      );
      if (lost !== undefined)
        return {
          detail: `${lost.client} was told that “${(lost.args as Operations['write']).value}” is written, and ${id} does not have it`,
          text: `${lost.client} got an acknowledgement for “${(lost.args as Operations['write']).value}”, but ${id} does not have it`,
          events: [lost.invoke],
        };
    }
    return undefined;
  },
};

const doneOnce: Invariant = {
  id: 'done-once',
  summary: 'No server applies a request twice, even if the client retries it.',
  failure: 'a request is applied twice',
  see: 'ch5/chain-replication#failover-in-a-chain',
  when: 'end',
  skipped: skippedWithoutServers,
  check(view) {
    const server = chainOf(view).find(({ state }) => byRequest.firstDuplicate(state.history) !== undefined);
    return (
      server && {
        detail: `${server.id} has done a request twice`,
        text: `${server.id} has applied a request twice`,
        events: view.changes(server.id, 'history').slice(-1),
      }
    );
  },
};

export const invariants: readonly Invariant[] = [historyIsPrefix, sentFillsTheGap, acknowledgedSurvives, doneOnce];
