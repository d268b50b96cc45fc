/**
 * The two generals problem: the generals win if both attack at dawn and lose if one attacks alone, and their messengers
 * may be captured.
 *
 * The first general proposes the attack, the second acknowledges it, the first acknowledges that, and so on, up to a
 * fixed number of messengers. At dawn each general attacks if he has received enough messengers. The parameters cover
 * every rule of this form, so that the user can search for a safe one.
 *
 * No such rule exists: Akkoyunlu, Ekanadham and Huber, "Some Constraints and Tradeoffs in the Design of Network
 * Communications", SOSP 1975; named by Gray, "Notes on Data Base Operating Systems", 1978. A coordinated attack needs
 * common knowledge, which no number of unreliable messages can establish: Halpern and Moses, "Knowledge and Common
 * Knowledge in a Distributed Environment", JACM 37(3), 1990.
 */
import type { Invariant, Model, NodeView, ParamValues, WorldView } from '../../kernel/api/model';
import type { Process } from '../../kernel/api/process';

const params = {
  messengers: {
    type: 'integer',
    default: 4,
    min: 0,
    max: 100,
    summary: 'The total number of messengers, sent alternately by the two generals.',
  },
  firstNeeds: {
    type: 'integer',
    default: 2,
    min: 0,
    max: 100,
    summary: 'The number of messengers that the first general must receive in order to attack.',
  },
  secondNeeds: {
    type: 'integer',
    default: 2,
    min: 0,
    max: 100,
    summary: 'The number of messengers that the second general must receive in order to attack.',
  },
  dawn: {
    type: 'duration',
    default: 36_000_000_000,
    min: 1,
    max: 86_400_000_000,
    summary: 'The time at which both generals decide.',
  },
} as const;
type Params = ParamValues<typeof params>;

type Messages = { Messenger: { readonly number: number } };
type GeneralState = { readonly received: number; readonly decision: 'undecided' | 'attack' | 'stay' };

function general(
  needs: 'firstNeeds' | 'secondNeeds',
  other: 'first' | 'second',
): Process<GeneralState, Params, Messages> {
  return {
    init: () => ({ received: 0, decision: 'undecided' }),
    stable: ['received', 'decision'],

    onStart(ctx) {
      ctx.setTimer('dawn', ctx.params.dawn);
      if (needs === 'firstNeeds' && ctx.params.messengers > 0)
        ctx.send(ctx.nodes(other)[0]!, 'Messenger', { number: 1 });
    },

    /** Dawn is at a fixed time, so a restarted general sets the timer from the wall clock. */
    onRestart(ctx) {
      if (ctx.state.decision === 'undecided')
        ctx.setTimer('dawn', Math.max(0, ctx.params.dawn - ctx.clock('wall').readingUs));
    },

    onMessage(ctx, { from, body: { number } }) {
      // The first general receives the even numbers and the second the odd ones, in order.
      if (number <= 2 * ctx.state.received) return ctx.ignore('already heard');
      ctx.set({ received: ctx.state.received + 1 });
      if (number < ctx.params.messengers) ctx.send(from, 'Messenger', { number: number + 1 });
    },

    onTimer(ctx) {
      const decision = ctx.state.received >= ctx.params[needs] ? 'attack' : 'stay';
      ctx.set({ decision });
      ctx.decide(decision);
    },
  };
}

const generals = (view: WorldView): readonly NodeView[] => [...view.byRole('first'), ...view.byRole('second')];
const decisionOf = (node: NodeView) => (node.state as GeneralState).decision;

const neverAlone: Invariant = {
  id: 'never-alone',
  summary: 'No general attacks alone.',
  held: 'no general attacks alone',
  failure: 'a general attacks alone',
  see: 'ch8/two-generals#the-impossibility-proof',
  when: 'end',
  check(view) {
    const alone = generals(view).find((node) => decisionOf(node) === 'attack');
    const staying = generals(view).find((node) => decisionOf(node) === 'stay');
    if (alone === undefined || staying === undefined) return undefined;
    return {
      detail: `${alone.id} attacks alone, ${staying.id} stays`,
      events: [alone, staying].flatMap(({ id }) => view.changes(id, 'decision').slice(-1)),
    };
  },
  skipped: (view) =>
    generals(view).some((node) => decisionOf(node) === 'undecided') ? 'a general has not decided' : undefined,
};

export const model: Model = {
  id: 'two-generals',
  title: 'Two generals',
  chapter: 'ch8',
  source:
    'Akkoyunlu, Ekanadham and Huber, Some Constraints and Tradeoffs in the Design of Network Communications, SOSP 1975; Gray, Notes on Data Base Operating Systems, 1978 (the generals paradox)',
  see: 'ch8/two-generals',
  summary:
    'Two generals try to agree on an attack over a link that can lose messages. With any number of messages, losing the last one makes a general attack alone.',
  simplifications: [
    'The generals alternate, and a lost messenger is not replaced. Retries would reduce the risk, but no finite number removes it.',
    'A general decides only by the number of messengers received.',
    'A messenger can be lost or delayed, but its message is never altered.',
  ],
  params,
  roles: {
    first: {
      summary: 'Proposes the attack.',
      icon: 'person',
      names: ['Ada'],
      min: 1,
      max: 1,
      process: general('firstNeeds', 'second'),
    },
    second: {
      summary: 'Acknowledges the proposal.',
      icon: 'person',
      names: ['Ben'],
      min: 1,
      max: 1,
      process: general('secondNeeds', 'first'),
    },
  },
  messages: {
    Messenger: {
      noun: 'messenger',
      summary: 'The proposal to attack, or the acknowledgement of the previous message.',
      from: ['first', 'second'],
      to: ['first', 'second'],
    },
  },
  operations: {},
  show: {
    figures: [{ is: 'cells', title: 'Generals', fields: ['received', 'decision'], lane: false }],
    says: [
      { decides: true, where: { value: 'attack' }, say: 'attacks' },
      { decides: true, where: { value: 'stay' }, say: 'stays' },
      { sends: 'Messenger', where: { number: 1 }, say: '“attack at dawn”' },
      { sends: 'Messenger', say: 'message {number}: ack' },
      {
        field: 'received',
        say: 'has received {received} in total',
        transcript: 'has received {received}',
        story: true,
      },
      { timer: 'dawn', say: 'dawn' },
    ],
    captions: [
      { event: 'deliver', where: { type: 'Messenger', ignored: null }, say: 'receives messenger {$message.number}' },
      { sends: 'Messenger', where: { number: 1 }, say: 'sends a messenger with “attack at dawn”' },
      { sends: 'Messenger', say: 'sends messenger {number} to confirm' },
      {
        event: 'lose',
        where: { type: 'Messenger', reason: 'dropped' },
        say: 'messenger {$message.number} is captured',
      },
      { field: 'received', say: '' },
      { timer: 'dawn', say: '' },
    ],
  },
  invariants: [neverAlone],
  designChoices: [
    {
      name: 'a weaker guarantee',
      protects: ['never-alone'],
      effect: 'No protocol guarantees simultaneous action. Let one node decide, and retry its message without a limit.',
      cost: 'The other node acts eventually, but at an unknown time.',
      see: 'ch8/two-generals#practical-workarounds',
    },
  ],
  stats(view) {
    const attacking = generals(view).filter((node) => decisionOf(node) === 'attack').length;
    return { attackAlone: attacking === 1 ? 1 : 0, attackTogether: attacking === 2 ? 1 : 0 };
  },
};
