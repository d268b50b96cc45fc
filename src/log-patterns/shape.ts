/** The keys of a pattern file. The parser, the JSON Schema and the completion are derived from them. */
import { boolean, integer, list, optional, record, required, text } from '../scenario/schema/shape';

const MAX_RULES = 200;
const expression = text(2000);
const template = text(300);
const word = text(40);

const message = {
  type: required(template, 'The type of the message. It must be the same at both ends.'),
  term: optional(template, 'The term in the message. It is shown, and pairs the send with its arrival.'),
  id: optional(template, 'An id that pairs the send with its arrival.'),
};

const rule = record('a pattern', {
  match: required(
    expression,
    'A regular expression for the line. Other keys use its named groups as $name. The group “node” names the writer of the line.',
  ),
  role: optional(template, 'The role that the node takes, such as leader or follower.'),
  term: optional(template, 'The term that the node is in from this line on.'),
  vote: optional(
    record('a vote', {
      for: optional(template, 'The candidate. Default: this node.'),
      term: optional(template, 'The term of the election. Default: the term of this node.'),
      voter: optional(template, 'The node that voted. Default: this node.'),
    }),
    'A granted vote.',
  ),
  send: optional(
    record('a send', { to: optional(template, 'The receiver, if the line names it.'), ...message }),
    'The node sends a message.',
  ),
  receive: optional(
    record('an arrival', {
      from: optional(template, 'The sender, if the line names it.'),
      ...message,
      ignored: optional(template, 'The reason why the node discards the message.'),
    }),
    'A message arrives.',
  ),
  note: optional(template, 'A label in the diagram. @name is the node that the group “name” refers to.'),
  observer: optional(
    boolean,
    'The pattern applies only in a log that names no role, such as that of a router. Members report roles more exactly.',
  ),
  self: optional(template, 'Another name of this node: an id, an address, or a port as “:7000”.'),
  alias: optional(
    record('an alias', {
      name: required(template, 'The other name.'),
      of: required(template, 'A name of the node.'),
    }),
    'Another name of any node.',
  ),
  restart: optional(boolean, 'The process starts. If it was running before, it crashed after its previous line.'),
  stop: optional(boolean, 'The process has shut down.'),
  stall: optional(template, 'The node was stalled for this long before the line, such as 1.5s or 200ms.'),
  diverged: optional(
    record('a divergence', {
      text: required(template, 'The sentence of the finding, after the name of the node.'),
      node: optional(template, 'The node whose data diverged. Default: this node.'),
      safe: optional(boolean, 'True if the protocol intends this, so that it is not drawn as a violation.'),
    }),
    'Data has diverged or is rolled back.',
  ),
  suspects: optional(
    template,
    'The node reports that this node is unreachable. It can also be “leader” or “majority”.',
  ),
  reaches: optional(template, 'The node has contact with this node, or with the “leader”. This ends a suspicion.'),
  handover: optional(boolean, 'The change of leader that follows is planned.'),
  ready: optional(boolean, 'The new leader accepts writes from this line on. Default: as soon as it has the role.'),
  leader: optional(
    record('a leader', {
      node: optional(template, 'The leader, if the line names it.'),
      term: optional(template, 'The term of the leader.'),
      former: optional(boolean, 'True if the node may have lost the role already.'),
    }),
    'The node reports the current leader. This counts where the leader’s own log says nothing.',
  ),
  follower: optional(
    template,
    'The node reports that this peer is not the leader. This counts where the peer’s own log says nothing.',
  ),
  leading: optional(
    template,
    'What the leader does at this line. The findings use it if a single log shows no role before it.',
  ),
  was: optional(template, 'The role before this line. For a leader, the line proves that it still had the role.'),
  kind: optional(template, 'The kind of process, if a cluster has several. Default: server.'),
  cluster: optional(
    record('a cluster', {
      name: required(template, 'The name of the cluster.'),
      node: optional(template, 'The member. Default: this node.'),
    }),
    'The cluster of a node. Leaders of different clusters are not compared.',
  ),
  each: optional(
    expression,
    'A second expression. The pattern applies to each of its matches, which $index counts from 0.',
  ),
  if: optional(
    template,
    'The pattern applies only if each group named here, such as $id, has a value that is not empty.',
  ),
  unsupported: optional(
    template,
    'A sentence that says why the patterns do not cover these logs. It replaces all findings.',
  ),
  examples: optional(list(text(4000), 'an example', 0, 20), 'Lines that the pattern must match.'),
});

export const patternFile = record('a pattern file', {
  rules: required(
    list(rule, 'a pattern', 1, MAX_RULES),
    'The patterns. Every pattern that matches a line applies, in order.',
  ),
  title: optional(word, 'The name of the system.'),
  leaderRole: optional(word, 'The role that only one node should have. Default: leader.'),
  termName: optional(word, 'The system’s word for a term, such as epoch. Default: term.'),
  firstTerm: optional(
    integer(0, 1_000_000),
    'The term of a new cluster’s first election, which is no finding. Default: 1.',
  ),
  splitBrain: optional(
    boolean,
    'True if a leader commits without a majority, so that two leaders can both accept writes.',
  ),
  staleLeader: optional(template, 'A sentence that says what a stale leader can do. Default: it cannot commit.'),
  routine: optional(list(word, 'a message type', 0, 50), 'Message types that the key events omit, such as heartbeats.'),
  programs: optional(
    list(word, 'the name of a program', 2, 10),
    'For a manager that logs the role of a server: its name in the paths of logs, and then the names of that server.',
  ),
  time: optional(expression, 'An expression with the group “time”, if Faultline does not find the time of a line.'),
  process: optional(expression, 'An expression with the group “id”, if each line begins with the id of its process.'),
  detect: optional(expression, 'An expression for a typical line. Default: any line that a pattern matches.'),
});
