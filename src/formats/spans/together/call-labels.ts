/** The labels of the calls in the diagram of several requests. */
import { OMITTED_KEY, accessesOf } from '../../../span-analysis/overlaps/access';
import { isStoreCall, storeOf } from '../../../span-analysis/overlaps/store';
import type { Span } from '../../../spans/span';
import type { SpanTable } from '../../../trace/span-report/explanation';
import { KIND, labelOf } from '../../../trace/trace';
import type { Trace } from '../../../trace/trace';

const MAX_LABELLED_KEYS = 3;

/** Gives each call to a store its own name and label. The analysis gives one name to a series of calls with different keys. */
export function withCallLabels(trace: Trace, table: SpanTable, spans: readonly Span[]): SpanTable {
  const [texts, labels, name] = [[...table.texts], [...table.labels], table.name.slice()];
  const indexes = new Map<string, number>();
  for (const [call, span] of spans.entries()) {
    const event = table.firstEvent[call]!;
    const label = isStoreCall(span) && trace.kind[event] === KIND.send ? callLabelOf(span) : undefined;
    if (label === undefined) continue;
    const text = labelOf(trace, event);
    const key = `${label}\n${text}`;
    if (!indexes.has(key)) {
      indexes.set(key, texts.push(text) - 1);
      labels.push(label);
    }
    name[call] = indexes.get(key)!;
  }
  return { ...table, texts, labels, name, otherTables: texts.map((_, index) => table.otherTables[index] ?? '') };
}

/** Returns the verb of a call with its table or its keys, or undefined if its name is its label. */
function callLabelOf(call: Span): string | undefined {
  const store = storeOf(call);
  const accesses = accessesOf(call, store).all.filter((access) => 'target' in access);
  if (!store.isKeyValue) return (accesses.find(({ kind }) => kind !== 'read') ?? accesses[0])?.label;
  const labels = accesses
    .filter(({ target }) => target.name !== OMITTED_KEY)
    .slice(0, MAX_LABELLED_KEYS)
    .map(({ label }) => label);
  return [...labels, ...(accesses.length > labels.length ? ['…'] : [])].join(', ') || undefined;
}
