// @module-tag slow
/** A received trace has all recorded values, so it reaches the workspace only on request, and then privately. */
import { expect, test } from 'vitest';
import { fileOf } from '../formats/together-spans';
import { Sharer } from './share-window';

const SPANS = fileOf([{ route: 'POST /login', calls: [{ statement: 'BEGIN', from: 5, to: 9, error: 'Mark-token' }] }]);

async function received(files: Record<string, string> = {}): Promise<Sharer> {
  const sharer = await Sharer.open({ '.git/HEAD': '', ...files });
  sharer.acceptsProposedFile = true;
  await sharer.receive(SPANS);
  return sharer;
}

const newFiles = ({ window }: Sharer, before: ReadonlyMap<string, string>): string[] =>
  [...window.disk.files.keys()].filter((path) => !before.has(path)).map((path) => path.split('/').slice(2).join('/'));

test.each([
  ['present', []],
  ['exportPlayer', [expect.stringMatching(/^[^/]+\.html$/)]],
])('%s writes no copy of the recording', async (entry, written) => {
  const sharer = await received();
  const before = new Map(sharer.window.disk.files);
  const { text } = await sharer.share(entry);
  expect([text.includes('POST /login'), text.includes('Mark-token')]).toEqual([true, false]);
  expect(newFiles(sharer, before)).toEqual(written);
});

test.each([
  ['private', {}],
  ['private/variants', { 'private/keys.ts': '' }],
])('a note saves the trace in %s, which Git ignores', async (folder, files) => {
  const sharer = await received(files);
  const before = new Map(sharer.window.disk.files);
  await sharer.club.run('addNote');
  expect(newFiles(sharer, before)).toEqual([`${folder}/.gitignore`, `${folder}/request.otlp.jsonl`]);
  expect(sharer.club.textOf(`${folder}/.gitignore`)).toBe('*\n');
});

test('Save Received Traces proposes an unused file in a folder that Git ignores', async () => {
  const sharer = await received();
  const before = new Map(sharer.window.disk.files);
  await sharer.club.run('saveReceived');
  await sharer.club.run('saveReceived');
  expect(newFiles(sharer, before)).toEqual([
    'private/.gitignore',
    'private/received.otlp.jsonl',
    'private/received-2.otlp.jsonl',
  ]);
});

test('a note saves the trace in the place that the user chooses instead', async () => {
  const sharer = await received();
  sharer.acceptsProposedFile = false;
  sharer.window.savedName = 'mine.otlp.jsonl';
  await sharer.club.run('addNote');
  expect([Object.keys(sharer.club.files).filter((name) => name.includes('private')), sharer.exported]).toEqual([
    [],
    [expect.stringContaining('Mark-token')],
  ]);
});
