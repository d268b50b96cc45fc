/** Invariants of the database: repeatable reads, durable commits and no corruption. */
import type { Invariant, Monitor, OperationView, RunOutcome, WorldView } from '../../../kernel/api/model';
import { checkOnReturn } from '../../parts/returns';
import type { UpdateArgs } from './client';
import { readFrames, readPages } from './programs';
import { INITIAL_VALUE, pagesOf } from './state';
import type { DatabaseState, Params } from './state';

/** Returns the pages and the current value, or undefined while the database is down or busy. */
function idleContents(view: WorldView): { readonly pages: readonly string[]; readonly value: string } | undefined {
  const node = view.byRole('database')[0]!;
  const { todo, writer } = node.state as DatabaseState;
  if (!node.up || todo.length > 0 || writer !== null) return undefined;
  const { visible } = node.files;
  const disk = { read: (file: string) => visible[file] };
  const pages = readPages(disk);
  return { pages, value: readFrames(disk).at(-1) ?? pages[1]! };
}

const valueWrittenBy = ({ name, args }: OperationView): string | undefined =>
  name === 'update' ? (args as UpdateArgs).value : undefined;

const wrote = (value: string) => (operation: OperationView) => valueWrittenBy(operation) === value;

const readsAreRepeatable: Invariant = {
  id: 'reader-sees-one-state',
  summary: 'Both reads of a read transaction return the same value.',
  failure: 'non-repeatable read',
  see: 'ch7/files-and-crashes#sqlite-journal-modes',
  when: 'always',
  check: checkOnReturn(({ client, name, result, invoke }) =>
    name === 'read' && typeof result === 'string' && result.includes(', then ')
      ? { detail: `${client} found ${result}`, events: [invoke] }
      : undefined,
  ),
};

/** The most recently invoked update that has returned ok. */
const acknowledgedUpdates: Monitor<{ last?: OperationView }> = {
  init: () => ({}),
  onReturn(state, { operation }) {
    if (operation.name === 'update' && operation.status === 'ok' && operation.id > (state.last?.id ?? 0))
      state.last = operation;
  },
};

const commitsAreDurable: Invariant = {
  id: 'committed-survives',
  isDurability: true,
  summary: 'Whenever the database is idle, it contains the last acknowledged update or a later one.',
  failure: 'a committed update is lost',
  see: 'ch7/files-and-crashes#sqlite-durability',
  when: 'always',
  check(view) {
    const { last } = view.observe(acknowledgedUpdates);
    if (last === undefined) return undefined;
    const value = idleContents(view)?.value;
    if (value === undefined) return undefined;
    const wroteValue = wrote(value);
    if (view.operations.slice(last.id - 1).some(wroteValue)) return undefined;
    // An earlier update that is concurrent with the last one may have committed after it.
    const isConcurrent = ({ status, returnedUs = Infinity }: OperationView): boolean =>
      status === 'unknown' || returnedUs > last.invokedUs;
    if (view.operations.some((operation) => wroteValue(operation) && isConcurrent(operation))) return undefined;
    return {
      detail: `“${valueWrittenBy(last)}” was committed, and the database says “${value}”`,
      text: `“${valueWrittenBy(last)}” was committed, but the database contains “${value}”`,
      events: [last.invoke],
    };
  },
};

const neverCorrupt: Invariant = {
  id: 'never-corrupt',
  summary: 'Whenever the database is idle, its pages are consistent and contain a value that was written.',
  failure: 'the database is corrupt',
  see: 'ch7/files-and-crashes#sqlite-durability',
  when: 'always',
  check(view) {
    const contents = idleContents(view);
    if (contents === undefined) return undefined;
    if ((view.params as Params).journal === 'wal') {
      if (contents.value === INITIAL_VALUE || view.operations.some(wrote(contents.value))) return undefined;
      return { detail: `the database contains “${contents.value}”, which no update wrote`, events: [] };
    }
    const [header, data] = contents.pages;
    if (header === pagesOf(data!)[0]) return undefined;
    return {
      detail: `page 1 says “${header}”, and page 2 “${data}”`,
      text: `page 1 contains “${header}”, and page 2 “${data}”`,
      events: [],
    };
  },
};

export const invariants: readonly Invariant[] = [readsAreRepeatable, commitsAreDurable, neverCorrupt];

export function outcome(view: WorldView): RunOutcome {
  const contents = idleContents(view);
  if (contents === undefined) return { word: 'not idle', bad: true };
  if (neverCorrupt.check(view) !== undefined) return { word: 'corrupt', bad: true };
  if (commitsAreDurable.check(view) !== undefined) return { word: `${contents.value} after “ok”`, bad: true };
  return { word: contents.value, bad: false };
}
