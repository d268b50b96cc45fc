/** Tests that an insertion changes the meaning of no existing text. The oracle is a parser without our plugins. */
import * as fc from 'fast-check';
import MarkdownIt from 'markdown-it';
import { expect, test, vi } from 'vitest';
import { SUMMARIES } from '../../../src/notes/course/summaries';
import { summaryMarkdown } from '../../../src/notes/course/summary-markdown';
import { summaryPlace } from '../../../src/notes/matching/summary-place';
import { insertionAt, insertionBelow } from '../../../src/notes/user/picture-edit';
import type { PictureEdit } from '../../../src/notes/user/picture-edit';
import { RUN_SEED, scaled } from '../../sampling';

const parser = new MarkdownIt({ html: true });
const [CH7, CH8] = ['## Chapter 7. Transactions', '## Chapter 8. The trouble with distributed systems'];

function edited(markdown: string, { line, end, text }: PictureEdit): string {
  const lines = markdown.split('\n');
  return lines.with(line, lines[line]!.slice(0, end) + text + lines[line]!.slice(end)).join('\n');
}

function withSummary(markdown: string, body = ''): string {
  const { point, level } = summaryPlace(markdown, 'ddia.md', 'ch7', 'first');
  return edited(markdown, insertionAt(markdown, point, `${'#'.repeat(level)} NEW${body}`));
}

/** Returns each text with its enclosing elements. Lists and items are numbered, so that a split list differs. */
function textsOf(markdown: string): string[] {
  const path: string[] = [];
  const texts: string[] = [];
  let count = 0;
  for (const { type, tag, nesting, content } of parser.parse(markdown, {})) {
    if (nesting > 0) path.push(type.includes('list') ? tag + count++ : tag);
    else if (nesting < 0) path.pop();
    else texts.push(`${path.join(' ')} ${type}: ${content.trimEnd()}`);
  }
  return texts;
}

test.each([
  ['an outline', `- # DDIA\n\t- ${CH7}\n\t\t- a@\n\t- ${CH8}\n\t\t- b`, '      ### NEW\n'],
  ['a flat outline', `- ${CH7}\n- a@\n- ${CH8}`, '  ### NEW\n'],
  ['folds', `<details>\n\n${CH7}\n\na@\n\n</details>\n<details>\n\n${CH8}\n\n</details>`, '### NEW'],
  ['a final fold', `${CH7}\n\n<details>\n\na\n\n</details>@\n\n<details>\n\n${CH8}\n\n</details>`, '### NEW'],
  ['an anchor', `${CH7}\n\na@\n\n---\n\n<a name="8"></a>\n${CH8}`, '### NEW'],
  ['an anchor directly below a text', `${CH7}\n\na@\n<a name="8"></a>\n${CH8}`, '### NEW\n'],
  ['sections of the same level', `${CH7}\n\n## Plan\n\na@\n\n${CH8}`, '## NEW'],
  ['an appendix', `${CH7}\n\n### Plan\n\na@\n\n## Links`, '### NEW'],
  ['a commented heading', `${CH7}\n\n%%\n\na\n\n${CH8}\n\n%%@`, '### NEW\n'],
  ['footnotes', 'a[^1]@\n\n[^1]: b c\n', '## NEW'],
])('a summary ends its chapter in notes with %s', (_, template, inserted) => {
  expect(withSummary(template.replace('@', ''))).toBe(template.replace('@', `\n\n${inserted}`));
});

test.each(['%%\na\n\nb\n%%', 'a\n%%\n\nb\n\n%%', '%%b\n\nc%% d\n%%\n\ne\n%%'])(
  'a picture for any line of %j follows the comment',
  (comment) => {
    const markdown = `${comment}\n\nz`;
    for (const line of comment.split('\n').keys())
      expect(edited(markdown, insertionBelow(markdown, line, 'NEW'))).toBe(`${comment}\n\nNEW\n\nz`);
  },
);

