/** Runs the seeds of a `spread` figure in slices, and bins the statistic of each variant on one axis. */
import { groupedCountText } from '../../base/wording/count';
import type { WorldSpec } from '../../kernel/api/spec';
import { ln } from '../../kernel/exact-math';
import { worldView } from '../../kernel/world';
import type { SpreadData } from '../../trace/figures/data';
import { wordsOf } from '../../trace/figures/declared';
import { amountText, textOf } from '../../trace/figures/values';
import { statedSeed } from '../../trace/origin';
import type { SpreadFigure, TraceHeader } from '../../trace/trace';
import type { Scenario } from '../scenario';
import { MAX_SEED } from '../schema/limits';
import { paramFileValue, withChoices } from '../vary/choice';
import type { Choice } from '../vary/choice';
import { histogram } from './histogram';
import { withSeed } from './many-runs';
import { advance, startRun } from './run';
import type { ScenarioRun } from './run';

const DEFAULT_RUNS = 200;
const MAX_RUNS = 10_000;
/** No further round of seeds starts after this many events in total. */
const MAX_EVENTS = 1_500_000;
const MAX_VARIANTS = 5;
const MAX_BINS = 14;
/** Values that span more than this factor get a logarithmic axis. */
const LOG_FACTOR = 10;
const STEPS_PER_SLICE = 50;

export interface SpreadJob {
  /** Runs one slice, beginning with the seed of the current run. Returns true once all runs are complete. */
  advance(currentSeed: number): boolean;
  /** Returns the figure for the completed runs. */
  data(currentSeed: number): SpreadData;
  /** Returns the changes that turn the scenario into the variant of a line, or undefined if no edit can. */
  choicesOf(line: number): readonly Choice[] | undefined;
}

interface Variant {
  readonly label: string;
  readonly world: WorldSpec;
  /** Empty for the scenario itself. */
  readonly choices: readonly Choice[] | undefined;
}

export function startSpread(scenario: Scenario, figure: SpreadFigure): SpreadJob {
  const variants = variantsOf(scenario.world, figure);
  const own = variants.findIndex(({ choices }) => choices?.length === 0);
  const first = scenario.world.seed;
  const runs = Math.max(1, Math.min(figure.runs ?? DEFAULT_RUNS, MAX_RUNS, MAX_SEED - first + 1));
  /** The statistic by variant and seed. A run may have none. */
  const values = variants.map(() => new Map<number, number | undefined>());
  let running: { readonly run: ScenarioRun; readonly line: number; readonly seed: number } | undefined;
  let [rounds, events] = [0, 0];

  return {
    advance(currentSeed) {
      if (running === undefined) {
        const next = nextRun(currentSeed);
        if (next === undefined) return true;
        running = { ...next, run: startRun(withSeed({ ...scenario, world: variants[next.line]!.world }, next.seed)) };
      }
      const { run, line, seed } = running;
      if (!advance(run, STEPS_PER_SLICE)) return false;
      const stats = scenario.world.model.stats?.(worldView(run.world)) ?? {};
      values[line]!.set(seed, Number.isFinite(stats[figure.stat]) ? stats[figure.stat] : undefined);
      events += run.trace.length;
      running = undefined;
      return false;
    },
    data,
    choicesOf: (line) => variants[line]?.choices,
  };

  /** Each round runs one seed on every line, so that partial results are comparable. */
  function nextRun(currentSeed: number): { readonly line: number; readonly seed: number } | undefined {
    if (!values[own]!.has(currentSeed)) return { line: own, seed: currentSeed };
    for (; rounds < runs; rounds++) {
      const line = values.findIndex((bySeed) => !bySeed.has(first + rounds));
      if (line === 0 && rounds > 0 && events > MAX_EVENTS) return undefined;
      if (line >= 0) return { line, seed: first + rounds };
    }
    return undefined;
  }

  function data(currentSeed: number): SpreadData {
    const samples = values.map((bySeed) =>
      [...bySeed].flatMap(([seed, value]) =>
        value === undefined || seed < first || seed >= first + rounds ? [] : [{ seed, value }],
      ),
    );
    const current = values[own]!.get(currentSeed);
    const all = [...samples.flat().map(({ value }) => value), ...(current === undefined ? [] : [current])];
    const { count, binOf } = binsOf(all);
    const ranges = Array.from({ length: count }, () => ({ min: Infinity, max: -Infinity }));
    for (const value of all) {
      const range = ranges[binOf(value)]!;
      [range.min, range.max] = [Math.min(range.min, value), Math.max(range.max, value)];
    }
    const text = (value: number): string =>
      Number.isFinite(value) ? amountText(value, figure.stat.endsWith('Us') ? 'us' : '') : '';
    const total = `in ${groupedCountText(rounds, 'run')}${variants.length > 1 ? ' each' : ''}`;
    return {
      is: 'spread',
      title: figure.title,
      caption: figure.caption === undefined ? total : `${total}; ${figure.caption}`,
      words: wordsOf(figure),
      bins: ranges.map(({ min, max }) => ({ min: text(min), max: text(max) })),
      lines: variants.map(({ label, choices }, line) => {
        const [counts, seeds] = [ranges.map(() => 0), ranges.map(() => -1)];
        for (const { seed, value } of samples[line]!) {
          const bin = binOf(value);
          counts[bin]!++;
          // Prefer a run other than the one that is open.
          if (choices !== undefined && (seeds[bin] === -1 || seeds[bin] === currentSeed)) seeds[bin] = seed;
        }
        return { label, counts, seeds, current: line === own && current !== undefined ? binOf(current) : undefined };
      }),
    };
  }
}

