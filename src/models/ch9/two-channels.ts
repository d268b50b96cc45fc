/**
 * Two channels between an application and a worker: a replicated file store, and a job queue.
 *
 * The application stores a file, waits for the acknowledgement, and enqueues a job that processes the file. The job can
 * overtake the asynchronous replication of the file, so a read from the follower can return the previous version.
 * Lamport calls this anomalous behaviour: the store cannot see an order that a message outside it establishes ("Time,
 * Clocks, and the Ordering of Events in a Distributed System", CACM 21(7), 1978).
 *
 * A linearizable store preserves the real-time order of operations, whatever channel establishes it (Herlihy and Wing,
 * "Linearizability: A Correctness Condition for Concurrent Objects", ACM TOPLAS 12(3), 1990). This store is
 * linearizable if the leader serves the reads, because the leader never changes.
 */
import type { Finding, Invariant, Model, Monitor, ParamValues } from '../../kernel/api/model';
import type { Message, Operation, Process } from '../../kernel/api/process';
import { DUPLICATE } from '../parts/calls';
import { delivered, sent } from '../parts/evidence';

const params = {
  readFrom: {
    type: 'choice',
    default: 'follower',
    choices: ['follower', 'leader'],
    summary: 'The replica from which the worker reads the file. Reads from the leader are linearizable.',
  },
  initial: {
    type: 'text',
    default: 'draft',
    maxChars: 40,
    isOpaque: true,
    summary: 'The content of the file at the start.',
  },
} as const;
type Params = ParamValues<typeof params>;

type StoredFile = { readonly value: string; readonly version: number };

/** `job` is the id of the operation. A job carries no version, so the worker cannot detect a stale read. */
type Messages = {
  Write: { readonly job: number; readonly value: string };
  Written: { readonly job: number; readonly version: number };
  Replicate: StoredFile;
  Enqueue: { readonly job: number };
  Job: { readonly job: number };
  Read: { readonly job: number };
  Content: { readonly job: number } & StoredFile;
};

const app: Process<{ readonly writing: readonly number[] }, Params, Messages> = {
  init: () => ({ writing: [] }),

  onInvoke(ctx, { id, args }: Operation<{ value: string }>) {
    ctx.set({ writing: [...ctx.state.writing, id] });
    ctx.send(ctx.nodes('leader')[0]!, 'Write', { job: id, value: args.value });
  },

  onMessage(ctx, { body: { job } }: Message<Messages, 'Written'>) {
    if (!ctx.state.writing.includes(job)) return ctx.ignore('no longer waiting');
    ctx.set({ writing: ctx.state.writing.filter((each) => each !== job) });
    ctx.send(ctx.nodes('queue')[0]!, 'Enqueue', { job });
    ctx.return(job, 'ok');
  },
};

type ReplicaState = { readonly file: StoredFile };

/** The leader and the follower. Only the leader receives `Write`, and only the follower receives `Replicate`. */
const replica: Process<ReplicaState, Params, Messages> = {
  init: (_, { initial }) => ({ file: { value: initial, version: 1 } }),
  stable: ['file'],

  onMessage(ctx, message: Message<Messages, 'Write' | 'Replicate' | 'Read'>) {
    if (message.isDuplicate) return ctx.ignore(DUPLICATE);
    switch (message.type) {
      case 'Write': {
        const file = { value: message.body.value, version: ctx.state.file.version + 1 };
        ctx.set({ file });
        ctx.send(message.from, 'Written', { job: message.body.job, version: file.version });
        return ctx.send(ctx.nodes('follower')[0]!, 'Replicate', file);
      }
      case 'Replicate':
        if (message.body.version <= ctx.state.file.version) return ctx.ignore('older version');
        return ctx.set({ file: message.body });
      case 'Read':
        return ctx.send(message.from, 'Content', { job: message.body.job, ...ctx.state.file });
    }
  },
};

