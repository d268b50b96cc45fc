/** Tests the results of `faultline test`, and checks its JUnit and TAP output with third-party parsers. */
import { createRequire } from 'node:module';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { MODELS } from '../../src/models/registry';
import { parseScenario } from '../../src/scenario/parse/parse';
import { junitOf } from '../../src/test-runner/junit';
import { tapOf } from '../../src/test-runner/tap';
import { testScenario, testSeeds } from '../../src/test-runner/test-scenario';
import { isFailed, testedFile } from '../../src/test-runner/tested-file';
import type { TestedFile } from '../../src/test-runner/tested-file';

const CHARGES = `faultline: 1
title: "Charged <twice> & # more"
model: request-reply
params: { timeout: 100ms, retries: 1, work: 20ms }
workload:
  - { at: 0ms, client: alice, op: charge, args: { amount: 10 } }
faults:
  - lose: { type: Reply, nth: 1 }
until: 1s
`;
const scenarioOf = (extra: string) => parseScenario(CHARGES + extra, MODELS).scenario!;

function runTests(extra: string): TestedFile {
  const scenario = scenarioOf(extra);
  return testedFile('charges.scenario.yaml', (path) => path, CHARGES + extra, scenario, testScenario(scenario), 0.25);
}

const mixed = runTests(
  'expect:\n  - holds: charged-at-most-once\n  - violated: charged-at-most-once\n  - event: { kind: crash }\n  - rate: { holds: charged-at-most-once, runs: 50, from: 0.5 }\n',
);
const broken: TestedFile = {
  file: 'broken.scenario.yaml',
  title: '',
  seconds: 0,
  errors: ['broken.scenario.yaml:1:1: error: \u0007 "nonsense"'],
  cases: [],
};

test('a failure includes its causal stack with source locations', () => {
  expect(mixed.cases.map(({ outcome }) => outcome)).toEqual(['failed', 'passed', 'failed', 'skipped']);
  const [{ message, past, place }] = mixed.cases as [TestedFile['cases'][number]];
  expect(place).toBe('charges.scenario.yaml:11');
  expect(message).toMatch(/^it is violated at 130 ms: /);
  const times = past.map(({ text }) => Number(/· ([\d.]+)(?: ms| s)$/.exec(text)![1]));
  expect(times).toEqual([...times].sort((a, b) => b - a));
  expect(past.at(-1)).toEqual({ text: 'alice calls charge(10) · 0 s', place: 'charges.scenario.yaml:6' });
  expect(mixed.cases[2]!.message).toBe('no event matches');
});

test('a scenario without expectations passes if it runs to completion', () => {
  expect(runTests('').cases).toMatchObject([{ text: 'runs to its end', outcome: 'passed' }]);
  const endless = parseScenario(
    `${CHARGES.replace('op: charge,', 'op: charge, repeat: { count: 50, every: 1ms },')}limits: { events: 100 }\n`,
    MODELS,
  ).scenario!;
  expect(testScenario(endless)).toMatchObject([
    { outcome: 'failed', message: expect.stringContaining('limits.events: 100') as string },
  ]);
});

test('with several seeds, an expectation must hold for each, and rate expectations are evaluated', () => {
  const scenario = scenarioOf(
    'network: { loss: 0.3 }\nexpect:\n  - holds: charged-at-most-once\n  - holds: ledger-non-negative\n  - rate: { holds: charged-at-most-once, runs: 50, from: 0.01, to: 0.99 }\n',
  );
  const [charged, ledger, rate] = testSeeds(scenario, 50);
  expect(charged).toMatchObject({
    outcome: 'failed',
    message: expect.stringMatching(/^not met with \d+ of 50 seeds; with seed \d+: it is violated at /) as string,
  });
  expect([ledger!.outcome, rate!.outcome]).toEqual(['passed', 'passed']);
});

test('JUnit output is valid XML with correct counts and the full failure text', () => {
  interface Element {
    readonly $: { readonly [name: string]: string };
    readonly _?: string;
  }
  interface Suites {
    readonly testsuites: Element & {
      readonly testsuite: readonly (Element & {
        readonly testcase: readonly (Element & {
          readonly failure?: readonly Element[];
          readonly error?: readonly Element[];
          readonly skipped?: readonly Element[];
        })[];
      })[];
    };
  }
  const { parseString } = createRequire(import.meta.url)('xml2js') as {
    parseString(text: string, options: object, done: (error: Error | null, result: Suites) => void): void;
  };
  let parsed: Suites | undefined;
  parseString(junitOf([mixed, broken]), { async: false, strict: true }, (error, result) => {
    if (error) throw error;
    parsed = result;
  });
  const {
    $,
    testsuite: [first, second],
  } = parsed!.testsuites;
  expect($).toMatchObject({ tests: '5', failures: '2', errors: '1', skipped: '1' });
  expect(first!.$['name']).toBe('Charged <twice> & # more');
  expect(first!.testcase.map(({ failure, skipped }) => [failure?.length ?? 0, skipped?.length ?? 0])).toEqual([
    [1, 0],
    [0, 0],
    [1, 0],
    [0, 1],
  ]);
  expect(first!.testcase[0]!.failure![0]!._).toContain('alice calls charge(10) · 0 s (charges.scenario.yaml:6)');
  expect(second!.testcase[0]!.error![0]!._).toBe('broken.scenario.yaml:1:1: error: ? "nonsense"');
});

test('TAP output has a plan, a subtest per file and a YAML block per failure', () => {
  const text = tapOf([mixed, broken]);
  expect(text).toMatch(/^TAP version 14\n1\.\.2\n/);
  expect(text.match(/^(not )?ok .*$/gm)).toEqual([
    'not ok 1 - charges.scenario.yaml: Charged <twice> & \\# more',
    'not ok 2 - broken.scenario.yaml',
  ]);
  expect(text.match(/^ {4}(not )?ok \d/gm)).toEqual([
    '    not ok 1',
    '    ok 2',
    '    not ok 3',
    '    ok 4',
    '    not ok 1',
  ]);
  const blocks = [...text.matchAll(/^ {6}---\n([^]*?)^ {6}\.\.\.$/gm)].map(
    ([, yaml]) =>
      parse(yaml!) as { readonly line?: number; readonly past?: readonly string[]; readonly message: string },
  );
  expect(blocks.map(({ line }) => line)).toEqual([11, 13, undefined]);
  expect(blocks[0]!.past!.at(-1)).toContain('alice calls charge');
  expect(text).toContain('ok 4 - rate: { holds: charged-at-most-once, runs: 50, from: 0.5 } # SKIP not checked');
  expect([mixed, broken].map(isFailed)).toEqual([true, true]);
});

test.each([1, 3])("evaluates table expectations over the table's runs with %i seeds", (seeds) => {
  const scenario = scenarioOf(
    'vary: { rows: { param: retries, values: [0, 1] } }\nexpect:\n  - everywhere: charged-at-most-once\n  - somewhere: charged-at-most-once\n',
  );
  expect(testSeeds(scenario, seeds).map(({ outcome }) => outcome)).toEqual(['failed', 'passed']);
});
