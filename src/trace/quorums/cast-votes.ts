/** Quorum rows of a recording that has votes but no counts: the votes cast so far, at each vote and at the election. */
import { countText } from '../../base/wording/count';
import { KIND } from '../../kernel/event';
import type { EventDetails } from '../../kernel/event';
import { bandLookOf } from '../labels/role-styles';
import { nodeOf } from '../trace';
import type { Trace } from '../trace';
import type { NodeRoles } from './node-roles';
import type { QuorumRow } from './quorum-row';
import { MAX_ROUND_MEMBERS } from './tally';
import type { Tally } from './tally';

export interface CastVotes {
  hasNoCounts(): boolean;
  atVote(event: number, tally: Tally): QuorumRow | undefined;
  atRoleChange(event: number): QuorumRow | undefined;
}

export function createCastVotes(trace: Trace, { roleOf, nodesOf }: NodeRoles): CastVotes {
  /** The latest round of each candidate that has not won it yet. */
  const candidacies = new Map<string, Tally>();
  /** The nodes that have voted so far. They are the electorate if nodes have no roles. */
  const voters = new Set<string>();
  let scanned = 0;

  return {
    hasNoCounts,
    atVote(i, tally) {
      if (!hasNoCounts()) return undefined;
      if (voters.size < MAX_ROUND_MEMBERS) voters.add((trace.detail(i) as EventDetails['vote']).voter);
      const latest = candidacies.get(tally.candidate);
      if (roleOf(tally.candidate) !== undefined && tally.firstEvent >= (latest?.firstEvent ?? 0))
        candidacies.set(tally.candidate, tally);
      return rowOf(tally);
    },
    atRoleChange(i) {
      const tally = candidacies.size === 0 ? undefined : candidacies.get(nodeOf(trace, i));
      const role = tally && (trace.detail(i) as EventDetails['state']).role;
      if (tally === undefined || role === undefined) return undefined;
      const look = bandLookOf(role, trace.header.show?.bands?.[roleOf(tally.candidate)!]);
      if (look === 'seeks') return undefined;
      candidacies.delete(tally.candidate);
      if (look !== 'leads') return undefined;
      const row = rowOf(tally);
      return { ...row, state: 'reached', text: `${countText(row.granted.length, 'vote')} recorded` };
    },
  };

  function hasNoCounts(): boolean {
    if (trace.header.facts === true) return false;
    while (scanned < trace.length && trace.kind[scanned] !== KIND.quorum) scanned++;
    return scanned === trace.length;
  }

  function rowOf({ ballot: { votes }, firstEvent }: Tally): QuorumRow {
    const namesOf = (isGranted: boolean): Set<string> =>
      new Set(votes.flatMap(({ voter, granted }) => (granted === isGranted ? [voter] : [])));
    const [granted, refused] = [namesOf(true), namesOf(false)];
    const role = roleOf(votes[0]!.voter);
    const members = role === undefined || role === '' ? [...voters] : nodesOf(role).slice(0, MAX_ROUND_MEMBERS);
    return {
      granted: [...granted].slice(0, MAX_ROUND_MEMBERS),
      refused: [...refused].filter((name) => !granted.has(name)).slice(0, MAX_ROUND_MEMBERS),
      missing: members.filter((name) => !granted.has(name) && !refused.has(name)),
      round: firstEvent,
      state: 'open',
      text: '',
      isObserved: true,
    };
  }
}
