/**
 * Atomic file updates: one item of a shopping list is replaced, and the sum must change with it, even if the power
 * fails at any point.
 *
 * The rollback journal and the disk model follow "Atomic Commit In SQLite": a sector write is atomic, and unsynced
 * writes can reach the disk in any order. As in fsync(2), a directory entry is synced separately from its file. For the
 * reorderings of real file systems, see Pillai et al., "All File Systems Are Not Created Equal", OSDI 2014.
 */
import type { Model } from '../../../kernel/api/model';
import type { Phrase } from '../../../kernel/api/show';
import { invariants, outcome } from './invariants';
import { editor, user } from './processes';
import { JOURNAL, params, TEMP } from './state';

export const model: Model = {
  id: 'shopping-list',
  title: 'Shopping list',
  chapter: 'ch7',
  source: '“Atomic Commit In SQLite” (sqlite.org/atomiccommit.html), §2 to §4; fsync(2)',
  summary:
    'Two lines of a file must change atomically. The power can fail after any write, and any subset of the unsynced writes may reach the disk.',
  simplifications: [
    'Each line is one sector, and a sector write is atomic. Real journals and logs use checksums to detect torn writes.',
    'Unsynced changes can be lost in any combination, which is more than most file systems allow.',
    'The log is checkpointed after every save, and every save makes the same change.',
    'Disk operations never fail. The editor ignores a save while it is busy, and the user does not retry.',
  ],
  params,
  roles: {
    user: { summary: 'Replaces an item, and reads the list.', names: ['anna'], min: 1, max: 4, process: user },
    editor: { summary: 'Stores the list in a file.', names: ['laptop'], min: 1, max: 1, process: editor },
  },
  messages: {
    Replace: {
      summary: 'Requests that “pumpkin 200” be replaced with “courgette 150”.',
      from: ['user'],
      to: ['editor'],
    },
    Saved: { summary: 'Acknowledges that the new list is saved.', from: ['editor'], to: ['user'] },
    Read: { summary: 'Requests the list.', from: ['user'], to: ['editor'] },
    List: { summary: 'The lines of the list.', from: ['editor'], to: ['user'] },
  },
  operations: {
    replace: {
      summary: 'Replace “pumpkin 200” with “courgette 150”, and change the sum to 650.',
      role: 'user',
      args: {},
    },
    read: { summary: 'Read the list as soon as the editor is idle.', role: 'user', args: {} },
  },
  objects: [],
  files: 'posix',
  outcome,
  show: {
    bands: { editor: { phase: 'doing', looks: { saves: 'works', recovers: 'seeks', ready: 'rests' } } },
    figures: [
      {
        is: 'boxes',
        title: 'Files',
        role: 'editor',
        files: true,
        words: { safe: 'synced', pending: 'not synced', lost: 'lost in the crash' },
      },
    ],
    says: [
      { event: 'invoke', where: { f: 'replace' }, say: 'replace pumpkin with courgette' },
      { event: 'invoke', where: { f: 'read' }, say: 'read the list' },
      { event: 'return', where: { status: 'unknown' }, say: 'request timed out' },
      { event: 'return', where: { f: 'read', result: 'nothing' }, say: 'reads an empty list' },
      { event: 'return', where: { f: 'read' }, say: 'reads “{result}”' },
      ...[JOURNAL, TEMP].map((file): Phrase => ({
        event: 'disk',
        where: { op: 'write', content: [], file },
        say: 'creates {file}',
        story: true,
      })),
      { event: 'disk', where: { op: 'write', content: [] }, say: 'truncates {file}', story: true },
      { event: 'disk', where: { op: 'write' }, say: 'writes “{content}”', story: true },
      { event: 'disk', where: { op: 'sync', file: '/' }, say: 'syncs the directory', story: true },
      { event: 'disk', where: { op: 'sync' }, say: 'syncs {file}', story: true },
      { event: 'disk', where: { op: 'rename' }, say: 'renames {file} to {to}', story: true },
      { event: 'disk', where: { op: 'delete' }, say: 'deletes {file}', story: true },
      { event: 'disk', where: { op: 'lose' }, say: 'unsynced writes lost: {lost.length}', story: true },
      { field: 'doing', where: { doing: 'recovers' }, say: 'starts recovery', story: true },
      { timer: 'timeout', say: 'request timed out' },
    ],
    violations: {
      ' says: ': ' contains: ',
      'the items come to': 'the items add up to',
      ', and the list says': ', but the last line is',
    },
  },
  designChoices: [
    { param: 'method', value: 'journal', protects: ['list-is-whole', 'sum-is-right'] },
    { param: 'method', value: 'log', protects: ['list-is-whole', 'sum-is-right'] },
    { param: 'method', value: 'new-file', protects: ['list-is-whole', 'sum-is-right'] },
    { param: 'syncFirst', value: true, protects: ['list-is-whole'] },
    { param: 'syncDirectory', value: true, protects: ['saved-stays-saved'] },
  ],
  invariants,
};
