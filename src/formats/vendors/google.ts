/** Reader for Google Cloud Trace v1, whose span ids are 64-bit integers. */
import { asJsonObject, firstOf, isJsonObject, listOf, stringOf } from '../plain';
import type { JsonObject } from '../plain';
import type { Process, Span, SpanKind } from '../../spans/span';
import { dateOf, flatAttributes, itemsUnder, spanWith, vendorFormat } from './spans';
import type { VendorContext } from './spans';

/** Labels that name the service, best first. Those under `g.co/r/` describe the monitored resource. */
const SERVICE_LABELS = [
  'service.name',
  'g.co/r/generic_task/job',
  'g.co/r/cloud_run_revision/service_name',
  'g.co/r/cloud_function/function_name',
  'g.co/r/gae_instance/module_id',
  'g.co/r/gae_app/module_id',
  'g.co/gae/app/module',
  'g.co/r/k8s_container/container_name',
  'g.co/r/gke_container/container_name',
];
const INSTANCE_LABELS = [
  'service.instance.id',
  'g.co/r/generic_task/task_id',
  'g.co/r/k8s_container/pod_name',
  'g.co/r/k8s_pod/pod_name',
  'g.co/r/gke_container/pod_id',
  'g.co/r/gae_instance/instance_id',
  'g.co/r/gce_instance/instance_id',
  'g.co/r/aws_ec2_instance/instance_id',
  'g.co/r/generic_node/node_id',
];
const NAMESPACE_LABELS = ['service.namespace', 'g.co/r/generic_task/namespace', 'g.co/r/k8s_container/namespace_name'];

export const google = vendorFormat({
  id: 'google',
  title: 'Google Cloud Trace',
  name: 'Google Cloud Trace',
  itemsIn: (values) => itemsUnder(values, ['traces']),
  isRecord: (trace) =>
    trace['projectId'] !== undefined && trace['traceId'] !== undefined && Array.isArray(trace['spans']),
  converter: (context) =>
    function* spansOf(trace) {
      for (const span of listOf(trace['spans']))
        yield isJsonObject(span) ? spanOf(span, stringOf(trace['traceId']) ?? '', context) : undefined;
    },
});

function spanOf(span: JsonObject, trace: string, context: VendorContext): Span {
  const labels = asJsonObject(span['labels']);
  const parent = stringOf(span['parentSpanId']);
  const kind = span['kind'] === 'RPC_SERVER' ? 'server' : span['kind'] === 'RPC_CLIENT' ? 'client' : 'internal';
  const status = stringOf(labels['/http/status_code']);
  const message = stringOf(firstOf(labels, ['/error/message', 'g.co/status/message', '/error/name']));
  const code = stringOf(labels['g.co/status/code']) ?? 'OK';
  return spanWith({
    trace,
    id: stringOf(span['spanId']) ?? '',
    parent: parent === '0' ? undefined : parent,
    kind,
    name: stringOf(span['name']) ?? '',
    start: dateOf(context.origin, span['startTime']),
    end: dateOf(context.origin, span['endTime']),
    process: processOf(labels, kind, context),
    attributes: flatAttributes(labels, {
      'http.response.status_code': status === undefined ? undefined : Number(status),
      'http.request.method': labels['/http/method'],
      'http.route': labels['/http/route'],
      'url.path': labels['/http/path'],
      'url.full': labels['/http/url'],
      'server.address': kind === 'client' ? labels['/http/host'] : undefined,
    }),
    failed: Number(status) >= 500 || message !== undefined || !/^(?:0|OK)$/i.test(code) || labels['error'] === 'true',
    message,
  });
}

function processOf(labels: JsonObject, kind: SpanKind, { process }: VendorContext): Process {
  const text = (names: readonly string[]): string | undefined => stringOf(firstOf(labels, names));
  const [service, instance] = [text(SERVICE_LABELS), text(INSTANCE_LABELS)];
  if (service !== undefined) return process(service, instance, text(NAMESPACE_LABELS));
  // `/component` often names a library, so it identifies a process only on the span that enters it.
  return process(instance ?? (kind === 'server' ? text(['/component', '/http/host']) : undefined) ?? '');
}
