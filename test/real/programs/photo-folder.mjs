// Writes a marked copy of input/p1 to output, and deletes the original. After a crash, the same program runs again.
//   node photo-folder.mjs fresh-names | same-names | running-total
import { readdirSync } from 'node:fs';
import { read, remove, rename, sync, truncate, write } from './files.mjs';

const method = process.argv[2];
const photo = read('input/p1');

function writeCopy(path) {
  truncate(path);
  write(path, 0, `${photo}, marked`);
  sync(path);
}

if (photo !== undefined) {
  if (method === 'fresh-names') writeCopy(`output/${readdirSync('output').length + 1}`);
  else if (read('output/p1') === undefined) {
    writeCopy('output/p1.part');
    rename('output/p1.part', 'output/p1');
  }
  sync('output');
  if (method === 'running-total') {
    write('total', 0, String(Number(read('total')) + parseInt(photo)));
    sync('total');
  }
  remove('input/p1');
  sync('input');
}
