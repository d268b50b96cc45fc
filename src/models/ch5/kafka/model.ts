/**
 * Kafka's replication of one partition: in-sync replicas, the high watermark and leader election.
 *
 * Follows the Apache Kafka documentation, "Replication" and "Eligible Leader Replicas", KIP-101 and KIP-279 (where
 * a follower truncates its log) and KIP-966 (which replica may lead when none is in sync). There is one controller, or
 * a quorum of them as in KIP-500 and KIP-595.
 */
import type { Model } from '../../../kernel/api/model';
import { broker } from './broker';
import { client } from './client';
import { controller } from './controller';
import { invariants, lostRecords } from './invariants';
import { params } from './state';

export const model: Model = {
  id: 'kafka',
  title: 'Kafka’s in-sync replicas',
  chapter: 'ch5',
  source: 'Apache Kafka documentation, Design: Replication and Eligible Leader Replicas; KIP-101, KIP-279, KIP-966',
  summary:
    'Replicates one Kafka partition. A record is committed when all in-sync replicas (ISR) have stored it, and ' +
    'the ISR changes as brokers lag or crash.',
  simplifications: [
    'There is one partition. A request carries one record, and the producer is always idempotent.',
    'The controller pushes the partition state to the brokers. In Kafka, brokers and controllers fetch a metadata log.',
    'A follower finds the truncation offset with OffsetForLeaderEpoch. Newer versions of Kafka do this within Fetch.',
    'Every restart counts as an unclean shutdown. There are no broker epochs; a restart advances the partition epoch.',
    'A producer does not retry after NotEnoughReplicas, and there are no consumer groups.',
  ],
  params,
  roles: {
    producer: { summary: 'Writes records to the partition.', names: ['producer'], min: 0, max: 16, process: client },
    consumer: { summary: 'Reads committed records in order.', names: ['consumer'], min: 0, max: 16, process: client },
    broker: {
      summary: 'Stores a replica of the partition, as its leader or as a follower.',
      names: ['broker-1', 'broker-2', 'broker-3'],
      min: 1,
      max: 9,
      process: broker,
    },
    controller: {
      summary: 'Elects the leader and stores the set of in-sync replicas.',
      names: ['controller'],
      min: 1,
      max: 5,
      process: controller,
    },
  },
  messages: {
    Produce: { summary: 'A request to append a record. A retry has the same id.', from: ['producer'], to: ['broker'] },
    Produced: { summary: 'Acknowledges a record, as required by `acks`.', from: ['broker'], to: ['producer'] },
    NotEnoughReplicas: {
      summary: 'Rejects a write because too few replicas are in sync.',
      from: ['broker'],
      to: ['producer'],
    },
    NotLeader: {
      summary: 'Redirects the client to the leader, if one is known.',
      from: ['broker'],
      to: ['producer', 'consumer'],
    },
    Poll: { summary: 'Requests the record at an offset.', from: ['consumer'], to: ['broker'] },
    Records: { summary: 'The requested record, if it is committed.', from: ['broker'], to: ['consumer'] },
    Fetch: {
      summary:
        'A follower requests records from the end of its log. The offset tells the leader what the follower has ' +
        'stored.',
      from: ['broker'],
      to: ['broker'],
    },
    Fetched: {
      summary: 'The leader’s records from the requested offset, and its high watermark.',
      from: ['broker'],
      to: ['broker'],
    },
    OffsetForLeaderEpoch: {
      summary: 'Requests the offset at which an epoch ends in the leader’s log.',
      from: ['broker'],
      to: ['broker'],
    },
    EpochEnd: {
      summary: 'The end offset of the requested epoch in the leader’s log.',
      from: ['broker'],
      to: ['broker'],
    },
    AlterPartition: {
      summary: 'The leader requests a change of the in-sync replicas.',
      from: ['broker'],
      to: ['controller'],
    },
    Partition: {
      summary: 'The state of the partition: its leader, leader epoch and in-sync replicas.',
      from: ['controller'],
      to: ['broker'],
    },
    BrokerHeartbeat: {
      summary: 'Renews a broker’s session and reports the epoch that the broker knows.',
      from: ['broker'],
      to: ['controller'],
    },
    AppendEntries: {
      summary: 'Replicates the decisions of the active controller. Without entries, it is a heartbeat.',
      from: ['controller'],
      to: ['controller'],
    },
    AppendEntriesReply: {
      summary: 'Reports how much of the metadata log a controller has stored.',
      from: ['controller'],
      to: ['controller'],
    },
    RequestVote: {
      summary: 'Requests a vote to become the active controller.',
      from: ['controller'],
      to: ['controller'],
    },
    RequestVoteReply: { summary: 'Grants or refuses a vote.', from: ['controller'], to: ['controller'] },
  },
  operations: {
    enqueue: {
      summary: 'Append a record.',
      role: 'producer',
      args: { value: { type: 'text', default: 'order', maxChars: 80, summary: 'The value of the record.' } },
    },
    dequeue: { summary: 'Read the next committed record.', role: 'consumer', args: {} },
  },
  show: {
    bands: {
      controller: { looks: { leader: 'leads' } },
      broker: {
        phase: 'role',
        round: { field: 'epoch', word: 'epoch' },
        looks: { leader: 'leads', follower: 'rests', waits: 'rests' },
      },
    },
    figures: [
      {
        is: 'boxes',
        title: 'Logs',
        caption: 'committed up to the high watermark',
        role: 'broker',
        list: 'log',
        say: '{value}',
        colour: 'epoch',
        first: 0,
        safe: 'highWatermark',
        completeOn: 'leader',
        words: { safe: 'committed', pending: 'above the high watermark', lost: 'lost' },
      },
      {
        is: 'cells',
        title: 'In-sync replicas',
        caption: 'as stored by the controller',
        role: 'controller',
        fields: { ISR: 'ISR: {isr}' },
        story: false,
      },
    ],
    quorums: [
      {
        role: 'broker',
        voters: 'broker',
        decides: true,
        granted: 'isr',
        reached: true,
        say: 'stored by the ISR: {have} of {of}',
      },
    ],
    says: [
      { event: 'invoke', where: { f: 'enqueue' }, say: 'produces “{value}”' },
      { event: 'invoke', where: { f: 'dequeue' }, say: 'polls' },
      { event: 'return', where: { status: 'unknown' }, say: 'outcome unknown' },
      { event: 'return', where: { status: 'fail' }, say: 'write rejected' },
      { event: 'return', where: { f: 'dequeue', status: 'ok', result: null }, say: 'reads no record' },
      { event: 'return', where: { f: 'dequeue' }, say: 'reads “{result}”' },
      { event: 'deliver', where: { ignored: 'names nobody who answers' }, say: 'no reachable leader' },
      { sends: 'Produce', say: 'Produce “{value}”' },
      { sends: 'Produced', say: 'ok' },
      { sends: 'NotEnoughReplicas', say: 'NotEnoughReplicas' },
      { sends: 'NotLeader', where: { leader: '' }, say: 'NotLeader: no leader' },
      { sends: 'NotLeader', say: 'NotLeader: try {leader}' },
      { sends: 'Poll', say: 'Poll offset {offset}' },
      { sends: 'Records', where: { value: null }, say: 'no committed record' },
      { sends: 'Records', say: 'record “{value}”' },
      { sends: 'Partition', where: { leader: '' }, say: 'no leader' },
      { sends: 'Partition', say: '{leader} leads, ISR size {isr.length}' },
      { sends: 'AlterPartition', where: { partitionEpoch: null }, say: 'AlterPartition: shrink ISR to {isr}' },
      { sends: 'AlterPartition', say: 'AlterPartition: ISR {isr}' },
      { sends: 'BrokerHeartbeat', where: { restarted: true }, say: 'heartbeat: restarted' },
      { sends: 'BrokerHeartbeat', say: 'heartbeat' },
      { sends: 'Fetch', say: 'Fetch offset {from}' },
      { sends: 'Fetched', where: { records: [] }, say: 'Fetched: no new records' },
      { sends: 'Fetched', say: 'Fetched “{records.last.value}”' },
      { sends: 'OffsetForLeaderEpoch', say: 'end offset of epoch {epoch}?' },
      { sends: 'RequestVote', say: 'RequestVote term {term}' },
      { sends: 'RequestVoteReply', where: { voteGranted: true }, say: 'vote granted' },
      { sends: 'RequestVoteReply', say: 'vote refused' },
      { sends: 'AppendEntries', where: { entries: [] }, say: 'heartbeat' },
      { sends: 'AppendEntries', say: 'AppendEntries: partition state' },
      { sends: 'AppendEntriesReply', where: { success: true }, say: 'stored' },
      { sends: 'EpochEnd', say: 'end offset {end}' },
      { field: 'discarded', say: 'truncates “{discarded.last.value}”', story: true },
      { decides: true, say: 'commits “{value}”' },
      { becomes: 'broker', say: '', story: false },
      { field: 'leader', role: 'controller', where: { 'quorum.role': 'follower' }, say: 'stores leader {leader}' },
      { field: 'isr', role: 'controller', where: { 'quorum.role': 'follower' }, say: 'stores the ISR' },
      { field: 'fenced', where: { fenced: [] }, say: 'no broker is fenced' },
      { field: 'fenced', say: 'no heartbeat from {added}', story: true },
      { field: 'fenced', say: 'unfences {removed}', story: true },
      { field: 'leader', role: 'controller', where: { leader: '' }, say: 'no eligible leader', story: true },
      { field: 'leader', role: 'controller', say: 'elects {leader}', story: true },
      { field: 'elr', role: 'controller', say: '{elr.last} is eligible', story: true },
      { field: 'isr', role: 'controller', say: 'removes {removed}', story: true },
      { field: 'isr', role: 'controller', say: 'adds {added}', story: true },
      { field: 'isr', role: 'controller', say: 'stores the ISR', story: true },
      { field: 'highWatermark', say: 'high watermark {highWatermark}' },
      { becomes: 'leader', role: 'controller', say: 'active controller' },
      { becomes: 'candidate', role: 'controller', say: 'requests votes' },
      { becomes: 'follower', role: 'controller', say: 'standby controller', story: false },
      { becomes: 'leader', say: 'leads epoch {epoch}' },
      { becomes: 'follower', say: 'follows {leader}', story: false },
      { becomes: 'waits', say: 'has no leader', story: false },
      { timer: 'timeout', say: 'request timed out', story: true },
    ],
    violations: {
      'was committed, and': 'was committed, but',
      'which got an ok': 'which was acknowledged',
      'leads without it': 'is the leader without it',
    },
    routine: [
      { type: 'AppendEntries' },
      { type: 'AppendEntriesReply' },
      { type: 'BrokerHeartbeat' },
      { type: 'Partition' },
      { type: 'Fetch' },
      { type: 'Fetched', where: { records: [] } },
      { type: 'OffsetForLeaderEpoch' },
      { type: 'EpochEnd' },
    ],
  },
  designChoices: [
    { param: 'acks', value: 'all', protects: ['acknowledged-survives'] },
    { param: 'unclean', value: false, protects: ['acknowledged-survives', 'committed-survives'] },
    { param: 'truncateBy', value: 'epoch', protects: ['acknowledged-survives', 'same-offset-same-record'] },
    { param: 'eligible', value: true, protects: ['committed-survives', 'acknowledged-survives'] },
    { param: 'minInsync', value: 2, protects: ['acknowledged-survives'] },
  ],
  invariants,
  stats: (view) => ({
    produced: view.operations.filter(({ name, status }) => name === 'enqueue' && status === 'ok').length,
    refused: view.operations.filter(({ status }) => status === 'fail').length,
    acknowledgedAndLost: lostRecords(view).length,
  }),
};
