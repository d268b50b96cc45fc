/** The names of the operations of a span trace in a shared copy. Names that differ stay different. */
import { spanNameForms, statementNameForms } from '../span-analysis/operation-names';
import type { NameForms } from '../span-analysis/operation-names';
import type { IsRoute } from '../span-analysis/shortened-names';
import { operationAt, recordedFacts } from '../spans/facts/recorded-facts';
import type { OperationFacts } from '../spans/facts/recorded-facts';
import { isKeyValueCommand } from '../spans/key-value-commands';
import type { Explained } from '../trace/span-report/explained';
import { SPAN_FLAG, SPAN_ROLE } from '../trace/span-report/explanation';
import type { Named, SpanTable } from '../trace/span-report/explanation';
import { firstFindingSpan } from '../trace/span-report/named-spans';
import { INSIDE, generalLabel } from '../trace/span-report/operation';
import { distinctNames } from './distinct-names';
import type { Quoter } from './quotations';
import type { SharedLanes } from './shared-lanes';

export interface SharedNames {
  readonly table: SpanTable;
  readonly isRoute: IsRoute;
  /** The names that the operations have if none is restored. */
  readonly shortNames: readonly string[];
  /** Returns undefined if no span of the trace has the name. */
  named(operation: Named): Named | undefined;
  /** Takes the name of a lane, a service or a callee of the trace. */
  party(name: string): string;
  /** Passes the names of these spans to the quoter. */
  visit(spans: readonly number[]): void;
  /** Passes the statement of the first finding to the quoter. Returns it if it is selected. */
  quoteStatement(): string | undefined;
  /** The shortened name of that statement. */
  readonly statementLabel: string | undefined;
}

interface Name {
  readonly name: string;
  readonly label: string;
}

interface Operation {
  readonly own: Name;
  /** The name that the author can restore. Undefined if the copy has it anyway. */
  readonly whole: string | undefined;
  /** Returns the name and the label for the whole name or its short form. */
  named(text: string): Name;
  shared: Name;
}

const LOCKING_READ = ' (locking read)';

export function sharedNamesOf(explained: Explained, lanes: SharedLanes, quoter: Quoter): SharedNames {
  const { spans } = explained.explanation;
  const examples = new Map(Array.from(exampleSpans(spans), ([id, span]) => [id, operationAt(explained, span)]));
  const routes = new Set(Array.from(examples.values(), ({ http }) => http?.route));
  const isRoute: IsRoute = (path) => routes.has(path);
  const operations = new Map<string, Operation>();
  for (const [id, facts] of examples) {
    const own = nameAt(spans, id);
    if (!operations.has(keyOf(own))) operations.set(keyOf(own), operationOf(own, facts, isRoute));
  }
  numberEqualNames([...operations.values()]);
  const shortNames = Array.from(operations.values(), ({ shared }) => shownOf(shared));
  const quoteName = restoreNames([...operations.values()], quoter);
  const operationWith = (id: number): Operation | undefined => operations.get(keyOf(nameAt(spans, id)));
  const first = firstStatementOf(explained);
  const quoted = first && operationWith(spans.name[first.span]!)!;
  const placeholder = quoted && shownOf(quoted.shared);
  const quoteStatement = (): string | undefined => {
    // A statement such as `COMMIT` has nothing to omit.
    if (first === undefined || first.text.toLowerCase() === placeholder!.toLowerCase()) return undefined;
    const text = quoter.quoteAs(first.text, 'statement', placeholder!);
    return text === placeholder ? undefined : text;
  };
  const statement = quoteStatement();
  if (statement !== undefined) quoted!.shared = { name: statement, label: '' };
  // The summary, a comparison and the request of an inner span have a general name without its exact label.
  const byName = new Map(Array.from(operations.values(), ({ own, shared }) => [own.name, shared]));
  const shown = new Map(Array.from(operations.values(), ({ own, shared }) => [shownOf(own), shownOf(shared)]));
  for (const [name, shared] of byName) if (!shown.has(name)) shown.set(name, shownOf(shared));
  const sharedWithin = (within: string): string =>
    shown.get(within) ??
    within
      .split(INSIDE)
      .map((part) => shown.get(part) ?? '…')
      .join(INSIDE);
  return {
    table: tableWith(spans, lanes, (id) => operationWith(id)?.shared, sharedWithin),
    isRoute,
    shortNames,
    party: lanes.name,
    visit(visited) {
      for (const id of new Set(visited.map((span) => spans.name[span]!))) quoteName(operationWith(id)!);
    },
    quoteStatement,
    statementLabel: placeholder,
    named({ name, label = '', within }) {
      const shared = operations.get(keyOf({ name, label }))?.shared ?? byName.get(name);
      return shared && { name: shared.name, label: shared.label || undefined, within: within && sharedWithin(within) };
    },
  };
}

/** Returns a span for each name. A server span is preferred, because a call has the route of its server. */
function exampleSpans({ length, name, role }: SpanTable): Map<number, number> {
  const examples = new Map<number, number>();
  for (let span = 0; span < length; span++) {
    const known = examples.get(name[span]!);
    if (known === undefined || (role[span] === SPAN_ROLE.server && role[known] !== SPAN_ROLE.server))
      examples.set(name[span]!, span);
  }
  return examples;
}

