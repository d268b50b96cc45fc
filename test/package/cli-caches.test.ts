/** The compile cache and the stored results of the lessons change only the speed of the packaged command line. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { vsix } from '../../scripts/package.mjs';
import { zipEntries } from '../../scripts/zip.mjs';

const folder = mkdtempSync(join(tmpdir(), 'faultline-caches-'));
const dist = join(folder, 'extension', 'dist');

beforeAll(() => {
  for (const entry of zipEntries(vsix)) {
    mkdirSync(dirname(join(folder, entry.name)), { recursive: true });
    writeFileSync(join(folder, entry.name), entry.read());
  }
});
afterAll(() => rmSync(folder, { recursive: true }));

/** The compile cache is in the temporary folder, which each system names by one of these variables. */
function faultline(temporary: string, ...args: string[]): { status: number | null; stdout: string; stderr: string } {
  const caches = { NODE_COMPILE_CACHE: undefined, NODE_DISABLE_COMPILE_CACHE: undefined };
  const env = { ...process.env, ...caches, TMPDIR: temporary, TEMP: temporary, TMP: temporary };
  const options = { cwd: folder, env, encoding: 'utf8' } as const;
  const { status, stdout, stderr } = spawnSync(process.execPath, [join(dist, 'cli.js'), ...args], options);
  return { status, stdout, stderr };
}

function exported(input: string): string {
  expect(faultline(folder, 'export', input, '--out', 'page.html').status).toBe(0);
  return readFileSync(join(folder, 'page.html'), 'utf8');
}

test('a command fills the compile cache, and has the same result if it cannot', () => {
  const temporary = join(folder, 'temporary');
  const result = faultline(temporary, 'run', 'reply-lost');
  expect(result).toMatchObject({ status: 0, stderr: '' });
  expect(readdirSync(join(temporary, 'node-compile-cache'), { recursive: true }).length).toBeGreaterThan(1);
  // Not even an administrator can create a folder in a file.
  expect(faultline(join(dist, 'cli.js', 'temporary'), 'run', 'reply-lost')).toEqual(result);
});

test('an export uses the stored pictures of a lesson, and is the same if their file is damaged', () => {
  const file = join(dist, 'lessons', 'reply-lost.json');
  const stored = readFileSync(file, 'utf8');
  writeFileSync(file, stored.replaceAll('<svg class=', '<svg data-stored class='));
  const page = exported('reply-lost');
  const handout = page.slice(page.lastIndexOf('<main id="handout">'));
  expect(handout).toContain('<svg data-stored class="p-picture"');
  expect(handout).not.toContain('<svg class="p-picture');
  writeFileSync(file, stored.slice(0, 100));
  expect(exported('reply-lost') === page.replaceAll('<svg data-stored class=', '<svg class=')).toBe(true);
  writeFileSync(file, stored);
});

test('each chapter is the same without the stored results', { tags: 'slow', timeout: 600_000 }, () => {
  const chapters = ['ch1-4', 'ch5', 'ch6', 'ch7', 'ch8', 'ch9'];
  const pages = chapters.map(exported);
  rmSync(join(dist, 'lessons'), { recursive: true });
  expect(chapters.filter((chapter, k) => exported(chapter) !== pages[k])).toEqual([]);
});
