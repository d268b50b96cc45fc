/**
 * Replaces the names that only hidden lanes have in the analysis of a span trace. The findings and the times stay,
 * because a report without them would claim a healthy request.
 */
import type { Explained } from '../trace/span-report/explained';
import type { Explanation, SpanTable } from '../trace/span-report/explanation';
import { laneOperationText, reporterText, requestTargetText } from '../trace/span-report/span-texts';
import type { Together } from '../trace/span-report/together';

/** The placeholder of each name. */
export type Placeholders = ReadonlyMap<string, string>;

/** The placeholder of each hidden lane, by its index. */
type HiddenLanes = ReadonlyMap<number, string>;
type Fields = { readonly [field: string]: unknown };

/** The fields of findings, rows and summaries that name a service or a lane, and those that name an operation. */
const PARTY_FIELDS = ['service', 'lane', 'caller', 'callee', 'transitTo', 'peer', 'broker'];
const OPERATION_FIELDS = ['name', 'label', 'within'];
const HOLE_OF_HIDDEN_LANE = 'The recording of a hidden node is incomplete.';

/** `ids` has the IDs of the hidden lanes. Also returns the placeholders of the operations. */
export function explainedWithout(
  explained: Explained,
  lanes: HiddenLanes,
  ids: Placeholders,
): { readonly explained: Explained; readonly operations: Placeholders } {
  const { spans: original, keys, path, together, ...facts } = explained.explanation;
  const isHidden = hiddenSpanTest(original, lanes);
  const parties = new Map([...hiddenParties(original, lanes), ...ids]);
  const operations = hiddenOperations(original, isHidden);
  const rename = (text: string): string => operations.get(text) ?? parties.get(text) ?? text;
  const spans: SpanTable = {
    ...original,
    texts: original.texts.map((text) => parties.get(text) ?? rename(text)),
    labels: original.labels.map((label, text) => (operations.has(original.texts[text]!) ? '' : rename(label))),
    otherTables: original.otherTables.map((tables, text) => (operations.has(original.texts[text]!) ? '' : tables)),
    laneNames: original.laneNames.map((name, lane) => lanes.get(lane) ?? name),
  };
  const withCallees = callNames(original, spans);
  const [oldRoot, newRoot] = [original, spans].map((table) => laneOperationText(table, facts.root));
  const hasHiddenStatement = facts.findings[0]?.spans.some(isHidden) === true;
  const explanation: Explanation = {
    ...renamed(facts),
    ...(hasHiddenStatement && { statement: undefined, statementLabel: undefined }),
    ...(facts.holes && { holes: holesWithout(facts.holes, parties) }),
    ...(keys && { keys }),
    ...(together && { together: renamed(withoutStatements(together)) }),
    spans,
    path,
  };
  const detail: Explained['detail'] = (span) => renamed(explained.detail(span));
  return { explained: { ...explained, explanation, detail }, operations };

  function renamed<T>(value: T): T {
    if (Array.isArray(value)) return value.map(renamed) as T;
    if (typeof value !== 'object' || value === null || ArrayBuffer.isView(value)) return value;
    const fields = Object.entries(value).map(([field, each]) => [
      field,
      typeof each === 'string' ? renamedText(field, each, value as Fields) : renamed(each),
    ]);
    return Object.fromEntries(fields) as T;
  }

  function renamedText(field: string, text: string, { span, callee, name }: Fields): string {
    if (PARTY_FIELDS.includes(field)) return parties.get(text) ?? text;
    if (OPERATION_FIELDS.includes(field)) return withCallees.get(text) ?? rename(text);
    if (field === 'querySuffix') return operations.has(name as string) ? '' : text;
    if (field === 'reporter') return reporterText(spans, span as number);
    if (field === 'target')
      return requestTargetText(renamedText('callee', callee as string, {}), spans, span as number);
    return text === oldRoot ? newRoot! : text;
  }
}

/** A hole that names a hidden lane is replaced and not dropped, because a trace without holes counts as complete. */
export function holesWithout(holes: readonly string[], names: Placeholders): string[] {
  return holes.map((hole) => (hasName(hole, names) ? HOLE_OF_HIDDEN_LANE : hole));
}

function hasName(sentence: string, names: Placeholders): boolean {
  return [...names.keys()].some((name) => sentence.includes(name));
}

/** A timeline draws a call on the lane of its peer if that peer has recorded no span. */
function hiddenSpanTest({ lane, peerLane }: SpanTable, lanes: HiddenLanes): (span: number) => boolean {
  const recorded = new Set(lane);
  return (span) => lanes.has(lane[span]!) || (lanes.has(peerLane[span]!) && !recorded.has(peerLane[span]!));
}

/** A service that also has a shown lane keeps its name. */
function hiddenParties(spans: SpanTable, lanes: HiddenLanes): Map<string, string> {
  const { length, texts, service, callee, lane, peerLane, laneNames } = spans;
  const uses = laneNames.map((name, node): [string | undefined, number] => [name, node]);
  for (let span = 0; span < length; span++) {
    uses.push([texts[service[span]!], lane[span]!]);
    uses.push([texts[callee[span]!], peerLane[span]! < 0 ? lane[span]! : peerLane[span]!]);
  }
  const shown = new Set(uses.flatMap(([name, node]) => (lanes.has(node) ? [] : [name])));
  return new Map(uses.flatMap(([name, node]) => (!name || shown.has(name) ? [] : [[name, lanes.get(node)!]])));
}

/** Returns the placeholders of the names and labels that no shown span has. */
function hiddenOperations(
  { name, texts, labels }: SpanTable,
  isHidden: (span: number) => boolean,
): Map<string, string> {
  const shown = new Set(name.filter((_, span) => !isHidden(span)));
  const shownLabels = new Set(Array.from(shown, (text) => labels[text] || texts[text]));
  const placeholders = new Map<string, string>();
  for (const [k, text] of [...new Set(name)].filter((each) => !shown.has(each)).entries())
    for (const words of [texts[text], labels[text]])
      if (words && !shownLabels.has(words) && !placeholders.has(words))
        placeholders.set(words, `hidden operation ${k + 1}`);
  return placeholders;
}

/** The name of a write starts with its callee if it is a call to another service. */
function callNames(before: SpanTable, after: SpanTable): Placeholders {
  const wordings = ({ texts, labels, callee, name }: SpanTable, span: number): string[] =>
    [texts[name[span]!], labels[name[span]!] || texts[name[span]!]].map((words) => `${texts[callee[span]!]} ${words}`);
  const names = new Map<string, string>();
  for (const [span, callee] of before.callee.entries())
    if (callee >= 0) for (const [k, old] of wordings(before, span).entries()) names.set(old, wordings(after, span)[k]!);
  return names;
}

/** A statement is a finished sentence, which can name the call of a hidden lane without that lane. */
function withoutStatements(together: Together): Together {
  return { ...together, lead: undefined, facts: [] };
}
