/** Tests the lines and the texts of the warnings of live errors. */
import * as fc from 'fast-check';
import MarkdownIt from 'markdown-it';
import { describe, expect, test } from 'vitest';
import type { Uri } from 'vscode';
import type { LivePlace, LiveProblem } from '../../../src/host/live/live-problems';
import { movedLine } from '../../../src/host/live/warnings/moved-line';
import { createWarnedLines } from '../../../src/host/live/warnings/warned-lines';
import { hoverMarkdown, messageOf } from '../../../src/host/live/warnings/warning-texts';

interface Options extends Partial<Omit<LivePlace, 'last'>> {
  readonly message?: string;
  readonly trace?: string;
  readonly state?: LiveProblem['state'];
}

const FILE = 'file:///work/a.js' as unknown as Uri;

function problemAt(
  line: number,
  { message = 'no user', trace = 't1', state = 'open', ...rest }: Options = {},
): LiveProblem {
  const problem = { key: message, kind: 'TypeError', error: { type: 'TypeError', message } };
  const last = {
    trace,
    startMs: new Date(2027, 0, 8, 21, 25, 34).getTime(),
    request: { line: 'GET /users?id=7' },
    problem,
  };
  const verdict = { kind: state === 'passed' ? 'passed' : 'no-edit' };
  const place = { uri: FILE, path: '/app/a.js', line, count: 1, last, verdict, isHint: false, ...rest };
  return { problem, state, places: [place] } as unknown as LiveProblem;
}

const warningOf = ({ problem, places: [place] }: LiveProblem) => ({ problem, place: place! });

/** A file whose lines are the words of a text. `shown` has the warned lines, from 1. */
function fileWith(words: string) {
  const file = { saved: words, latest: words, shown: [] as number[], reads: 0 };
  const read = async (text: string): Promise<string> => (file.reads++, text.replaceAll(' ', '\n'));
  const warned = createWarnedLines({
    savedText: () => read(file.saved),
    latestText: () => read(file.latest),
    show: (_, lines) => (file.shown = lines.map(({ line }) => line + 1)),
  });
  return {
    file,
    warned,
    async receive(...problems: LiveProblem[]): Promise<number[]> {
      await warned.setProblems(problems);
      return file.shown;
    },
    async type(text: string): Promise<number[]> {
      file.latest = text;
      await warned.refresh(FILE);
      return file.shown;
    },
  };
}

describe('a warning', () => {
  test('follows its line, leaves with its text, and returns after Undo', async () => {
    const { receive, type } = fileWith('a bug c');
    expect(await receive(problemAt(2))).toEqual([2]);
    expect(await type('x y a \t\tbug c')).toEqual([4]);
    expect(await type('x y a fixed c')).toEqual([]);
    expect(await type('a c bug')).toEqual([3]);
  });

  test('has the line of the saved text, although the editor has unsaved edits', async () => {
    const { receive, type } = fileWith('a bug c');
    await type('x a bug c');
    expect(await receive(problemAt(2))).toEqual([3]);
  });

  test('stays on its text if the program has not been restarted, and moves if it has', async () => {
    const { file, receive } = fileWith('a bug c');
    await receive(problemAt(2));
    file.saved = file.latest = 'x a bug c';
    expect(await receive(problemAt(2, { trace: 't2' }))).toEqual([3]);
    expect(await receive(problemAt(4, { trace: 't3' }))).toEqual([4]);
  });

  test('returns to a changed line only if its error recurs', async () => {
    const { file, receive } = fileWith('a bug c');
    await receive(problemAt(2));
    file.saved = file.latest = 'a attempt c';
    const other = problemAt(3, { message: 'other' });
    expect(await receive(other, problemAt(2))).toEqual([3]);
    expect(await receive(problemAt(2, { trace: 't2' }), other)).toEqual([2, 3]);
  });

  test('needs an open problem or a hint, one file of the workspace, and a line of that file', async () => {
    const { receive, warned } = fileWith('a b c d');
    const passed = [problemAt(1, { state: 'passed' }), problemAt(2, { state: 'passed', isHint: true })];
    expect(await receive(...passed, problemAt(3, { uri: undefined }), problemAt(9), problemAt(0))).toEqual([2]);
    expect([await receive(), warned.isWatching]).toEqual([[], false]);
  });

  test.each([
    ['x y a bug c', 4],
    ['x y a fixed c', 4],
    ['fixed c', 2],
  ])('that has passed still leads to its line in “%s”', async (text, line) => {
    const { file, receive, warned } = fileWith('a bug c');
    await receive(problemAt(2));
    file.saved = file.latest = text;
    expect(await receive(problemAt(2, { state: 'passed' }))).toEqual([]);
    expect(['no user', 'other'].map((key) => warned.follow({ key }, FILE, 2))).toEqual([line, undefined]);
  });

  test('is shown for the 100 newest places', async () => {
    const lines = Array.from({ length: 150 }, (_, n) => n + 1);
    const { receive } = fileWith(lines.join(' '));
    expect(await receive(...lines.map((line) => problemAt(line)))).toEqual(lines.slice(0, 100));
  });

  test('reads no file for an unchanged list, or for an edit of another file', async () => {
    const { file, receive, warned } = fileWith('a bug');
    await receive(problemAt(2));
    file.reads = 0;
    await receive(problemAt(2));
    await warned.refresh('file:///work/b.js' as unknown as Uri);
    expect(file.reads).toBe(0);
  });
});

