/**
 * Measures the CPU time of `explain` for files with messages. Each batch file alternates with the same spans without
 * links. The other files alternate with the earlier release whose dist/cli.js is FAULTLINE_BASELINE.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { root } from '../../scripts/shell.mjs';
import { createPauses } from '../../src/receiver/pauses';
import { decodeBatch } from '../../src/receiver/records';
import { createTraceBuffer } from '../../src/receiver/trace-buffer';
import { createTraceIndex } from '../../src/receiver/trace-index';
import { createOrigin } from '../../src/spans/span';
import { median } from './figure';
import type { Figure } from './figure';
import { batchWithLinks, batchedOrders, oneRequestWithMessages, singleOrders } from './message-traffic';
import type { BatchOptions } from './message-traffic';
import { usageOf } from './process-usage';

const CLI = join(root, 'dist', 'cli.js');
const RUNS = 3;
const ORDERS = 10_000;
const BATCHES: Readonly<Record<string, BatchOptions>> = {
  batches: {},
  'batches that name their orders': { namesOrders: true },
  'failed batches that name their orders': { namesOrders: true, error: 'deadlock detected' },
};
const FILES: Readonly<Record<string, () => Buffer>> = {
  '7,500 traces with a message': () => singleOrders(7500),
  'one trace with 10 k messages': () => oneRequestWithMessages(10_000),
  'a batch with 100 k links': () => batchWithLinks(100_000),
};

type Run = readonly [cli: string, bytes: Buffer];

export async function bench(): Promise<Figure[]> {
  const baseline = process.env['FAULTLINE_BASELINE'];
  const batches = Object.entries(BATCHES).map(([name, options]) => {
    const [linked, unlinked] = [batchedOrders(ORDERS, options), batchedOrders(ORDERS, { ...options, hasLinks: false })];
    return ratioOf(`30 k spans of ${name}`, [CLI, linked], [CLI, unlinked], 'times without links', 1.3);
  });
  batches.push(firstUpdate());
  if (baseline === undefined) return batches;
  const files = Object.entries(FILES).map(([name, generate]) => {
    const bytes = generate();
    return ratioOf(name, [CLI, bytes], [resolve(baseline), bytes], 'times the baseline', 1);
  });
  return [...batches, ...files];
}

/** Measures the receiver from the first request to its list of traces. */
function firstUpdate(): Figure {
  const msOf = (bytes: Buffer): number => {
    const [origin, buffer] = [createOrigin(), createTraceBuffer()];
    const index = createTraceIndex(buffer, origin, createPauses(origin));
    const bodies = Array.from(bytes.toString().trimEnd().split('\n'), (line) => Buffer.from(line));
    const start = process.cpuUsage();
    for (const body of bodies)
      buffer.add(
        decodeBatch({ signal: 'traces', encoding: 'json', body }, origin, Infinity),
        body.length,
        () => undefined,
      );
    index.all();
    const { user, system } = process.cpuUsage(start);
    return (user + system) / 1000;
  };
  const [linked, unlinked] = [batchedOrders(ORDERS), batchedOrders(ORDERS, { hasLinks: false })];
  const ratios = Array.from({ length: 2 * RUNS + 1 }, () => msOf(linked) / msOf(unlinked));
  const value = Math.round(100 * median(ratios)) / 100;
  return { name: '30 k received spans of batches: first list', value, unit: 'times without links', note: 'aim: 1.3' };
}

function ratioOf(name: string, own: Run, other: Run, unit: string, aim: number): Figure {
  const folder = mkdtempSync(join(tmpdir(), 'faultline-messages-'));
  const secondsOf = ([cli, bytes]: Run): number => {
    writeFileSync(join(folder, 'orders.otlp.jsonl'), bytes);
    return usageOf(folder, cli, 'explain', 'orders.otlp.jsonl').seconds;
  };
  try {
    const rounds = Array.from({ length: RUNS }, () => [secondsOf(own), secondsOf(other)] as const);
    const value = Math.round(100 * median(rounds.map(([a, b]) => a / b))) / 100;
    return { name, value, unit, note: `${median(rounds.map(([seconds]) => seconds)).toFixed(1)} s; aim: ${aim}` };
  } finally {
    rmSync(folder, { recursive: true });
  }
}