const queue: Process<object, Params, Messages> = {
  init: () => ({}),

  onMessage(ctx, { body, isDuplicate }: Message<Messages, 'Enqueue'>) {
    if (isDuplicate) return ctx.ignore(DUPLICATE);
    ctx.send(ctx.nodes('worker')[0]!, 'Job', body);
  },
};

/** `output` is the result of the latest job: the file that the worker has published. */
type WorkerState = { readonly output: Messages['Content'] | null };

const worker: Process<WorkerState, Params, Messages> = {
  init: () => ({ output: null }),
  stable: ['output'],

  onMessage(ctx, message: Message<Messages, 'Job' | 'Content'>) {
    if (message.isDuplicate) return ctx.ignore(DUPLICATE);
    if (message.type === 'Job') ctx.send(ctx.nodes(ctx.params.readFrom)[0]!, 'Read', message.body);
    else ctx.set({ output: message.body });
  },
};

/** The acknowledged write of each job, and the first job that processed an older version. */
const jobs: Monitor<{
  readonly writes: Map<number, { readonly version: number; readonly event: number }>;
  finding?: Finding;
}> = {
  init: () => ({ writes: new Map() }),
  onSend({ writes }, { type, body, event }) {
    if (type !== 'Written') return;
    const { job, version } = body as Messages['Written'];
    writes.set(job, { version, event });
  },
  onState(state, { node, set, event }, view) {
    const { output } = set as Partial<WorkerState>;
    if (!output) return;
    const write = state.writes.get(output.job)!;
    if (output.version >= write.version) return;
    const { client, args } = view.operations.find(({ id }) => id === output.job)!;
    const value = args['value'] as string;
    state.finding ??= {
      detail: `${node} publishes “${output.value}”, although ${client} had already stored “${value}”`,
      text: `the job publishes “${output.value}”, although “${value}” was stored before the job was enqueued`,
      events: [write.event, event],
    };
  },
};

const jobReadsItsFile: Invariant = {
  id: 'job-reads-its-file',
  summary: 'A job reads the version that was stored before the job was enqueued, or a newer version.',
  held: 'no job reads a stale file',
  failure: 'a job’s read is stale',
  see: 'ch9/linearizability#cross-channel-timing-dependencies',
  when: 'always',
  check: (view) => view.observe(jobs).finding,
  missingWork({ log }) {
    if (!delivered('Job')(log)) return 'no job runs';
    return delivered('Content')(log) ? undefined : 'no job gets its file';
  },
};

