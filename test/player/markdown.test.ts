/** Tests what a reader's Markdown means in the player, and where its pages end. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { pictureMarkdown } from '../../src/notes/user/inserted-picture';
import { buildDeck } from '../../src/player/build-deck';
import { root } from '../bundled';
import { memoryEnvironment } from './environment';

const PLAIN = 'faultline: 1\ntitle: Plain\nmodel: request-reply\n';
const FILES = {
  'club/p.scenario.yaml': PLAIN,
  'club/p.faultline.svg': '<svg x="0">\n<metadata id="faultline-scenario">p.scenario.yaml</metadata></svg>',
  'club/own.png': 'PNG',
};
const PICTURE = pictureMarkdown('p.faultline.svg', 'Plain');
const BLOCK = '```faultline\nscenario: p.scenario.yaml\n```';
const OWN = '<img alt="own" src="data:image/png;base64,UE5H">';

const build = (markdown: string, files: Record<string, string> = {}) =>
  buildDeck({ files: ['club/a.md'] }, memoryEnvironment({ ...FILES, ...files, 'club/a.md': markdown }));
const pagesOf = async (markdown: string) => (await build(markdown)).deck.pages;
const prefixed = (prefix: string, text: string): string => text.replace(/^/gm, prefix);
const items = (count: number, marker: string): string =>
  Array.from({ length: count }, (_, k) => `${marker} item ${k + 1}`).join('\n');

test.each([
  ['a <!-- private --> b\n\n<!--\nprivate\n\n# private\n-->', '<p>a  b</p>'],
  ['- a\n  <!-- private\n\n  private -->\n- b', '<ul><li><p>a</p></li><li><p>b</p></li></ul>'],
  ['a\n\n<!-- private\n\nprivate', '<p>a</p>'],
  ['~~a~~ <del>b</del> <B>c</B>', '<p><s>a</s> <s>b</s> <strong>c</strong></p>'],
  ['a<br>b<br/>c\\\nd\ne', '<p>a<br>b<br>c<br>d e</p>'],
  [
    '<details>\n<summary>More</summary>\n\n*a*\n\n</details>',
    '<details><summary>More</summary><p><em>a</em></p></details>',
  ],
  ['<details open>\n<summary>More</summary>\n\n*a*\n\n</details>', '<p><strong>More</strong></p><p><em>a</em></p>'],
  [
    'Q?\n\n<details><summary>Answer</summary>\n\nNo.\n\n</details>\n\nb',
    '<p>Q?</p><details><summary>Answer</summary><p>No.</p></details><p>b</p>',
  ],
  [
    '- a<details><summary>&lt;S</summary>b</details>c',
    '<ul><li><p>a</p><details><summary>&#60;S</summary><p>b</p></details><p>c</p></li></ul>',
  ],
  [
    '<details>\n\n## a\n\n<details>b</details>\n\n- c\n  </details>\n\nd',
    '<details><summary>Details</summary><h2>a</h2><details><summary>Details</summary><p>b</p></details><ul><li><p>c</p></li></ul></details><p>d</p>',
  ],
  ['> <details>a\n\nb', '<blockquote><details><summary>Details</summary><p>a</p></details></blockquote><p>b</p>'],
  [
    'one [[transactions#acid|transaction]]. See [[other]], `[[a]]`, [[1, 2]]',
    '<p>one transaction. See other, <code>[[a]]</code>, [[1, 2]]</p>',
  ],
  ['<kbd>Ctrl</kbd> <span style="color:red">a</span> 2<sup>8</sup>', '<p><code>Ctrl</code> a 2^8</p>'],
  ['<pre>\n a &lt; b\n  c</pre>', '<pre tabindex="0"><code>\n a &#60; b\n  c</code></pre>'],
  ['<script>\na\n\nb\n</script>\n\nc <style>d</style>\n\n<div><style>\ne\n\n- f\n\n</style></div>', '<p>c </p>'],
  ['List<String> and a < b', '<p>List&#60;String&#62; and a &#60; b</p>'],
  ['&copy; &#8594; &amp;lt; \\*', '<p>© → &#38;lt; *</p>'],
  [
    'https://example.org/a. notes.md',
    '<p><a href="https://example.org/a" rel="noreferrer">https://example.org/a</a>. notes.md</p>',
  ],
  [
    '<a title="href=x" href="https://example.org/?a&amp;b">a</a> <a href="javascript:x">b</a>',
    '<p><a href="https://example.org/?a&#38;b" rel="noreferrer">a</a> b</p>',
  ],
  ['> [!NOTE]\r\n> a\r\n\r\n[!TIP]', '<blockquote><p>Note:<br>a</p></blockquote><p>[!TIP]</p>'],
  [
    'a[^1] b[^Б] `[^1]` [^a-z]\n\n[^1]: Gray.\n[^б]: *Page* 2.',
    '<p>a[1] b[Б] <code>[^1]</code> [^a-z]</p><p>[1] Gray.</p><p>[б] <em>Page</em> 2.</p>',
  ],
  [
    '[^1]: a\n\n    *b*\n\n\t- c\n\nd[^1]\n\n    e',
    '<p>[1] a</p><p><em>b</em></p><ul><li><p>c</p></li></ul><p>d[1]</p><pre tabindex="0"><code>e\n</code></pre>',
  ],
  ['> [^1]: a\r\n>\r\n>     b\r\n\r\nc[^1]', '<blockquote><p>[1] a</p><p>b</p></blockquote><p>c[1]</p>'],
  [
    'x[^1]\n\n[^1]: a\n    - b\n    <!-- private\n\n    private -->',
    '<p>x[1]</p><p>[1] a</p><ul><li><p>b</p></li></ul>',
  ],
  [
    'x[^1]\n\n[^1]: a\n    ```\n    b\n\n    # c\n    ```',
    '<p>x[1]</p><p>[1] a</p><pre tabindex="0"><code>b\n\n# c\n</code></pre>',
  ],
  ['- [^1]: a\n  b\n- c[^1]', '<ul><li><p>[1] a b</p></li><li><p>c[1]</p></li></ul>'],
  ['- [ ] a\n- [x] b', '<ul><li><p>☐ a</p></li><li><p>☑ b</p></li></ul>'],
  [
    '$a*b*c$ costs $5 or $6\n\n$$\nx_1 \\\\ y_1\n$$',
    '<p><code>a*b*c</code> costs $5 or $6</p><p><code>x_1 \\\\ y_1</code></p>',
  ],
  ['\uFEFF---\r\n# private\r\n\r\nтема: private\r\n---\r\na', '<p>a</p>'],
  ['<p align="center"><img width=9 src="own.png" alt=own onerror="x"></p>', `<p>${OWN}</p>`],
  ['- a ![own](own.png?raw=true) b', `<ul><li><p>a ${OWN} b</p></li></ul>`],
  ['![own](data:image/png;base64,UE5H)', `<p>${OWN}</p>`],
])('%j has its meaning of the preview', async (markdown, expected) => {
  expect((await pagesOf(markdown)).map(({ html }) => html)).toEqual([expected]);
});

describe('a hidden element', () => {
  const attributes = ['hidden', 'HIDDEN=""', 'id=x hidden="hidden"', 'style="color:red; display: none"'];
  test.each([
    ['a <span %>private</span>b', '<p>a b</p>'],
    ['a <span %><span>private</span> **private**</span>b', '<p>a b</p>'],
    ['a <span %>private\n\nb', '<p>a </p><p>b</p>'],
    ['a <img % src="own.png" alt="private">b', '<p>a b</p>'],
    ['<div %>\n\n# private\n\n- private\n\n```\nprivate\n```\n\n<div>private</div>\n\n</div>\n\nb', '<p>b</p>'],
    ['<div %>\n\n| private |\n| - |\n| private |\n\n> private\n\n---\n\n</div>\n\nb', '<p>b</p>'],
    ['<div %>\n\nprivate\n\n</div>a<div %>\n\nprivate\n\n</div>', '<p>a</p>'],
    ['<div><span %>private</div>b', '<p>b</p>'],
    ['<ul><li %>private<ul><li>private</ul><li>b</ul>', '<p>b</p>'],
    ['<p %>private<p>b', '<p>b</p>'],
    ['<pre %>\nprivate\n</pre>\n\nb', '<p>b</p>'],
    ['### a<span %>private</span>', '<h2>a</h2>'],
    ['b\n\n<div %>\n\nprivate', '<p>b</p>'],
  ])('is not in the file: %j', async (markdown, expected) => {
    for (const attribute of attributes) {
      const { deck } = await build(markdown.replaceAll('%', attribute));
      expect(deck.pages.map(({ html }) => html)).toEqual([expected]);
      expect(JSON.stringify(deck)).not.toContain('private');
    }
  });

  test.each(['aria-hidden="true"', 'title="a hidden b"', 'class=hidden', 'style="overflow: hidden"'])(
    'is not implied by %s',
    async (attribute) => expect((await pagesOf(`<b ${attribute}>a</b>`))[0]!.html).toBe('<p><strong>a</strong></p>'),
  );
});

test.each([
  ['<table><tr><th>a<th>b<th>c<tr><td>1<td><td>3</table>', '[a][b][c]/(1)()(3)/'],
  ['<table><tr><td>a</td><td>b</td></tr>\n<tr><td>*c*</td></tr></table>', '(a)(b)/(*c*)()/'],
  ['<table><tr><td colspan=2>a<td rowspan="2">b<td>c<tr><td>1<td>2<td>4</table>', '(a)()(b)(c)/(1)(2)()(4)/'],
  [
    '<table>\n<tr><td>\n\n*a*\n\n- b\n\n</td><td></td><td>c</td></tr>\n\n</table>\n\nd',
    '(<em>a</em><br>b)()(c)/<p>d</p>',
  ],
  ['a <table><caption>b</caption><tbody><tr><td>c</table> d', '<p>a </p><p>b</p>(c)/<p> d</p>'],
  ['<table><tr><td><table><tr><td>a<td><td>c</table><td>d</table>', '(a |  | c)(d)/'],
  ['<table><tr hidden><td>private<tr><th>a<td>b</table>', '(a)(b)/'],
])('the HTML table %j keeps its columns', async (markdown, expected) => {
  const signs: Record<string, string> = { '<th>': '[', '</th>': ']', '<td>': '(', '</td>': ')', '</tr>': '/' };
  const [page] = await pagesOf(markdown);
  expect(page!.html.replace(/<\/?t[^>]*>/g, (tag) => signs[tag] ?? '')).toBe(expected);
});

test('a comment or a hidden element in a pinned note is not in the file', async () => {
  const scenario = `${PLAIN}about: b\nnotes:\n  - text: a <!-- private -->\n  - text: <!-- private -->\n  - text: <b hidden>private</b>\n`;
  const { deck } = await build(BLOCK, { 'club/p.scenario.yaml': scenario });
  expect(deck.pages[0]!.run!.notes.map(({ html }) => html)).toEqual(['<p>a </p>']);
  expect(JSON.stringify(deck)).not.toContain('private');
});

test('references and links to headings work across pages', async () => {
  const pages = await pagesOf('# A\n\n[a][r] [b](#итог) [c](#none)\n\n# Итог\n\n## C\n\nc\n\n[r]: https://example.org');
  expect(pages[0]!.html.match(/href="[^"]*"/g)).toEqual(['href="https://example.org"', `href="#${encodeURI('итог')}"`]);
  expect(pages.map(({ anchors }) => anchors)).toEqual([['a'], ['итог', 'c']]);
});

describe('a diagram', () => {
  const long = 'word '.repeat(80);
  test.each([
    ['a picture at a nested bullet', `- a\n  - ${long}\n\n${prefixed('    ', PICTURE)}\n\n  - after`],
    ['a block at a nested bullet', `1. a\n   - ${long}\n${prefixed('     ', BLOCK)}\n   - after`],
    ['a picture in the paragraph of a bullet', `- ${long}\n  ![d](p.faultline.svg)\n- after`],
    ['a block in a quote in a list', `- ${long}\n${prefixed('  > ', BLOCK)}\n  > after`],
    ['a picture in a table', `| ${long} |\n| - |\n| ![d](p.faultline.svg) |\n\nafter`],
    ['a block in an answer', `> **Question.** ${long}\n>\n> **Answer.** So:\n${prefixed('> ', BLOCK)}\n\nafter`],
  ])('steps between the text before and after it: %s', async (_, markdown) => {
    const pages = await pagesOf(markdown);
    expect(pages.map(({ run, html }) => run?.notes ?? html.match(/word(?= *<)|after|Plain|faultline/g))).toEqual([
      ['word'],
      [],
      ['after'],
    ]);
  });

  test('has its short bullet and an edited caption as notes', async () => {
    const pages = await pagesOf(`- a\n\n${prefixed('  ', PICTURE.replace('*Plain*', '*Mine*'))}`);
    expect(pages.map(({ run }) => run?.notes.map(({ html }) => html))).toEqual([
      ['<ul><li><p>a</p></li></ul>', '<p>Mine</p>'],
    ]);
  });
});

describe('the title of a diagram', () => {
  const textsOf = async (markdown: string) =>
    (await pagesOf(markdown)).flatMap(({ title, run }) => [title, ...run!.notes.map(({ html }) => html)]);

  test.each([
    PICTURE,
    '```faultline\nscenario: p.scenario.yaml\ncaption: Plain\n```',
    '```mermaid\nsequenceDiagram\ntitle Plain\nA->>B: get\n```',
    '```plantuml\n@startuml\ntitle Plain\nA -> B: get\n@enduml\n```',
  ])('appears once, also if a heading names the page: %j', async (diagram) => {
    expect(await textsOf(diagram)).toEqual(['Plain']);
    expect(await textsOf(`## Plain\n\n${diagram}`)).toEqual(['Plain']);
    expect(await textsOf(`## Week 1\n\n${diagram}`)).toEqual(['Week 1', '<p>Plain</p>']);
  });

  test('is not invented for an untitled diagram', async () => {
    expect(await textsOf('## Week 1\n\n```mermaid\nsequenceDiagram\nA->>B: get\n```')).toEqual(['Week 1']);
  });

  test('does not reveal the answer to a prediction', async () => {
    const prediction =
      '> **Predict** from `1` in [Run](p.scenario.yaml): what?\n>\n> - [x] a\n> - [ ] b\n>\n> **Answer.** a';
    expect(await textsOf(`## Week 1\n\n${PICTURE}\n\n${prediction}`)).toEqual(['Week 1']);
    const title = 'Lost reply: the retry charges twice';
    const lesson = `## Week 1\n\n~~~faultline\nscenario: reply-lost\ncaption: "${title}"\n~~~`;
    expect(await textsOf(lesson)).not.toContain(`<p>${title}</p>`);
  });
});

describe('a long list', () => {
  test('keeps its items, their order and their numbers across pages', async () => {
    const pages = await pagesOf(`# List\n\n${items(40, '3.')}`);
    const firsts = pages.map(({ html }) => /^<ol start="(\d+)"><li><p>item (\d+)/.exec(html)!.slice(1).map(Number));
    expect(firsts.map(([start, item]) => start! - item!)).toEqual([2, 2, 2]);
    expect(pages.flatMap(({ html }) => html.match(/item \d+/g)).join('\n')).toBe(items(40, '').replace(/^ /gm, ''));
    expect(pages.map(({ title, isContinued }) => [title, isContinued])).toEqual([
      ['List', false],
      ['List', true],
      ['List', true],
    ]);
  });

  test('does not repeat the number of an item that a diagram interrupts', async () => {
    const pages = await pagesOf(`1. a\n2. b\n${prefixed('   ', BLOCK)}\n   more\n3. c`);
    expect(pages.at(-1)!.html).toBe('<ol start="2"><li class="p-continued"><p>more</p></li><li><p>c</p></li></ol>');
  });

  test('keeps an item with its children', async () => {
    const pages = await pagesOf(`${items(10, '-')}\n- parent\n${items(8, '  -')}`);
    expect(pages[1]!.html).toMatch(/^<ul><li><p>parent<\/p><ul>/);
  });

  test('has pages for the headings in its bullets', async () => {
    const pages = await pagesOf(`# A\n\n1. #### One\n${items(10, '   -')}\n2. #### Two\n${items(10, '   -')}`);
    expect(pages.map(({ title, html }) => [title, html.slice(0, 25)])).toEqual([
      ['A', '<h3>1. One</h3><ul><li><p'],
      ['2. Two', '<ul><li><p>item 1</p></li'],
    ]);
  });
});

test('the notes of a club lose no line, and show no comment', async () => {
  const markdown = readFileSync(join(root, 'test/fixtures/club-notes.md'), 'utf8');
  const text = (await pagesOf(markdown)).map(({ title, html }) => title + html).join('');
  expect(markdown.match(/\p{Script=Cyrillic}+/gu)!.filter((word) => !text.includes(word))).toEqual([
    ...['Читаем', 'конспект', 'клуба'],
    // The anchors of the table of contents.
    ...['главы', 'глава', 'транзакции'],
  ]);
  expect(text).not.toContain('fixture');
});

test('warns of omitted images, and once of the files outside the folder', async () => {
  const { deck, warnings, errors } = await build(
    '![gone](gone.faultline.svg) ![](big.png) ![](../x/plan.svg) ![](own.png)\n\n[Run](../x/q.scenario.yaml)',
    { 'club/big.png': 'x'.repeat(5_000_001), 'x/plan.svg': '<svg/>', 'x/q.scenario.yaml': PLAIN },
  );
  expect([errors, warnings]).toEqual([
    [],
    [
      'The export contains files from outside the folder of a.md: ../x/plan.svg, ../x/q.scenario.yaml.',
      'The image gone.faultline.svg of a.md is omitted: club/gone.faultline.svg is missing.',
      'The image big.png of a.md is omitted: it is larger than 5 MB.',
    ],
  ]);
  expect(deck.pages[0]!.html).toContain('<span class="p-missing">Image: gone</span>');
});

test.each(['reply-lost', 'reply-lost.scenario.yaml'])('a block resolves %s as `extend` does', async (name) => {
  const block = `\`\`\`faultline\nscenario: ${name}\n\`\`\``;
  expect([...(await build(block)).sources.values()]).toEqual(['media/scenarios/ch8/reply-lost.scenario.yaml']);
  const own = 'club/reply-lost.scenario.yaml';
  expect([...(await build(block, { [own]: PLAIN })).sources.values()]).toEqual([own]);
  expect((await build(block.replace(name, `./${name}`))).omissions).toHaveLength(1);
});

describe('a link to a run inside other text', () => {
  const LINK = '[it](p.scenario.yaml)';

  test.each([`- [ ] Try ${LINK} or ${LINK}`, `**${LINK}**`, `| ${LINK} |\n| - |`])(
    'has a warning: %s',
    async (text) => {
      const { warnings } = await build(`# A\n\n${text}`);
      expect(warnings).toEqual([expect.stringContaining('line 3: The link to p.scenario.yaml becomes plain text')]);
    },
  );

  test.each([LINK, '[it](./p.scenario.yaml)', BLOCK, PICTURE])('has no warning beside %s', async (diagram) => {
    expect((await build(`Try ${LINK}.\n\n${diagram}`)).warnings).toEqual([]);
  });
});

test('several flowcharts have one warning', async () => {
  const sections = ['A', 'B', 'C'].map((title) => `# ${title}\n\n~~~mermaid\nflowchart TD\n  a --> b\n~~~\n`);
  expect((await build(sections.join('\n'))).warnings).toEqual([
    expect.stringMatching(/^Page “A” and 2 other pages: A Mermaid diagram is shown as its source/),
  ]);
});
