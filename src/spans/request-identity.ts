/** What identifies a request among the others of a recording: its URL, and the process that served it. */
import { textHash } from '../trace/span-report/event-keys';
import type { RequestIdentity } from '../trace/span-report/explanation';
import { textOf } from './attributes';
import { factsOf } from './facts/read-facts';
import type { Process, Span } from './span';

const MAX_URL_CHARS = 2_000;
const DEFAULT_PORTS: Readonly<Record<string, string>> = { http: '80', https: '443' };

/** `name` stands for the URL of a root that has none, such as a job. */
export function requestIdentityOf(root: Span, name: string): RequestIdentity {
  return {
    line: requestLineOf(root) ?? name,
    method: factsOf(root).http?.method,
    process: processKeyOf(root.process),
    isServed: root.kind === 'server' || root.kind === 'consumer',
  };
}

/** Returns the method and the URL without its host, if the span has them. */
export function requestLineOf(span: Span): string | undefined {
  const { method, path, url } = factsOf(span).http ?? {};
  if (method === undefined || path === undefined) return undefined;
  const target = `${path}${queryStringOf(span, url)}`;
  // The hash tells two long URLs with one start apart.
  return `${method} ${target.length <= MAX_URL_CHARS ? target : `${target.slice(0, MAX_URL_CHARS)}…${textHash(target, 0)}`}`;
}

/** Returns the URL of a server span as its client has it. The semantic conventions record only its parts. */
export function servedUrlOf(span: Span): string | undefined {
  const { attributes } = span;
  const { path, url } = factsOf(span).http ?? {};
  const host = textOf(attributes, 'http.host') ?? textOf(attributes, 'server.address');
  if (path === undefined || host === undefined) return undefined;
  const scheme = textOf(attributes, 'url.scheme') ?? textOf(attributes, 'http.scheme') ?? 'http';
  const port = textOf(attributes, 'server.port');
  const omitsPort = port === undefined || port === DEFAULT_PORTS[scheme] || /:\d+$/.test(host);
  return `${scheme}://${host}${omitsPort ? '' : `:${port}`}${path}${queryStringOf(span, url)}`;
}

/** Python's `http.target` may lack the query string, which its URL has. */
function queryStringOf({ attributes }: Span, url: string | undefined): string {
  const query = textOf(attributes, 'url.query');
  if (query !== undefined) return query.startsWith('?') ? query : `?${query}`;
  const text = [textOf(attributes, 'http.target'), url].find((each) => each?.includes('?'));
  return text?.slice(text.indexOf('?')) ?? '';
}

export function processKeyOf(process: Process): string {
  return `${process.service}\n${process.instance}\n${processIdOf(process)}`;
}

export function processIdOf({ attributes }: Process): string | undefined {
  return textOf(attributes, 'process.pid') ?? textOf(attributes, 'service.instance.id');
}
