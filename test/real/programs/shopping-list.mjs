// Replaces an item and the sum in the file `list`, whose lines have a fixed width.
//   node shopping-list.mjs create | read | in-place | rewrite | journal | log | new-file
import { print, read, remove, rename, sync, truncate, write } from './files.mjs';

const WIDTH = 16;
const CHANGES = { 1: 'courgette 150', 3: 'sum 650' };

const linesOf = (text) => (text.match(new RegExp(`.{${WIDTH}}`, 'g')) ?? []).map((line) => line.trim());
const newLines = () => ({ ...linesOf(read('list')), ...CHANGES });

function writeLines(path, lines) {
  for (const [number, line] of Object.entries(lines)) write(path, number * WIDTH, line.padEnd(WIDTH));
  sync(path);
}

function writeFile(path, lines) {
  truncate(path);
  writeLines(path, lines);
}

/** Writes a journal or a log. Its last character marks it as complete. */
function writeRecord(path, lines) {
  truncate(path);
  write(path, 0, `${JSON.stringify(lines)}\n`);
  sync(path);
  sync('.');
}

function removeRecord(path) {
  remove(path);
  sync('.');
}

/** Applies a complete journal or log to the list. */
function applyRecord(path) {
  const record = read(path);
  if (record?.endsWith('\n')) writeLines('list', JSON.parse(record));
  removeRecord(path);
}

const COMMANDS = {
  create: () => writeFile('list', ['apples 100', 'pumpkin 200', 'broccoli 400', 'sum 700']),
  read() {
    applyRecord('journal');
    applyRecord('log');
    print(linesOf(read('list')).join(', '));
  },
  'in-place'() {
    writeLines('list', CHANGES);
    print('saved');
  },
  rewrite() {
    writeFile('list', newLines());
    print('saved');
  },
  journal() {
    writeRecord('journal', linesOf(read('list')));
    writeLines('list', CHANGES);
    removeRecord('journal');
    print('saved');
  },
  log() {
    writeRecord('log', CHANGES);
    print('saved');
    applyRecord('log');
  },
  'new-file'() {
    writeFile('list.tmp', newLines());
    rename('list.tmp', 'list');
    sync('.');
    print('saved');
  },
};

COMMANDS[process.argv[2]]();