export const model: Model = {
  id: 'two-channels',
  title: 'A file store and a job queue',
  chapter: 'ch9',
  source:
    'Lamport, Time, Clocks, and the Ordering of Events in a Distributed System, CACM 21(7), 1978, “Anomalous ' +
    'Behavior”; Herlihy and Wing, Linearizability, ACM TOPLAS 12(3), 1990',
  see: 'ch9/linearizability#cross-channel-timing-dependencies',
  summary:
    'An application stores a file and enqueues a job to publish it. If the job overtakes replication, the worker ' +
    'reads a stale file.',
  simplifications: [
    'The store has one file, and each replication message carries its whole content.',
    'There is no failover. With failover, a leader must have every acknowledged write, and confirm that it still leads before it serves a read.',
    'The queue forwards each job immediately and does not redeliver it, so a crash of the queue or the worker can lose a job.',
    'A follower that was down receives the file only with the next write.',
  ],
  params,
  roles: {
    client: {
      summary: 'Stores the file, waits for the acknowledgement, and then enqueues a job.',
      icon: 'application',
      names: ['app'],
      min: 1,
      max: 4,
      process: app,
    },
    leader: {
      summary: 'Stores and acknowledges each write, and replicates it asynchronously.',
      icon: 'database',
      names: ['leader'],
      min: 1,
      max: 1,
      process: replica,
    },
    queue: {
      summary: 'Delivers each job to the worker.',
      icon: 'queue',
      names: ['queue'],
      min: 1,
      max: 1,
      process: queue,
    },
    follower: {
      summary: 'Stores the newest version that it has received.',
      icon: 'database',
      names: ['follower'],
      min: 1,
      max: 1,
      process: replica,
    },
    worker: {
      summary: 'Reads the file for each job, and publishes it.',
      icon: 'application',
      names: ['worker'],
      min: 1,
      max: 1,
      process: worker,
    },
  },
  messages: {
    Write: { noun: 'write', summary: 'Replaces the file.', from: ['client'], to: ['leader'], reliable: true },
    Written: {
      noun: 'acknowledgement',
      summary: 'Acknowledges a write that the leader has stored.',
      from: ['leader'],
      to: ['client'],
      reliable: true,
    },
    Replicate: {
      noun: 'new version',
      summary: 'A new version of the file.',
      from: ['leader'],
      to: ['follower'],
      reliable: true,
    },
    Enqueue: { noun: 'job', summary: 'Adds a job to the queue.', from: ['client'], to: ['queue'], reliable: true },
    Job: {
      noun: 'job',
      summary: 'Tells the worker to publish the file. It has neither the content nor the version.',
      from: ['queue'],
      to: ['worker'],
      reliable: true,
    },
    Read: {
      noun: 'read request',
      summary: 'Requests the file.',
      from: ['worker'],
      to: ['leader', 'follower'],
      reliable: true,
    },
    Content: {
      noun: 'file',
      summary: 'The version of the file that the replica has.',
      from: ['leader', 'follower'],
      to: ['worker'],
      reliable: true,
    },
  },
  ifLost: 'A real sender would retry, and a real queue would redeliver a job that the worker has not acknowledged.',
  operations: {
    publish: {
      summary: 'Store a new version of the file, and enqueue a job that publishes it.',
      role: 'client',
      args: { value: { type: 'text', default: 'final', maxChars: 40, summary: 'The new content of the file.' } },
    },
  },
  objects: [],
  show: {
    figures: [
      { is: 'cells', title: 'File', role: ['leader', 'follower'], fields: { file: '{file.value}' }, truth: 'leader' },
    ],
    says: [
      // The figure shows the file.
      { field: 'file', say: '', story: true },
      { field: 'output', say: 'publishes “{output.value}”', story: true },
      { sends: 'Write', say: 'write “{value}”' },
      { sends: 'Written', say: 'ok' },
      { sends: 'Replicate', say: 'replicate “{value}”' },
      { sends: 'Enqueue', say: 'enqueue job {job}' },
      { sends: 'Job', say: 'job {job}' },
      { sends: 'Read', say: 'read file' },
      { sends: 'Content', say: '“{value}”' },
    ],
    captions: [
      { field: 'file', say: 'stores “{file.value}”' },
      { sends: 'Write', say: 'writes “{value}” to the file store' },
      { sends: 'Enqueue', say: 'enqueues job {job}' },
      { sends: 'Job', say: 'delivers job {job} to {$receivers}' },
      { sends: 'Read', say: 'requests the file from {$receivers}' },
      { sends: 'Content', say: 'returns “{value}”' },
      { event: 'return', where: { status: 'ok' }, say: 'gets the acknowledgement and enqueues the job' },
    ],
  },
  invariants: [jobReadsItsFile],
  designChoices: [
    {
      name: 'linearizable reads',
      params: { readFrom: 'leader' },
      opposite: { name: 'reads from the follower', params: { readFrom: 'follower' } },
      protects: ['job-reads-its-file'],
      hasActed: sent('Content'),
      effect: 'The leader serves the read, and it has every acknowledged write.',
      condition: 'The node that serves the read must still be the leader.',
      cost: 'The follower takes no read load, and no job completes while the leader is unreachable.',
      see: 'ch9/linearizability#cross-channel-timing-dependencies',
      scenario: 'ch9/two-channels-linearizable',
    },
  ],
};
