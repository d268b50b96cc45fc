/** The bundled puzzles. Their files are in media/puzzles. */
import { baseName } from '../base/files/relative-path';

export interface Puzzle {
  readonly id: string;
  readonly title: string;
  readonly summary: string;
  readonly chapter: string;
  /** The rows of the study notes that the puzzle covers. */
  readonly covers: readonly string[];
  /** The chapter page that explains the topic, as `chapter/page`. */
  readonly see: string;
  /** Terms and phrases by which a reader's notes may name the puzzle. */
  readonly topics: readonly string[];
  /** Its numbers in a club's list of tasks. In a title, they outrank every topic. */
  readonly labels?: readonly string[];
  /** From the most general hint to the most specific. */
  readonly hints: readonly [string, string, string];
  /** The roles that an answer may replace. */
  readonly roles: readonly string[];
  /** The rules about the end of a run must also hold if a fault never ends. */
  readonly permanentFaults?: true;
  /** File names: the initial answer, the nodes and rules, the scenarios with the main one first, and our answer. */
  readonly starter: string;
  readonly model: string;
  readonly scenarios: readonly string[];
  readonly solution: string;
  /** The files that a reader gets: all but the solution. */
  readonly files: readonly string[];
}

type Definition = Omit<Puzzle, 'starter' | 'model' | 'scenarios' | 'solution' | 'files'> & {
  /** Name suffixes of the scenarios after the main one. */
  readonly variants: readonly string[];
};

const DEFINITIONS: readonly Definition[] = [
  {
    id: 'list',
    title: 'Atomic update of a file',
    summary: 'Change an item and the sum of a list together, although the power can fail after any disk operation.',
    chapter: 'ch7',
    covers: ['T1'],
    see: 'ch7/files-and-crashes',
    labels: ['Task A', 'Puzzle A', 'Задача A', 'Задача 1'],
    topics: ['atomic operation', 'atomicity', 'атомарность'],
    hints: [
      'Two writes are never atomic together. Which single disk operation can switch from the old list to the new list?',
      'Write the whole new list to another file, and rename that file. Its lines must be durable before the rename.',
      'A rename changes the folder, so it needs its own sync. Call `syncFolder` before you return.',
    ],
    roles: ['editor'],
    variants: ['twice', 'progress'],
  },
  {
    id: 'transfer',
    title: 'A transfer without transactions',
    summary: 'Move money between two keys of a key-value store, so that no reader sees half of the transfer.',
    chapter: 'ch7',
    covers: ['T2'],
    see: 'ch7/transfer',
    labels: ['Task B', 'Puzzle B', 'Задача B', 'Задача 2'],
    topics: ['write intent', 'commit point'],
    hints: [
      'Only a write to one key is atomic. Which single write can be the commit point of the whole transfer?',
      'Store the pending change in each account, with the key of a transaction record. A teller that finds ' +
        'a pending change aborts its transaction with `swap`, unless it has committed.',
      'A transfer can commit between the reads of the two accounts. Read the first account again, and retry ' +
        'if its version has changed.',
    ],
    roles: ['teller'],
    permanentFaults: true,
    variants: ['reader', 'disjoint', 'restart', 'source'],
  },
  {
    id: 'photos',
    title: 'Exactly-once processing of files',
    summary: 'Produce exactly one marked copy of each photo, although the power can fail after any disk operation.',
    chapter: 'ch7',
    covers: ['T3'],
    see: 'ch7/files-and-crashes',
    labels: ['Task C', 'Puzzle C', 'Задача C', 'Задача 3'],
    topics: ['exactly-once processing', 'idempotent recovery'],
    hints: [
      'After the original is removed, the copy is the only data. What must be durable before that?',
      'Sync the lines of the copy before the rename, and sync the folder `output` before you remove the original.',
      'After a restart, the service may process a photo again. Derive the name of the copy from the ' +
        'original, so that the second copy replaces the first.',
    ],
    roles: ['counter'],
    variants: ['recovery', 'batch'],
  },
  {
    id: 'payment',
    title: 'Exactly-once payment',
    summary: 'Charge each order exactly once, although messages are lost or duplicated and the bank crashes.',
    chapter: 'ch8',
    covers: ['U3'],
    see: 'ch8/unreliable-networks',
    topics: ['idempotency', 'idempotency key', 'exactly-once semantics', 'идемпотентность'],
    hints: [
      'After a timeout, the shop cannot know whether the request or the response was lost. Which node can know?',
      'Send the same key with every retry of an order, and a different key with every other order.',
      'Store the key in `records` in the same step that changes `balance`, so that a crash keeps both.',
    ],
    roles: ['shop', 'bank'],
    variants: ['equal'],
  },
  {
    id: 'timeline',
    title: 'Session guarantees under replication lag',
    summary: 'Give a client read-your-writes and monotonic reads, although it reads only from lagging followers.',
    chapter: 'ch5',
    covers: ['R8', 'R9'],
    see: 'ch5/replication-lag',
    topics: ['read-your-writes', 'read-after-write', 'monotonic reads', 'монотонное чтение'],
    hints: [
      'The client cannot speed up a follower. What does it know that shows that a response is stale?',
      '`append` returns a log position. Retry the read until the response is at least that long.',
      'A read also reveals a log position. Remember the highest position that the client has written or read.',
    ],
    roles: ['user'],
    variants: ['lag'],
  },
  {
    id: 'cart',
    title: 'A shopping cart on two devices',
    summary: 'Merge concurrent changes so that no added item is lost and no removed item returns.',
    chapter: 'ch5',
    covers: ['R12'],
    see: 'ch5/several-leaders',
    topics: ['CRDT', 'observed-remove set', 'write conflict', 'конфликты записи'],
    hints: [
      'An item is in one cart and not in the other. How can `merge` tell whether it was added or removed?',
      'Keep a tombstone for what was removed. Merging the same state twice, or an old state, must change nothing.',
      'Give each add a unique tag, such as the device name and a counter. A remove marks only the tags that ' +
        'it has seen.',
    ],
    roles: ['device'],
    variants: ['concurrent', 'random'],
  },
  {
    id: 'register',
    title: 'A linearizable register without a leader',
    summary: 'Read and write one value on three replicas, linearizably and while one replica is down.',
    chapter: 'ch5',
    covers: ['R14'],
    see: 'ch5/quorums',
    topics: ['quorum reads and writes', 'leaderless replication', 'linearizability', 'репликация без лидера'],
    hints: [
      'How many replicas must a write and a read wait for, so that the two sets always overlap?',
      'A counter or a clock of one client does not order the writes of two clients. Read the newest version ' +
        'before you write.',
      'A read can return a value that only one replica has. Write it back to a majority before you return it.',
    ],
    roles: ['user'],
    variants: ['writers', 'outage', 'tie'],
  },
  {
    id: 'shard',
    title: 'Moving a shard',
    summary: 'Move a shard to another server while clients write to it, and lose no acknowledged write.',
    chapter: 'ch6',
    covers: ['P5'],
    see: 'ch6/request-routing',
    topics: ['shard migration', 'rebalancing', 'ребалансировка'],
    hints: [
      'What happens to a write that the source accepts while the copy is in transit?',
      'Stop serving first, and then send the copy. After a timeout the target may be the owner, so retry ' +
        'and never resume.',
      'A retried copy can arrive after the target has accepted new writes. The target must ignore it.',
    ],
    roles: ['server'],
    variants: ['busy'],
  },
  {
    id: 'commit',
    title: 'The coordinator of two-phase commit',
    summary: 'Commit on all participants or on none, although messages are lost and the coordinator crashes.',
    chapter: 'ch7',
    covers: ['T6'],
    see: 'ch7/atomic-commit',
    topics: ['two-phase commit', '2PC', 'двухфазный коммит'],
    hints: [
      'A prepared participant waits for the decision. What must the coordinator know after a restart to send it?',
      'Record the transaction in `log` before the first `prepare`. In `run`, finish every recorded transaction.',
      'Record the decision before you send it, and retry until every participant has acknowledged it. ' +
        'Without a recorded decision, abort.',
    ],
    roles: ['coordinator'],
    variants: ['no', 'overlap'],
  },
  {
    id: 'lease',
    title: 'Writes under an expired lease',
    summary: 'Keep a paused lease holder from writing after its successor, without trusting a clock.',
    chapter: 'ch8',
    covers: ['U14'],
    see: 'ch8/process-pauses',
    topics: ['fencing token', 'lease', 'process pause'],
    hints: [
      'A writer can pause after any check, and a clock can jump. Which node sees the order of the writes?',
      'Tokens increase with each lease. The storage can reject a token that is lower than one it has accepted.',
      'Keep the highest token in `records`, so that it survives a crash. An equal token is valid.',
    ],
    roles: ['storage'],
    variants: ['pause'],
  },
  {
    id: 'election',
    title: 'Leader election',
    summary: 'Elect at most one leader per term among three servers, also while one server is down.',
    chapter: 'ch8',
    covers: ['U16'],
    see: 'ch8/consensus',
    topics: ['leader election', 'majority quorum', 'выборы лидера'],
    hints: [
      'Two majorities always share a server. How often may that server vote in one term?',
      'A request for an old term can arrive after a newer one. Vote only for a term that is higher than ' +
        'your last vote.',
      'A vote must survive a crash, so keep it in `records`. That includes a candidate’s vote for itself.',
    ],
    roles: ['server'],
    variants: ['partition', 'outage'],
  },
];

