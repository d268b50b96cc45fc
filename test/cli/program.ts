/**
 * Builds the CLI into a temporary folder with its installed layout, so that concurrent builds cannot affect the tests.
 */
import { spawn } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { build } from 'esbuild';
import { buildEngine } from '../../scripts/build/engine.mjs';
import { alias } from '../../scripts/shell.mjs';
import { bundledGallery, root } from '../bundled';

export interface Result {
  readonly status: number | null;
  readonly out: string;
  readonly err: string;
}

export interface Program {
  readonly folder: string;
  /** Runs the CLI with `folder` as the working directory. */
  faultline(...args: readonly string[]): Promise<Result>;
  /** Runs the CLI with text on its standard input. */
  pipe(input: string | Uint8Array, ...args: readonly string[]): Promise<Result>;
  remove(): void;
}

/** Loading extra CA certificates takes Node longer than the CLI runs, and the CLI opens no connections. */
const ENV = { ...process.env, NODE_EXTRA_CA_CERTS: undefined };

/**
 * The tests start hundreds of processes, and compiling the bundle takes half of each. This entry point runs it from
 * V8's code cache, which its first run writes.
 */
const LAUNCHER = `
const { existsSync, readFileSync, writeFileSync } = require('node:fs');
const cache = __dirname + '/bundle.cache';
const cachedData = existsSync(cache) ? readFileSync(cache) : undefined;
const filename = __dirname + '/bundle.js';
const script = new (require('node:vm').Script)(readFileSync(filename, 'utf8'), { filename, cachedData });
if (!cachedData) process.on('exit', () => writeFileSync(cache, script.createCachedData()));
script.runInThisContext()(require, module, __filename, __dirname);
`;

/** The files of `dist`, which each worker builds once. */
let built: Promise<ReadonlyMap<string, Uint8Array>> | undefined;

async function buildDist(folder: string): Promise<ReadonlyMap<string, Uint8Array>> {
  const dist = join(folder, 'dist');
  await build({
    absWorkingDir: root,
    entryPoints: ['src/cli/main.ts'],
    outfile: join(dist, 'bundle.js'),
    banner: { js: '(function (require, module, __filename, __dirname) {' },
    footer: { js: '})' },
    supported: { 'dynamic-import': false },
    alias,
    bundle: true,
    minify: true,
    platform: 'node',
    format: 'cjs',
    target: 'node20',
    mainFields: ['module', 'main'],
    logLevel: 'warning',
  });
  await buildEngine(dist);
  writeFileSync(join(dist, 'gallery.json'), JSON.stringify(bundledGallery()));
  writeFileSync(join(dist, 'cli.js'), LAUNCHER);
  await run(folder, join(dist, 'cli.js'), ['run', 'reply-lost', '--format', 'text']);
  return new Map(readdirSync(dist).map((name) => [name, readFileSync(join(dist, name))]));
}

export async function buildProgram(): Promise<Program> {
  const folder = mkdtempSync(join(tmpdir(), 'faultline-cli-'));
  const main = join(folder, 'dist', 'cli.js');
  mkdirSync(join(folder, 'dist'));
  for (const subfolder of ['api', 'notes', 'puzzles', 'scenarios', 'skills'])
    cpSync(join(root, 'media', subfolder), join(folder, 'media', subfolder), { recursive: true });
  cpSync(join(root, 'docs'), join(folder, 'docs'), { recursive: true });
  cpSync(join(root, 'package.json'), join(folder, 'package.json'));
  for (const [name, bytes] of await (built ??= buildDist(folder))) writeFileSync(join(folder, 'dist', name), bytes);
  return {
    folder,
    faultline: (...args) => run(folder, main, args),
    pipe: (input, ...args) => run(folder, main, args, input),
    remove: () => rmSync(folder, { recursive: true, force: true }),
  };
}

function run(folder: string, main: string, args: readonly string[], input: string | Uint8Array = ''): Promise<Result> {
  return new Promise((resolve, reject) => {
    const child = spawn(process.execPath, [main, ...args], { cwd: folder, env: ENV });
    // A command that ignores its standard input may exit before the write.
    child.stdin.on('error', () => {}).end(input);
    let out = '';
    let err = '';
    child.stdout.setEncoding('utf8').on('data', (text: string) => (out += text));
    child.stderr.setEncoding('utf8').on('data', (text: string) => (err += text));
    child.on('error', reject);
    child.on('close', (status) => resolve({ status, out, err }));
  });
}
