/**
 * Benchmarks user-written protocols: the time from an edit to a puzzle's verdict, and the speed of a search compared with
 * a bundled model whose run has about as many events. Every measurement loads new code, so no effect is cached before it.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { boundsOf } from '../../src/explore/faults/choices';
import { counterexampleText } from '../../src/explore/counterexample/counterexample';
import { startExploring } from '../../src/explore/explore';
import { goalsOf } from '../../src/explore/goal';
import { startShrinking } from '../../src/explore/counterexample/shrink';
import { MODELS } from '../../src/models/registry';
import { parseScenario } from '../../src/scenario/parse/parse';
import { runScenario } from '../../src/scenario/run/run';
import type { Scenario } from '../../src/scenario/scenario';
import { STARTERS } from '../../src/scenario/starters';
import { root } from '../bundled';
import { flowOf } from '../explore/own-flows';
import { searchSingleFaults } from '../explore/random-faults';
import { filesOf, loadProtocol } from '../user-code/protocols';
import { bundledText, puzzleById, submissionOf, verdictOf } from '../puzzles/judging';
import { median } from './figure';
import type { Figure } from './figure';

const RUNS = 5;
const SCHEDULES = 1_000;

let edits = 0;

function edited(code: string): string {
  return `${code}\n// ${++edits}\n`;
}

function cpuMs(action: () => void): number {
  const before = process.cpuUsage();
  action();
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1000;
}

function verdictFigure(name: string, id: string, answer: 'starter' | 'solution'): Figure {
  const puzzle = puzzleById(id);
  let note = '';
  const times = Array.from({ length: RUNS }, () => {
    const submission = submissionOf(puzzle, edited(bundledText(puzzle, puzzle[answer])));
    return cpuMs(() => {
      const { kind, schedules } = verdictOf(submission);
      note = `${kind} after ${schedules} schedules`;
    });
  });
  const first = Math.round(times[0]!);
  return { name, value: Math.round(median(times)), unit: 'ms', note: `aim: 1,000; ${note}; first time: ${first}` };
}

/** Parses a scenario of this repository. `keys` override those of the file. */
function scenarioAt(path: string, keys = ''): Scenario {
  const read = (file: string): string | undefined => {
    try {
      const text = readFileSync(join(root, file), 'utf8');
      return file.endsWith('.ts') ? `${text}\n// ${edits}` : text;
    } catch {
      return undefined;
    }
  };
  edits++;
  const files = { at: 'bench.scenario.yaml', read, loadProtocol };
  const { scenario, problems } = parseScenario(`faultline: 1\nextend: ${path}.scenario.yaml\n${keys}`, MODELS, files);
  if (scenario === undefined) throw new Error(JSON.stringify(problems));
  return scenario;
}

/** Searches, shrinks and writes a failure of an edited starter, as the editor does. */
function counterexampleOf(id: string): void {
  const read = (name: string): string => readFileSync(join(root, 'media/starters', name), 'utf8');
  const text = read(`${id}.scenario.yaml`);
  const files = filesOf({ [`${id}.ts`]: edited(read(`${id}.ts`)) });
  const scenario = parseScenario(text, MODELS, files).scenario!;
  const bounds = boundsOf(scenario);
  const search = startExploring(scenario, goalsOf(scenario).goals, bounds);
  while (!search.advance(SCHEDULES));
  const { faults, goal } = search.found!;
  const shrinking = startShrinking(scenario, faults, goal!, { bounds });
  while (!shrinking.advance(SCHEDULES));
  counterexampleText({ text, scenario, models: MODELS, files, withoutFaults: false }, shrinking.smallest, goal!);
}

/** The time from an edit of a starter to its shrunk counterexample, as a share of that for the puzzle `payment`. */
function starterFigure(id: string): Figure {
  const payment = puzzleById('payment');
  const pairs = Array.from({ length: RUNS * 3 }, () => ({
    starter: cpuMs(() => counterexampleOf(id)),
    puzzle: cpuMs(() => verdictOf(submissionOf(payment, edited(bundledText(payment, payment.starter))))),
  }));
  const [starterMs, puzzleMs] = [
    median(pairs.map(({ starter }) => starter)),
    median(pairs.map(({ puzzle }) => puzzle)),
  ];
  return {
    name: `edit to counterexample, starter ${id}`,
    value: Number((starterMs / puzzleMs).toFixed(2)),
    unit: 'ratio',
    note: `aim: at most 1; ${Math.round(starterMs)} ms, payment ${Math.round(puzzleMs)} ms`,
  };
}

function schedulesPerSecond(load: () => Scenario): number {
  const rates = Array.from({ length: RUNS }, () => {
    const scenario = load();
    const job = startExploring(scenario, goalsOf(scenario).goals, boundsOf(scenario));
    const ms = cpuMs(() => job.advance(SCHEDULES));
    return (job.progress.schedules / ms) * 1000;
  });
  return median(rates);
}

function searchFigures(name: string, own: () => Scenario, bundled: () => Scenario): Figure[] {
  const [ownRate, bundledRate] = [schedulesPerSecond(own), schedulesPerSecond(bundled)];
  const [ownEvents, bundledEvents] = [own, bundled].map((load) => runScenario(load()).trace.length);
  return [
    { name: `search of ${name}`, value: Math.round(ownRate), unit: 'schedules/s', note: `${ownEvents} events` },
    {
      name: 'compared with a bundled model',
      value: Number((ownRate / bundledRate).toFixed(2)),
      unit: 'ratio',
      note: `aim: 0.33; ${bundledEvents} events, ${Math.round(bundledRate)} schedules/s`,
    },
  ];
}

/** The failure needs a long delay and a late start, while a sweeper polls. */
function pollerFigure(): Figure {
  const scenario = flowOf('seats', false);
  let schedules = 0;
  const ms = cpuMs(() => (schedules = searchSingleFaults(scenario).progress.schedules));
  return { name: 'first failure beside a poller', value: Math.round(ms), unit: 'ms', note: `${schedules} schedules` };
}

export function bench(): Promise<Figure[]> {
  return Promise.resolve([
    verdictFigure('edit to verdict, wrong list', 'list', 'starter'),
    verdictFigure('edit to verdict, correct list', 'list', 'solution'),
    verdictFigure('edit to verdict, wrong photos', 'photos', 'starter'),
    verdictFigure('edit to verdict, correct photos', 'photos', 'solution'),
    verdictFigure('first failure of a naive transfer', 'transfer', 'starter'),
    ...STARTERS.map(({ id }) => starterFigure(id)),
    pollerFigure(),
    ...searchFigures(
      'a register',
      () => scenarioAt('samples/own/register'),
      () => scenarioAt('media/scenarios/ch8/register-minority-crashes'),
    ),
    ...searchFigures(
      'a transfer',
      () => scenarioAt('media/puzzles/transfer/transfer', 'answer: ./media/puzzles/transfer/transfer.solution.ts'),
      () => scenarioAt('media/scenarios/ch7/transfer-intents'),
    ),
  ]);
}
