/** The safety requirements of §2.1. A value is chosen by the actions of the acceptors, before any process learns it. */
import type { Invariant, Monitor, ObservedEvent, WorldView } from '../../../kernel/api/model';
import type { Payload } from '../../../kernel/api/process';
import type { LearnerState } from './learner';
import { majority } from './proposal';
import type { Messages, Proposal } from './proposal';
import type { ProposerState } from './proposer';

/** A proposal, and the event at which each acceptor first sent `Accepted` for it. */
type Tally = { readonly proposal: Proposal; readonly acceptances: Map<string, number> };

/**
 * The tally of each accepted proposal, by number. An acceptance counts when it is sent, so one that a crash erased from
 * memory before that does not.
 */
const tallies: Monitor<Map<number, Tally>> = {
  init: () => new Map(),
  onSend(byNumber, { node, event, type, body }: ObservedEvent<'send'> & Payload<Messages>) {
    if (type !== 'Accepted') return;
    const tally = byNumber.get(body.number) ?? { proposal: body, acceptances: new Map<string, number>() };
    if (!tally.acceptances.has(node)) tally.acceptances.set(node, event);
    byNumber.set(body.number, tally);
  },
};

/** Returns the proposals that a majority of the acceptors has accepted, in order of number. */
function chosen(view: WorldView): Tally[] {
  const need = majority(view.byRole('acceptor').length);
  return [...view.observe(tallies).values()]
    .filter(({ acceptances }) => acceptances.size >= need)
    .sort((a, b) => a.proposal.number - b.proposal.number);
}

const agreement: Invariant = {
  id: 'agreement',
  summary: 'Only a single value is chosen.',
  failure: 'two values are chosen',
  see: 'ch8/consensus#stable-storage',
  when: 'always',
  check(view) {
    const [first, ...others] = chosen(view);
    const other = others.find(({ proposal }) => proposal.value !== first!.proposal.value);
    if (first === undefined || other === undefined) return undefined;
    const describe = ({ proposal, acceptances }: Tally, separator: string): string =>
      `${proposal.value} (number ${proposal.number}${separator} ${[...acceptances.keys()].join(', ')})`;
    return {
      detail: `${describe(first, ', accepted by')} and ${describe(other, ', accepted by')} are both chosen`,
      text: `${describe(first, ':')} and ${describe(other, ':')} are both chosen`,
      events: [...first.acceptances.values(), ...other.acceptances.values()],
    };
  },
};

const validity: Invariant = {
  id: 'validity',
  summary: 'Only a value that has been proposed may be chosen.',
  failure: 'the chosen value was never proposed',
  see: 'ch8/consensus#paxos-in-two-phases',
  when: 'always',
  check(view) {
    const proposed = new Set(view.operations.map(({ args: { value } }) => value));
    const invented = chosen(view).find(({ proposal }) => !proposed.has(proposal.value));
    if (invented === undefined) return undefined;
    return {
      detail: `${invented.proposal.value} is chosen, and nobody proposed it`,
      text: `${invented.proposal.value} is chosen, and no proposer proposed it`,
      events: [...invented.acceptances.values()],
    };
  },
};

const learnedWasChosen: Invariant = {
  id: 'learned-was-chosen',
  summary: 'A process never learns that a value has been chosen unless it actually has been.',
  failure: 'a learned value was not chosen',
  see: 'ch8/consensus#paxos-in-two-phases',
  when: 'always',
  check(view) {
    const values = new Set(chosen(view).map(({ proposal }) => proposal.value));
    for (const { id, state } of [...view.byRole('learner'), ...view.byRole('proposer')]) {
      const learned = (state as LearnerState | ProposerState).chosen;
      if (learned === null || values.has(learned)) continue;
      return {
        detail: `${id} has learned ${learned}, which is not chosen`,
        events: view.changes(id, 'chosen').slice(-1),
      };
    }
    return undefined;
  },
};

export const invariants: readonly Invariant[] = [agreement, validity, learnedWasChosen];