export const PUZZLES: readonly Puzzle[] = DEFINITIONS.map(({ variants, ...puzzle }) => {
  const { id } = puzzle;
  const [starter, model] = [`${id}.ts`, `${id}.puzzle.ts`];
  const scenarios = [id, ...variants.map((variant) => `${id}-${variant}`)].map((name) => `${name}.scenario.yaml`);
  return { ...puzzle, starter, model, scenarios, solution: `${id}.solution.ts`, files: [starter, model, ...scenarios] };
});

/** Returns the folder of a puzzle's files, relative to the root of the package. */
export function puzzleFolder({ id }: Puzzle): string {
  return `media/puzzles/${id}`;
}

/** Returns the puzzle whose nodes and rules are in a file of this name. */
export function puzzleOfModel(path: string): Puzzle | undefined {
  return PUZZLES.find(({ model }) => model === baseName(path));
}

/** The puzzle that poses the task of a scenario on a path. */
const PUZZLE_OF_SCENARIO: ReadonlyMap<string, string> = new Map([
  ['list-in-place', 'list'],
  ['list-journal', 'list'],
  ['transfer-naive', 'transfer'],
  ['transfer-rolled-back', 'transfer'],
  ['transfer-intents', 'transfer'],
  ['photos-output-not-synced', 'photos'],
  ['photos-safe', 'photos'],
  ['photos-same-names', 'photos'],
]);

export function puzzleOfScenario(id: string | undefined): Puzzle | undefined {
  return PUZZLES.find((puzzle) => puzzle.id === PUZZLE_OF_SCENARIO.get(id ?? ''));
}
