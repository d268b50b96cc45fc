// @module-tag slow
/** The list of quotations, and the selection that an inserted picture remembers. */
import { expect, test } from 'vitest';
import { fileOf } from '../formats/together-spans';
import { uriOf } from './club-window';
import { REVIEW, Sharer, pictureIn } from './share-window';

const [TRACE, LOG] = ['shop.otlp.jsonl', 'shop.log'];
const TIMELINE = { timeDirection: 'right', spacing: 'scale', story: true } as const;
const DENIED = 'denied for Mark-anna';
const LOG_TEXT = ['web {"web":1}', 'card Mark-anna is declined', 'web {"web":2}', 'mail to Mark-boris sent', ''].join(
  '\n',
);

function failing(...errors: string[]): string {
  const tables = ['users', 'orders', 'carts'];
  const calls = errors.map((error, k) => ({
    statement: `DELETE FROM ${tables[k]}`,
    from: 10 + 20 * k,
    to: 20 + 20 * k,
    error,
  }));
  return fileOf([{ route: 'POST /signup', calls }]);
}

const marksIn = (text: string): string[] => [...new Set(text.match(/(?<=Mark-)\w+/g))].sort();

async function opened(name: string, content = failing(DENIED, 'no row Mark-boris')): Promise<Sharer> {
  const sharer = await Sharer.open({ [name]: content });
  if (name === 'live') await sharer.receive(content);
  else await sharer.openRecording(name);
  if (name !== LOG) await sharer.showView(TIMELINE);
  return sharer;
}

function select({ window }: Sharer, pattern: RegExp): void {
  window.pickItems = (rows) => rows.filter(({ label }) => pattern.test(label));
}

test.each([[TRACE], ['live'], [LOG, LOG_TEXT]])(
  'each output of %s quotes what one list selects',
  async (name, content?) => {
    const sharer = await opened(name, content);
    const { window } = sharer;
    const { pickItems } = window;
    for (const entry of (await sharer.entries()).filter((each) => each !== 'copyLink')) {
      window.pickItems = pickItems;
      expect.soft(marksIn((await sharer.share(entry)).text), entry).toEqual([]);
      select(sharer, /anna/);
      window.lists.length = 0;
      expect.soft(marksIn((await sharer.share(entry)).text), entry).toEqual(['anna']);
      expect.soft(window.lists, entry).toEqual([
        {
          title: expect.any(String),
          rows: expect.arrayContaining([expect.stringMatching(/(?:denied for|card) Mark-anna/)]),
        },
      ]);
    }
  },
);

test.each([TRACE, 'live'])('cancelling the list of %s writes and copies nothing', async (name) => {
  const sharer = await opened(name);
  for (const entry of (await sharer.entries()).filter((each) => each !== 'copyLink')) {
    sharer.window.listActions = ['cancel'];
    expect.soft(await sharer.share(entry), entry).toEqual({ text: '' });
  }
});

test('an output without a quotation has no list', async () => {
  const sharer = await opened(TRACE, fileOf([{ route: 'GET /', calls: [{ statement: 'BEGIN', from: 5, to: 9 }] }]));
  for (const entry of (await sharer.entries()).filter((each) => each !== 'insertRecording')) await sharer.share(entry);
  expect(sharer.window.lists).toEqual([]);
});

test('a picture remembers its selection, which Refresh and an export keep but do not extend', async () => {
  const sharer = await opened(TRACE);
  const { club, window } = sharer;
  select(sharer, /anna/);
  await sharer.share('insertRecording');
  expect([marksIn(pictureIn(sharer).svg), marksIn(club.textOf(REVIEW))]).toEqual([['anna'], ['anna']]);

  await club.settled(window.disk.write(uriOf(TRACE), failing('new Mark-carl', 'no row Mark-boris', DENIED)));
  await sharer.refresh();
  const { svg } = pictureIn(sharer);
  expect([marksIn(svg), svg.includes('carts')]).toEqual([['anna'], true]);

  window.lists.length = 0;
  await club.run('present', uriOf(REVIEW));
  const deck = JSON.stringify(window.htmlPanel!.deck);
  const image = Buffer.from(/base64,([\w+/=]+)/.exec(deck)![1]!, 'base64').toString();
  expect([marksIn(deck), marksIn(image), window.lists]).toEqual([['anna'], ['anna'], []]);

  let picked: string[] = [];
  window.pickItems = (rows) => ((picked = rows.flatMap((row) => (row.picked ? row.label : []))), []);
  await sharer.share('insertRecording');
  expect([picked, marksIn(pictureIn(sharer).svg)]).toEqual([[expect.stringContaining(DENIED)], []]);
  expect(marksIn(club.textOf(REVIEW))).toEqual([]);
});