test.each([
  ['a save b save c', 1, 'a fixed b save c', undefined],
  ['a save b save c', 3, 'x a fixed b save c y', 4],
  ['a save b save c', 1, 'x a fixed b save c y', undefined],
  ['a save b', 1, 'save x a save b y', 3],
])('among equal lines in “%s”, line %i of “%s” is %s', (before, line, after, expected) => {
  expect(movedLine(before.split(' '), line, after.split(' '))).toBe(expected);
});

test('a line is found after any edits of other lines, although the file has copies of it', async () => {
  const lines = fc.array(fc.record({ text: fc.constantFrom<string>('bug', 'a', 'b'), edit: fc.nat(3) }), {
    minLength: 1,
  });
  await fc.assert(
    fc.property(lines, fc.nat(), (all, seed) => {
      const line = seed % all.length;
      const before = all.map(({ text }, n) => ({ text: n === line ? 'bug' : text }));
      const edited = (each: { text: string }, n: number) =>
        all[n]!.edit === 0 ? [{ text: 'new' }, each] : all[n]!.edit === 1 && each.text !== 'bug' ? [] : [each];
      const after = before.flatMap(edited);
      const textsOf = (version: typeof before): string[] => version.map(({ text }) => text);
      expect(movedLine(textsOf(before), line, textsOf(after))).toBe(after.indexOf(before[line]!));
    }),
  );
});

test('a message has the error, the count and the last request', () => {
  expect([1, 3].map((count) => messageOf(warningOf(problemAt(1, { count }))))).toEqual([
    'TypeError: no user\nOnce, at 21:25:34: GET /users?id=7',
    'TypeError: no user\n3 times, last at 21:25:34: GET /users?id=7',
  ]);
});

test('a hover has only its own links, whose arguments arrive unchanged', async () => {
  const markdown = new MarkdownIt({ linkify: true, html: true });
  const pieces = [
    '[x](command:quit)',
    ')',
    '"',
    '`',
    '``',
    '\\',
    '%22',
    '\n\n',
    '<a href=x>',
    'http://example.com',
    'я',
    ' ',
  ];
  const text = fc.array(fc.constantFrom(...pieces), { minLength: 1, maxLength: 5 }).map((all) => all.join(''));
  await fc.assert(
    fc.property(fc.array(text, { minLength: 1, maxLength: 3 }), (texts) => {
      const warnings = texts.map((message) => warningOf(problemAt(1, { message, trace: message })));
      const targets = [...markdown.render(hoverMarkdown(warnings)).matchAll(/<a href="?([^">]*)/g)].map(([, href]) => {
        const [command, query] = href!.split('?');
        return [command, JSON.parse(decodeURIComponent(decodeURIComponent(query!)))];
      });
      const expected = texts.flatMap((each) => [
        ['command:faultline.showReceived', [each]],
        ['command:faultline.dismissProblem', [each]],
      ]);
      expect(targets).toEqual(expected);
    }),
  );
});
