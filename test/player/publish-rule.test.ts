import { execFileSync } from 'node:child_process';
import * as files from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, onTestFinished, test } from 'vitest';
import { withSlashes } from '../../src/cli/files/paths';
import { publishHost } from '../../src/cli/export/publish-host';
import { nodeDisk } from '../../src/notes/user/node-disk';
import { createPublishRule } from '../../src/workspace/publish/publish-rule';

const FOLDERS = ['', 'a/', 'b/', 'a/b/', 'a/b/a/'];
const PATHS = FOLDERS.flatMap((folder) => ['x.md', 'y z.md', 'я.log'].map((name) => folder + name));
const segment = fc.oneof(
  fc.constantFrom('a', 'b', 'A', '*', '**', '*.md', 'x.md', '[a-x]*', '?', 'y z.md', 'я.*'),
  fc.constantFrom('a', '**', '[!a]', '[!a-x]*', '[^y]*', '[[:alpha:]].md', '[]x].md', '[x-a]*', '[x', 'y\\ z.md'),
  fc.constantFrom('b', '**', '?.log', '??.log', '[а-ю]*', '[!я]*', 'x*', '\\x.md'),
);
const pattern = fc
  .tuple(
    fc.constantFrom('', '', '!', '/', '!/'),
    fc.array(segment, { minLength: 1, maxLength: 3 }),
    fc.constantFrom('', '', '/', ' '),
  )
  .map(([start, segments, end]) => start + segments.join('/') + end);
const ignoreFiles = fc.tuple(...FOLDERS.map(() => fc.array(pattern, { maxLength: 3 })));

test('publishes exactly the files that match no rule of Git, for brackets, non-ASCII names and a byte order mark', async () => {
  const patterns = ['x.md', '*.log', 'a/', '[!a-x]*', '[^y]*', '?.log', '??.log', '[а-ю]*'];
  expect(await differencesFromGit(patterns.map((each) => [[each]]))).toEqual([]);
});

test(
  'publishes exactly the files that match no rule of Git, for generated ignore files',
  { tags: 'slow' },
  async () => {
    expect(await differencesFromGit(await fc.sample(ignoreFiles, { seed: 1, numRuns: 300 }))).toEqual([]);
  },
);

/** A case has the patterns for each of `FOLDERS`. Every second case is saved as on Windows. */
async function differencesFromGit(cases: string[][][]): Promise<string[]> {
  const root = `${withSlashes(await files.mkdtemp(join(tmpdir(), 'faultline-publish-')))}/`;
  onTestFinished(() => files.rm(root, { recursive: true }));
  const git = (...args: string[]): string => execFileSync('git', args, { cwd: root, encoding: 'utf8', stdio: 'pipe' });
  for (const [k, patterns] of cases.entries()) {
    for (const [at, folder] of FOLDERS.entries()) {
      await files.mkdir(`${root}${k}/${folder}`);
      const lines = patterns[at] ?? [];
      const text = k % 2 === 0 ? lines.join('\n') : `\uFEFF${lines.join('\r\n')}`;
      await files.writeFile(`${root}${k}/${folder}.gitignore`, text);
    }
    await Promise.all(PATHS.map((path) => files.writeFile(`${root}${k}/${path}`, '')));
  }
  git('init');
  git('add', '-f', ...cases.map((_, k) => `${k}/${PATHS[k % PATHS.length]}`));
  const listed = new Set(git('ls-files', '-z', '--cached', '--others', '--exclude-standard').split('\0'));
  for (const path of git('ls-files', '-z', '--cached', '--ignored', '--exclude-standard').split('\0'))
    listed.delete(path);

  const rule = await createPublishRule(publishHost(nodeDisk(files, (path) => path)), { named: [], workspace: [root] });
  const differences: string[] = [];
  for (const [k, patterns] of cases.entries()) {
    const exclusions = await Promise.all(PATHS.map((path) => rule.exclusionOf(`${root}${k}/${path}`)));
    const wrong = PATHS.find((path, at) => (exclusions[at] === undefined) !== listed.has(`${k}/${path}`));
    if (wrong !== undefined) differences.push(`${wrong} with ${patterns.join(' | ')}`);
  }
  return differences;
}