test.each([
  ['as inserted', (text: string) => text],
  ['with CRLF and another list marker', (text: string) => text.replaceAll('> - ', '> * ').replaceAll('\n', '\r\n')],
  ['in a list item', (text: string) => text.replace(/^>/gm, '  >').replace('  > **Report', '- > **Report')],
  ['under a later heading', (text: string) => text.replace('> **Report', '## Cause\n\n$&')],
])('a report %s follows the selection of a second insertion', async (_, formatted) => {
  const sharer = await opened(TRACE);
  const { club, window } = sharer;
  select(sharer, /anna/);
  await sharer.share('insertRecording');
  await club.edit(/^[^]*$/, `${formatted(club.textOf(REVIEW))}\nMy conclusion.\n`, REVIEW);
  select(sharer, /boris/);
  await sharer.share('insertRecording');
  const text = club.textOf(REVIEW);
  expect([marksIn(text), text.split('**Report').length - 1, window.questions]).toEqual([['boris'], 1, []]);
  expect(text).toMatch(/-->\s+My conclusion\.\s*$/);
});

test.each([
  ['adds a text', /Mark/, undefined, ['anna', 'mine'], ['anna', 'boris']],
  ['withdraws a text, and the user replaces it', /boris/, 0, ['boris'], ['boris']],
  ['withdraws a text, and the user keeps it', /boris/, 1, ['anna', 'mine'], ['boris']],
  ['withdraws a text, and the user cancels', /boris/, 2, ['anna', 'mine'], ['anna']],
])('an edited report, if a second insertion %s', async (_, selected, button, inReport, inPicture) => {
  const sharer = await opened(TRACE);
  const { club, window } = sharer;
  select(sharer, /anna/);
  await sharer.share('insertRecording');
  await club.edit('**Findings**', '**Findings** by Mark-mine', REVIEW);
  select(sharer, selected);
  window.pickedButton = button ?? 0;
  await sharer.share('insertRecording');
  expect([marksIn(club.textOf(REVIEW)), marksIn(pictureIn(sharer).svg)]).toEqual([inReport, inPicture]);
  expect(window.questions).toHaveLength(button === undefined ? 0 : 1);
});

test.each([
  ['whole', 'no row Mark-boris', ['anna', 'boris']],
  ['masked', 'no row ?', ['anna']],
  ['shortened', 'no row Mark-bo…', ['anna']],
])('Refresh quotes no more than an earlier picture with a %s text', async (_, drawn, expected) => {
  const sharer = await opened(TRACE);
  select(sharer, /Mark/);
  await sharer.share('insertRecording');
  const { uri, svg } = pictureIn(sharer);
  const earlier = svg.replace(/%2C%22quoted%22%3A%5B.*?%5D/, '').replaceAll('no row Mark-boris', drawn);
  expect(earlier).not.toContain('quoted');
  sharer.window.disk.files.set(uri.path, earlier);
  await sharer.club.edit(/\n> <!-- report .*/, '', REVIEW);
  for (let round = 0; round < 2; round++) {
    await sharer.refresh();
    expect([marksIn(pictureIn(sharer).svg), marksIn(sharer.club.textOf(REVIEW))]).toEqual([expected, expected]);
  }
  expect(sharer.window.questions).toHaveLength(2 - expected.length);
  expect(sharer.window.notices.filter((text) => text.includes('An older picture'))).toHaveLength(2 - expected.length);
});

test.each([[TRACE], [LOG, LOG_TEXT]])('the notes file of %s has no recorded text', async (name, content?) => {
  const { club, page } = await opened(name, content);
  for (let event = 0; event < page.length; event++) await club.run('addNote', { event, text: `Note ${event}` });
  const notesFile = Object.entries(club.files).find(([path]) => path.endsWith('.notes.md'))![1];
  expect(marksIn(notesFile)).toEqual([]);
  expect(page.notes.map(({ event, writtenAt }) => writtenAt ?? event).sort()).toEqual(
    [...Array(page.length).keys()].sort(),
  );
});

test('the picture of a private recording does not store which trace it shows', async () => {
  const content = failing(DENIED);
  const storesTrace = async (ignored: string): Promise<boolean> => {
    const sharer = await Sharer.open({ '.git/HEAD': '', '.gitignore': `${ignored}\n`, [TRACE]: content });
    await sharer.openRecording(TRACE);
    await sharer.share('insertRecording');
    return pictureIn(sharer).svg.includes('%22reference%22');
  };
  expect([await storesTrace('other.json'), await storesTrace(TRACE)]).toEqual([true, false]);
});

test('no output has the stored heading of a note on a recording', async () => {
  const headings = [
    'The shop sends Mark-changed <!-- At the first send -->',
    'The shop sends Mark-gone <!-- At the ninth send -->',
    'At the first send of Mark-rule',
    'About Mark-unplaced',
    `Mark-elsewhere (in trace “${'b'.repeat(32)}”) <!-- At the first send -->`,
  ];
  const notes = headings.map((heading, k) => `## ${heading}\n\n*— Anna, 2027-01-05*\n\nText-${k}\n`);
  const sharer = await Sharer.open({
    [TRACE]: failing('timeout'),
    [`${TRACE}.anna.notes.md`]: `# Notes on [shop](${TRACE})\n\n${notes.join('\n')}`,
  });
  await sharer.openRecording(TRACE);
  expect(marksIn(JSON.stringify(sharer.page.notes))).toHaveLength(headings.length);
  for (const entry of (await sharer.entries()).filter((each) => each !== 'copyLink')) {
    const { text } = await sharer.share(entry);
    expect.soft([marksIn(text), text.includes('Text-0')], entry).toEqual([[], true]);
  }
});
