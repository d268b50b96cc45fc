// Three kinds of tests: `unit` needs nothing but Node, `pages` a Chromium and a built webview, `workbench` the VS Code
// server with the packaged extension. The last two get what they need through
// environment variables that scripts/test.mjs sets.
import { defineConfig } from 'vitest/config';
import type { Plugin } from 'vitest/config';
import { alias } from './scripts/shell.mjs';

const isFull = Boolean(process.env['FAULTLINE_FULL'] || process.env['FAULTLINE_SOAK']);

/** Test files whose cases all take seconds: sweeps, huge traces, reference images and journeys through the panes. */
const onlyInFullRun = isFull
  ? []
  : [
      'test/cli/{puzzles,own-protocols}.test.ts',
      'test/formats/cluster/exports.test.ts',
      'test/models/{ranges,ch8/abd-register/table,ch8/raft/election-time}.test.ts',
      'test/scenario/{edit/long-files,schema/dependent}.test.ts',
      'test/scenarios/figures.test.ts',
      'test/pages/{pictures,same-hash}.test.ts',
      'test/pages/view/{causal,clocks,compare,long,motion,persistence,rightward,rounds,scale,settings,side}.test.ts',
    ];

/** A suite is empty if all its tests use `fullTest`. Vitest reads this option per project, although its types omit it. */
const allowEmptySuites: object = { passWithNoTests: !isFull };

const inBrowser = {
  ...allowEmptySuites,
  environment: 'node' as const,
  fileParallelism: false,
  testTimeout: 180_000,
  hookTimeout: 300_000,
  // A busy machine may take its time; what never becomes true still fails.
  // Each look takes from the browser what it needs to get there.
  expect: { poll: { timeout: 45_000, interval: 120 } },
};

/**
 * Vitest looks up an imported name through a getter each time that it is used, which is much of the time of a simulation. No module here
 * imports itself in a circle or changes what it exports, so each name can be looked up once. Lines keep their numbers.
 */
const importOnce: Plugin = {
  name: 'import-once',
  enforce: 'post',
  transform(code, id) {
    if (id.includes('/node_modules/') || id.endsWith('.test.ts')) return undefined;
    const once = (_: string, names: string, from: string, at: number): string =>
      `import * as $${at} from ${from}; const {${names.replaceAll(' as ', ': ')}} = $${at};`;
    return { code: code.replace(/^import \{([^}]*)\} from ("\.[^"]+");/gm, once), map: null };
  },
};

export default defineConfig({
  test: {
    // All cores: nothing else runs meanwhile.
    maxWorkers: '100%',
    // The reporter lists tests that take longer: candidates for the tag `slow`.
    slowTestThreshold: 250,
    projects: [
      {
        plugins: [importOnce],
        resolve: { alias },
        test: {
          name: 'unit',
          // Tests leave behind nothing that another could trip over, so modules are loaded once a worker and not once a file.
          isolate: false,
          // Simulations make much garbage that dies young, and no core is free to help collect it.
          execArgv: ['--single-threaded-gc', '--min-semi-space-size=32', '--max-semi-space-size=64'],
          ...allowEmptySuites,
          environment: 'node',
          setupFiles: ['test/seed.ts'],
          tags: [{ name: 'slow', description: 'Takes over 0.25 s outside a soak run. `npm run check` skips it.' }],
          include: ['test/**/*.test.ts'],
          exclude: ['test/pages/**', 'test/vscode/**', 'test/package/**', 'test/bench/**', ...onlyInFullRun],
          // Tests over a thousand seeds take seconds; on a busy machine with two cores, many times that.
          testTimeout: 300_000,
          hookTimeout: 300_000,
        },
      },
      {
        test: {
          ...inBrowser,
          name: 'pages',
          include: ['test/pages/**/*.test.ts'],
          exclude: onlyInFullRun,
          fileParallelism: true,
          isolate: false,
        },
      },
      { test: { ...inBrowser, name: 'package', include: ['test/package/**/*.test.ts'] } },
      {
        test: {
          ...inBrowser,
          name: 'workbench',
          include: ['test/vscode/workbench/**/*.test.ts'],
          isolate: false,
          globalSetup: 'test/vscode/workbench/server.ts',
        },
      },
    ],
  },
});
