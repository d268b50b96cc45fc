// @module-tag slow
/** The shortened names in the list of quotations, and in the files that the editor writes. */
import { expect, test } from 'vitest';
import { nameNote } from '../../src/rpc/named-note';
import { uriOf } from './club-window';
import { REVIEW, Sharer, pictureIn } from './share-window';
import { Uri } from './walk/fake/values';

const FILE = 'mail.jsonl';
const [ANNA, BORIS] = ['Markanna48213', 'Markboris48214'];

function logTo(...recipients: string[]): string {
  const lines = [
    { service: 'shop', event: 'send', to: 'mail', type: 'Notify(Markcard)', msg_id: 1 },
    { service: 'mail', event: 'receive', from: 'shop', type: 'Notify(Markcard)', msg_id: 1 },
    ...recipients.map((to, k) => ({ service: 'mail', event: 'send', to, type: 'Letter', msg_id: k + 2 })),
  ];
  return lines.map((line, k) => `${JSON.stringify({ time: `2026-09-21T14:13:2${k}.000Z`, ...line })}\n`).join('');
}

const marksIn = (text: string): string[] => [...new Set(text.match(/(?<=Mark)(?:anna|boris|carl|card)/g))].sort();

const notesFileOf = ({ window }: Sharer): [path: string, text: string] =>
  [...window.disk.files].find(([path]) => path.endsWith('.notes.md'))!;

async function opened(): Promise<Sharer> {
  const sharer = await Sharer.open({ [FILE]: logTo(ANNA, BORIS) });
  await sharer.openRecording(FILE);
  return sharer;
}

test('each output lists the names after the texts, and restores only a selected name', async () => {
  const sharer = await opened();
  const { window } = sharer;
  window.pickItems = (rows) => rows.filter(({ label }) => label === ANNA);
  // The other entries share one step.
  for (const entry of (await sharer.entries()).filter((each) => each !== 'copyLink' && each !== 'copyMarkdown')) {
    window.lists.length = 0;
    expect.soft(marksIn((await sharer.share(entry)).text), entry).toEqual(['anna']);
    expect.soft(window.lists.at(-1)!.rows, entry).toEqual(['Notify(Markcard)', 'send', ANNA, BORIS]);
  }
});

test('an inserted picture keeps its restored name, and Refresh and Present add none', async () => {
  const sharer = await opened();
  const { club, window } = sharer;
  window.pickItems = (rows) => rows.filter(({ label }) => label === ANNA);
  await sharer.share('insertRecording');
  await club.settled(window.disk.write(uriOf(FILE), logTo('Markcarl48215', BORIS, ANNA)));
  await sharer.refresh();
  const { svg } = pictureIn(sharer);
  expect([marksIn(svg), svg.includes('node (2)')]).toEqual([['anna'], true]);

  await club.run('present', uriOf(REVIEW));
  const image = /base64,([\w+/=]+)/.exec(JSON.stringify(window.htmlPanel!.deck))![1]!;
  expect(marksIn(Buffer.from(image, 'base64').toString())).toEqual(['anna']);
});

test('a picture does not draw a hidden lane whose name is shortened', async () => {
  const sharer = await opened();
  await sharer.showView({ hiddenLanes: [ANNA] });
  for (const entry of ['exportPicture', 'insertRecording'])
    expect.soft((await sharer.share(entry)).text.match(/(?<=>)node \(\d\)(?=<)/g), entry).toEqual(['node (2)']);
});

test('neither a note on a message nor its remark has the name of its recipient', async () => {
  const sharer = await opened();
  await sharer.club.run('addNote', { event: 2, text: 'Too late' });
  const [, notes] = notesFileOf(sharer);
  expect([marksIn(notes), notes.includes('Too late')]).toEqual([[], true]);
  const { text } = await sharer.share('insertRecording');
  expect([marksIn(text), text.includes('Too late')]).toEqual([[], true]);
});

test('a note on a lane has the shortened name of that lane in each output', async () => {
  const sharer = await opened();
  await sharer.club.run('addNoteToLane', { node: ANNA, event: 0, text: 'Too late' });
  for (const entry of ['present', 'exportNotes', 'insertRecording']) {
    const { text } = await sharer.share(entry);
    expect.soft([marksIn(text), text.includes('Too late')], entry).toEqual([[], true]);
  }
});

test('a notes file has the shortened name of a lane, and its note stays on that lane', async () => {
  const sharer = await opened();
  const { club, window } = sharer;
  for (const node of [BORIS, ANNA, 'mail']) await club.run('addNoteToLane', { node, event: 0, text: 'Too late' });
  expect(notesFileOf(sharer)[1].match(/^## .*/gm)).toEqual([
    expect.stringMatching(/^## Lane node \(2\) <!-- Lane hash:\w{6} -->$/),
    expect.stringMatching(/^## Lane node \(1\) <!-- Lane hash:\w{6} -->$/),
    '## Lane mail',
  ]);
  const places = (): unknown[] => sharer.page.notes.map(({ lane, was }) => was ?? lane);
  await club.settled(window.disk.write(uriOf(FILE), logTo('Markcarl48215', BORIS, ANNA)));
  expect(places()).toEqual([BORIS, ANNA, 'mail']);
  await club.settled(window.disk.write(uriOf(FILE), logTo('Markcarl48215', ANNA)));
  expect(places()).toEqual(['at “Lane node (2)”', ANNA, 'mail']);
});

test('older notes with a whole name keep their places, and neither an insertion nor a save repeats the name', async () => {
  const sharer = await opened();
  const { club, window } = sharer;
  await club.run('addNote', { event: 2, text: 'Too late' });
  await club.run('addNoteToLane', { node: ANNA, event: 0, text: 'No reply' });
  const [path, current] = notesFileOf(sharer);
  const older = current.replace('from mail with', `from mail to ${ANNA} with`).replace(/## Lane .*/, `## Lane ${ANNA}`);
  expect(older.split(ANNA)).toHaveLength(3);
  await club.settled(window.disk.write(Uri.file(path), older));
  const places = (): unknown[] => sharer.page.notes.map(({ lane, was, event }) => was ?? lane ?? event);
  expect(places()).toEqual([2, ANNA]);

  const { text } = await sharer.share('insertRecording');
  expect([marksIn(text), text.match(/<!-- remark|"remark-letter"/g)!.length]).toEqual([[], 3]);
  expect(notesFileOf(sharer)[1]).toBe(older);

  await sharer.openRecording(FILE);
  for (const k of [0, 1]) await club.run('editNote', { note: nameNote(sharer.page.notes, k), text: `Edit ${k}` });
  expect([marksIn(notesFileOf(sharer)[1]), places()]).toEqual([[], [2, ANNA]]);
});
