/**
 * Display hints of a model: the fields of its states and messages that appear on the diagram.
 *
 * The header of a trace includes them, so recorded traces, exports and the command line draw the same as the editor.
 * They do not affect a run or its hash. A field is a path into the state or the body (`lease.until`).
 */

import type { NodeIcon } from '../../base/node-icon';
import type { Plain, PlainObject } from '../../base/plain';
import type { EventKind } from '../event';
import type { Figure } from './figures';

export interface Show {
  /**
   * For each role: a block on the lane with the node's phase and round. Roles set by `ctx.become` always have one.
   */
  readonly bands?: { readonly [role: string]: BandShow };
  /**
   * For each role: a setting that applies to the whole run, such as an isolation level. Each view has it in
   * the head of the lane, instead of a label with the same text.
   */
  readonly settings?: { readonly [role: string]: string };
  /** For each role: a block on the lane while the node believes that it holds a lease. */
  readonly leases?: { readonly [role: string]: LeaseShow };
  /**
   * For each field of message bodies: the word before its value. `{ token: 'token' }` labels `Write` as `Write · token
   * 33`. With `unit: 'us'`, the value is formatted as a time.
   */
  readonly tags?: { readonly [field: string]: TagShow };
  /** The protocol's data, drawn on the lanes and in the side area. A protocol has one or two figures. */
  readonly figures?: readonly Figure[];
  /** Settings for each track and role. Only the track interprets them; unknown tracks are passed through. */
  readonly tracks?: { readonly [track: string]: { readonly [role: string]: Plain } };
  /** Quorums that the protocol does not report with `ctx.quorum`. */
  readonly quorums?: readonly QuorumShow[];
  /** The types of the messages that start a voting round. A round without any response then shows its missing votes. */
  readonly voteRequests?: readonly string[];
  /** Labels for events, in the protocol's terms. The first matching phrase applies. */
  readonly says?: readonly Phrase[];
  /** From `labels` in the scenario. They precede `says`, but change neither the transcript nor the story's events. */
  readonly labels?: readonly Phrase[];
  /** The titles of the figures that `labels` rewords. Their boxes in the lanes do not name their `colour`. */
  readonly relabelledFigures?: readonly string[];
  /**
   * The message types that open and close a client's snapshot. A `cells` figure with `seen` also draws the old versions
   * that an open snapshot can read.
   */
  readonly snapshots?: { readonly from: readonly string[]; readonly until: readonly string[] };
  /**
   * The words for events in captions, where a label would not make a sentence. The first matching phrase applies. An
   * event without one uses its label if that starts with a verb, and otherwise default words such as “receives”.
   *
   *     { sends: 'Charge', say: 'asks {$receivers} to charge {amount} for order {order}' }
   *
   * `say` starts with a verb, which continues the name of the node; any other text is a whole sentence. If it is empty,
   * the step is about another event. For a violation, it is the short form that follows the cause in a step's caption.
   * A rule matches the note of a fault, or the loss of unsynced writes, only if its `where` selects that event.
   * `story` has no effect. Besides the values of a label, `say` and `where` can use:
   * - `$node`: the node of the event
   * - `$receivers`: for a send, all receivers of its broadcast
   * - `$message`, `$type` and `$sender`: the body, type and sender of the message that the node handles or loses
   * - `$repeated`: whether the node has received an equal message before
   * - `$toSender`: for a send, whether its receiver is `$sender`
   * - `$requestType`: the type of the message that `$message` responds to
   * - `$hasEffect`: for a timer, whether its handler does anything
   */
  readonly captions?: readonly Phrase[];
  /** For each message type: its `noun`. Derived from the model's messages. */
  readonly nouns?: { readonly [type: string]: string };
  /**
   * Only in older traces, whose violations have no displayed text: each key is a phrase of the stored text, and its
   * value is displayed instead. A key that begins with ^ matches only at the start. A key that equals a whole reason of
   * `ctx.ignore` rewords that reason.
   */
  readonly violations?: { readonly [stored: string]: string };
  /** Further rewordings, which apply before `violations` and not to the transcript. */
  readonly violationCaptions?: Show['violations'];
  /**
   * Operations keep their own label in the story, unless their request has the same name. By default, the first request
   * stands for its operation.
   */
  readonly labelsOperations?: true;
  /** Fields that the default label of a state change omits, each as `role.field`. */
  readonly hidden?: readonly string[];
  /** Background traffic, such as heartbeats. */
  readonly routine?: readonly Routine[];
  /** Message types that the story omits unless its rules need them, from `story` in the scenario. */
  readonly without?: readonly string[];
  /** The rows of a short story are spaced by their time, from `story` in the scenario. */
  readonly toScale?: boolean;
  /** Names of the nodes that are drawn as clients although they invoke no operation, such as scripted sessions. */
  readonly clients?: readonly string[];
  /**
   * The field of message bodies that identifies a request, which gives these messages the colour of its client. If the
   * client does not send that field itself, `client` is a field that names the client.
   */
  readonly request?: { readonly id: string; readonly client?: string };
  /** The ids of the invariants that are checked when the run ends. Derived from the model. */
  readonly finalChecks?: readonly string[];
  /** The name of each invariant's failure, by its id. Derived from a bundled model. */
  readonly failures?: { readonly [invariant: string]: string };
  /** Node names in the default order of their lanes. Derived from the scenario's clients, calls and partitions. */
  readonly lanes?: readonly string[];
  /** The nodes whose lanes come first, from `lanes` in the scenario. It takes precedence over the regions. */
  readonly firstLanes?: readonly string[];
  /** For each node: its icon. Derived from the model's roles and from `icons` in the scenario. */
  readonly icons?: { readonly [node: string]: NodeIcon };
  /** The nodes of each named box in the picture of the system, from `groups` in the scenario. */
  readonly groups?: { readonly [name: string]: readonly string[] };
}

