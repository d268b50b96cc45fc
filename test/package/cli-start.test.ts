/** The packaged command line loads only the command that it runs. */
import { closeSync, openSync } from 'node:fs';
import { devNull } from 'node:os';
import { runInNewContext } from 'node:vm';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { vsix } from '../../scripts/package.mjs';
import { root } from '../../scripts/shell.mjs';
import { zipEntries } from '../../scripts/zip.mjs';

const require = createRequire(import.meta.url);

test.each([
  ['--version', `${require('../../package.json').version}\n`],
  ['--help', expect.stringContaining('  explain    Explain why a scenario fails')],
])('prints %s without the core', async (option, expected) => {
  const script = String(
    zipEntries(vsix)
      .find(({ name }) => name === 'extension/dist/cli.js')!
      .read(),
  );
  const fd = openSync(devNull, 'w');
  onTestFinished(() => closeSync(fd));
  const required: string[] = [];
  const output = await new Promise((write) => {
    const stream = { on: () => {}, write, fd };
    runInNewContext(script, {
      __dirname: join(root, 'dist'),
      module: {},
      process: { argv: ['node', 'faultline', option], stdout: stream, stderr: stream },
      require(name: string) {
        required.push(name);
        return require(name);
      },
    });
  });
  expect(output).toEqual(expected);
  expect(required).not.toContain('./core.js');
});
