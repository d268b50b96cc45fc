/**
 * The schema of rules that select messages and events, with static checks for rules that can never match: for example,
 * a message type that the node never sends, or a field that the event kind lacks.
 */
import { mapKinds } from '../../trace/kinds';
import { EVENT_KINDS, LOSE_REASONS } from '../../kernel/event';
import type { EventDetails, EventKind } from '../../kernel/event';
import { MAX_NODES } from '../../kernel/api/spec';
import type { EventRule } from '../../trace/match';
import { nearest } from '../../base/wording/suggest';
import type { Scope } from './scope';
import { boolean, choice, integer, name, optional, plain, plainObject, record, required, text } from './shape';
import type { CheckContext, RecordOf } from './shape';

/** The fields that all event rules share. Each use adds `nth` or `count`. */
export const eventFields = {
  kind: required(choice('event kind', EVENT_KINDS), 'The kind of event, as in the trace.'),
  node: optional(name('node'), 'The node on whose lifeline the event is.'),
  type: optional(name('message'), 'The message type of a send, deliver or lose.'),
  from: optional(name('node'), 'The sender.'),
  to: optional(name('node'), 'The receiver.'),
  reason: optional(choice('reason', LOSE_REASONS), 'Why a message was lost.'),
  name: optional(text(100), 'The name of a timer, operation, invariant, clock …, as drawn on the diagram.'),
  role: optional(text(100), 'What a node has become.'),
  status: optional(choice('status', ['ok', 'fail', 'unknown']), 'How an operation ended.'),
  ignored: optional(text(200), 'Why the receiver discarded the message.'),
  value: optional(plain, 'What was decided, or the value of an operation.'),
  result: optional(plain, 'What an operation returned.'),
  round: optional(plain, 'The term, ballot, epoch or view of a vote or quorum.'),
  voter: optional(name('node'), 'Whose vote it is.'),
  for: optional(text(100), 'Whom or what the vote is for.'),
  granted: optional(boolean, 'Whether the vote is a yes.'),
  have: optional(integer(0, MAX_NODES), 'The votes there are.'),
  reached: optional(boolean, 'Whether the votes are enough.'),
  set: optional(plainObject, 'Fields of the state that it sets, and to what.'),
};

/** The fields of a rule that selects a single event. */
const pinnedFields = {
  ...eventFields,
  nth: optional(integer(1, 1_000_000_000), 'Which of the events that match, counted from 1.'),
};

/** Explains the key that “Copy selector” can write, in a selector that does not accept it. */
export function withoutSent(advice: string): ReadonlyMap<string, string> {
  return new Map([['sent', `"sent" is allowed only in notes, verdicts, highlights and panels; ${advice}`]]);
}

/** The kernel evaluates a trigger during the run, and counts only the matching events. */
export const triggerRule = record('an event selector', pinnedFields, {
  check: checkEventRule,
  misplaced: withoutSent('use "nth", which counts the matching events'),
});
export const eventRule = record(
  'an event selector',
  {
    ...pinnedFields,
    sent: optional(
      integer(1, 1_000_000_000),
      'Instead of "nth" for a deliver or lose: the number of its message in send order, as in a fault.',
    ),
  },
  { check: checkEventRule },
);
export type EventRuleValue = RecordOf<typeof pinnedFields>;

/** The fields that can match each event kind, in addition to `kind`, `node`, `nth` and `count`. */
const CAN_MATCH = mapKinds(({ findBy }) => findBy as readonly (keyof EventRule)[]);

/** Returns the fields that a rule can use for an event kind. */
export function fieldsOf(kind: EventKind): readonly string[] {
  return ['kind', 'node', ...(CAN_MATCH[kind] ?? []).filter((field) => Object.hasOwn(eventFields, field))];
}

type MessageRuleValue = { readonly type?: string; readonly from?: string; readonly to?: string };

/** Warns if the model never sends this message type between these roles. */
export function checkMessageRule({ type, from, to }: MessageRuleValue, context: CheckContext): void {
  if (from !== undefined && from === to)
    context.warn('to', 'never-matches', `messages of "${from}" to itself do not use the network`);
  const { model, nodes } = context.scope;
  const message =
    type !== undefined && model !== undefined && Object.hasOwn(model.messages, type) ? model.messages[type] : undefined;
  if (message === undefined || nodes === undefined) return;
  const sender = from === undefined ? undefined : nodes.get(from);
  if (sender && !message.from.includes(sender)) {
    context.warn(
      'from',
      'never-matches',
      `"${type}" is sent by ${message.from.join(' and ')}; "${from}" is a ${sender}`,
    );
  }
  const receiver = to === undefined ? undefined : nodes.get(to);
  if (receiver && !message.to.includes(receiver)) {
    context.warn('to', 'never-matches', `"${type}" is sent to ${message.to.join(' and ')}; "${to}" is a ${receiver}`);
  }
}

