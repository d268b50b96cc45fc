/** A key-value store with single-key atomicity: there are no operations on several keys. */
import type { Context, Message, Process } from '../../../kernel/api/process';
import { ACCOUNTS } from './state';
import type { Account, Cell, Messages, Params, Reply, Request, StoreState } from './state';

type RequestMessage = Message<Messages, 'Get' | 'Put' | 'CompareAndSet'>;

/** The cell of a key that was never written. */
export const EMPTY_CELL: Cell = { value: '', version: 0 };

export const store: Process<StoreState, Params, Messages> = {
  init: () => ({ ...ACCOUNTS, records: [] }),
  stable: ['checking', 'savings', 'records'],

  onMessage(ctx, message: RequestMessage) {
    const { n, key } = message.body;
    const before = readCell(ctx.state, key);
    const { cell, reply } = serve(before, toRequest(message));
    if (cell !== before) writeCell(ctx, key, cell);
    ctx.send(message.from, message.type === 'Get' ? 'Value' : reply.ok ? 'Done' : 'Conflict', { n, key, ...cell });
  },
};

/** Applies a request to a cell. Returns the new cell and the reply. */
export function serve(cell: Cell, request: Request): { readonly cell: Cell; readonly reply: Reply } {
  if (request.do === 'Get') return { cell, reply: { ok: true, ...cell } };
  if (request.do === 'CompareAndSet' && request.version !== cell.version)
    return { cell, reply: { ok: false, ...cell } };
  // A late duplicate of the request that creates a transaction record must not undo the decision.
  if (request.do === 'Put' && (cell.value === 'committed' || cell.value === 'aborted'))
    return { cell, reply: { ok: false, ...cell } };
  const written = { ...request.to, version: cell.version + 1 };
  return { cell: written, reply: { ok: true, ...written } };
}

function toRequest({ type, body }: RequestMessage): Request {
  switch (type) {
    case 'Get':
      return { do: type, key: body.key };
    case 'Put':
      return { do: type, key: body.key, to: body.to };
    case 'CompareAndSet':
      return { do: type, key: body.key, version: body.version, to: body.to };
  }
}

const isAccount = (key: string): key is Account => key === 'checking' || key === 'savings';

function readCell(state: StoreState, key: string): Cell {
  return isAccount(key) ? state[key] : (state.records.find((record) => record.key === key) ?? EMPTY_CELL);
}

function writeCell(ctx: Context<StoreState, Params, Messages>, key: string, cell: Cell): void {
  if (isAccount(key)) ctx.set({ [key]: cell });
  else ctx.set({ records: [...ctx.state.records.filter((record) => record.key !== key), { ...cell, key }] });
}
