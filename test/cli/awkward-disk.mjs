// A preload module that gives `node:fs` the habits of other systems: it ignores case and composition, like APFS, and
// lists every entry as a link, like OneDrive on Windows. `rmSync` keeps a path that is not ASCII, like Node 24.13 there.
// `lstatSync` fails on `pagefile.sys`, which Windows locks.
import fs from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';

const { existsSync, readdirSync, rmSync } = fs;
const { native } = fs.realpathSync;
const PATH_FUNCTIONS = ['access', 'lstat', 'mkdir', 'open', 'readFile', 'readdir', 'realpath', 'stat', 'writeFile'];

/** @param {string} path @returns {string} */
function stored(path) {
  if (existsSync(path)) return path;
  const folder = stored(dirname(resolve(path)));
  const wanted = basename(path).toLowerCase().normalize();
  const names = existsSync(folder) ? readdirSync(folder) : [];
  return join(folder, names.find((name) => name.toLowerCase().normalize() === wanted) ?? basename(path));
}

/** @param {any} original @returns {any} */
function ignoringCase(original) {
  return (/** @type {unknown} */ path, /** @type {unknown[]} */ ...rest) =>
    original(typeof path === 'string' ? stored(path) : path, ...rest);
}

for (const name of PATH_FUNCTIONS) {
  Reflect.set(fs, `${name}Sync`, ignoringCase(Reflect.get(fs, `${name}Sync`)));
  Reflect.set(fs.promises, name, ignoringCase(Reflect.get(fs.promises, name)));
}
const { lstatSync } = fs;
Reflect.set(fs, 'lstatSync', (/** @type {string} */ path, /** @type {any} */ options) => {
  if (String(path).endsWith('pagefile.sys'))
    throw Object.assign(new Error(`EPERM: lstat '${path}'`), { code: 'EPERM' });
  return lstatSync(path, options);
});
fs.existsSync = ignoringCase(existsSync);
fs.createReadStream = ignoringCase(fs.createReadStream);
fs.realpathSync.native = ignoringCase(native);
fs.rmSync = (path, options) => (/^\p{ASCII}*$/u.test(String(path)) ? rmSync(path, options) : undefined);
Object.assign(fs.Dirent.prototype, { isSymbolicLink: () => true, isFile: () => false, isDirectory: () => false });
