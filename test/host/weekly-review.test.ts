// @module-tag slow
/** *Refresh* reviews the notes of a week, and an export agrees with it. The real extension runs in a fake window. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import * as fc from 'fast-check';
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { cloneForEach, git } from '../git-club';
import { seeds } from '../sampling';
import { Club, DOCUMENT, uriOf } from './club-window';
import type { Choice, Row } from './club-window';
import { loadExtension } from './walk/fake/extension';
import type { Extension } from './walk/fake/extension';

const OWN = 'faultline: 1\nextend: reply-lost\ntitle: Own retry\n';
const ANNA = 'reply-lost.anna.notes.md';
const select = (): Choice => 'select';
const decline = (): Choice => 'decline';
const textsOf = (rows: readonly Row[]): string[] => rows.map(({ label, detail }) => `${label} ${detail!}`);

let extension: Extension;
beforeAll(async () => void (extension = await loadExtension()));

function openClub(files: Record<string, string> = {}): Club {
  const club = new Club(extension, { 'ddia.md': DOCUMENT, '.gitignore': 'private/\n', ...files });
  onTestFinished(() => club.window.close());
  return club;
}

/** The document has a changed, a withdrawn and a private note, and lacks three others. */
async function week(): Promise<Club> {
  const club = openClub();
  await club.insert('reply-lost');
  await club.writeNote('reply-lost', 'old-text');
  await club.writeNote('reply-lost', 'withdrawn-text', { author: 'Boris', event: 14 });
  await club.writeNote('reply-lost', 'secret-text', { author: 'Vera', event: 5 });
  await club.refresh(select);
  await club.edit('old-text', 'changed-text', ANNA);
  await club.edit(/\n## [^]*/, '', 'reply-lost.boris.notes.md');
  // The question about Vera's remark is cancelled.
  club.window.confirms = false;
  await club.rename('reply-lost.vera.notes.md', 'private/reply-lost.vera.notes.md');
  club.window.confirms = true;
  await club.writeNote('reply-lost', 'new-text', { author: 'Chen' });
  await club.writeNote('lease-pause', 'homework-text', { author: 'Chen' });
  await club.writeOnWhatIf('reply-lost', 'whatif-text');
  club.window.alerts.length = 0;
  return club;
}

const wordsIn = (text: string): string[] => [...new Set(text.match(/\w+(?=-text)/g))].sort();

test('the list has each difference, and an export counts them and omits the private remark', async () => {
  const club = await week();
  const before = club.files;
  club.window.listActions = ['cancel'];
  const rows = await club.refresh(decline);
  expect(textsOf(rows)).toEqual([
    expect.stringMatching(/^Vera: “secret-text” Remove the inserted note at line \d+: its original is private/),
    'Anna: “changed-text” Replace “old-text”',
    expect.stringMatching(/^Chen: “new-text” Insert · /),
    expect.stringMatching(/^Chen: “homework-text” Insert with the diagram “.*[Ll]ease/),
    expect.stringMatching(/^Anna: “whatif-text” Insert with the diagram/),
    expect.stringMatching(/^Boris: “withdrawn-text” Remove the inserted note at line \d+: its original is gone$/),
  ]);
  expect([rows.filter(({ picked }) => picked), club.files]).toEqual([[], before]);
  const { deck, warning } = await club.exported();
  expect(wordsIn(deck)).toEqual(['old', 'withdrawn']);
  expect(warning).toMatch(
    /1 inserted note whose original is gone, at line \d+\. That text is included\..*Refresh.*matches a private note, at line \d+\. That text is omitted\..* lacks 4 public notes: 2 by Anna, 2 by Chen\..*Refresh/,
  );
  expect(wordsIn(warning)).toEqual([]);
  expect(club.window.reports.at(-1)).toMatch(
    /^Exported page\.html: \d+ pages\. ddia\.md has 1 inserted note whose .{0,200}\d more warnings? in the details\.$/,
  );
});

test('selecting each row inserts, replaces and removes, with each diagram at its passage', async () => {
  const club = await week();
  await club.refresh(select);
  expect(club.window.notices.at(-1)).toBe(
    'Refreshed 1 diagram. Added 2 diagrams. Inserted 3 notes. Removed 2 inserted notes. Replaced 1 inserted note.',
  );
  expect(
    club
      .textOf()
      .match(/^#+ .*|!\[|\w+-text/gm)!
      .join(' '),
  ).toBe(
    '# DDIA ## Chapter 8 ### Networks ![ changed-text new-text ![ whatif-text ### Pauses ![ homework-text ### Questions ## Chapter 9',
  );
  const { deck, warning } = await club.exported();
  expect([await club.refresh(), warning, wordsIn(deck)]).toEqual([[], '', ['changed', 'homework', 'new', 'whatif']]);
});

test('declined rows stay decided in another profile, until a note changes', async () => {
  const first = await week();
  const remarks = first.textOf();
  await first.refresh(decline);
  const { files } = first;
  first.window.close();
  const comments = files['ddia.md']!.match(/<!-- faultline .*/g)!;
  expect(comments).toEqual(
    Array(6).fill(expect.stringMatching(/^<!-- faultline (?:keep|publish|skip) [\da-f-]+ -->$/)),
  );
  expect(files['ddia.md']!.replace(/<!-- faultline .*/g, '').replace(/\s+/g, ' ')).toBe(remarks.replace(/\s+/g, ' '));

  const club = openClub(files);
  const { deck, warning } = await club.exported();
  expect([await club.refresh(), wordsIn(deck)]).toEqual([[], ['old', 'secret', 'withdrawn']]);
  expect(warning).toMatch(
    /pages\. ddia\.md has an inserted note that matches a private note, at line \d+\. That text is included, [^.]*\. ddia\.md has 1 inserted note whose original is gone, at line \d+\. That text is included\. Included: /,
  );
  await club.edit('changed-text', 'again-text', ANNA);
  expect(textsOf(await club.refresh())).toEqual(['Anna: “again-text” Replace “old-text”']);
});

test('a remark that another member keeps as gone is still omitted in the clone with its private note', async () => {
  const first = await week();
  const { ['private/reply-lost.vera.notes.md']: secret, ...shared } = first.files;
  first.window.close();
  const other = openClub(shared);
  await other.refresh(decline);
  const { files } = other;
  other.window.close();

  const author = openClub({ ...files, 'private/reply-lost.vera.notes.md': secret! });
  expect(wordsIn((await author.exported()).deck)).toEqual(['old', 'withdrawn']);
  expect(textsOf(await author.refresh(select))).toEqual([
    expect.stringMatching(/secret-text.*its original is private/),
  ]);
  expect(author.textOf()).not.toContain('secret-text');
});

test('a deleted remark is offered once more, without a question', async () => {
  const club = openClub();
  await club.writeNote('reply-lost', 'own-text');
  await club.insert('reply-lost');
  await club.edit(/.*own-text\n.*\n/, '');
  expect([(await club.refresh(select)).length, club.window.questions, wordsIn(club.textOf())]).toEqual([
    1,
    [],
    ['own'],
  ]);
});

test('a row shows where two long texts differ', async () => {
  const club = openClub();
  const start = 'The same words again and again. '.repeat(12);
  await club.writeNote('reply-lost', `${start}Old end`);
  await club.insert('reply-lost');
  await club.edit('Old end', 'New end', ANNA);
  expect(textsOf(await club.refresh())).toEqual([
    expect.stringMatching(/^Anna: “….{0,40}New end” Replace “….{0,40}Old end”$/),
  ]);
});

describe('a remark is not offered as gone', () => {
  test.each<[string, (club: Club) => Promise<unknown>]>([
    ['if it is edited', (club) => club.edit('own-text', 'edited-text')],
    ['without its comment', (club) => club.edit(/> <!-- remark .*\n/, '')],
    ['without any notes file', (club) => club.settled(club.window.delete(uriOf(ANNA)))],
    [
      'if a notes file is not read completely',
      (club) => club.edit(/$/, '\n*— Anna, 2027-01-05*\n\nNo heading\n', ANNA),
    ],
    [
      'if its run is missing',
      (club) => club.edit(/faultline(?::|%3A)\/scenarios\/ch8\//, '/', /diagrams\S+svg/.exec(club.textOf())![0]),
    ],
  ])('%s', async (_, change) => {
    const club = openClub();
    await club.writeNote('reply-lost', 'own-text');
    await club.insert('reply-lost');
    await club.edit(/\n## [^]*/, '', ANNA);
    expect(await club.refresh()).toHaveLength(1);
    await change(club);
    expect(await club.refresh()).toEqual([]);
  });
});

describe('a lesson without a picture', () => {
  test('goes to the end of its chapter if no passage matches', async () => {
    const club = openClub();
    await club.insert('reply-lost');
    await club.writeNote('last-write-loses', 'homework-text');
    await club.refresh(select);
    expect(club.textOf()).toMatch(/None\.\n\n!\[[^#]*homework-text[^#]*\n\n## Chapter 9/);
  });

  test.each(['- Who brings tea?', '1. Tea\n   - Who brings it?'])('does not join the last item of %j', async (list) => {
    const club = openClub();
    await club.insert('reply-lost');
    await club.edit('None.', list);
    await club.writeNote('last-write-loses', 'homework-text');
    await club.refresh(select);
    expect(club.textOf().split(list)[1]).toMatch(/^\n\n!\[[^#]*\n>[^#]*homework-text[^#]*\n\n## Chapter 9/);
  });

  test('is not offered if its picture is in another document, or in a chapter without a picture', async () => {
    const club = openClub({ 'other.md': '# Other\n' });
    await club.insert('reply-lost');
    await club.writeNote('lease-pause', 'homework-text');
    expect(await club.refresh()).toHaveLength(1);
    await club.edit('Chapter 8', 'Chapter 7');
    expect(await club.refresh()).toEqual([]);
    await club.edit('Chapter 7', 'Chapter 8');
    await club.edit('Other', 'More', 'other.md');
    await club.run('insertDiagram', { scenario: 'lease-pause', document: uriOf('other.md').toString() });
    expect([await club.refresh(), (await club.exported()).warning]).toEqual([[], '']);
  });
});

test.each(['ddia.md', ANNA])('a conflict in %s stops Refresh and the export at its line', async (name) => {
  const club = openClub();
  await club.writeNote('reply-lost', 'own-text');
  await club.insert('reply-lost');
  await club.edit('\n\n', '\n\n<<<<<<< HEAD\na\n=======\nb\n>>>>>>> main\n\n', name);
  const before = club.files;
  await club.refresh(select);
  await club.run('exportPlayer', { uri: uriOf('ddia.md'), target: uriOf('page.html') });
  expect([club.window.alerts, club.files]).toEqual([
    Array(2).fill(expect.stringContaining(`${name}, line 3: A Git merge conflict`)),
    before,
  ]);
});

describe('renames', () => {
  const SCENARIO = 'retry.scenario.yaml';
  const PICTURE = 'diagrams/retry.ddia.faultline.svg';

  async function annotated(): Promise<Club> {
    const links = `\n[Run](${SCENARIO}#step=3)\n\n\`\`\`faultline\nscenario: ${SCENARIO}\n\`\`\`\n\n[Other](other.yaml)\n`;
    const variant = `faultline: 1\nextend: ${SCENARIO}\ntitle: Variant\n`;
    const club = openClub({
      [SCENARIO]: OWN,
      'v.scenario.yaml': variant,
      'ddia.md': DOCUMENT + links,
      'other.yaml': 'a: 1\n',
    });
    await club.writeNote(SCENARIO, 'own-text');
    await club.insert(SCENARIO);
    await club.refresh();
    await club.closeTabs();
    return club;
  }

  test.each([
    [SCENARIO, 'charge.yaml'],
    [SCENARIO, 'charge'],
    [SCENARIO, 'charge.yaml', 'week/оплата заказа.yml', 'week/pay.scenario.yml'],
    [SCENARIO, 'retry.txt', 'retry.yaml'],
    ['v.scenario.yaml', 'v.yaml', 'week/v.yaml'],
    [PICTURE, 'diagrams/picture.svg', 'picture.svg'],
  ])('undoing the renames of %s to %s restores all files', async (...names) => {
    const club = await annotated();
    const before = club.files;
    const path = [...names, ...names.toReversed().slice(1)];
    for (const [k, name] of path.slice(1).entries()) await club.rename(path[k]!, name);
    expect([club.files, club.window.alerts]).toEqual([before, []]);
  });

  test('a scenario that gets its extension back has its notes, its picture and its variant', async () => {
    const club = await annotated();
    await club.rename(SCENARIO, 'charge.yaml');
    expect(club.window.notices.at(-1)).toContain('its name must end in .scenario.yaml');
    await club.rename('ddia.md', 'week/ddia.md');
    await club.rename('charge.yaml', 'charge.scenario.yaml');
    expect((await club.open('charge.scenario.yaml')).notes.map(({ text }) => text)).toContain('own-text');
    expect([await club.refresh(select, 'week/ddia.md'), club.window.alerts]).toEqual([[], []]);
    expect(club.textOf('v.scenario.yaml')).toContain('extend: charge.scenario.yaml');
    expect(club.textOf('week/ddia.md').match(/\S*(?:charge|other)\S*\.yaml/g)).toEqual([
      '[Run](../charge.scenario.yaml',
      '../charge.scenario.yaml',
      '[Other](other.yaml',
    ]);
  });
});

describe('three clones', () => {
  const MEMBERS = ['Anna', 'Boris', 'Vera'];
  const WEEKS = 2;
  const ACTIONS_PER_WEEK = 4;

  /** Loads the files of a clone, and stores them again. Resolves to the result of `work`. */
  async function inClone<T>(clone: string, member: string, work: (club: Club) => Promise<T>): Promise<T> {
    const names = git(clone, 'ls-files', '-z', '--cached', '--others').split('\0').filter(Boolean);
    const before = Object.fromEntries(names.map((name) => [name, readFileSync(join(clone, name), 'utf8')]));
    const club = new Club(extension, before, member);
    try {
      const result = await work(club);
      for (const name of names) rmSync(join(clone, name), { force: true });
      for (const [name, text] of Object.entries(club.files)) {
        mkdirSync(dirname(join(clone, name)), { recursive: true });
        writeFileSync(join(clone, name), text);
      }
      git(clone, 'add', '-A');
      git(clone, 'commit', '--allow-empty', '-m', 'Work');
      return result;
    } finally {
      club.window.close();
    }
  }

  /** The driver `union` resolves a conflict like *Accept Both Changes*. */
  function merge(clones: readonly string[]): void {
    for (const clone of clones) {
      git(clone, 'pull', '--no-rebase', '--no-edit', '-X', 'no-renames');
      git(clone, 'push');
    }
    for (const clone of clones) git(clone, 'pull', '--ff-only');
  }

  test.for(seeds(20, 2))(
    'agree on the week once every row is decided, with the seed %i',
    { timeout: 300_000 },
    async (seed) => {
      const numbers = await fc.sample(fc.noBias(fc.nat()), { seed, numRuns: 1_000 });
      const anyOf = <T>(items: readonly T[]): T => items[numbers.pop()! % items.length]!;
      const parent = mkdtempSync(join(tmpdir(), 'faultline-weeks-'));
      onTestFinished(() => rmSync(parent, { recursive: true, force: true }));
      const clones = cloneForEach(parent, MEMBERS);
      const inEach = async (work: (club: Club, member: string) => Promise<void>): Promise<void> => {
        for (const [k, member] of MEMBERS.entries()) await inClone(clones[k]!, member, (club) => work(club, member));
        merge(clones);
      };
      const start = {
        'ddia.md': DOCUMENT,
        '.gitignore': 'private/\n',
        '.gitattributes': '* merge=union\n',
        'own.scenario.yaml': OWN,
      };
      for (const [name, text] of Object.entries(start)) writeFileSync(join(clones[0]!, name), text);
      await inClone(clones[0]!, 'Anna', async (club) => {
        for (const run of ['reply-lost', 'own.scenario.yaml']) await club.insert(run);
      });
      merge(clones);

      let [own, count] = ['own.scenario.yaml', 0];
      const act = async (club: Club, member: string): Promise<void> => {
        const text = `note${++count}-text`;
        const files = Object.entries(club.files).filter(
          ([name, content]) =>
            name.endsWith(`.${member.toLowerCase()}.notes.md`) &&
            !name.startsWith('private/') &&
            content.includes('-text'),
        );
        const action = files.length === 0 ? 'write' : anyOf(['write', 'secret', 'what-if', 'change', 'delete', 'hide']);
        const [file] = files.length === 0 ? [] : anyOf(files);
        const run = anyOf(['reply-lost', 'reply-lost', 'lease-pause', own]);
        if (action === 'write') await club.writeNote(run, text, { event: anyOf([3, 5]) });
        else if (action === 'secret') await club.writeNote(run, `secret${count}-text`, { isPrivate: true });
        else if (action === 'what-if') await club.writeOnWhatIf('reply-lost', text);
        else if (action === 'change') await club.edit(/note\d+-text/, text, file);
        else if (action === 'delete') await club.edit(/\n## [^]*?-text\n/, '', file);
        else await club.rename(file!, `private/${count}/${file!}`);
      };
      const review = async (club: Club): Promise<void> => {
        const shared = (): string[] =>
          wordsIn(
            Object.entries(club.files)
              .flatMap(([name, text]) => (name.startsWith('private/') ? [] : text))
              .join(),
          );
        const before = shared();
        await club.refresh(() => anyOf<Choice>(['select', 'select', 'decline']));
        expect(shared().filter((word) => !before.includes(word) || word.startsWith('secret'))).toEqual([]);
      };

      for (let k = 0; k < WEEKS; k++) {
        await inEach(async (club, member) => {
          for (let action = 0; action < ACTIONS_PER_WEEK; action++) await act(club, member);
        });
        await inClone(clones[k]!, MEMBERS[k]!, async (club) => {
          await club.rename(own, `own${k}.yaml`);
          await club.rename(`own${k}.yaml`, (own = anyOf([own, `own${k}.scenario.yaml`])));
        });
        merge(clones);
        // All members review concurrently, and the first one decides what their merge has left.
        await inEach(review);
        for (const [index, member] of MEMBERS.entries()) {
          await inClone(clones[index]!, member, review);
          merge(clones);
        }
        await inEach(async (club) => {
          const { deck, warning } = await club.exported();
          expect(textsOf(await club.refresh())).toEqual([]);
          expect(deck).not.toContain('secret');
          const others = warning
            .replace(
              / ddia\.md has (?:an inserted note|inserted notes) that match[^.]*\. That text is included, [^.]*\./,
              '',
            )
            .replace(
              / ddia\.md has \d+ inserted notes? whose originals? (?:is|are) gone[^.]*\. That text is included\./,
              '',
            )
            // A private file is not in Git, so another member's rename cannot update it.
            .replace(
              / The notes in private\/\S+ are not included, because its run \S+ is missing;.*?\.yaml\.(?= )/g,
              '',
            );
          expect(others).toMatch(/^$|^Exported page\.html: \d+ pages\. Included: /);
        });
      }
    },
  );
});