function nameAt({ texts, labels }: SpanTable, id: number): Name {
  return { name: texts[id]!, label: labels[id]! };
}

function keyOf({ name, label }: Name): string {
  return `${label}\0${name}`;
}

function shownOf({ name, label }: Name): string {
  return label || name;
}

function operationOf(own: Name, facts: OperationFacts, isRoute: IsRoute): Operation {
  const isStatement = facts.db?.query !== undefined;
  const formsOf = (name: string): NameForms =>
    isStatement ? statementNameForms(name, facts) : spanNameForms(name, facts, isRoute);
  const general = formsOf(own.name);
  if (!isStatement && hasMessageLabel(own, facts)) return messageOperation(own, general, formsOf(own.label));
  // The label has the path or the key if all calls have the same.
  const isExact = own.label !== '' && (generalLabel(own) === undefined || isVerbAndKey(own.label, facts));
  const whole = isExact ? formsOf(own.label).whole : general.whole;
  const named = (text: string): Name => {
    // The label of an unchanged name is its RPC method or its tool.
    if (!isStatement) return text === whole && general.whole === own.name ? own : { name: text, label: '' };
    const name = own.label.endsWith(LOCKING_READ) ? text + LOCKING_READ : text;
    return { name, label: own.label && name };
  };
  return { own, whole: whole === general.short ? undefined : whole, named, shared: named(general.short) };
}

/** In the diagram of several requests, the label of a command omits the values that its name has. */
function isVerbAndKey(label: string, { db }: OperationFacts): boolean {
  return db?.query !== undefined && isKeyValueCommand(db.query, db.system ?? '') && label.split(' ').length === 2;
}

function hasMessageLabel({ name, label }: Name, { message }: OperationFacts): boolean {
  return message?.name !== undefined && label.includes(message.name) && !name.includes(message.name);
}

/** A routing key may have a value, so the label is shortened like a name. */
function messageOperation(own: Name, name: NameForms, label: NameForms): Operation {
  const named = (text: string): Name =>
    text === own.label && name.short === own.name ? own : { name: text, label: '' };
  return { own, whole: label.short === own.label ? undefined : own.label, named, shared: named(label.short) };
}

/** Gives the selected names back. Returns a function that passes the name of an operation to the quoter. */
function restoreNames(operations: readonly Operation[], quoter: Quoter): (operation: Operation) => string | undefined {
  const placeholders = new Map(operations.map((operation) => [operation, shownOf(operation.shared)]));
  const quote = (operation: Operation): string | undefined => {
    const placeholder = placeholders.get(operation)!;
    const text = operation.whole && quoter.quoteAs(operation.whole, 'name', placeholder);
    return text === placeholder ? undefined : text;
  };
  const restored = operations.filter((operation) => quote(operation) !== undefined);
  for (const operation of restored) operation.shared = operation.named(quote(operation)!);
  numberEqualNames(restored);
  return quote;
}

/** Statements that share a label in the owner's view share it in the copy too. Only their names get numbers. */
function numberEqualNames(operations: readonly Operation[]): void {
  const shown = distinctNames(new Map(operations.map(({ own, shared }) => [shownOf(own), shownOf(shared)])));
  const shortened = operations.filter(({ own, shared }) => keyOf(own) !== keyOf(shared));
  const names = distinctNames(
    new Map(shortened.map(({ own }) => [keyOf(own), shown.get(shownOf(own))!])),
    'statement ',
  );
  for (const operation of shortened) {
    const [name, label] = [names.get(keyOf(operation.own))!, shown.get(shownOf(operation.own))!];
    operation.shared = { name, label: name === label && operation.shared.label === '' ? '' : label };
  }
}

/** The calls of a row can differ in their values. Its statement is then the general form. */
function firstStatementOf({ explanation, detail }: Explained): { span: number; text: string } | undefined {
  const { spans } = explanation;
  const span = firstFindingSpan(explanation);
  if (span === undefined || (spans.flags[span]! & SPAN_FLAG.query) === 0) return undefined;
  const id = spans.name[span]!;
  const queryOf = (call: number): string | undefined => recordedFacts(detail(call)).db?.query;
  const text = queryOf(span)!;
  const isCommon = spans.name.every((name, other) => name !== id || queryOf(other) === text);
  return { span, text: isCommon ? text : spans.texts[id]! };
}

/** A text that no span refers to becomes empty. */
function tableWith(
  spans: SpanTable,
  lanes: SharedLanes,
  sharedName: (id: number) => Name | undefined,
  sharedWithin: (within: string) => string,
): SpanTable {
  const parties = new Set([...new Set(spans.service), ...new Set(spans.callee)]);
  const requests = new Set(spans.request);
  const names = spans.texts.map((text, id): Name => {
    if (parties.has(id)) return { name: lanes.name(text), label: '' };
    return sharedName(id) ?? { name: requests.has(id) ? sharedWithin(text) : '', label: '' };
  });
  return {
    ...spans,
    texts: names.map(({ name }) => name),
    labels: names.map(({ label }) => label),
    laneNames: spans.laneNames.map(lanes.name),
  };
}
