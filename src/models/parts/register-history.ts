/** The history of reads and writes of one register, as its clients observed it, and the check for stale reads. */
import type { Plain } from '../../base/plain';
import type { Finding, Invariant, Monitor, OperationView, WorldView } from '../../kernel/api/model';
import { findLastPosition } from './log';

/** A read or write, with its value and the time interval in which it can take effect. */
export type RegisterOp = {
  readonly op: OperationView;
  readonly value: Plain;
  readonly from: number;
  readonly to: number;
};

/** An operation with an unknown outcome may still take effect, so its interval has no end. */
const endUs = ({ status, returnedUs }: OperationView): number =>
  status === undefined || status === 'unknown' ? Infinity : returnedUs!;

const writtenValue = (write: OperationView): Plain => (write.args as { readonly value: Plain }).value;

const registerOp = (op: OperationView, value: Plain): RegisterOp => ({ op, value, from: op.invokedUs, to: endUs(op) });

export const successfulReads = (view: WorldView): RegisterOp[] =>
  view.operations
    .filter(({ name, status }) => name === 'read' && status === 'ok')
    .map((op) => registerOp(op, op.result!));

/** Returns the writes that have taken effect or still may. */
export const possibleWrites = (view: WorldView): RegisterOp[] =>
  view.operations
    .filter(({ name, status }) => name === 'write' && status !== 'fail')
    .map((op) => registerOp(op, writtenValue(op)));

export const invokeEvents = (...ops: readonly (RegisterOp | undefined)[]): number[] =>
  ops.flatMap((each) => (each === undefined ? [] : [each.op.invoke]));

export const describeOp = ({ op, value }: RegisterOp): string => `${op.client}’s ${op.name} of ${String(value)}`;

/** Wraps an expensive check of the whole history, so that it runs only after an operation starts or returns. */
export function whenOperationsChange(check: Invariant['check']): Invariant['check'] {
  type State = { finding: () => Finding | undefined };
  const lazyCheck = (view: WorldView): State['finding'] => {
    let result: { readonly finding: Finding | undefined } | undefined;
    return () => (result ??= { finding: check(view) }).finding;
  };
  const invalidate = (state: State, _: unknown, view: WorldView): void => {
    state.finding = lazyCheck(view);
  };
  const monitor: Monitor<State> = {
    init: (view) => ({ finding: lazyCheck(view) }),
    onInvoke: invalidate,
    onReturn: invalidate,
  };
  return (view) => view.observe(monitor).finding();
}

const writesByValue: Monitor<Map<Plain, OperationView[]>> = {
  init: () => new Map(),
  onInvoke(byValue, operation) {
    if (operation.name !== 'write') return;
    const value = writtenValue(operation);
    if (!byValue.has(value)) byValue.set(value, []);
    byValue.get(value)!.push(operation);
  },
};

/** Returns the writes of a value, in order of invocation. */
export function writesOf(view: WorldView, value: Plain): readonly OperationView[] {
  return view.observe(writesByValue).get(value) ?? [];
}

interface CompletedWrite {
  readonly returnedUs: number;
  /** Latest invocation time of this write and all that completed before it. */
  readonly maxInvokedUs: number;
}

/** Checks each read once, when it returns, because an operation that starts later cannot make it stale. */
const staleReads: Monitor<{ readonly completed: CompletedWrite[]; finding?: Finding }> = {
  init: () => ({ completed: [] }),
  onReturn(state, { operation }, view) {
    if (operation.status !== 'ok' || state.finding !== undefined) return;
    if (operation.name === 'write') {
      const maxInvokedUs = Math.max(operation.invokedUs, state.completed.at(-1)?.maxInvokedUs ?? -1);
      state.completed.push({ returnedUs: operation.returnedUs!, maxInvokedUs });
    } else if (operation.name === 'read') {
      state.finding = checkRead(view, registerOp(operation, operation.result!), state.completed);
    }
  },
};

/** A read is stale if another write started after every write of its value had ended, and ended before the read. */
function checkRead(view: WorldView, read: RegisterOp, completed: readonly CompletedWrite[]): Finding | undefined {
  const previous = completed[findLastPosition(completed, ({ returnedUs }) => returnedUs < read.from) - 1];
  if (previous === undefined) return undefined;
  const writes = writesOf(view, read.value);
  const isCurrent = (write: OperationView): boolean => write.status !== 'fail' && endUs(write) >= previous.maxInvokedUs;
  if (findLastPosition(writes, isCurrent) > 0) return undefined;
  const sources = writes.filter(({ status }) => status !== 'fail');
  // A value that was never written is wrong, but not stale.
  if (sources.length === 0 && read.value !== null) return undefined;
  const sourceEndUs = Math.max(-1, ...sources.map(endUs));
  const newer = possibleWrites(view).find((write) => write.from > sourceEndUs && write.to < read.from)!;
  const value = String(read.value ?? 'nothing');
  return {
    detail: `${read.op.client} reads ${value}, although ${describeOp(newer)} had ended before`,
    text: `${read.op.client} reads ${value}, although ${describeOp(newer)} had already completed`,
    transcript: `${read.op.client} reads ${value}, although ${describeOp(newer)} had ended before`,
    events: invokeEvents(newer, read),
  };
}

export const noStaleRead: Invariant = {
  id: 'no-stale-read',
  summary: 'Safety: a read returns what the last write that ended before it wrote, or something newer.',
  held: 'no read is stale',
  failure: 'stale read',
  see: 'ch9/linearizability#the-recency-guarantee',
  when: 'always',
  check: (view) => view.observe(staleReads).finding,
};
