/** Follows the examples of docs/own-protocols.md that edit their code between two searches. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { root } from '../bundled';
import { faultline, file, installProgram } from './program';

installProgram();

/** Returns the code blocks of a section. */
function tutorial(heading: string): string[] {
  const sections = readFileSync(join(root, 'docs', 'own-protocols.md'), 'utf8').split(/\n##+ /);
  const section = sections.find((text) => text.startsWith(`${heading}\n`))!;
  return [...section.matchAll(/^```\w+\n([^]*?)^```/gm)].map((match) => match[1]!);
}

const argsOf = (command: string): string[] => command.trim().split(' ').slice(1);

/** Runs a search to its end, however slow the machine is. In `verdict`, “…” stands for omitted text. */
async function expectVerdict(command: string, status: number, verdict: string): Promise<void> {
  const result = await faultline(...argsOf(command), '--seconds', '600', '--workers', '1');
  for (const part of verdict.trim().split('…')) expect(result.out, result.err).toContain(part);
  expect(result.status).toBe(status);
}

test('the poller gets from a starter to its bug, its fix and a passing test', { tags: 'slow' }, async () => {
  const code = [...tutorial('Describe your flow'), ...tutorial('State the invariants')].join('\n');
  const withPollEnd = (lines: string): string => code.replace(/.*database\.delete.*\n.*\n/, lines);
  const [search = '', lost = ''] = tutorial('Find the bug');
  const [reordered = '', twice = '', deduplicated = '', holds = ''] = tutorial('Fix the bug');
  const [runTest = ''] = tutorial('Run the test');
  const [declaration = '', switched = ''] = tutorial('Compare two designs with a switch');

  await faultline('new', 'orders', '--from', 'outbox');
  file('orders/orders.ts', code);
  await expectVerdict(search, 1, lost);
  expect(await faultline(...argsOf(runTest))).toMatchObject({ status: 1 });

  file('orders/orders.ts', withPollEnd(reordered));
  await expectVerdict(search, 1, twice);

  file('orders/orders.ts', withPollEnd(deduplicated));
  expect(await faultline(...argsOf(runTest), '--seconds', '0.1')).toMatchObject({
    status: 0,
    out: expect.stringContaining('3 scenarios'),
  });

  file('orders/orders.ts', `import { parameters } from './faultline';\n${declaration}${withPollEnd(switched)}`);
  await expectVerdict(search, 0, holds);
});

test('a durable field fixes the register', { tags: 'slow' }, async () => {
  const [code = '', scenario = '', , durable = ''] = tutorial('Start from an empty file');
  file(
    'store.ts',
    code.replace('extends Node {\n', (line) => line + durable),
  );
  file('store.scenario.yaml', scenario);
  await expectVerdict('faultline explore store.scenario.yaml', 0, 'linearizability holds');
});

test('a longer run turns the warning into a failure', { tags: 'slow' }, async () => {
  const [code = '', scenario = '', warning = '', failure = ''] = tutorial('Resolve a warning');
  const search = 'faultline explore payment.scenario.yaml';
  file('payment.ts', code);
  file('payment.scenario.yaml', scenario);
  await expectVerdict(search, 0, warning);

  file('payment.scenario.yaml', scenario.replace('explore: {', 'explore: { extendRun: true,'));
  await expectVerdict(search, 1, failure);
});
