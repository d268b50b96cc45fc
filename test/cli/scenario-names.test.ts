import { expect, test } from 'vitest';
import { faultline, file, installProgram, pathOf } from './program';

installProgram();

test.each(['mine.yaml', 'mine.YML'])('a scenario named %s can be explained and exported', async (name) => {
  const path = file(name, '\uFEFF# A copy\r\nfaultline: 1\r\nextend: reply-lost\r\n');
  expect((await faultline('explain', path)).out).toContain('violates charged-at-most-once');
  expect(await faultline('export', path, '--out', pathOf('mine.html'))).toMatchObject({ status: 0 });
});

test('a YAML file without the version key is not read as a scenario', async () => {
  const { err } = await faultline('explain', file('compose.yaml', 'services: {}\n'), '--seed', '2');
  expect(err).toContain('--seed is for scenarios');
});

test('an export without --out shows how to name its page', async () => {
  expect(await faultline('export', 'reply-lost')).toMatchObject({
    status: 2,
    err: expect.stringContaining('--out page.html'),
  });
});