/**
 * A label for an event in the terms of the protocol's paper: "stands for term 3", not "sets currentTerm".
 *
 * A phrase selects events by one of `field`, `becomes`, `timer`, `sends`, `decides` and `event`; `where` and `role`
 * filter them.
 *
 *     { becomes: 'candidate', say: 'stands for term {currentTerm}' }
 *     { sends: 'AppendEntries', where: { entries: [] }, say: 'heartbeat' }
 *     { field: 'ledger', role: 'server', say: '{ledger.last.client} pays {ledger.last.amount}', story: true }
 *
 * Write two to six words in the present tense, without the node's name. The label appears next to the event's mark, and
 * after the node's name in lists. List specific phrases before general ones. A phrase with a missing value does not
 * match, so the next one can be a fallback with fewer values.
 *
 * Braces interpolate values: from the body for `sends`, from the decision for `decides` (`{value}` if it is not a
 * record), from the event's fields for `event`, and otherwise from the node's state. A path may use `.length`, and
 * `.last` for the last item of a list or map. `:time` formats microseconds: `{leases.last.untilUs:time}`.
 * `:list` joins items with “and”.
 * `:count` adds thousands separators. `:delta` adds a sign, and has no value for a text that is not a signed integer.
 * With `field`, `{added}` and `{removed}` list the items or keys that the event added to that field or removed from it.
 *
 * A phrase labels only a change. The initial state, including what the start handler sets, has the default label, and
 * the reset at a restart has none.
 */
export interface Phrase {
  /** This field of the state changed. */
  readonly field?: string;
  /** The node called `ctx.become` with this role. */
  readonly becomes?: string;
  /** The node's previous role, with `becomes`. */
  readonly after?: string;
  /** Only what the restart handler does, such as restoring a decision that was made before the crash. */
  readonly atRestart?: true;
  /** This timer fired. */
  readonly timer?: string;
  /** A message of this type. */
  readonly sends?: string;
  readonly decides?: true;
  /** Any other kind of event: `{ event: 'disk', where: { op: 'sync' }, say: '{file} is safe' }`. */
  readonly event?: EventKind;
  /** Required values, from the same source as the values of `say`. `{ $sameAs: path }` stands for another value. */
  readonly where?: PlainObject;
  /** Only nodes of this role of the scenario. */
  readonly role?: string;
  /** The label: the default label if omitted, and none if empty. If empty, a clock reading also has no card. */
  readonly say?: string;
  /** The words in the transcript of `faultline run`, which users store and compare. By default, `say`. */
  readonly transcript?: string;
  /**
   * Whether the event belongs to the story. By default, faults, operations, decisions, violations, messages and role
   * changes do; timers, clocks, disk operations, votes and other state changes do not. A message with `false` is still
   * shown if it causes an event of the story, responds to a shown request or is counted in a quorum.
   */
  readonly story?: boolean;
}

/**
 * Background traffic that the story omits: heartbeats, polls, renewals, acknowledgements. Such a message is still shown
 * if it is lost on a working link, or if it causes an event of the story.
 *
 *     routine: [{ type: 'AppendEntries', where: { entries: [] } }, { type: 'AppendEntriesReply', answers: true }]
 */
export interface Routine {
  readonly type: string;
  /** Only with these values in its body. */
  readonly where?: PlainObject;
  /** Only as the response to a routine message. */
  readonly answers?: true;
  /**
   * Only if it follows an earlier message of its type on its link, after a timer or another such message. During an
   * operation, it must also be equal to it. Flags that this periodic work sets again are omitted too.
   */
  readonly repeats?: true;
  /** Only if the receiver ignores it for this reason: `{ type: 'RequestVoteReply', ignored: 'election is over' }`. */
  readonly ignored?: string;
}

/** A row of votes at a decision, read from the state of the deciding node. */
export interface QuorumShow {
  /** The role of the deciding node, and that of the voters. */
  readonly role: string;
  readonly voters: string;
  /** The decided value, or true for any. */
  readonly decides: string | true;
  /** The field that lists the voters that agree. */
  readonly granted: string;
  /** A message type. If such a message causes the decision, its sender has refused. */
  readonly refusal?: string;
  /** Whether the decision means that the votes sufficed. */
  readonly reached: boolean;
  /** The label, which may use `{have}` and `{of}`. */
  readonly say: string;
}

export type TagShow = string | { readonly word: string; readonly unit: 'us' };

export interface BandShow {
  /** A text field with the node's current phase; by default, the role from `ctx.become`. */
  readonly phase?: string;
  /** The field that counts rounds, and the protocol's name for a round: term, ballot, view, epoch. */
  readonly round?: { readonly field: string; readonly word: string };
  /** The style of each role or phase. Common names such as leader, candidate and follower have a default. */
  readonly looks?: { readonly [name: string]: BandLook };
}

/** Kinds of roles: leader, candidate, follower or waiting, Byzantine, and any other phase. `rests` has no block. */
export type BandLook = 'leads' | 'seeks' | 'rests' | 'lies' | 'works';

export interface LeaseShow {
  /** When the lease ends, in microseconds on the node's own clock. */
  readonly until: string;
  readonly clock: 'monotonic' | 'wall';
  /** A field that is falsy while no lease is held. By default, the lease is held until it expires. */
  readonly held?: string;
  /** The field that identifies a lease, and its label: `{ field: 'token', word: 'token' }`. */
  readonly label?: { readonly field: string; readonly word: string };
}
