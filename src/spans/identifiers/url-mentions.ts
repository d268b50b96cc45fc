/** Finds the identifiers in the path and the query string of a request. */
import { memoize } from '../../base/structures/memoize';
import type { HttpFacts } from '../facts/span-facts';
import { BARE_KIND, kindOfField, kindOfName } from './kinds';
import { addMention } from './mention';
import type { Mention } from './mention';

const MAX_CACHED_ROUTES = 2000;
const MAX_URL_CHARS = 4000;
/** `:id`, `{id}`, `<int:id>`, `[id]` and `(?P<id>…)`. The group is the name. */
const ROUTE_VARIABLE = /^\^?(?:[:{[]|<(?:\w+:)?|\(\?P?<)(\w*)/;
/** Without a route, a segment is variable if it looks like a number or a code. `v2` and `oauth2` do not. */
const LOOKS_VARIABLE = /^(?!v\d)(?:\d|.*(?:[-_]\d|\d.*\d))/i;
const PREFIX_SEGMENT = /^(?:api|v\d\w*)$/i;
const FORMAT_SUFFIX = /\.(?:json|xml|html)$/;

export function addUrlMentions(mentions: Mention[], { path, route, parameters, url }: HttpFacts): void {
  if (path !== undefined && path.length <= MAX_URL_CHARS) addPathMentions(mentions, path, route);
  // `parameters` is either a query string, or a path with its query string.
  const query = parameters?.startsWith('/') === false ? parameters : queryIn(parameters) || queryIn(url);
  if (query === '' || query.length > MAX_URL_CHARS) return;
  for (const pair of query.replace(/^[^=]*\?/, '').split('&')) {
    const at = pair.indexOf('=');
    const named = at < 0 ? undefined : kindOfField(decoded(pair.slice(0, at)));
    if (named !== undefined)
      addMention(mentions, named.kind, decoded(pair.slice(at + 1)), named.isId ? 'id-field' : 'field');
  }
}

function addPathMentions(mentions: Mention[], path: string, route: string | undefined): void {
  const segments = path.split('/').filter(Boolean);
  const variables = route === undefined || route === path ? undefined : variablesOfRoute(route);
  // A proxy or a mounted router records a route that has another number of segments.
  const names = variables?.length === segments.length ? variables : undefined;
  let kindBefore: string | undefined;
  for (const [n, segment] of segments.entries()) {
    if (names === undefined ? !LOOKS_VARIABLE.test(segment) : names[n] === undefined) {
      kindBefore = PREFIX_SEGMENT.test(segment) ? undefined : segment;
      continue;
    }
    const kind = kindOfVariable(names?.[n] ?? '', kindBefore);
    if (kind !== undefined) addMention(mentions, kind, decoded(segment.replace(FORMAT_SUFFIX, '')), 'path');
    kindBefore = undefined;
  }
}

/** A name such as `orderId` outranks the preceding segment, which outranks a name such as `id`. */
function kindOfVariable(name: string, segmentBefore: string | undefined): string | undefined {
  const { kind, isId } = kindOfName(name);
  if (kind !== BARE_KIND && (isId || segmentBefore === undefined)) return kind;
  return segmentBefore === undefined ? undefined : kindOfName(decoded(segmentBefore)).kind;
}

/** Returns the name of each variable segment, and undefined for the others. */
const variablesOfRoute = memoize((route: string): (string | undefined)[] | undefined => {
  const segments = route.replace(/\[\^\/\.?\]|\/?\??\$$/g, '').split('/');
  if (segments.some((segment) => segment.startsWith('*'))) return undefined;
  return segments.filter(Boolean).map((segment) => ROUTE_VARIABLE.exec(segment)?.[1]);
}, MAX_CACHED_ROUTES);

function queryIn(url = ''): string {
  const at = url.indexOf('?');
  return at < 0 ? '' : url.slice(at + 1).split('#', 1)[0]!;
}

function decoded(text: string): string {
  try {
    return text.includes('%') ? decodeURIComponent(text) : text;
  } catch {
    // A stray percent sign is a part of the value.
    return text;
  }
}
