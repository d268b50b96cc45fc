import { expect, test } from 'vitest';
import { createResultParser, sumResults } from '../../scripts/vscode/suite-results.mjs';

function parse(host: string, exitCode: number, ...lines: string[]) {
  const parser = createResultParser(host);
  for (const line of lines) parser.read(`[suite] ${line}`, { quiet: true });
  return parser.result(exitCode);
}

test('adds up passed and failed tests of all hosts, and keeps the reason of a failure', () => {
  const node = parse('node', 1, 'ok a', 'not ok b\nwrong\nat here', 'end 1');
  const web = parse('web', 0, 'note activationMs=3', 'ok a', 'end 0');
  expect(sumResults([node, web])).toEqual({
    passed: 2,
    failed: 1,
    failures: ['node: b (wrong)'],
    notes: { 'web.activationMs': 3 },
  });
});

test('fails a run that ends early or with an error code', () => {
  expect(parse('web', 1, 'ok a').failures).toEqual(['web: the suite did not run to its end (exit code 1)']);
  expect(parse('web', 2, 'ok a', 'end 0').failures).toEqual(['web: exit code 2']);
});

test('fails a run for the web-worker host that ran in Node', () => {
  const failures = (inWorker: number): string[] => parse('web', 0, `note inWorker=${inWorker}`, 'end 0').failures;
  expect([failures(1), failures(0)]).toEqual([[], ['web: the suite ran in the other kind of host']]);
});
