/** Measures the CPU time, after a warm-up, of laying out bundled stories: spacing their rows and placing their labels. */
import { fitStory } from '../../src/diagram/fit';
import { MODELS } from '../../src/models/registry';
import { parseScenario } from '../../src/scenario/parse/parse';
import { runScenario } from '../../src/scenario/run/run';
import { bundledFiles, idOf } from '../bundled';
import { storyWindow } from '../diagram/defects/drawing';
import { median } from './figure';
import type { Figure } from './figure';

const RUNS = 5;
/** The largest story is the one that takes longest, among this many. */
const CANDIDATES = 8;
const SIZE = { acrossPx: 950, alongPx: 660 };

// Returns a promise only because every benchmark does.
export function bench(): Promise<Figure[]> {
  const stories = bundledFiles('.scenario.yaml').map(({ path, text, files }) => {
    const { trace } = runScenario(parseScenario(text, MODELS, files).scenario!);
    const window = storyWindow(trace, [], { timeDirection: 'down', size: SIZE });
    const measure = (): number => {
      const start = process.cpuUsage();
      fitStory(window, SIZE.alongPx);
      const { user, system } = process.cpuUsage(start);
      return (user + system) / 1000;
    };
    return { id: idOf(path), events: window.axis.rows?.count ?? 0, measure };
  });
  const rounded = (ms: number): number => Math.round(ms * 10) / 10;
  const measured = stories.map((story) => ({ ...story, ms: story.measure() }));
  const typical = median(measured.map(({ ms }) => ms));
  // A single measurement may include a garbage collection, so the candidates are measured again.
  const largest = measured
    .sort((a, b) => b.ms - a.ms)
    .slice(0, CANDIDATES)
    .map((story) => ({ ...story, ms: median(Array.from({ length: RUNS }, story.measure)) }))
    .reduce((max, story) => (story.ms > max.ms ? story : max));
  return Promise.resolve([
    {
      name: 'layout of the largest bundled story',
      value: rounded(largest.ms),
      unit: 'ms',
      note: `${largest.id}, ${largest.events} events, median of ${RUNS} runs`,
    },
    { name: 'layout of a bundled story', value: rounded(typical), unit: 'ms', note: `median of ${stories.length}` },
  ]);
}