/** Checks an event rule for invalid names and for fields that can never match its kind. */
export function checkEventRule(rule: Partial<EventRule>, context: CheckContext): void {
  const { kind } = rule;
  if (kind === undefined) return;
  const possible = CAN_MATCH[kind] ?? [];
  for (const field of Object.keys(eventFields) as (keyof typeof eventFields)[]) {
    if (field === 'kind' || field === 'node' || rule[field] === undefined || possible.includes(field)) continue;
    context.warn(field, 'never-matches', `a "${kind}" event has no "${field}", so this never matches`);
  }
  if (kind === 'send' || kind === 'deliver' || kind === 'lose') checkMessageRule(rule, context);
  if (rule.sent !== undefined && kind !== 'deliver' && kind !== 'lose')
    context.warn('sent', 'never-matches', `only a "deliver" or "lose" event has "sent"; use "nth"`);
  else if (rule.sent !== undefined && rule.nth !== undefined)
    context.warn('nth', 'too-many-keys', '"nth" is ignored, because "sent" selects the message');
  if (rule.name !== undefined) checkName(kind, rule.name, context);
  const reason = reasonNeverOnNode(rule.node, rule, context.scope);
  if (reason !== undefined) context.warn('node', 'never-matches', reason);
}

/** Returns the reason that a matching event can never occur on this node, if there is one. */
export function reasonNeverOnNode(
  node: string | undefined,
  { kind, type, name: op }: Partial<EventRule>,
  { model, nodes }: Scope,
): string | undefined {
  const role = node === undefined ? undefined : nodes?.get(node);
  if (!role || model === undefined) return undefined;
  const message = type !== undefined && Object.hasOwn(model.messages, type) ? model.messages[type] : undefined;
  const allowedRoles =
    message && (kind === 'send' ? message.from : kind === 'deliver' || kind === 'lose' ? message.to : undefined);
  if (allowedRoles && !allowedRoles.includes(role))
    return `"${type}" is ${kind === 'send' ? 'sent by' : 'sent to'} ${allowedRoles.join(' and ')}; "${node}" is a ${role}`;
  const operation =
    (kind === 'invoke' || kind === 'return') && op !== undefined && Object.hasOwn(model.operations, op)
      ? model.operations[op]
      : undefined;
  return operation && operation.role !== role
    ? `"${op}" is carried out by a ${operation.role}; "${node}" is a ${role}`
    : undefined;
}

/** The label of a disk event is one of these operations followed by a file, such as `write wal`. */
const DISK_OPERATIONS: readonly string[] = [
  'write',
  'sync',
  'rename',
  'delete',
  'lose',
] satisfies readonly EventDetails['disk']['op'][];

function checkDiskName(label: string, context: CheckContext): void {
  const [word, ...file] = label.split(' ');
  if (DISK_OPERATIONS.includes(word!)) return;
  const suggestion = nearest(word!, DISK_OPERATIONS);
  context.warn(
    'name',
    'never-matches',
    `no disk event is called "${label}"; its name begins with ${DISK_OPERATIONS.join(', ')}`,
    suggestion && [suggestion, ...file].join(' '),
  );
}

function checkName(kind: EventKind, label: string, context: CheckContext): void {
  if (kind === 'disk') return checkDiskName(label, context);
  const { model } = context.scope;
  if (model === undefined) return;
  const [word, names] =
    kind === 'violation'
      ? ['invariant', model.invariants.map(({ id }) => id)]
      : kind === 'invoke' || kind === 'return'
        ? ['operation', Object.keys(model.operations)]
        : kind === 'send' || kind === 'deliver' || kind === 'lose'
          ? ['message', Object.keys(model.messages)]
          : kind === 'clock'
            ? ['clock', ['wall', 'monotonic']]
            : ['', undefined];
  if (names === undefined || names.includes(label)) return;
  context.error(
    'name',
    `unknown-${word}`,
    `unknown ${word} "${label}"; valid: ${names.join(', ')}`,
    nearest(label, names),
  );
}
