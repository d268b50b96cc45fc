/** The facts of a span of which a view or a saved trace has only the details. */
import type { Explained, SpanDetail } from '../../trace/span-report/explained';
import { SPAN_ROLE } from '../../trace/span-report/explanation';
import { NO_LINKS, NO_NOTES } from '../span';
import type { Process, SpanKind } from '../span';
import { readFacts } from './read-facts';
import type { SpanFacts } from './span-facts';

/** What a span does. These facts need neither its status nor its events. */
export type OperationFacts = Pick<SpanFacts, 'http' | 'rpc' | 'db' | 'message'>;

const NO_PROCESS: Process = { service: '', attributes: {} };

export function operationAt(
  { explanation, detail }: Pick<Explained, 'explanation' | 'detail'>,
  span: number,
): OperationFacts {
  return recordedFacts(detail(span), explanation.spans.role[span] === SPAN_ROLE.server ? 'server' : 'client');
}

export function recordedFacts(
  { attributes, statement }: Pick<SpanDetail, 'attributes' | 'statement'>,
  kind: SpanKind = 'client',
): SpanFacts {
  const recorded = {
    trace: '',
    id: '',
    name: '',
    process: NO_PROCESS,
    links: NO_LINKS,
    notes: NO_NOTES,
    failed: false,
  };
  const joined = statement === undefined ? attributes : { ...attributes, 'db.query.text': statement };
  return readFacts({ ...recorded, kind, attributes: joined });
}
