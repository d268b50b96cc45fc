/** Builds the diagram of received traces, in a form that can be sent to the extension host. */
import { runToEnd } from '../base/job';
import { packExplained } from '../span-analysis/packed';
import { sharedCopy } from '../sharing/shared-copy';
import { sharedExplanationOf } from '../trace/shared-trace';
import type { TogetherStatements } from '../trace/span-report/together';
import { mapSpans } from '../formats/spans/map';
import type { MapOptions } from '../formats/spans/map';
import { mapTogether } from '../formats/spans/together/map-together';
import type { ListedTrace } from '../span-analysis/trace-list';
import type { Span } from '../spans/span';
import { createTraceBuilder } from '../trace/builder';
import type { TraceBuilder } from '../trace/builder';
import { statedTraceHoles } from '../formats/spans/truncated-trace';
import type { Identifier } from '../trace/identifier';
import { explainedOf } from '../trace/span-report/explained';
import type { Trace } from '../trace/trace';
import type { LiveSnapshot } from './receiving';

/** `inputHoles` are the notes about missing data. */
export function snapshotOf(spans: readonly Span[], options: MapOptions, inputHoles: readonly string[]): LiveSnapshot {
  return mappedSnapshot(spans, inputHoles, (builder, holes) =>
    runToEnd(mapSpans(spans, builder, { ...holes, ...options })),
  );
}

/** `others` are all received traces. */
export function togetherSnapshotOf(
  traces: readonly ListedTrace[],
  others: readonly ListedTrace[],
  inputHoles: readonly string[],
  followed?: Identifier,
): LiveSnapshot {
  const spans = traces.flatMap((trace) => trace.spans);
  return mappedSnapshot(spans, inputHoles, (builder, holes) =>
    runToEnd(mapTogether(traces, builder, { ...holes, others, followed })),
  );
}

/** `map` adds the events, and returns the notes for the user. */
function mappedSnapshot(
  spans: readonly Span[],
  inputHoles: readonly string[],
  map: (builder: TraceBuilder, holes: Pick<MapOptions, 'holes' | 'onHole'>) => readonly string[],
): LiveSnapshot {
  const builder = createTraceBuilder({ title: 'Live Traces', source: 'otlp' });
  const holes = [...inputHoles];
  const notes = map(builder, { holes: inputHoles, onHole: (text) => void holes.push(text) });
  const explained = explainedOf(builder.trace);
  return {
    ...columnsOf(builder.trace),
    notes: [...holes, ...notes],
    holes,
    recordedHoles: holes.length === 0 ? [] : statedTraceHoles(spans),
    ...(explained === undefined
      ? {}
      : {
          explained: packExplained(
            { ...explained, explanation: { ...explained.explanation, isLive: true } },
            sharedStatementsOf(builder.trace),
          ),
        }),
  };
}

function sharedStatementsOf(trace: Trace): TogetherStatements | undefined {
  if (explainedOf(trace)?.explanation.together === undefined) return undefined;
  const { lead, facts } = sharedExplanationOf(sharedCopy(trace))!.together!;
  return { lead, facts };
}

type Columns = Omit<LiveSnapshot, 'notes' | 'holes' | 'recordedHoles' | 'explained'>;

function columnsOf(trace: Trace): Columns {
  const { header, length, t, node, kind, cause, partner, label, labels } = trace;
  const ends = new Uint32Array(length);
  const texts: Uint8Array[] = [];
  const utf8 = new TextEncoder();
  let size = 0;
  for (let i = 0; i < length; i++) {
    const text = utf8.encode(JSON.stringify(trace.detail(i)));
    texts.push(text);
    ends[i] = size += text.length;
  }
  const details = new Uint8Array(size);
  for (const [i, text] of texts.entries()) details.set(text, ends[i]! - text.length);
  const copies = {
    t: t.slice(0, length),
    node: node.slice(0, length),
    kind: kind.slice(0, length),
    cause: cause.slice(0, length),
    partner: partner.slice(0, length),
    label: label.slice(0, length),
  };
  return { header, labels: [...labels], details, ends, ...(copies as Pick<LiveSnapshot, keyof typeof copies>) };
}
