/** Measures the CPU time of selecting another finding in a sequence diagram, and of following an identifier. */
import { runToEnd } from '../../src/base/job';
import { sequenceDiagramOf } from '../../src/diagram/content/sequence/diagram';
import type { Scene } from '../../src/diagram/scene/scene';
import { layOutSequence } from '../../src/diagram/sequence/layout/plan';
import { formatById } from '../../src/formats/formats';
import { layOutSequencePage } from '../../src/formats/svg/sequence';
import { withIncident } from '../../src/formats/svg/incident';
import { queryTraces } from '../../src/span-analysis/lists/trace-query';
import { filePartOf, togetherReference } from '../../src/trace/file-parts';
import { explainedOf } from '../../src/trace/span-report/explained';
import type { Trace } from '../../src/trace/trace';
import { median } from './figure';
import type { Figure } from './figure';
import { batchedOrders, oneRequestWithMessages, orderId, singleOrders } from './message-traffic';

const SPANS = 100_000;
const RUNS = 7;
const WIDTH_PX = 1000;

export async function bench(): Promise<Figure[]> {
  return [
    selection(),
    ...follow('single messages', singleOrders(SPANS / 4)),
    ...follow('batches', batchedOrders(33_300)),
    ...follow('batches that name their orders', batchedOrders(33_300, { namesOrders: true })),
  ];
}

function selection(): Figure {
  const trace = traceOf(oneRequestWithMessages(5000));
  const { findings } = explainedOf(trace)!.explanation;
  // The view keeps the scene of its trace.
  const scene = drawnScene(trace);
  const times = Array.from({ length: RUNS }, (_, run) => {
    const part = { story: true, incidentChoice: { finding: (run + 1) % findings.length } };
    return cpuMsOf(() => layOutSequence(sequenceDiagramOf(scene, part), { widthPx: WIDTH_PX }));
  });
  return {
    name: '10 k spans: select another finding',
    value: median(times),
    unit: 'ms',
    note: `${findings.length} findings; slowest: ${Math.max(...times)} ms; aim: 100 ms`,
  };
}

/** The search and the follow each get a file of their own, because both keep what they have read. */
function follow(shape: string, bytes: Buffer): Figure[] {
  const textOf = (run: number): string => `order ${orderId(1000 * run)}`;
  const { others } = explainedOf(traceOf(bytes))!;
  const searchMs = cpuMsOf(() => runToEnd(queryTraces(others!, { from: 0, count: 50, filter: textOf(0) })));
  const part = filePartOf(traceOf(bytes))!;
  const [firstMs, ...later] = Array.from({ length: RUNS + 1 }, (_, run) =>
    cpuMsOf(() => {
      const [identifier] = runToEnd(part.identifiers!.lookUp(textOf(run))).found;
      const { traces } = runToEnd(part.identifiers!.follow(identifier!));
      drawnScene(part.read!(togetherReference(traces)).trace);
    }),
  );
  const name = `100 k spans of ${shape}`;
  const ratio = Math.round((10 * firstMs!) / searchMs) / 10;
  return [
    { name: `${name}: first follow`, value: ratio, unit: 'times the first search', note: `${firstMs} ms; aim: 1.5` },
    { name: `${name}: later follow`, value: median(later), unit: 'ms', note: 'with its diagram; aim: 100 ms' },
  ];
}

/** Lays out the diagram with which a trace opens. */
function drawnScene(trace: Trace): Scene {
  const job = layOutSequencePage(trace, withIncident(trace, { view: 'sequence', story: true }));
  for (let step = job.next(); ; step = job.next()) if (step.done === true) return step.value.story.scene;
}

function traceOf(bytes: Uint8Array): Trace {
  const reader = formatById('otlp')!.read!({});
  reader.feed(bytes);
  reader.finish();
  while (!reader.step());
  return reader.trace;
}

/** Counts only the main thread, because a user does not wait for the compiler and the collector in the background. */
function cpuMsOf(work: () => unknown): number {
  const start = process.threadCpuUsage();
  work();
  const { user, system } = process.threadCpuUsage(start);
  return Math.round((user + system) / 1000);
}
