/** Reads what a user has typed as an identifier: `order 116`, `orderId=116`, `/orders/116` or `116`. */
import { grouped, groupedCountText } from '../../base/wording/count';
import { listText } from '../../base/wording/list';
import { oneLine, truncatedLine } from '../../base/wording/text';
import { BARE_KIND, kindOfField, kindOfName } from '../../spans/identifiers/kinds';
import { identifierText } from '../../trace/identifier';
import type { FoundIdentifier, Identifier, LookUp } from '../../trace/identifier';
import type { ListedTrace } from '../trace-list';
import { identifierIndex } from './identifier-index';
import type { IdentifierIndex } from './identifier-index';
import { requestIdentifiers, requestSubjects } from './request-identifiers';

/** The groups are the name and the value. */
const NAMED_VALUE = /^\/?(?:[\w-]+\/)*([\p{L}_][\p{L}\d_.-]*)(?:\/|\s*[=:#]\s*|\s+[#№]?)["“']?([^\s"”']+)["”']?$/u;
const MAX_TEXT_CHARS = 300;
const MAX_SHOWN_CHARS = 60;
const MAX_EXAMPLES = 5;

/** With `isRequired`, the user has said that the text is an identifier. */
export function* lookUpIdentifier(
  typed: string,
  all: readonly ListedTrace[],
  isRequired = false,
): Generator<void, LookUp> {
  const text = typed.trim();
  const [, name, value] = text.length > MAX_TEXT_CHARS ? [] : (NAMED_VALUE.exec(text) ?? []);
  const bare = /^#?(\S+)$/.exec(text)?.[1];
  if (bare === undefined && value === undefined) return { found: [] };
  const index = yield* identifierIndex(all);
  const ofBare = bare === undefined ? [] : identifiersWithValue(index, bare);
  if (ofBare.length > 0 || value === undefined) return { found: ofBare };
  const { kind } = kindOfName(name!);
  const ofValue = identifiersWithValue(index, value);
  const named = ofValue.filter((each) => each.kind === index.kindName(kind));
  const found = named.length === 0 && kind === BARE_KIND ? ofValue : named;
  // Most pairs of words are a text to search for, such as “connection refused” or “status 500”.
  const looksLikeIdentifier = kindOfField(name!) !== undefined && /^[^/]*\d/.test(value);
  if (found.length > 0 || !(isRequired || looksLikeIdentifier)) return { found };
  return { found, advice: adviceFor({ kind, value }, ofValue, index) };
}

/** Returns the one identifier that a text means, or else a message that lists the candidates. */
export function* resolveIdentifier(typed: string, all: readonly ListedTrace[]): Generator<void, Identifier | string> {
  const { found, advice } = yield* lookUpIdentifier(typed, all, true);
  if (found.length === 1) return found[0]!;
  const text = `“${truncatedLine(typed, MAX_SHOWN_CHARS)}”`;
  if (found.length > 1) return `${text} is ambiguous. Name one of: ${found.map(foundIdentifierText).join(', ')}.`;
  return advice ?? `No request records the value ${text}. ${exampleOfEachKind(yield* identifierIndex(all))}`;
}

function exampleOfEachKind({ requests, kindName }: IdentifierIndex): string {
  const examples = new Map<string, string>();
  for (const { kind, value, count } of requests.flatMap(requestIdentifiers))
    if (count > 0 && !examples.has(kindName(kind)))
      examples.set(kindName(kind), shown({ kind: kindName(kind), value }));
  return examples.size === 0
    ? 'The recording has no identifiers. Record a span attribute such as order.id in each request.'
    : `The recording has identifiers such as ${listText([...examples.values()], MAX_EXAMPLES)}.`;
}

function shown(identifier: Identifier): string {
  return truncatedLine(identifierText(identifier), MAX_SHOWN_CHARS);
}

/** Returns “order 116 · 4 requests”. */
export function foundIdentifierText(found: FoundIdentifier): string {
  return `${oneLine(identifierText(found))} · ${groupedCountText(found.requestCount, 'request')}`;
}

/** The kind that most requests are about comes first. */
function identifiersWithValue(index: IdentifierIndex, value: string): FoundIdentifier[] {
  const kinds = [...index.kindsOfValue(value)];
  const aboutCount = (kind: string, requests: readonly ListedTrace[]): number =>
    requests.filter((request) =>
      requestSubjects(request).some((each) => each.value === value && index.kindName(each.kind) === kind),
    ).length;
  return kinds
    .map(([kind, requests]) => ({ kind, requests, about: kinds.length > 1 ? aboutCount(kind, requests) : 0 }))
    .sort((a, b) => b.about - a.about || b.requests.length - a.requests.length || (a.kind < b.kind ? -1 : 1))
    .map(({ kind, requests }) => ({ kind, value, requestCount: requests.length }));
}

function adviceFor(wanted: Identifier, ofValue: readonly FoundIdentifier[], index: IdentifierIndex): string {
  const values = new Set<string>();
  for (const request of index.requests)
    for (const { kind, value, isGuess } of requestIdentifiers(request))
      if (!isGuess && index.kindName(kind) === index.kindName(wanted.kind)) values.add(value);
  const examples = [...values].slice(0, MAX_EXAMPLES).map((value) => shown({ ...wanted, value }));
  const count = values.size > MAX_EXAMPLES ? `${grouped(values.size)} others, such as ` : '';
  return [
    `No request records ${shown(wanted)}.`,
    ...(ofValue.length === 0 ? [] : [`That value is recorded as ${listText(ofValue.map(shown))}.`]),
    values.size > 0
      ? `The recording has ${count}${listText(examples, MAX_EXAMPLES)}.`
      : `To follow it, record the span attribute ${truncatedLine(wanted.kind, MAX_SHOWN_CHARS)}.id in each request.`,
  ].join(' ');
}
