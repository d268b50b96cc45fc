/**
 * Crash-safe file processing: a service writes a marked copy of a photo to another directory and deletes the original.
 * The effect must occur exactly once, even if the power fails at any point.
 *
 * The guarantees of a sync are from fsync(2), and the atomicity of a rename from rename(2). Work may be repeated if it
 * is idempotent: Pat Helland, "Idempotence Is Not a Medical Condition", ACM Queue 10(4), 2012.
 */
import type { Model } from '../../../kernel/api/model';
import { allOf, occurs } from '../../parts/evidence';
import { invariants, outcome } from './invariants';
import { camera, counter } from './processes';
import { params } from './state';

export const model: Model = {
  id: 'photo-folder',
  title: 'Photo folder',
  chapter: 'ch7',
  source: 'fsync(2) and rename(2); Helland, “Idempotence Is Not a Medical Condition”, ACM Queue 10(4), 2012',
  see: 'ch7/files-and-crashes',
  summary:
    'A service copies a photo and deletes the original. After a power failure at any point, exactly one complete copy must exist.',
  simplifications: [
    'There is one photo of two sectors, and it is durable in `input` from the start.',
    'A sector write and a rename are atomic. Unsynced changes can be lost in any combination, which is more than most file systems allow.',
    'Disk operations never fail, and each takes the same time.',
    'The service scans `input` only when it is notified and after a restart.',
  ],
  params,
  roles: {
    camera: {
      summary: 'Stores a photo in `input`, and queries the number of birds.',
      icon: 'phone',
      names: ['camera'],
      min: 1,
      max: 4,
      process: camera,
    },
    counter: {
      summary: 'Writes a copy with marked birds to `output`, and deletes the original.',
      icon: 'application',
      names: ['counter'],
      min: 1,
      max: 1,
      process: counter,
    },
  },
  messages: {
    Added: {
      noun: 'notification',
      summary: 'Notifies the service of a durable photo in `input`.',
      from: ['camera'],
      to: ['counter'],
      reliable: true,
    },
    Count: {
      noun: 'request for the total',
      summary: 'Requests the number of birds.',
      from: ['camera'],
      to: ['counter'],
    },
    Birds: { noun: 'total', summary: 'The number of birds.', from: ['counter'], to: ['camera'] },
  },
  ifLost: 'A real service would also scan the folder for photos that it has missed.',
  operations: {
    add: { summary: 'Notify the service of the photo in `input`.', role: 'camera', args: {} },
    count: { summary: 'Query the number of birds on all photos.', role: 'camera', args: {} },
  },
  objects: [],
  files: 'posix',
  outcome,
  show: {
    bands: { counter: { phase: 'doing', looks: { works: 'works', ready: 'rests' } } },
    figures: [
      {
        is: 'boxes',
        title: 'Photo files',
        role: 'counter',
        files: true,
        words: { safe: 'synced', pending: 'not synced', lost: 'lost in the crash' },
      },
    ],
    says: [
      { event: 'return', where: { f: 'add' }, say: '' },
      { field: 'doing', where: { doing: 'works' }, say: 'processes input/p1' },
      { event: 'invoke', where: { f: 'add' }, say: 'new photo input/p1' },
      { event: 'invoke', where: { f: 'count' }, say: 'how many birds?' },
      { event: 'disk', where: { op: 'write', content: [] }, say: 'creates {file}', story: true },
      { event: 'disk', where: { op: 'write', file: 'output/total' }, say: 'total: {content} birds', story: true },
      { event: 'disk', where: { op: 'write' }, say: 'writes “{content}”', story: true },
      { event: 'disk', where: { op: 'sync' }, say: 'syncs {file}', story: true },
      { event: 'disk', where: { op: 'rename' }, say: 'renames the copy to {to}', story: true },
      { event: 'disk', where: { op: 'delete' }, say: 'deletes {file}', story: true },
      { event: 'disk', where: { op: 'lose' }, say: 'unsynced changes lost: {lost.length}', story: true },
      { event: 'return', where: { f: 'count', status: 'ok' }, say: '{result} birds' },
    ],
    captions: [
      { event: 'deliver', where: { type: 'Added', ignored: null }, say: 'notices the new photo' },
      { event: 'deliver', where: { type: 'Birds', ignored: null }, say: 'receives the count from {$sender}' },
      { event: 'disk', where: { op: 'sync' }, say: 'syncs “{file}”' },
      { event: 'invoke', where: { f: 'add' }, say: 'adds the photo input/p1' },
      { event: 'invoke', where: { f: 'count' }, say: 'asks for the number of birds' },
      { event: 'return', where: { f: 'count', status: 'ok' }, say: 'gets a count of {result} birds' },
      { sends: 'Birds', say: 'counts {birds} birds' },
      { event: 'disk', where: { op: 'write', file: 'output/total' }, say: 'writes the total {content}' },
      { event: 'disk', where: { op: 'lose' }, say: 'loses unsynced changes' },
    ],
  },
  designChoices: [
    {
      name: 'a temporary name for the copy',
      params: { method: 'part-and-rename', syncCopy: true },
      opposite: { params: { method: 'direct' } },
      protects: ['copies-are-whole'],
      hasActed: occurs('disk', /^rename output/),
      effect: 'The copy gets its final name only after it is written and synced.',
      cost: 'Each photo needs a sync and a rename.',
      see: 'ch7/files-and-crashes#directory-sync',
      scenario: 'ch7/photos-safe',
    },
    {
      name: 'a sync of the copy and its directory',
      params: { method: 'part-and-rename', syncCopy: true, syncOutput: true },
      opposite: { name: 'a sync of the file only', params: { syncOutput: false } },
      protects: ['no-photo-lost'],
      hasActed: occurs('disk', 'sync output/'),
      effect: 'The copy and its name are durable before the original is deleted.',
      cost: 'Each photo waits for two syncs.',
      see: 'ch7/files-and-crashes#directory-sync',
      scenario: 'ch7/photos-safe',
    },
    {
      name: 'a name derived from the original',
      params: { names: 'same' },
      opposite: { name: 'a new name for each copy', params: { names: 'fresh' } },
      protects: ['one-copy-each'],
      hasActed: allOf(occurs('restart'), occurs('disk', /^write output/)),
      effect: 'A retry uses the name of the first copy, so the recovery is idempotent.',
      cost: 'The work still runs twice.',
      see: 'ch7/files-and-crashes#idempotent-recovery',
      scenario: 'ch7/photos-same-names',
    },
    {
      name: 'a total computed from the copies',
      protects: ['birds-counted-once'],
      isInEffect: ({ params: { runningTotal, names } }) => runningTotal === false && names === 'same',
      effect: 'A photo that is processed twice still counts once.',
      condition: 'The second copy must replace the first.',
      cost: 'The service must read all copies to get the total.',
      see: 'ch7/files-and-crashes#idempotent-recovery',
      scenario: 'ch7/photos-same-names',
    },
  ],
  invariants,
};
