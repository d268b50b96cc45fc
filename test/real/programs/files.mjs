// File operations as named steps. The process kills itself after the step that KILL_AFTER names.
import fs from 'node:fs';

function step(name) {
  if (name === process.env.KILL_AFTER) process.kill(process.pid, 'SIGKILL');
}

function withFile(path, flags, use) {
  const fd = fs.openSync(path, flags);
  use(fd);
  fs.closeSync(fd);
}

export function truncate(path) {
  fs.writeFileSync(path, '');
  step(`truncate ${path}`);
}

export function write(path, offset, text) {
  withFile(path, 'r+', (fd) => fs.writeSync(fd, text, offset));
  step(`write ${path}`);
}

export function sync(path) {
  withFile(path, 'r', fs.fsyncSync);
  step(`sync ${path}`);
}

export function rename(path, to) {
  fs.renameSync(path, to);
  step(`rename ${path}`);
}

export function remove(path) {
  fs.rmSync(path, { force: true });
  step(`delete ${path}`);
}

export function print(text) {
  fs.writeSync(1, text);
  step('print');
}

/** Returns the content, or undefined if the file does not exist. */
export function read(path) {
  return fs.existsSync(path) ? fs.readFileSync(path, 'utf8') : undefined;
}
