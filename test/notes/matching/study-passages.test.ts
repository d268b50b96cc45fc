/** Tests which passages of study notes are about a scenario, their order, and how they are quoted. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { WORDING_BY_SCENARIO } from '../../../src/notes/matching/key-points';
import { rankPassages } from '../../../src/notes/matching/passage-ranking';
import { quotationOf } from '../../../src/notes/matching/quotation';
import {
  APPROXIMATE_NAMES,
  AREAS,
  ASPECTS,
  COMMON_TERMS,
  PRODUCTS,
  SETTINGS,
} from '../../../src/notes/matching/relevance';
import { createStudyReader } from '../../../src/notes/matching/study-passages';
import { blocksHtml } from '../../../src/player/html/blocks-html';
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

  test.each([
    '#writeSkew #consistency',
    '- #write-skew #isolation/snapshot',
    '**Tags:** #writeSkew, #транзакции',
    '[28] Hal Berenson and Jim Gray: “Write skew in snapshot isolation,” at ACM SIGMOD, May 1995.',
    '1. Alan Fekete, Elizabeth O’Neil, et al.: “Write skew in snapshot isolation,” ACM TODS, June 2005.',
    '- Fekete, A., & Shasha, D. (2005). *Write skew in snapshot isolation*. ACM Transactions on Databases.',
    'Write skew in snapshot isolation. ACM TODS, volume 30, pages 492–528, June 2005.',
  ])('%s is not quoted', (line) => {
    const prose = 'Write skew occurs when two doctors go off call at the same time.';
    expect(passagesOf('isolation-write-skew', `# Notes\n\n${line}\n`)).toEqual([]);
    for (const heading of ['Write skew', 'Notes'])
      expect(quoted('isolation-write-skew', `## ${heading}\n\n${prose}\n\n${line}\n`).html).toBe(`<p>${prose}</p>`);
  });

  test.each([
    'Write skew is problem #1 of snapshot isolation, see #transactions',
    'Write skew was described by Berenson and Gray in 1995, in “A Critique of ANSI SQL Isolation Levels” [28].',
    'Write skew was described in 1995, and the book explains it on pages 246–251.',
  ])('%s is quoted', (line) => {
    expect(quoted('isolation-write-skew', `# Notes\n\n${line}\n`).html).toBe(`<p>${line}</p>`);
  });

  test('a quotation has labels for an alert and a footnote', () => {
    const markdown = '## Write skew\n\nBoth doctors leave.[^1]\n\n> [!NOTE]\n> Use a lock.\n\n[^1]: Gray.';
    expect(quoted('isolation-write-skew', markdown).html).toBe(
      '<p>Both doctors leave.[1]</p><p>Note:</p><p>Use a lock.</p><p>[1] Gray.</p>',
    );
  });

  test('a quotation has exactly the footnotes that it cites', () => {
    const markdown = [
      '## Write skew\n\nBoth doctors leave.[^1]\n\nThe ward is empty.[^1]',
      '[^_^]: # (private)\n[^2]: Of another section.',
      '## Other\n\nText.[^2]\n\n[^1]: Gray.',
    ].join('\n\n');
    expect(quoted('isolation-write-skew', markdown).html).toBe(
      '<p>Both doctors leave.[1]</p><p>The ward is empty.[1]</p><p>[1] Gray.</p>',
    );
  });

  test('a footnote is no passage', () => {
    const markdown =
      '# Chapter 7\n\n[^old]: Each doctor sees the other on call, and this **write skew** leaves the ward empty.';
    expect(passagesOf('isolation-write-skew', markdown)).toEqual([]);
  });

  describe('the order of passages', () => {
    const BOLD = 'Each doctor sees the other on call, and this **write skew** leaves the ward empty.';
    test.each([
      ['prose, a bare term', `# Chapter 7\n\n${BOLD}`, '# Chapter 7\n\n- Write skew'],
      ['its chapter, another', `# Chapter 7\n\n${BOLD} Ours.`, `# Chapter 5\n\n${BOLD}`],
      ['a terse section, prose', '# Chapter 7\n\n## Write skew\n- both leave', `# Chapter 7\n\n${BOLD}`],
      ['a section in another chapter, prose', '# Chapter 5\n\n## Write skew\n- both leave', `# Chapter 7\n\n${BOLD}`],
      ['the text, its summary', `# Chapter 7\n\n${BOLD} Ours.`, `# Chapter 7\n\n## Summary\n${BOLD}`],
      ['a definition, bold', 'Write skew: both doctors leave the ward on the same night.', BOLD],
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
    ['an annotated table of contents', '- [Write skew](skew.md): both doctors leave the ward on the same night.'],
    ['an address', '- Write skew https://example.org/write-skew'],
    ['a reading list', '## Useful links\n- **Write skew** in our rota service, a talk with many good examples.'],
    ['a cited article', '## Our blog — Write skew\nhttps://example.org/skew has many good examples.'],
    ['a passing mention', '# Chapter 7\nOur rota service once had a bug that turned out to be write skew.'],
    ['a heading without text', '# Chapter 7\n## Write skew'],
    ['a negation', '## A rota without write skew\nEach doctor has a fixed night.'],
    ['a term within a fragment', '## Rota\n- old write skew ticket closed\n- typos'],
    ['a comparison', '**Simpler than write skew**: both transactions change the same row.'],
    ['a comparison in Russian', 'В отличие от **асимметрии записи**, здесь обе транзакции меняют одну строку.'],
    ['a cross-reference', 'We will cover **write skew** in a later part of these notes.'],
    [
      'a list in bold',
      '**The anomalies that we found in the rota service last year are read skew, write skew and others.**',
    ],
    ['a bare term among prose', 'We moved the rota last year.\n\nIt had a few small bugs.\n\n- write skew\n- typos'],
    ['a row of a matrix', '| Anomaly | Level |\n|-|-|\n| Write skew | serializable |'],
    ['a row of a wide table', '| A | B | C |\n|-|-|-|\n| Write skew | Both doctors leave the ward that night. | no |'],
    ['code', '```\nWrite skew\n```'],
    ['a comment', '<!--\n\n- Write skew\n\n-->'],
    ['front matter', '---\ntopic: write skew\n---'],
    ['one name of many', 'We went through dirty reads, lost updates, read skew and write skew in one evening.'],
  ])('%s is no passage', (_, markdown) => {
    expect(passagesOf('isolation-write-skew', markdown)).toEqual([]);
  });

  test.each([
    ['Failover', 'leader-fails', 'failover-manual-crash'],
    ['Read repair and anti-entropy', 'anti-entropy', 'sloppy-quorum'],
    ['Synchronous versus asynchronous replication', 'replication-synchronous', 'leader-fails'],
    ['Monotonic versus time-of-day clocks', 'clock-step-monotonic', 'ntp-offset'],
    ['Синхронная и асинхронная репликация', 'replication-synchronous', 'leader-fails'],
    ['Lost reply', 'reply-lost', 'request-lost'],
    ['Linearizability', 'later-reader-sees-less', 'two-channels-race'],
    ['Two-phase commit', 'commit-all-yes', 'commit-heuristic'],
    ['Quorums for reading and writing', 'quorum-majority', 'jitter-wait-for-quorum'],
    ['System models: crash-recovery', 'replica-restarts', 'register-minority-crashes'],
    ['Handling node outages: follower failure', 'follower-catches-up', 'leader-fails'],
    ['Monotonic reads', 'reads-go-back', 'own-write-vanishes'],
  ])('the section “%s” explains %s, but not %s', (title, explained, other) => {
    const markdown = `## ${title}\nWe spent most of the evening on this.`;
    expect([explained, other].map((id) => passagesOf(id, markdown).length)).toEqual([1, 0]);
  });

  test.each([
    ['Leaderless replication', 'quorum-small', 'read-repair'],
    ['Leaders and followers', 'replication-asynchronous', 'replication-semi-synchronous'],
    ['Raft', 'raft-election', 'raft-pre-vote'],
    ['Prematurely declaring a node dead', 'timeout-short', 'declared-dead'],
    ['It was a stale leader, and a leader was elected', 'stale-primary-serves', 'raft-split-vote'],
    ['Lecture 11: the storage layer, 2PL, backups', 'isolation-write-skew-locks', 'report-blocks-writer'],
  ])('without key points, the section “%s” is a passage of %s, but not of %s', (title, example, other) => {
    const markdown = `## ${title}\nWe spent most of the evening on this.`;
    expect([example, other].map((id) => passagesOf(id, markdown).length)).toEqual([1, 0]);
  });

  describe('a description without a name', () => {
    const SUBJECT = 'Our client library sends each request to any node of the cluster.';
    const CLAIMS = 'That one forwards it to the owner of the shard.';
    const FILLER = 'We spent most of the evening on this. '.repeat(20);

    test.each([
      ['in one paragraph', `# Chapter 6\n${SUBJECT} ${CLAIMS}`, 1],
      ['in Russian', '# Глава 6\nКлиент идёт на любой узел, а тот пересылает запрос владельцу шарда.', 1],
      ['without its claims', `# Chapter 6\n${SUBJECT}`, 0],
      ['without its subject', `# Chapter 6\n${CLAIMS}`, 0],
      ['far apart', `# Chapter 6\n${SUBJECT} ${FILLER}${CLAIMS}`, 0],
      ['across a heading', `# Chapter 6\n${SUBJECT}\n## Next\n${CLAIMS}`, 0],
      ['in another chapter', `# Chapter 7\n${SUBJECT} ${CLAIMS}`, 0],
      ['with hidden claims', `# Chapter 6\n${SUBJECT} <!-- ${CLAIMS} -->`, 0],
    ])('%s', (_, markdown, count) => {
      expect(passagesOf('stale-map', markdown)).toHaveLength(count);
    });

    test('is quoted up to the list item that completes it', () => {
      const { html } = quoted('stale-map', `# Chapter 6\n- ${SUBJECT}\n- ${CLAIMS}\n- Lunch is at noon on Fridays.`);
      expect([SUBJECT, CLAIMS, 'Lunch'].map((text) => html.includes(text))).toEqual([true, true, false]);
    });
  });

  test.each([
    ['shard-range-split', '## Dynamic vs static resource partitioning\nThe hypervisor shares a CPU among its guests.'],
    ['timeout-sweep', '## Время обнаружения конфликта\nЛидер замечает его сразу или во время репликации.'],
  ])('%s does not quote a title that has its words in another sense', (id, markdown) => {
    expect(passagesOf(id, markdown)).toEqual([]);
  });

  test('a common term needs more than a passing mention', () => {
    const texts = ['Our old deployment script hangs during', 'A fault that divides the cluster is called'];
    const passages = texts.map((text) => passagesOf('partition-two-way', `${text} a network partition.`));
    expect(passages.map(({ length }) => length)).toEqual([0, 1]);
  });

  test.each([
    ['transfer-naive', '## Isolation\nEach tenant gets a separate machine.', 'Then no dirty read can occur.'],
    ['transfer-naive', '## Изоляция\nКаждый клиент получает отдельную машину.', 'Тогда грязное чтение невозможно.'],
    ['sqlite-wal-starts-anew', '# Chapter 7\n## Checkpoint\nThe job saves its state.', '**SQLite** does it too.'],
  ])('an ambiguous term explains %s only near a related term: %j', (id, section, related) => {
    expect(passagesOf(id, section)).toEqual([]);
    expect(passagesOf(id, `${section}\n\n${related}`)).toHaveLength(1);
  });

  test('an ambiguous term needs no related term in its own chapter', () => {
    expect(passagesOf('transfer-naive', '# Chapter 7\n## Isolation\nEach client seems to be alone.')).toHaveLength(1);
  });

  test.each([
    ['chain replication', 'chain-head-fails'],
    ['consistent prefix reads', 'answer-after-question'],
    ['перебалансировка шардов', 'rebalance-ring'],
  ])('the bare term “%s” covers %s only in a plan', (term, id) => {
    const counts = ['Plan', 'Our database'].map((heading) => passagesOf(id, `## ${heading}\n- ${term}`).length);
    expect(counts).toEqual([1, 0]);
  });

  test.each([
    ['adaptive-timeouts', '# Chapter 8\nOur cluster measures its delays with a phi accrual failure detector.'],
    ['isolation-read-committed', 'Answer: Read committed hides the writes of every transaction that is still open.'],
  ])('%s quotes %j', (id, markdown) => {
    expect(passagesOf(id, markdown)).toHaveLength(1);
  });

  test('a brief remark on a topic explains neither the topic nor its remedy', () => {
    const markdown = '# Chapter 5\n## Our database\nMonotonic reads were requested by the billing team last year.';
    expect(['reads-go-back', 'reads-sticky'].map((id) => passagesOf(id, markdown).length)).toEqual([0, 0]);
  });

  test.each([
    ['Split brain', 'split-brain-fenced', 'The monitor shuts the old primary down first.'],
    ['Failover', 'failover-manual-crash', 'Our operators promote the standby manually.'],
    ['Hot spots', 'shard-hash-salted', 'We append a random two-digit number to the key.'],
    ['Two-phase commit', 'commit-one-no', 'If any participant refuses, all of them abort.'],
    ['Monotonic reads', 'reads-sticky', 'Each user stays on the same replica.'],
    ['Монотонное чтение', 'reads-sticky', 'Клиент всегда читает с одной и той же реплики.'],
  ])('the section “%s” explains %s only if it describes its idea', (title, id, idea) => {
    const general = `## ${title}\n${'We spent most of the evening on this.\n\n'.repeat(50)}`;
    expect(passagesOf(id, general)).toEqual([]);
    expect(quoted(id, general + idea)).toEqual({ heading: title, html: `<p>${idea}</p>` });
  });

  test('a brief definition explains a remedy that it describes, but a brief remark in bold does not', () => {
    const texts = ['Split brain: one node must shut down.', 'We shut down the project on **split brain**.'];
    expect(texts.map((text) => passagesOf('split-brain-fenced', `## Risks\n${text}`).length)).toEqual([1, 0]);
  });

  test('a paragraph on many topics is quoted for a topic that has its own sentence', () => {
    const markdown =
      '# Chapter 7\nWe had already fixed dirty reads, lost updates and read skew. ' +
      'Then both doctors left the ward on the same night, which is called write skew.';
    expect(passagesOf('isolation-write-skew', markdown)).toHaveLength(1);
    expect(passagesOf('isolation-dirty-read', markdown)).toEqual([]);
  });

  describe('with one note per file', () => {
    const TEXT =
      'Each of two doctors sees that the other one is on call. Both leave the ward on the same night, and no transaction aborts.';

    function quotations(id: string, files: Readonly<Record<string, string>>) {
      const scenario = gallery.scenarios.find((each) => each.id === id)!;
      const passages = Object.entries(files).flatMap(([path, markdown]) => read(markdown, path).passages(scenario));
      return rankPassages(gallery, scenario, passages).map((passage) => {
        const { heading, blocks } = quotationOf(passage);
        return `${heading}: ${blocksHtml(blocks)}`;
      });
    }

    test.each([
      [TEXT, [`Write skew: <p>${TEXT}</p>`]],
      [`---\ntags: ddia\n---\n#anomaly, #sql\n\nSee [[Locks]].\n\n${TEXT}`, [`Write skew: <p>${TEXT}</p>`]],
      [`# Our rota\n${TEXT}`, []],
      ['[[Locks]]', []],
      ['', []],
    ])('the file name is the heading of a text that has none: %j', (markdown, expected) => {
      expect(quotations('isolation-write-skew', { 'ddia/Write skew.md': markdown })).toEqual(expected);
    });

    test('the note comes before a heading that only links to it', () => {
      const files = { 'Chapter 7.md': '## Write skew\n[[Write skew]]', 'Write skew.md': TEXT };
      expect(quotations('isolation-write-skew', files)[0]).toContain(TEXT);
    });

    test('the note on the term comes before a note on one aspect of it', () => {
      const files = { 'Write skew examples.md': TEXT, 'Write skew.md': TEXT };
      expect(quotations('isolation-write-skew', files)[0]).toMatch(/^Write skew:/);
    });

    test('a definition comes before a note of one short sentence', () => {
      const files = { 'Write skew.md': 'This is one of the anomalies.', 'Monday.md': `Write skew: ${TEXT}` };
      expect(quotations('isolation-write-skew', files)[0]).toContain(TEXT);
    });

    test('of two notes on the term, the one with the words of the scenario comes first', () => {
      const files = { 'a/Write skew.md': 'We spent most of the evening on this. '.repeat(4), 'b/Write skew.md': TEXT };
      expect(quotations('isolation-write-skew', files)[0]).toContain(TEXT);
    });

    test('a bare mention in a note on another topic is no passage', () => {
      const text = 'We spent most of the evening on this, and had no time for **write skew** at all.';
      const counts = ['Monday.md', 'Split brain.md'].map(
        (path) => quotations('isolation-write-skew', { [path]: text }).length,
      );
      expect(counts).toEqual([1, 0]);
    });
  });

  test.each([
    [
      'leader-fails-keeps-writes',
      'We once had a **failover**.',
      'The former leader returns with its unreplicated rows.',
    ],
    ['last-write-loses', 'Our store uses **last write wins**.', 'A lagging clock loses a write.'],
    ['chain-update', 'Some storage systems that we know use **chain replication**.', 'The tail acknowledges a write.'],
    ['commit-all-yes', 'Our billing team once tried **two-phase commit**.', 'Each database must prepare first.'],
  ])('a name in bold is a passage of %s, after a text with the key points', (id, named, mechanism) => {
    const { chapter } = gallery.scenarios.find((each) => each.id === id)!;
    const passages = passagesOf(
      id,
      `# Chapter ${chapter.slice(2)}\n## Monday\n${named}\n## Friday\n${named} ${mechanism}`,
    );
    expect(passages.map(({ block }) => block.heading)).toEqual(['Friday', 'Monday']);
  });

  test('a term with misspelled vowels comes before a related item of the plan', () => {
    expect(quoted('split-brain', '## Plan\n- Failover\n- Split brean').term).toBe('Split brean');
  });

  test('a name in an emphasized list counts only with the key points', () => {
    const text = '# Chapter 8\nIn every network, **packet loss, unbounded delays** and outages occur.';
    const texts = [text, `${text} So no timeout is right.`];
    expect(texts.map((each) => passagesOf('seven-latencies', each).length)).toEqual([0, 1]);
  });

  describe('a quotation', () => {
    test('shows the text of a wiki link', () => {
      const markdown =
        '## Write skew\nBoth [[Staff#Rota|doctors]] leave the [[ward]] on day [[1]] of `[[a]]`.![[a.png]]';
      expect(quoted('isolation-write-skew', markdown).html).toBe(
        '<p>Both doctors leave the ward on day [[1]] of <code>[[a]]</code>.</p>',
      );
    });

    test('of a problem statement continues with its answer', () => {
      const markdown =
        'Problem: how can **write skew** empty a ward?\n\nDetails: both doctors leave on the same night.';
      expect(quoted('isolation-write-skew', markdown).html).toContain('both doctors');
    });

    test('of a glossary row has its term and its definition', () => {
      const rows = ['Term | Meaning', '-|-', 'Write skew | Both doctors leave the ward that night.', 'Other | Text.'];
      expect(quoted('isolation-write-skew', rows.join('\n')).html).toBe(
        '<p>Write skew — Both doctors leave the ward that night.</p>',
      );
    });

    test('of a title in italics has its paragraph, without the line that names the source', () => {
      const markdown = '*Write skew*\n\nSource: our wiki\n\nBoth doctors leave the ward.\n\n*Other*\n\nText.';
      expect(quoted('isolation-write-skew', markdown).html).toBe('<p>Both doctors leave the ward.</p>');
    });

    test('omits the attributes of a Jekyll heading', () => {
      const markdown = '## Write skew\n{: .no_toc }\n\nBoth doctors leave the ward.';
      expect(quoted('isolation-write-skew', markdown).html).toBe('<p>Both doctors leave the ward.</p>');
    });

    test('starts at the sentence on its term, not at the section on a broader topic', () => {
      const own = 'SSI checks at commit whether the reads are stale, and aborts if so.';
      const markdown = `# Chapter 7\n## Serializability\n2PL holds every lock until the end, so it can deadlock.\n\n${own}`;
      expect(quoted('isolation-write-skew-prevented', markdown).html).toBe(`<p>${own}</p>`);
    });

    test('of a paragraph ends before a numbered title', () => {
      const own = 'Write skew: both doctors leave the ward that night.';
      expect(quoted('isolation-write-skew', `${own}\n\n4. Locks\nThey are slow.`).html).toBe(`<p>${own}</p>`);
    });

    test('of a remedy keeps a short introduction', () => {
      const markdown = '## Monotonic reads\nA comment can disappear on reload.\n\nEach user stays on the same replica.';
      expect(quoted('reads-sticky', markdown).html).toMatch(/^<p>A comment.*same replica/);
    });

    test.each([
      ['Both doctors leave the ward that night.', true],
      ['Example: both doctors leave the ward that night.', true],
      ['Backups: the ward keeps them for a year.', false],
    ])('of a short paragraph continues with “%s”: %s', (next, continues) => {
      const { html } = quoted('isolation-write-skew', `**Write skew** is the next of our anomalies.\n\n${next}`);
      expect(html.includes(next)).toBe(continues);
    });

    test('omits a preamble on another topic', () => {
      const markdown =
        '## Write skew\nLost updates were our previous topic.\n\nWrite skew involves two different rows.';
      expect(quoted('isolation-write-skew', markdown).html).toBe('<p>Write skew involves two different rows.</p>');
    });

    test('of a numbered title has the paragraphs up to the next one', () => {
      const markdown = '1) Write skew\n\nBoth doctors leave the ward.\n\n2) Other\n\nText.';
      expect(quoted('isolation-write-skew', markdown).html).toBe('<p>Both doctors leave the ward.</p>');
      expect(quoted('isolation-write-skew', '1) Other\n2) Write skew\n\nThe next topic is locks.').html).toBe('');
    });

    test('of a heading without text has its subsection', () => {
      const markdown = '## Write skew\n### Example\nBoth doctors leave the ward.\n## Other\nText.';
      expect(quoted('isolation-write-skew', markdown).html).toBe('<p>Example</p><p>Both doctors leave the ward.</p>');
    });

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

test('the rules of relevance use only names of the vocabulary', () => {
  const terms = gallery.topics.map(({ term }) => term);
  const names = [...terms, ...gallery.topics.flatMap(({ aliases }) => aliases)];
  expect([...AREAS, ...SETTINGS, ...COMMON_TERMS, ...PRODUCTS].filter((term) => !terms.includes(term))).toEqual([]);
  expect(gallery.scenarios.map(({ id }) => id)).toEqual(expect.arrayContaining([...WORDING_BY_SCENARIO.keys()]));
  expect([...ASPECTS].filter((id) => !WORDING_BY_SCENARIO.has(id))).toEqual([]);
  expect([...APPROXIMATE_NAMES].filter((name) => !names.includes(name))).toEqual([]);
});
