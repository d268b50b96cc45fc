// @module-tag slow
/** Tests the CLI among other programs: pipes, `--out`, and files that cannot be read or written. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, readdirSync, rmSync, symlinkSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { describe, expect, it, onTestFinished } from 'vitest';
import { joinPath } from '../../src/cli/files/paths';
import { quarterOf } from '../sampling';
import { CLI, ENV, faultline, file, installProgram, pathOf, pipe, shell } from './program';

installProgram();

const DIAGRAM = 'sequenceDiagram\nКлиент->>bank: pay\n';
const FAILING = `faultline: 1
title: Nothing is lost
model: request-reply
workload: [ { at: 0ms, client: alice, op: charge } ]
expect:
  - event: { kind: lose }
`;

describe('input', () => {
  it.each(quarterOf(['-', '/dev/stdin']))('reads a compressed trace from %s', async (name) => {
    const { status, out } = await pipe(gzipSync(DIAGRAM), 'convert', name, '--to', 'text');
    expect([status, out]).toEqual([0, expect.stringContaining('Клиент')]);
  });

  it('recognizes a scenario on standard input', async () => {
    const { status, out } = await pipe(FAILING, 'diff', '-', file('same.scenario.yaml', FAILING));
    expect([status, out]).toEqual([0, expect.stringMatching(/^--- <stdin> [^]*The same/)]);
  });

  it('recognizes a scenario by an extension in upper case', async () => {
    const { out } = await faultline('explain', file('upper.scenario.YAML', FAILING));
    expect(out).toContain('alice asks the shop');
  });

  // Creating a symbolic link needs privileges on Windows.
  if (process.platform !== 'win32')
    it.each([['run'], ['convert', '--to', 'text'], ['check', '--model', 'kv']])(
      '%s reports an unreadable file in one line',
      async (command, ...options) => {
        const name = `${command}.loop`;
        symlinkSync(name, pathOf(name));
        expect(await faultline(command, name, ...options)).toEqual({
          status: 2,
          out: '',
          err: `faultline: error: cannot read ${name}: its symbolic links form a cycle\n`,
        });
      },
    );

  it('applies the size limit of convert to check', async () => {
    truncateSync(pathOf(file('large.edn', '{:type :invoke, :f :read, :process 0}\n')), 600 * 1024 * 1024);
    const { status, err } = await faultline('check', 'large.edn', '--model', 'register', '--from', 'jepsen');
    expect([status, err]).toEqual([2, 'large.edn: error: the file has 600 MB; at most 512 MB can be opened\n']);
  });
});

describe('output', () => {
  it('writes the bytes of standard output to --out, in the format of its extension', async () => {
    const { out } = await faultline('run', 'reply-lost', '--format', 'svg');
    expect(await faultline('run', 'reply-lost', '--out', 'run.svg')).toEqual({ status: 0, out: '', err: '' });
    expect(readFileSync(pathOf('run.svg'), 'utf8')).toBe(out);
  });

  it('keeps the file of --out if the input is wrong or is that file', async () => {
    const name = file('kept.mmd', DIAGRAM);
    expect((await faultline('convert', file('empty', ''), '--out', name)).status).toBe(2);
    expect((await faultline('convert', name, '--out', `./${name}`)).status).toBe(2);
    expect(readFileSync(pathOf(name), 'utf8')).toBe(DIAGRAM);
  });

  it('reports a file that cannot be written in one line', async () => {
    expect(await faultline('convert', file('a.mmd', DIAGRAM), '--to', 'text', '--out', 'missing/a.txt')).toEqual({
      status: 74,
      out: '',
      err: 'faultline: error: cannot write missing/a.txt: no such file or folder\n',
    });
  });

  it('writes the text to a file with an unknown extension', async () => {
    await faultline('run', 'reply-lost', '--out', 'run.result');
    expect(readFileSync(pathOf('run.result'), 'utf8')).toBe((await faultline('run', 'reply-lost')).out);
  });

  if (process.platform !== 'win32') {
    it.each(
      quarterOf([
        ['run.svg', 'run reply-lost --out full/run.svg'],
        ['run.html', 'export reply-lost --out full/run.html'],
        ['faultline/SKILL.md', 'skill --out full'],
      ] as const),
    )('keeps the previous %s if a write fails halfway', async (name, command) => {
      file(`full/${name}`, 'previous');
      const before = readdirSync(pathOf('full'), { recursive: true });
      const { status, err } = await shell(`ulimit -f 2; faultline ${command}`);
      expect([status, err]).toEqual([74, expect.stringContaining(`cannot write full/${name}: the file exceeds`)]);
      expect(readFileSync(pathOf(`full/${name}`), 'utf8')).toBe('previous');
      expect(readdirSync(pathOf('full'), { recursive: true })).toEqual(before);
    });

    it('writes into a named pipe', async () => {
      const { out } = await shell(
        'mkfifo fifo; faultline run reply-lost --out fifo & cat fifo; wait; test -p fifo && echo kept',
      );
      expect(out).toBe(`${(await faultline('run', 'reply-lost')).out}kept\n`);
    });
  }

  it('exits with 1 for a failed test if the pipe is closed', async () => {
    const child = spawn(process.execPath, [CLI, 'test', file('a.scenario.yaml', FAILING)], { env: ENV });
    child.stdout.destroy();
    expect(await once(child, 'close')).toEqual([1, null]);
  });

  it('says if Mermaid cannot hold the whole trace', async () => {
    const name = file('long.mmd', `sequenceDiagram\n${'a->>b: m\n'.repeat(5000)}`);
    const { err } = await faultline('convert', name, '--to', 'mermaid');
    expect(err).toMatch(/^long\.mmd: notice: Mermaid accepts .* only [\d,]+ of 5,?000 messages/);
  });

  it('locates an inherited expectation in the extended file in JUnit', async () => {
    file('base.scenario.yaml', FAILING);
    const { out } = await faultline(
      'test',
      file('child.scenario.yaml', 'faultline: 1\nextend: base.scenario.yaml\n'),
      '--format',
      'junit',
    );
    expect(out).toContain('classname="child.scenario.yaml" file="base.scenario.yaml" line="6"');
  });

  it('names an extended file outside the working directory with its folder', async () => {
    const outside = mkdtempSync(join(tmpdir(), 'faultline-outside-'));
    onTestFinished(() => rmSync(outside, { recursive: true }));
    const [base, child] = [joinPath(outside, 'base.scenario.yaml'), join(outside, 'child.scenario.yaml')];
    writeFileSync(base, FAILING);
    writeFileSync(child, 'faultline: 1\nextend: base.scenario.yaml\n');
    expect((await faultline('test', child, '--format', 'junit')).out).toContain(`file="${base}" line="6"`);
    writeFileSync(base, 'faultline: 1\nmodel: rafft\n');
    expect((await faultline('run', child)).err).toContain(`${base}:2:`);
  });
});

describe('one log per node', () => {
  it('converts a folder and a list of files as one run', async () => {
    const logs = [file('nodes/n1.log', 'sent Ping to n2\n'), file('nodes/n2.log', 'received Ping from n1\n')];
    for (const inputs of [['nodes'], logs]) {
      const { status, out, err } = await faultline('convert', ...inputs, '--to', 'text');
      expect([status, out, err]).toEqual([0, expect.stringMatching(/n2 +receives Ping from n1/), '']);
    }
    const { status, err } = await faultline('convert', logs[0]!, 'absent.log', '--to', 'text');
    expect([status, err]).toEqual([2, 'faultline: error: cannot read absent.log: no such file or folder\n']);
  });
});
