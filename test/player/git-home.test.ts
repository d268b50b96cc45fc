/** Git's default ignore file is in the home folder that Git itself uses. */
import { execFile } from 'node:child_process';
import { tmpdir } from 'node:os';
import { expect, test } from 'vitest';
import { gitSettings, nodeGit } from '../../src/workspace/git/git';

const SHARE = { HOMEDRIVE: 'H:', HOMEPATH: '\\anna' };
const gitWith = (env: Record<string, string | undefined>) =>
  nodeGit({ execFile, env, home: 'C:\\Users\\anna', programFolder: tmpdir() }, (path) => path);

test('Git expands the home folder', async () => {
  const HOME = `${tmpdir().replaceAll('\\', '/')}/no-such-home`;
  const git = gitWith({
    ...process.env,
    HOME,
    XDG_CONFIG_HOME: undefined,
    GIT_CONFIG_GLOBAL: undefined,
    GIT_CONFIG_NOSYSTEM: '1',
  });
  expect((await gitSettings(git, tmpdir()))?.excludeFiles[0]).toBe(`${HOME}/.config/git/ignore`);
  expect([git, gitWith(SHARE)].map((each) => each.defaultExcludesFile)).toEqual(Array(2).fill('~/.config/git/ignore'));
});

test.each([
  [SHARE, ['C:\\Users\\anna/.config/git/ignore', 'H:\\anna/.config/git/ignore']],
  [{ ...SHARE, HOME: 'D:/home' }, ['D:/home/.config/git/ignore']],
  [{ ...SHARE, XDG_CONFIG_HOME: 'D:/config' }, ['D:/config/git/ignore']],
])('without Git, the variables %j give the files %j', (env, files) => {
  expect(gitWith(env).possibleExcludesFiles).toEqual(files);
});