test.each([
  ['a\n\n%%\nb\n\n# c\n', 'a\n\nNEW\n\n%%\nb\n\n# c\n'],
  ['a\n%% b\n\nc', 'a\n\nNEW\n\n%% b\n\nc'],
  ['- a\n  - %% b\n\nc', '- a\n\n  NEW\n\n  - %% b\n\nc'],
  ['%%\nb', 'NEW\n\n%%\nb'],
  ['---\nk: v\n---\n%%\nb', '---\nk: v\n---\n\nNEW\n\n%%\nb'],
])('a picture for any line of %j precedes the unclosed comment', (markdown, expected) => {
  for (const line of markdown.split('\n').keys())
    expect(edited(markdown, insertionBelow(markdown, line, 'NEW'))).toBe(expected);
});

test('a vertical bar stays in its cell of a summary', () => {
  const tables = [{ head: [{ text: 'a' }], rows: [[{ text: '`b || c` | d' }]] }];
  vi.spyOn(SUMMARIES, 'get').mockReturnValueOnce({ sections: [{ question: 'Why?', tables }] } as never);
  expect(parser.render(summaryMarkdown('ch7', 'first', 2))).toContain('<td><code>b || c</code> | d</td>');
});

const LEAVES = [
  CH7,
  CH8,
  '### Plan',
  'a',
  'a\nb',
  'a\n===',
  '```\na\n\n# b\n```',
  '    a\n\n    b',
  '| a |\n| - |\n| b |',
  '<!--\n\na\n-->',
  '<a name="a"></a>',
];
const MARKERS = [
  ['- ', '  '],
  ['10. ', '    '],
  ['*   ', '    '],
  ['-\t', '\t'],
  ['+\n  ', '  '],
] as const;

const { blocks } = fc.letrec<{ blocks: string; block: string; list: string }>((tie) => ({
  blocks: fc.array(tie('block'), { minLength: 1, maxLength: 4 }).map((each) => each.join('\n\n')),
  block: fc.oneof(
    { maxDepth: 3 },
    fc.constantFrom(...LEAVES),
    tie('list'),
    tie('blocks').map((text) => text.replace(/^/gm, '> ')),
    tie('blocks').map((text) => `<details>\n<summary>a</summary>\n\n${text}\n\n</details>`),
  ),
  list: fc
    .tuple(fc.constantFrom(...MARKERS), fc.array(tie('blocks'), { minLength: 1, maxLength: 3 }))
    .map(([[marker, indent], items]) =>
      items.map((item) => marker + item.replace(/\n(?=.)/g, `\n${indent}`)).join('\n'),
    ),
}));

test('generated Markdown parses as before around a picture and a summary', { tags: 'slow' }, async () => {
  const property = fc.property(
    blocks,
    fc.constantFrom('', '\n', '\n\n~~~\nunclosed\n'),
    fc.nat(),
    (body, end, cursor) => {
      const markdown = body + end;
      const line = cursor % markdown.split('\n').length;
      const illustrated = edited(
        markdown,
        insertionBelow(markdown, line, '![NEW](a.faultline.svg)\n\n> **Rule (a):** NEW'),
      );
      const result = withSummary(illustrated, '\n\n| NEW |\n| - |');
      const texts = textsOf(result);
      expect(
        texts.filter((text) => !text.includes('NEW')),
        result,
      ).toEqual(textsOf(markdown));
      expect(
        texts.filter((text) => /inline: .*NEW/.test(text)),
        result,
      ).toHaveLength(4);
    },
  );
  await fc.assert(property, { numRuns: scaled(5_000, 400), seed: RUN_SEED });
});

test.each(['*Source: [a.json](a.json#step=0)*', '<!-- faultline publish 3fa2c1 -->\n\n_Source: [a.json](a.json)_'])(
  'a second picture of a recording follows the notes, the link and the report of the first: %j',
  (link) => {
    const blocks = ['![Timeline: a](a.faultline.svg)', '> **A · Anna:** Slow.', link, '> **Report (a):** 8 spans'];
    const markdown = ['# Review', ...blocks].join('\n\n');
    for (const line of [0, 2, 4])
      expect(edited(markdown, insertionBelow(markdown, line, 'NEW'))).toBe(`${markdown}\n\nNEW\n`);
  },
);
