/** The oracle of the walk: the run of a file's text, computed by the core alone. */
import { posix } from 'node:path';
import { MODELS } from '../../../src/models/registry';
import { packColumns } from '../../../src/rpc/packed-columns';
import { parseScenario } from '../../../src/scenario/parse/parse';
import { runScenario } from '../../../src/scenario/run/run';
import type { Scenario } from '../../../src/scenario/scenario';
import type { Trace } from '../../../src/trace/trace';

export interface FreshRun {
  readonly scenario: Scenario;
  readonly trace: Trace;
  /** The packed columns, as a page receives them. */
  readonly events: string;
  readonly unmet: readonly string[];
  readonly violated: readonly string[];
}

const MAX_CACHED = 2_000;
const cache = new Map<string, FreshRun>();

export function freshRun(path: string, read: (path: string) => string | undefined): FreshRun {
  let key = path;
  for (let file: string | undefined = path; file !== undefined;) {
    const text: string = read(file) ?? '';
    key += text;
    const base = /^extend: "?([^"\n]+)/m.exec(text)?.[1];
    file = base && posix.join(file, '..', base);
  }
  if (cache.size > MAX_CACHED) cache.clear();
  if (!cache.has(key)) cache.set(key, run(path, read));
  return cache.get(key)!;
}

function run(path: string, read: (path: string) => string | undefined): FreshRun {
  const files = { at: path.slice(1), read: (other: string) => read(`/${other}`) };
  const { scenario, problems } = parseScenario(read(path)!, MODELS, files);
  if (scenario === undefined) throw new Error(`${path} has an error: ${problems[0]?.message}`);
  const { trace, expectations, invariants } = runScenario(scenario);
  return {
    scenario,
    trace,
    events: Buffer.from(packColumns(trace, 0, trace.length)).toString('hex'),
    unmet: expectations.filter(({ ok }) => !ok).map(({ text }) => text),
    violated: invariants.filter(({ holds }) => !holds).map(({ id }) => id),
  };
}
