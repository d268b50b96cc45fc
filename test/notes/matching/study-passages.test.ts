/** Tests which passages of study notes are about a scenario, their order, and how they are quoted. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { quotationOf } from '../../../src/notes/matching/quotation';
import { createStudyReader, rankPassages } from '../../../src/notes/matching/study-passages';
import { blocksHtml } from '../../../src/player/blocks-html';
import { PUZZLES } from '../../../src/puzzles/catalogue';
import { bundledGallery, root } from '../../bundled';
import { LINE_ENDINGS } from './line-endings';

const gallery = bundledGallery();
const readStudyNotes = createStudyReader(gallery, PUZZLES);

describe.each(LINE_ENDINGS)('with %s', (_name, ending) => {
  const read = (markdown: string, path: string) => readStudyNotes(markdown.replaceAll('\n', ending), path);

  function passagesOf(id: string, markdown: string) {
    const scenario = gallery.scenarios.find((each) => each.id === id)!;
    return rankPassages(gallery, scenario, read(markdown, '').passages(scenario));
  }

  function quoted(id: string, markdown: string) {
    const { blocks, ...rest } = quotationOf(passagesOf(id, markdown)[0]!);
    return { ...rest, html: blocksHtml(blocks) };
  }

  describe('the order of passages', () => {
    const BOLD = 'Each doctor sees the other on call, and this **write skew** leaves the ward empty.';
    const PASSING = 'Our rota service once had a bug that turned out to be write skew.';
    test.each([
      ['prose, a bare term', `# Chapter 7\n\n${PASSING}`, '# Chapter 7\n\n- Write skew'],
      ['a bare term, an address', '# Chapter 7\n\n- Write skew', '# Chapter 7\n\n- https://example.org/write-skew'],
      ['its chapter, another', `# Chapter 7\n\n${PASSING}`, `# Chapter 5\n\n${BOLD}`],
      ['bold, passing', `# Chapter 7\n\n${BOLD}`, `# Chapter 7\n\n${PASSING}`],
      ['a heading, passing', '# Chapter 7\n\n## Write skew\nBoth doctors leave the ward.', `# Chapter 7\n\n${PASSING}`],
    ])('%s', (_, better, worse) => {
      const textsOf = (markdown: string) => passagesOf('isolation-write-skew', markdown).map(({ block }) => block.text);
      const expected = [...textsOf(better), ...textsOf(worse)];
      expect(expected).toHaveLength(2);
      expect(textsOf(`${better}\n\n${worse}`)).toEqual(expected);
      expect(textsOf(`${worse}\n\n${better}`)).toEqual(expected);
    });
  });

  test.each([
    ['a table of contents', '1. [Write skew](#write-skew)'],
    ['code', '```\nWrite skew\n```'],
    ['a comment', '<!--\n\n- Write skew\n\n-->'],
    ['front matter', '---\ntopic: write skew\n---'],
    ['one name of many', 'We went through dirty reads, lost updates, read skew and write skew in one evening.'],
  ])('%s is no passage', (_, markdown) => {
    expect(passagesOf('isolation-write-skew', markdown)).toEqual([]);
  });

  describe('a quotation', () => {
    test('joins wrapped lines, also within a name', () => {
      const markdown =
        '## Anomalies\nBoth doctors leave the ward, which is called **write\nskew** in the book.\n\nNext.';
      expect(quoted('isolation-write-skew', markdown)).toEqual({
        heading: 'Anomalies',
        html: '<p>Both doctors leave the ward, which is called <strong>write skew</strong> in the book.</p>',
      });
      expect(read(markdown, '').passageAt(2)?.block.line).toBe(1);
    });

    test('of a bare term has its sub-items', () => {
      expect(quoted('isolation-write-skew', '## Plan\n- *Write skew*\n\t- doctors\n\t\t- two\n- Other')).toEqual({
        heading: 'Plan',
        term: 'Write skew',
        html: '<ul><li><p>doctors</p><ul><li><p>two</p></li></ul></li></ul>',
      });
    });

    test('of a heading has the text up to the next heading', () => {
      expect(quoted('isolation-write-skew', '## 1. Write skew\nBoth doctors leave the ward.\n## Other\nText.')).toEqual(
        {
          heading: '1. Write skew',
          html: '<p>Both doctors leave the ward.</p>',
        },
      );
    });

    test.each([
      ['a comment', '<!--\nPrivate.\n-->'],
      ['a comment with a blank line in an element', '<div>\n<!--\n\nPrivate.\n\n-->\n</div>'],
      ['a folded section', '<details>\n<summary>Hint</summary>\n\nPrivate.\n\n</details>'],
      ['a hidden element', '<div hidden>\n\n## Private\n\n</div>'],
      ['a link definition', '[//]: # (\nPrivate.\n)'],
      ['a question', '> **Question.** Why?\n>\n> **Answer.** Private.'],
      [
        'a prediction',
        '> **Predict** from `timer:2` in [A](a.scenario.yaml)\n>\n> - [x] Yes\n>\n> **Answer.** Private.',
      ],
    ])('omits %s', (_, hidden) => {
      const markdown = `## Write skew\n\nBoth doctors leave the ward.\n\n${hidden}\n\nEnd.`;
      expect(quoted('isolation-write-skew', markdown).html).toBe('<p>Both doctors leave the ward.</p><p>End.</p>');
    });

    test('of a plan without bullets is one line, which keeps its number after a comment', () => {
      const [passage] = passagesOf('isolation-write-skew', 'Plan <!-- a\nb -->\nWrite skew\nOther');
      expect(passage!.block).toMatchObject({ line: 2, end: 3, text: 'Write skew' });
    });

    test('has no markup, image or command of the file', () => {
      const markup = '<img src=x onerror=f()> <script>f()</script> [link](command:f) List<T> <b onclick=f()>b</b>';
      const { html } = quoted('isolation-write-skew', `**Write skew** leaves the ward without a doctor ${markup}`);
      expect(html.replace(/<\/?(?:p|strong)>/g, '').replace(/ +/g, ' ')).toBe(
        'Write skew leaves the ward without a doctor link List&#60;T&#62; b',
      );
    });
  });
});

test('the filter for a scenario drops no passage that the matcher finds', { tags: 'slow' }, () => {
  const pages = ['test/fixtures/club-notes.md', 'media/notes/ch8/timeouts.md'];
  const document = readStudyNotes(pages.map((path) => readFileSync(join(root, path), 'utf8')).join('\n'), '');
  const all = document.passages();
  expect(all.length).toBeGreaterThan(50);
  for (const scenario of gallery.scenarios)
    expect(rankPassages(gallery, scenario, document.passages(scenario)), scenario.id).toEqual(
      rankPassages(gallery, scenario, all),
    );
});
