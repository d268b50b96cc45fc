// Generates the picture of docs/own-protocols.md: the failure that the search finds in the code of that page. Run
// `npm run build`, then
//   node scripts/pictures/tutorial-picture.mjs
import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fail, root, say } from '../shell.mjs';

const folder = join(root, '.cache', 'tutorial');
const target = join(root, 'media', 'screenshots', 'tutorial.svg');
const tutorial = readFileSync(join(root, 'docs', 'own-protocols.md'), 'utf8');

rmSync(folder, { recursive: true, force: true });
mkdirSync(folder, { recursive: true });
for (const [, name, content] of tutorial.matchAll(/ as `([^`]+)`:\n\n```\w+\n([^]*?)```/g))
  writeFileSync(join(folder, name), content);
runCli(1, 'explore', 'store.scenario.yaml', '--out', 'failure.scenario.yaml');
runCli(0, 'run', 'failure.scenario.yaml', '--story', '--out', target);
say(`Wrote ${target}`);

function runCli(expectedStatus, ...args) {
  const cli = join(root, 'dist', 'cli.js');
  const { status, stderr } = spawnSync(process.execPath, [cli, ...args], { cwd: folder, encoding: 'utf8' });
  if (status !== expectedStatus) fail(`faultline ${args[0]} exited with ${status}: ${stderr}`);
}
