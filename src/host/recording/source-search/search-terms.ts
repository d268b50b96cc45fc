/** The recorded texts by which the code of a span can be found, most specific first. */
import { truncatedLine } from '../../../base/wording/text';
import { operationAt } from '../../../spans/facts/recorded-facts';
import type { OperationFacts } from '../../../spans/facts/recorded-facts';
import type { Explained, SpanDetail } from '../../../trace/span-report/explained';
import { SPAN_ROLE } from '../../../trace/span-report/explanation';
import type { SpanTable } from '../../../trace/span-report/explanation';
import { functionMatcher, recordedFunctionIn } from './match-function';
import { handlerMatcher, messageMatcher, spanNameMatcher } from './match-name';
import { routeMatcher } from './match-route';
import { statementMatcher } from './match-statement';
import type { Matcher } from './text-match';

export interface SearchTerm {
  /** Such as `route`. */
  readonly kind: string;
  /** For messages: the route “GET /orders”. */
  readonly description: string;
  readonly matcher: Matcher;
}

const NAMED_ROUTE = /^(?:([A-Z]+) )?(\/\S*)$/;
const MAX_QUOTED_CHARS = 80;
const MAX_FUNCTIONS = 3;
const MAX_RELATED_SPANS = 50;

export function searchTermsOf(explained: Explained, span: number): SearchTerm[] {
  const { spans, messages } = explained.explanation;
  const { name } = explained.detail(span);
  const entry = entryPointOf(spans, span);
  const isInnerSpan = spans.role[span] === SPAN_ROLE.internal && span !== entry;
  const published = messages.find(({ publishes }) => publishes.some((each) => each.span === span));
  const delivered = messages.find(({ deliveries }) => deliveries.some((each) => each.span === entry));
  return [
    ...termOf('message', published?.name, (text) => messageMatcher(text, 'producer')),
    ...termOf('statement', operationAt(explained, span).db?.query, statementMatcher),
    ...termOf('span name', isInnerSpan ? name : undefined, spanNameMatcher),
    ...functionTermsOf(spansAround(spans, span, entry).map((each) => explained.detail(each))),
    ...entryTermsOf(explained.detail(entry), operationAt(explained, entry), spans.role[entry]!, delivered?.name),
  ];
}

/** Returns the nearest server or consumer span around a span, or else the outermost span of its service. */
function entryPointOf({ parent, role, service }: SpanTable, span: number): number {
  let at = span;
  while (role[at] !== SPAN_ROLE.server && role[at] !== SPAN_ROLE.consumer && service[parent[at]!] === service[span])
    at = parent[at]!;
  return at;
}

/** Returns a span and its ancestors up to its entry point. The handler of an entry point is one of its children. */
function spansAround({ parent, role }: SpanTable, span: number, entry: number): number[] {
  const around = [span];
  for (let at = span; at !== entry && around.length < MAX_RELATED_SPANS; at = parent[at]!) around.push(parent[at]!);
  if (span !== entry) return around;
  for (let at = parent.indexOf(span); at >= 0 && around.length < MAX_RELATED_SPANS; at = parent.indexOf(span, at + 1))
    if (role[at] === SPAN_ROLE.internal) around.push(at);
  return around;
}

function functionTermsOf(details: readonly SpanDetail[]): SearchTerm[] {
  const all = details.flatMap(({ attributes }) => recordedFunctionIn(attributes) ?? []);
  // NestJS records a method on two spans, and its class only on the outer one.
  const specific = all.filter(
    ({ name, owners }) => owners.length > 0 || !all.some((other) => other.name === name && other.owners.length > 0),
  );
  const byText = new Map(specific.map((each) => [[...each.owners.slice(-1), each.name].join('.'), each]));
  return [...byText]
    .slice(0, MAX_FUNCTIONS)
    .flatMap(([text, each]) => termOf('function', text, () => functionMatcher(each)));
}

function entryTermsOf(detail: SpanDetail, facts: OperationFacts, role: number, message?: string): SearchTerm[] {
  const terms =
    role === SPAN_ROLE.server
      ? serverTermsOf(detail.name, facts)
      : role === SPAN_ROLE.consumer
        ? consumerTermsOf(facts, message === detail.name ? undefined : message)
        : [];
  return terms.length > 0 ? terms : termOf('span name', detail.name, spanNameMatcher);
}

/** The name of the message may come from its publish, because some consumers record only their queue. */
function consumerTermsOf({ message }: OperationFacts, name: string | undefined): SearchTerm[] {
  const { task, queue } = message ?? {};
  const matcherOf = (text: string): Matcher => messageMatcher(text, 'consumer');
  return [
    ...termOf('task', task, handlerMatcher),
    ...termOf('message', name === task || name === queue ? undefined : name, matcherOf),
    ...termOf('queue', queue, matcherOf),
  ];
}

function serverTermsOf(name: string, { rpc, http }: OperationFacts): SearchTerm[] {
  const rpcMethod = rpc?.method;
  if (rpcMethod !== undefined) return termOf('method', rpcMethod, handlerMatcher);
  const [, namedMethod, namedPath] = NAMED_ROUTE.exec(name) ?? [];
  const method = http?.method ?? namedMethod;
  const template = http?.route;
  const path = template ?? http?.path ?? namedPath;
  if (path === undefined) return [];
  const matcher = routeMatcher({ method, path, isTemplate: template !== undefined });
  return termOf('route', method === undefined ? path : `${method} ${path}`, () => matcher);
}

function termOf(kind: string, text: string | undefined, matcherOf: (text: string) => Matcher): SearchTerm[] {
  if (text === undefined || text.trim() === '') return [];
  return [{ kind, description: `the ${kind} “${truncatedLine(text, MAX_QUOTED_CHARS)}”`, matcher: matcherOf(text) }];
}
