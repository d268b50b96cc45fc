/** Draws a program from a seed. */
import type { Leaf, OnError, Program, Spelling, Statement } from './program';

/** `reason` plants a failure with a unique message, and `bare` one without a message. */
export type Fact = 'reason' | 'slow' | 'bare' | 'none';

const FACTS: readonly Fact[] = ['reason', 'slow', 'reason', 'slow', 'bare', 'reason', 'slow', 'none'];
const CALL_SPELLINGS = ['http', 'http', 'old-http', 'grpc', 'nested', 'mcp', 'follows', 'server-only'] as const;
const ON_ERROR: readonly OnError[] = ['rethrow', 'rethrow', 'rethrow', 'status', 'status', 'compensate', 'compensate'];
const LEAVES = ['query', 'query', 'compute'] as const;
const BLOCKS = ['call', 'call', 'call', 'inner', 'inner', 'parallel', 'task', 'detached', 'retry', 'message'] as const;
/** The services that a statement can call, by its depth. */
const SERVICES = [
  ['cart', 'stock', 'search'],
  ['bank', 'ledger'],
  ['vault', 'audit'],
  ['keys', 'geo'],
] as const;
const SYLLABLES = ['ba', 'de', 'fi', 'go', 'ku', 'la', 'me', 'ni', 'po', 'ru'];

interface Place {
  readonly depth: number;
  /** True if other statements of the same span may run at the same time. */
  readonly isConcurrent: boolean;
}

/** Cancels the first request of every third call, and puts every other handler into a transaction. */
export function withCancellationsAndTransactions(program: Program, seed: number): Program {
  let count = seed;
  const handler = (name: string, body: readonly Statement[]): readonly Statement[] =>
    count++ % 2 === 0 ? [{ kind: 'transaction', name: `${name}_log`, isRecorded: seed % 4 < 2, body }] : body;
  const vary = (statement: Statement): Statement => {
    if (!('body' in statement)) return statement;
    const body = statement.body.map(vary);
    if (statement.kind !== 'call') return { ...statement, body };
    return { ...statement, isCancelledOnce: count % 3 === 0, body: handler(statement.name, body) };
  };
  return { ...program, body: handler('checkout', program.body.map(vary)) };
}

export interface Dice {
  below(limit: number): number;
  pick<T>(items: readonly T[]): T;
}

export function seededDice(seed: number): Dice {
  let state = Math.imul(seed + 1, 0x9e3779b1);
  const below = (limit: number): number => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((state / 2 ** 32) * limit);
  };
  return { below, pick: (items) => items[below(items.length)]! };
}

export function generateProgram(seed: number, fact: Fact = FACTS[seed % FACTS.length]!): Program {
  const { below, pick } = seededDice(seed);
  const leaves: Leaf[] = [];
  let nameCount = 0;
  /** Names have one length and no digits, so that none contains another, and none looks like a key. */
  const newName = (): string => [...String(1000 + nameCount++)].map((digit) => SYLLABLES[Number(digit)]).join('');
  const onError = (): OnError => (below(10) === 0 ? 'recover' : pick(ON_ERROR));

  function leaf(): Leaf {
    leaves.push({ kind: pick(LEAVES), name: newName(), ms: 2 + below(30) });
    return leaves.at(-1)!;
  }

  function block(place: Place, minLength = 1): Statement[] {
    return Array.from({ length: minLength + below(3) }, () => statement(place));
  }

  function statement({ depth, isConcurrent }: Place): Statement {
    // Spans cannot show which of two concurrent errors was handled, unless a span around it succeeded.
    if (below(12) === 0) return { kind: 'handled', name: newName(), hasOwnSpan: isConcurrent || below(2) === 0 };
    if (depth === SERVICES.length || below(SERVICES.length + 1) <= depth) return leaf();
    const [kind, name, service] = [pick(BLOCKS), newName(), pick(SERVICES[depth]!)];
    const inside = { depth: depth + 1, isConcurrent };
    switch (kind) {
      case 'call':
      case 'retry': {
        const retry = kind === 'retry' && { retry: { attempts: 3, rejections: below(3) } };
        const method = pick(['GET', 'POST'] as const);
        return { kind: 'call', name, service, method, onError: onError(), ...retry, body: block(inside) };
      }
      case 'inner':
        return { kind, name, onError: onError(), body: block(inside) };
      case 'parallel':
        return { kind, name, failsFast: below(2) === 0, body: block({ ...inside, isConcurrent: true }, 2) };
      case 'task':
        return { kind, name, wait: pick(['silent', 'span', 'poll'] as const), body: block(inside) };
      case 'detached':
        return { kind, name, body: block({ ...inside, isConcurrent: true }) };
      case 'message':
        return { kind, name, service: `${service}-worker`, queueMs: pick([1, 20, 400]), body: block(inside) };
    }
  }

  const calls = pick(CALL_SPELLINGS);
  const spelling: Spelling = {
    format: calls === 'follows' ? 'jaeger' : pick(['otlp', 'otlp', 'jaeger', 'zipkin'] as const),
    calls,
    errors: pick(['status', 'event', 'both'] as const),
    wrapsErrors: below(2) === 0,
    hasHandlerSpans: below(3) === 0,
  };
  const body = [
    ...block({ depth: 0, isConcurrent: false }),
    ...(leaves.length === 0 || below(2) === 0 ? [leaf()] : []),
  ];
  const target = pick(leaves);
  if (fact === 'slow') Object.assign(target, { planted: 'slow', ms: 2000 + below(4000) });
  if (fact === 'bare') Object.assign(target, { planted: 'bare' });
  if (fact === 'reason') Object.assign(target, { planted: pick(['reason-first', 'reason-last']) });
  return { spelling, body, onError: pick(ON_ERROR) };
}
