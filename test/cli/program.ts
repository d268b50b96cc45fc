/**
 * Installs the CLI into a temporary folder, so that concurrent builds cannot affect the tests. Each worker builds and
 * loads the bundle once, and runs its commands in-process, because starting Node costs more than most commands.
 */
import { spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { mkdirSync, readFileSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { build } from 'esbuild';
import { afterAll, beforeAll } from 'vitest';
import { buildEngine } from '../../scripts/build/engine.mjs';
import { alias, copyTree } from '../../scripts/shell.mjs';
import type * as CommandLine from '../../src/cli/command-line';
import { bundledGallery, root } from '../bundled';

export interface Result {
  readonly status: number | null;
  readonly out: string;
  readonly err: string;
}

/** The installation, which is also the working directory. Its path is constant, because the bundle is loaded once. */
const FOLDER = join(tmpdir(), `faultline-cli-${randomUUID()}`);
export const pathOf = (name: string): string => join(FOLDER, name);
export const CLI = pathOf('dist/cli.js');

const ENTRY = `
if (require.main === module) require('./src/cli/main');
else module.exports = require('./src/cli/command-line');
`;

/** Loading extra CA certificates takes Node longer than the CLI runs, and the CLI opens no connections. */
export const ENV = { ...process.env, NODE_EXTRA_CA_CERTS: undefined };

/** The files of the installation, by path. */
let installed: ReadonlyMap<string, Uint8Array> | undefined;
let commandLine: typeof CommandLine | undefined;

/** Gives the tests of a file a new installation. */
export function installProgram(): void {
  const previous = process.cwd();
  beforeAll(async () => {
    if (installed === undefined) installed = await install();
    else for (const [name, bytes] of installed) file(name, bytes);
    commandLine ??= createRequire(CLI)(CLI) as typeof CommandLine;
    process.chdir(FOLDER);
  });
  afterAll(() => {
    process.chdir(previous);
    rmSync(FOLDER, { recursive: true, force: true });
  });
}

async function install(): Promise<ReadonlyMap<string, Uint8Array>> {
  const media = ['api', 'notes', 'puzzles', 'scenarios', 'skills', 'starters'].map((name) => `media/${name}`);
  for (const path of ['docs', 'package.json', ...media]) copyTree(join(root, path), pathOf(path));
  await build({
    stdin: { contents: ENTRY, resolveDir: root },
    outfile: CLI,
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
  await buildEngine(pathOf('dist'));
  file('dist/gallery.json', JSON.stringify(bundledGallery()));
  // An export only embeds these files. test/pages runs the real ones.
  for (const name of ['player.js', 'player.css', 'player-worker.js']) file(`dist/${name}`, '');
  const names = readdirSync(FOLDER, { recursive: true, encoding: 'utf8' });
  return new Map(
    names.filter((name) => statSync(pathOf(name)).isFile()).map((name) => [name, readFileSync(pathOf(name))]),
  );
}

/** Writes a file into the working directory, and returns its name. */
export function file(name: string, content: string | Uint8Array): string {
  mkdirSync(dirname(pathOf(name)), { recursive: true });
  writeFileSync(pathOf(name), content);
  return name;
}

/** Runs a command in this process. */
export async function faultline(...args: readonly string[]): Promise<Result> {
  const text = { out: '', err: '' };
  const status = await commandLine!.runCommandLine(args, {
    out: async (chunk) => void (text.out += chunk),
    err: (chunk) => void (text.err += chunk),
  });
  return { status, ...text };
}

/** Runs a command in a process of its own, with `input` on its standard input. */
export function pipe(input: string | Uint8Array, ...args: readonly string[]): Promise<Result> {
  return runProcess(process.execPath, [CLI, ...args], input);
}

/** Runs a command in a process whose disk ignores case, and lists every entry as a link. */
export function onAwkwardDisk(...args: readonly string[]): Promise<Result> {
  const preload = pathToFileURL(join(root, 'test/cli/awkward-disk.mjs')).href;
  return runProcess(process.execPath, ['--import', preload, CLI, ...args], '');
}

/** Runs a POSIX shell script in which `faultline` is a command. */
export function shell(script: string): Promise<Result> {
  const definition = 'node=$1 cli=$2; faultline() { "$node" "$cli" "$@"; }';
  return runProcess('sh', ['-c', `${definition}\n${script}`, 'sh', process.execPath, CLI], '');
}

function runProcess(command: string, args: readonly string[], input: string | Uint8Array): Promise<Result> {
  return new Promise((resolve, reject) => {
    const child = spawn(command, args, { env: ENV });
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
