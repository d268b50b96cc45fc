/** A verdict names an operation by what it does in its model. */
import { expect, test } from 'vitest';
import { openBundled, tryWhatIf } from './what-if-trials';

test.each([
  ['health-check-fails', { name: 'check', value: false }, 'The balancer’s first request still times out'],
  ['cart-five-writes', { name: 'versions', value: 'none' }, 'alice’s read'],
] as const)('%s with %j says “%s”', async (id, param, words) => {
  const trial = await tryWhatIf(await openBundled(id), { do: 'set-param', ...param });
  expect(trial!.bar!.text).toContain(words);
});
