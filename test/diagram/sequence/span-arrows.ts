/** Checks the arrows of a span trace's sequence diagrams against the events of the trace. */
import { runToEnd } from '../../../src/base/job';
import { sceneOf } from '../../../src/diagram/content/scene-of';
import { sequenceDiagramOf } from '../../../src/diagram/content/sequence/diagram';
import type { ArrowRow, SequenceDiagram } from '../../../src/diagram/content/sequence/rows';
import { sequenceOf } from '../../../src/formats/mermaid/write';
import { SPAN_ROLE } from '../../../src/trace/span-report/explanation';
import { explainedOf } from '../../../src/trace/span-report/explained';
import { KIND } from '../../../src/trace/trace';
import type { Trace } from '../../../src/trace/trace';

/** One end of an arrow on the lane of a service. */
interface End {
  readonly row: number;
  readonly event: number;
  readonly isSend: boolean;
  readonly isQueued: boolean;
}

/** Many libraries record a start in whole milliseconds, so the order within one is unknown. */
const PRECISION_US = 1000;
const MAX_FINDINGS = 3;
const MAX_EVENTS = 1500;

export function brokenArrowRules(trace: Trace): string[] {
  const scene = runToEnd(sceneOf(trace));
  const findings = [-1, ...explainedOf(trace)!.explanation.findings.slice(0, MAX_FINDINGS).keys()];
  const incidents = findings.flatMap((finding) => {
    const part = { story: true, incidentChoice: { finding } };
    const diagram = sequenceDiagramOf(scene, part);
    const { source } = sequenceOf(scene, part);
    const isSame = source.includes('Mermaid accepts') || mermaidEnds(source) === drawnEnds(diagram);
    const broken = [...brokenRules(trace, diagram, true), ...(isSame ? [] : ['the Mermaid text has other arrows'])];
    return broken.map((rule) => `finding ${finding}: ${rule}`);
  });
  if (trace.length > MAX_EVENTS) return incidents;
  const everything = sequenceDiagramOf(scene, {});
  return [
    ...incidents,
    ...[...brokenRules(trace, everything, false), ...missingMessages(trace, everything)].map(
      (rule) => `everything: ${rule}`,
    ),
  ];
}

function drawnEnds({ rows }: SequenceDiagram): string {
  return rows.flatMap((row) => (row.is === 'arrow' ? `${row.from} ${row.to}` : [])).join();
}

function mermaidEnds(source: string): string {
  return Array.from(source.matchAll(/^ *n(\d+)-\S*?n(\d+):/gm), ([, from, to]) => `${from} ${to}`).join();
}

function brokenRules(trace: Trace, diagram: SequenceDiagram, isIncident: boolean): string[] {
  const broken: string[] = [];
  const endsByNode = new Map<number, End[]>();
  for (const [k, row] of diagram.rows.entries()) {
    if (row.is !== 'arrow') continue;
    const ends = recordedEnds(trace, diagram, row, k);
    if (ends === undefined) broken.push(`“${row.paragraphs.join()}” is no recorded message`);
    for (const end of ends ?? []) {
      const node = trace.node[end.event]!;
      endsByNode.set(node, [...(endsByNode.get(node) ?? []), end]);
    }
  }
  for (const [node, ends] of endsByNode) {
    const name = trace.header.nodes[node]!.id;
    if (new Set(ends.map(({ event }) => event)).size < ends.length) broken.push(`${name} has a message twice`);
    if (trace.header.nodes[node]!.role !== 'inferred' && !keepsOrder(trace, ends, isIncident))
      broken.push(`${name} has another order`);
  }
  return broken;
}

/** Returns undefined unless the events of an arrow are a message between its lanes. */
function recordedEnds(trace: Trace, { heads, rows }: SequenceDiagram, arrow: ArrowRow, row: number): End[] | undefined {
  const { kind, node, partner } = trace;
  const { spans, spanOfEvent } = explainedOf(trace)!.explanation;
  const [from, to] = [heads[arrow.from]!, heads[arrow.to]!];
  const isQueued = arrow.signs?.isQueued === true;
  const own = arrow.send;
  if (kind[own] === KIND.begin || kind[own] === KIND.end) {
    const isServed = spans.role[spanOfEvent[own]!] === SPAN_ROLE.server;
    const [client, server] = arrow.isResponse ? [to, from] : [from, to];
    return isServed && client.icon === 'person' && server.nodes.includes(node[own]!) ? [] : undefined;
  }
  if (kind[own] === KIND.deliver) {
    const isFromOutside = isQueued || partner[own]! < 0;
    return isFromOutside && to.nodes.includes(node[own]!) ? [{ row, event: own, isSend: false, isQueued }] : undefined;
  }
  const isFromBroker = from.icon === 'queue' && arrow.isResponse;
  if (kind[own] !== KIND.send || !(isFromBroker || from.nodes.includes(node[own]!))) return undefined;
  const departure = rows.findIndex(
    (each) => each.is === 'note' && each.events.includes(own) && each.horizontalText !== undefined,
  );
  const send = { row: departure < 0 ? row : departure, event: own, isSend: true, isQueued };
  const end = partner[own]!;
  if (isQueued || kind[end] !== KIND.deliver || arrow.end === 'cross') return [send];
  return to.nodes.includes(node[end]!) ? [send, { row, event: end, isSend: false, isQueued }] : undefined;
}

/** The diagram of all events may draw the send of a call at its arrival. It must not do that across a publish. */
function keepsOrder({ t }: Trace, ends: readonly End[], isIncident: boolean): boolean {
  const isCompared = (a: End, b: End): boolean =>
    isIncident || (a.isSend === b.isSend && (a.isSend ? a.isQueued : a.isQueued || b.isQueued));
  return ends.every((a) =>
    ends.every((b) => a.row <= b.row || t[a.event]! + PRECISION_US >= t[b.event]! || !isCompared(a, b)),
  );
}

function missingMessages(trace: Trace, { omission, rows }: SequenceDiagram): string[] {
  const drawn = new Set(rows.flatMap(({ events }) => events));
  const deliveries = Array.from(trace.kind.subarray(0, trace.length).keys()).filter(
    (event) => trace.kind[event] === KIND.deliver,
  );
  return omission === undefined && deliveries.some((event) => !drawn.has(event)) ? ['a delivery has no row'] : [];
}
