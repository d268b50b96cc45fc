/** Reader for AWS X-Ray traces: segments, stored as JSON strings inside JSON, with nested subsegments. */
import { addTo } from '../../base/structures/collections';
import { parseJson } from '../io/json-values';
import { asJsonObject, firstOf, isJsonObject, listOf, lowerCaseOf, numberOf, stringOf } from '../plain';
import type { JsonObject } from '../plain';
import type { Attributes, Link, Process, Span } from '../../spans/span';
import { linkRecords, linkTo, withLinks } from './links';
import { flatAttributes, itemsUnder, secondsOf, spanWith, vendorFormat } from './spans';
import type { VendorContext } from './spans';

export const xray = vendorFormat({
  id: 'xray',
  title: 'AWS X-Ray trace',
  name: 'X-Ray',
  itemsIn: (values) =>
    itemsUnder(values, ['Traces', 'Segments']).map((item) => documentOf(asJsonObject(item)['Document']) ?? item),
  isRecord: (segment) => /^1-[0-9a-f]{8}-/.test(stringOf(segment['trace_id']) ?? ''),
  // Logs and tables have such trace IDs too.
  isTypical: (segment) => segment['id'] !== undefined && segment['start_time'] !== undefined,
  // The daemon's protocol puts a header before each segment.
  ignored: ({ format }) => (format === 'json' ? '' : undefined),
  converter(context, segments) {
    // An inferred segment represents the peer of a call, which recorded nothing itself.
    const callOfInferred = new Map(
      segments.filter(({ inferred }) => inferred === true).map(({ id, parent_id: call }) => [id, call]),
    );
    const completed = new Set(segments.filter((segment) => segment['in_progress'] !== true).map(({ id }) => id));
    const links = linksOfConsumers(segments, callOfInferred);
    return (segment) => {
      const { id, parent_id: parent, inferred, in_progress: inProgress } = segment;
      // A segment may be sent twice: when it starts, and when it is complete.
      if (inferred === true || (inProgress === true && completed.has(id))) return [];
      return spansIn(segment, stringOf(callOfInferred.get(parent) ?? parent), links, context);
    };
  },
});

function documentOf(text: unknown): unknown {
  if (typeof text !== 'string') return text;
  try {
    return parseJson(text);
  } catch {
    return undefined;
  }
}

function* spansIn(
  root: JsonObject,
  rootParent: string | undefined,
  links: ReadonlyMap<string, readonly Link[]>,
  context: VendorContext,
): Generator<Span | undefined> {
  const trace = stringOf(root['trace_id'])!;
  // A subsegment that is sent on its own has no service name, and gets the process of its parent.
  const isSegment = lowerCaseOf(root['type']) !== 'subsegment';
  const process = isSegment ? processOf(root, context) : context.process('');
  const pending: (readonly [segment: unknown, parent: string | undefined])[] = [[root, rootParent]];
  for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
    const [segment, parent] = next;
    if (!isJsonObject(segment)) {
      yield undefined;
      continue;
    }
    const isServer = isSegment && segment === root;
    const isCall =
      !isServer &&
      (segment['namespace'] === 'remote' || segment['namespace'] === 'aws' || isJsonObject(segment['sql']));
    const id = stringOf(segment['id']) ?? '';
    const name = stringOf(segment['name']);
    const cause = asJsonObject(listOf(asJsonObject(segment['cause'])['exceptions'])[0]);
    const span = spanWith({
      trace,
      id,
      parent,
      kind: isServer ? 'server' : isCall ? 'client' : 'internal',
      name: (isCall ? stringOf(asJsonObject(segment['aws'])['operation']) : undefined) ?? name ?? '',
      start: secondsOf(context.origin, segment['start_time']),
      end: segment['in_progress'] === true ? undefined : secondsOf(context.origin, segment['end_time']),
      process,
      peer: isCall ? name : undefined,
      attributes: attributesOf(segment, isCall, stringOf(cause['type'])),
      failed: segment['fault'] === true || segment['error'] === true || segment['throttle'] === true,
      message: stringOf(cause['message']),
    });
    yield withLinks(span, links.get(`${trace} ${id}`) ?? [], true);
    for (const inner of [...listOf(segment['subsegments'])].reverse()) pending.push([inner, id]);
  }
}

/**
 * Returns the links to its producers for the IDs of each consumer. X-Ray records a link at either end: the consumer
 * links to its `parent`, and the producer to its `child`.
 */
function linksOfConsumers(
  segments: readonly JsonObject[],
  callOfInferred: ReadonlyMap<unknown, unknown>,
): Map<string, Link[]> {
  const [stated, reversed] = [new Map<string, Link[]>(), new Map<string, Link[]>()];
  const add = (to: Map<string, Link[]>, consumer: JsonObject, { trace_id: trace, id }: JsonObject): void => {
    for (const link of linkTo(trace, callOfInferred.get(id) ?? id))
      addTo(to, `${stringOf(consumer['trace_id'])} ${stringOf(consumer['id'])}`, link);
  };
  for (const root of segments) {
    const pending = [root];
    for (const segment of pending) {
      const own = { trace_id: root['trace_id'], id: segment['id'] };
      for (const link of linkRecords(segment['links']))
        if (asJsonObject(link['attributes'])['aws.xray.reserved.reference_type'] === 'child') add(reversed, link, own);
        else add(stated, own, link);
      for (const inner of listOf(segment['subsegments'])) if (isJsonObject(inner)) pending.push(inner);
    }
  }
  // The two ends may name different spans of the producer for one message.
  return new Map([...reversed, ...stated]);
}

function processOf(segment: JsonObject, { process }: VendorContext): Process {
  const { ec2, ecs, eks } = asJsonObject(segment['aws']);
  const instance = firstOf({ ...asJsonObject(ec2), ...asJsonObject(ecs), ...asJsonObject(eks) }, INSTANCE_FIELDS);
  return process(stringOf(segment['name']) ?? '', stringOf(instance));
}
const INSTANCE_FIELDS = ['pod', 'container', 'instance_id'];

/** Maps the fields of a segment to OpenTelemetry's attribute names. */
function attributesOf(segment: JsonObject, isCall: boolean, errorType: string | undefined): Attributes {
  const { request, response } = asJsonObject(segment['http']);
  const { method, url, ...otherRequestFields } = asJsonObject(request);
  const { status } = asJsonObject(response);
  const sql = isJsonObject(segment['sql']) ? segment['sql'] : undefined;
  const aws = asJsonObject(isCall ? segment['aws'] : undefined);
  // Lambda accepts an asynchronous invocation with status 202, and queues it.
  const isQueued = aws['operation'] === 'Invoke' && numberOf(status) === 202;
  return flatAttributes(asJsonObject(segment['annotations']), otherRequestFields, {
    aws,
    'http.request.method': method,
    'url.full': url,
    'http.response.status_code': status,
    'db.system.name': sql && (sql['database_type'] ?? 'sql'),
    'db.query.text': sql?.['sanitized_query'],
    'messaging.system': isQueued ? 'aws_lambda' : undefined,
    'error.type': errorType,
  });
}