/** Computes every `spread` of a scenario's run to completion, by the index of its figure. */
export function spreadsOf(scenario: Scenario, header: TraceHeader): ReadonlyMap<number, SpreadData> {
  const seed = statedSeed(header) ?? 0;
  const spreads = new Map<number, SpreadData>();
  for (const [index, figure] of (header.show?.figures ?? []).entries()) {
    if (figure.is !== 'spread') continue;
    const job = startSpread(scenario, figure);
    while (!job.advance(seed));
    spreads.set(index, job.data(seed));
  }
  return spreads;
}

function binsOf(values: readonly number[]): { readonly count: number; binOf(value: number): number } {
  if (values.length === 0) return { count: 0, binOf: () => 0 };
  const [min, max] = [values.reduce((a, b) => Math.min(a, b)), values.reduce((a, b) => Math.max(a, b))];
  const scale = min > 0 && max > LOG_FACTOR * min && max > MAX_BINS * 2 ? ln : (value: number) => value;
  const { from, width, counts } = histogram(
    values.map((value) => scale(value)),
    MAX_BINS,
  );
  return {
    count: counts.length,
    binOf: (value) => Math.min(counts.length - 1, Math.floor((scale(value) - from) / width)),
  };
}

/** Returns the declared variants, with the scenario itself among them. */
function variantsOf(world: WorldSpec, { variants }: SpreadFigure): readonly Variant[] {
  const alone = [{ label: 'This scenario', world, choices: [] }];
  if (variants === undefined) return alone;
  if ('param' in variants) {
    const { param: name } = variants;
    const [spec, current] = [world.model.params[name], world.params[name]];
    if (spec === undefined || current === undefined) return alone;
    return withOwn(variants.values, current).map((value) => {
      const choices: Choice[] = value === current ? [] : [{ kind: 'param', name, value }];
      return {
        label: `${name} ${textOf(undefined, paramFileValue(spec, value))}`,
        world: withChoices(world, choices),
        choices,
      };
    });
  }
  const { role } = variants;
  const members = world.nodes.filter((node) => node.role === role);
  const limits = world.model.roles[role];
  // Faults and operations name nodes, which a variant may not have.
  const isNamed =
    world.faults.length > 0 || world.workload.some(({ client }) => members.some(({ id }) => id === client));
  if (limits === undefined || isNamed) return alone;
  const counts = variants.counts.filter((count) => count >= limits.min && count <= limits.max);
  return withOwn(counts, members.length).map((count) => {
    const resized = Array.from({ length: count }, (_, k) => members[k] ?? { id: `${role}-${k + 1}`, role });
    const isOwn = count === members.length;
    return {
      label: groupedCountText(count, role),
      world: isOwn ? world : { ...world, nodes: [...world.nodes.filter((node) => node.role !== role), ...resized] },
      choices: isOwn ? [] : undefined,
    };
  });
}

/** Adds the scenario's own value to those of the variants. Numbers are sorted. */
function withOwn<T>(values: readonly T[], own: T): readonly T[] {
  const all = [...new Set([...values.slice(0, MAX_VARIANTS), own])];
  return typeof own === 'number' ? all.sort((a, b) => Number(a) - Number(b)) : all;
}
