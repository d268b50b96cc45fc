/** The labels of the events of spans, HAR files and packets in a shared copy. */
import { isOwnStatement, spanNameForms } from '../span-analysis/operation-names';
import type { NameForms } from '../span-analysis/operation-names';
import type { IsRoute } from '../span-analysis/shortened-names';
import { recordedFacts } from '../spans/facts/recorded-facts';
import { sourceFormat } from '../trace/origin';
import { spanAtEvent } from '../trace/span-report/event-span';
import type { Explained } from '../trace/span-report/explained';
import { KIND, labelOf } from '../trace/trace';
import type { Trace } from '../trace/trace';
import { distinctNames } from './distinct-names';
import type { NameList } from './distinct-names';
import { savedAttributesAt } from './saved-attributes';
import type { SharedNames } from './shared-names';

/** Returns the shared label with this index, and passes its whole name to the quoter. */
type SharedLabels = (label: number) => string;

/** Each label of a HAR file that has a path is a request. */
export const HTTP_CALL = recordedFacts({ attributes: { 'http.request.method': 'GET' } });
/** The label of a response, such as `503`, `40P01` or `ORA-00060`. */
const STATUS_CODE = /^(?:\d{3,5}|\d\d[A-Z][\dA-Z]{2}|[A-Z]{1,3}-?\d{3,5})$/;

/** Returns the first event that has each label. */
export function firstEventsOf({ length, label, labels }: Trace): Int32Array {
  const first = new Int32Array(labels.length).fill(-1);
  for (let event = length - 1; event >= 0; event--) first[label[event]!] = event;
  return first;
}

/** An event that is named after the operation of its span, or after its queue, has the shared name of that. */
export function analyzedLabels(
  trace: Trace,
  { explanation, detail }: Explained,
  names: SharedNames,
  list: NameList,
): SharedLabels {
  const { spans } = explanation;
  const ids = new Map(Array.from(new Set(spans.name), (id) => [spans.texts[id]!, id]));
  const first = firstEventsOf(trace);
  const labels = trace.labels.map((label, n): string | NameForms => {
    if (first[n]! < 0) return '';
    const span = spanAtEvent(trace, explanation, first[n]!);
    const id = label === spans.texts[spans.name[span]!] ? spans.name[span] : ids.get(label);
    if (id !== undefined) return names.table.texts[id]!;
    if (names.party(label) !== label) return names.party(label);
    if (STATUS_CODE.test(label)) return label;
    const facts = span < 0 ? {} : recordedFacts(detail(span));
    if (isOwnStatement(label, facts)) return names.table.texts[spans.name[span]!]!;
    return spanNameForms(label, facts, names.isRoute);
  });
  return listed(labels, list);
}

/** For a trace without an analysis, such as a saved one. A label in `generalLabels` gets the short form of its value. */
export function savedLabels(trace: Trace, list: NameList, generalLabels?: ReadonlyMap<string, string>): SharedLabels {
  const routes = new Set<string | undefined>();
  for (let event = 0; event < trace.length; event++)
    if (trace.kind[event] === KIND.begin)
      routes.add(recordedFacts({ attributes: savedAttributesAt(trace, event) }).http?.route);
  const isRoute: IsRoute = (path) => routes.has(path);
  const labels = Array.from(firstEventsOf(trace), (event): string | NameForms => {
    if (event < 0) return '';
    const label = labelOf(trace, event);
    if (STATUS_CODE.test(label)) return label;
    const facts =
      sourceFormat(trace.header) === 'har' ? HTTP_CALL : recordedFacts({ attributes: savedAttributesAt(trace, event) });
    routes.add(facts.http?.route);
    const general = generalLabels?.get(label);
    const forms = spanNameForms(general ?? label, facts, isRoute);
    return general === undefined ? forms : { whole: label, short: forms.short };
  });
  return listed(numberedStatements(trace.labels, labels), list);
}

/** Different statements can have the same verb, tables and key. */
function numberedStatements(recorded: readonly string[], labels: (string | NameForms)[]): (string | NameForms)[] {
  const wholes = distinctNames(
    new Map(labels.flatMap((label, n) => (typeof label === 'string' ? [] : [[recorded[n]!, label.whole]]))),
  );
  return labels.map((label, n) => {
    if (typeof label === 'string') return label;
    const whole = wholes.get(recorded[n]!)!;
    return { whole, short: label.whole === label.short ? whole : label.short };
  });
}

function listed(labels: readonly (string | NameForms)[], list: NameList): SharedLabels {
  list.add(labels.filter((label) => typeof label !== 'string'));
  return (n) => {
    const label = labels[n]!;
    return typeof label === 'string' ? label : list.shared(label);
  };
}
