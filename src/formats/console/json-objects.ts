/** Reader for the span objects of OpenTelemetry's SDKs for Node, Python and Go, if a program has saved them as JSON. */
import type { Attributes, Process } from '../../spans/span';
import { processOf } from '../otlp/json';
import { asJsonObject, isJsonObject, stringOf } from '../plain';
import type { JsonObject } from '../plain';
import { itemsUnder, vendorFormat } from '../vendors/spans';
import { isNodeSpan } from './node-span';
import { sdkSpan } from './objects';

export const otelObjects = vendorFormat({
  id: 'otel-objects',
  title: 'Spans of an OpenTelemetry SDK as JSON',
  name: 'an OpenTelemetry SDK',
  itemsIn: (values) => itemsUnder(values),
  isRecord: (span) => isNodeSpan(span) || isPythonSpan(span) || isGoSpan(span),
  knownKeys: ['status', 'attributes', 'resource'],
  converter({ origin }) {
    const processes = new Map<string, Process>();
    const process = (resource: Attributes): Process => {
      const key = JSON.stringify(resource);
      if (!processes.has(key)) processes.set(key, processOf(resource));
      return processes.get(key)!;
    };
    return (span) => [sdkSpan(span, { origin, process })];
  },
});

function isPythonSpan(span: JsonObject): boolean {
  const hasPrefix = stringOf(asJsonObject(span['context'])['trace_id'])?.startsWith('0x') === true;
  return hasPrefix && 'parent_id' in span && asJsonObject(span['status'])['status_code'] !== undefined;
}

function isGoSpan(span: JsonObject): boolean {
  return isJsonObject(span['SpanContext']) && typeof span['SpanKind'] === 'number';
}
