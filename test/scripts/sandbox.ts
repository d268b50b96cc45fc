/** Runs the scripts' functions in a child process that has its own cache and only mock programs on its PATH. */
import { execFile } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';

const SCRIPTS = new URL('../../scripts/vscode/', import.meta.url);

export function createSandbox() {
  // The space in the name checks the quoting of arguments.
  const folder = mkdtempSync(join(tmpdir(), 'faultline scripts-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const bin = join(folder, 'bin');
  const cache = join(folder, 'new', 'cache');
  mkdirSync(bin);

  /** Creates a program that records its arguments and then runs `body`, in which `args` holds them. */
  function mock(name: string, body = '') {
    const script = join(folder, `${name}.cjs`);
    const log = join(folder, `${name}.log`);
    const record = `require('fs').appendFileSync(${JSON.stringify(log)}, JSON.stringify(args) + '\\n');`;
    writeFileSync(script, `const args = process.argv.slice(2);\n${record}\n${body}`);
    const command = `"${process.execPath}" "${script}"`;
    const onWindows = process.platform === 'win32';
    const path = join(bin, onWindows ? `${name}.cmd` : name);
    writeFileSync(path, onWindows ? `@${command} %*\r\n` : `#!/bin/sh\nexec ${command} "$@"\n`, { mode: 0o755 });
    const calls = (): string[][] =>
      (existsSync(log) ? readFileSync(log, 'utf8').trim().split('\n') : []).map((line) => JSON.parse(line));
    return { path, calls };
  }

  /** Calls an export of a module in scripts/vscode. `result` is undefined if the process exits before it returns. */
  function call(module: string, name: string, args: unknown[] = [], variables: Record<string, string> = {}) {
    const source = `
      import https from 'node:https';
      https.get = https.request = () => { throw new Error('unexpected HTTPS request'); };
      const { ${name} } = await import(${JSON.stringify(new URL(module, SCRIPTS).href)});
      console.log('\\nresult: ' + JSON.stringify((await ${name}(...${JSON.stringify(args)})) ?? null));`;
    const script = join(folder, 'call.mjs');
    writeFileSync(script, source);
    const env = { PATH: bin, ComSpec: process.env['ComSpec'], FAULTLINE_CACHE: cache, DISPLAY: ':0', ...variables };
    return new Promise<{ failed: boolean; stderr: string; result: unknown }>((resolve) => {
      execFile(process.execPath, [script], { cwd: folder, env }, (error, stdout, stderr) => {
        const json = /^result: (.*)$/m.exec(stdout)?.[1];
        resolve({ failed: error !== null, stderr, result: json === undefined ? undefined : JSON.parse(json) });
      });
    });
  }

  return { folder, cache, mock, call };
}
