/** Notes, remarks and links in a story or a log name their line. */
import { describe, expect, test } from 'vitest';
import { addressOf, addressOfLocation, eventAt } from '../../../src/notes/remarks/event-address';
import { linkTo } from '../../../src/notes/user/copied';
import { noteRuleFor } from '../../../src/notes/user/event-rule';
import { locate, parseRunLocation } from '../../../src/notes/user/location';
import { formatLocationHeading } from '../../../src/notes/user/location-heading';
import { parseNotesFile } from '../../../src/notes/user/notes-file';
import { pinReaderNotes } from '../../../src/workspace/runs/reader-notes';
import type { PinnedNote } from '../../../src/rpc/messages';
import { sharedCopy } from '../../../src/sharing/shared-copy';
import { authoredLinesOf } from '../../../src/trace/authored';
import { executionWith, find, matches } from '../../../src/trace/match';
import type { Trace } from '../../../src/trace/trace';
import { fixture, open } from '../../formats/drawn';
import { legacyBytes } from '../../legacy-bytes';

const storyText = (lines: readonly string[]): string => ['sequenceDiagram', ...lines, ''].join('\n');
const story = (lines: readonly string[]): Trace => open(storyText(lines)).trace;
const log = (lines: readonly string[]): Trace => open(`${lines.join('\n')}\n`).trace;
const sendsOf = (trace: Trace): number[] => matches(trace, { kind: 'send' });
const headingAt = (trace: Trace, event: number): string => formatLocationHeading({ at: noteRuleFor(trace, event) });

function pinned(location: string, trace: Trace): PinnedNote {
  return pinReaderNotes(parseNotesFile(`## A step <!-- ${location} -->\n\nMy text\n`).notes, trace, [])[0]!;
}

function linkedEvent(link: string, trace: Trace): number | string {
  const parsed = parseRunLocation(link.split('#')[1]!);
  const found = parsed.ok ? locate(parsed.place, trace) : parsed;
  return found.ok ? found.event : found.message;
}

/** Returns the event of a note, a remark and a link after an edit. The three must agree. */
function followed(before: Trace, event: number, after: Trace): number {
  const note = pinned(headingAt(before, event), after);
  const linked = linkedEvent(linkTo('file', before, event), after);
  expect([eventAt(after, addressOf(before, { event })), typeof linked === 'string' ? -1 : linked]).toEqual([
    note.event,
    note.event,
  ]);
  return note.event;
}

test('a note on an equal reply has a likely step after all requests were reworded', () => {
  const exchanges = (verb: string): string[] =>
    ['x', 'y', 'z'].flatMap((key) => [`c->>db: ${verb} ${key}`, 'db-->>c: ok']);
  const before = story(exchanges('write'));
  const event = sendsOf(before)[3]!;
  expect(pinned(headingAt(before, event), story(exchanges('put')))).toMatchObject({ event: -1, likely: { event } });
  expect(pinned(headingAt(before, event), story(exchanges('put').slice(2))).likely).toBeUndefined();
});

/** Each text marks the noted line with `*`. */
function expectToFollow(before: readonly string[], after: readonly string[]): void {
  const [from, to] = [before, after].map((lines) => {
    const trace = story(lines.map((line) => line.replace('*', '')));
    const marked = lines.findIndex((line) => line.startsWith('*')) + 2;
    return { trace, event: authoredLinesOf(trace)!.find(({ sourceLine }) => sourceLine === marked)?.event ?? -1 };
  });
  expect(from!.event).toBeGreaterThanOrEqual(0);
  expect(followed(from!.trace, from!.event, to!.trace)).toBe(to!.event);
}

const ROUND = [
  's1->>s3: RequestVote',
  's3--xs1: vote',
  'Note over s1: 2 of 3 votes (yes: s1, s2)',
  's1->>s2: heartbeat',
];
const EARLIER = ['s1->>s3: RequestVote', 's3-->>s1: vote', 's1->>s2: heartbeat', 'Note over s1: timeout'];
const RETRY = ['a->>b: charge', 'b-->>a: ok', 'Note over a: timeout', '*a->>b: charge', 'b-->>a: ok'];

describe('in a story', () => {
  test.each([0, 1, 2, 3])('line %i keeps its note below a new earlier round', (line) => {
    const marked = ROUND.with(line, `*${ROUND[line]}`);
    expectToFollow(marked, [...EARLIER, ...marked]);
  });

  test.each<[string, string[]]>([
    ['an earlier attempt', ['a->>b: charge', 'b-->>a: busy', ...RETRY]],
    ['a copy at the end', [...RETRY, ...RETRY.map((line) => line.replace('*', ''))]],
    ['a displayed name', ['participant a as Alice', 'actor b as The shop', ...RETRY]],
    ['numbers, comments and activations', ['autonumber', '%% remark', ...RETRY.with(3, '*a->>+b: charge')]],
    ['a longer label', RETRY.with(3, '*a->>b: charge again')],
    ['a translation', RETRY.map((line) => line.replace(/: .*/, (label) => `: по-русски${label.length}`))],
    ['a block around it', [...RETRY.slice(0, 3), 'loop twice', ...RETRY.slice(3), 'end']],
    ['its deletion', RETRY.toSpliced(3, 1)],
    ['the deletion of its round', RETRY.slice(0, 2)],
    ['another sender', RETRY.with(3, 'c->>b: charge')],
    ['another receiver', RETRY.with(3, 'a->>c: charge')],
    ['a cross', RETRY.with(3, 'a-xb: charge')],
    ['a dashed arrow', RETRY.with(3, 'a-->>b: charge')],
    ['an equal line below it', RETRY.toSpliced(4, 0, 'a->>b: charge')],
  ])('after %s, the note on a retry is on the marked line, or on none', (_, after) => expectToFollow(RETRY, after));

  describe('a line that had no twin', () => {
    const LINES = ['a->>b: open', 'b->>c: copy', 'a->>b: charge', '*b-->>a: ok', 'c->>a: bill', 'Note over a: done'];
    const [OK, OTHERS] = [LINES[3]!, LINES.toSpliced(3, 1)];
    const EXCHANGE = ['a->>b: balance?', 'b-->>a: ok'];

    test.each([0, 1, 2, 5])('leaves its note to no equal line of a new exchange at %i', (at) => {
      expectToFollow(LINES, LINES.toSpliced(at < 3 ? at : at + 1, 0, ...EXCHANGE));
      expectToFollow(LINES, OTHERS.toSpliced(at, 0, ...EXCHANGE));
    });

    test.each<[string, string[]]>([
      ['its exchange is replaced elsewhere', [...EXCHANGE, ...LINES.toSpliced(2, 2)]],
      ['its request is repeated', ['a->>b: charge', 'b-->>a: ok', ...OTHERS]],
      ['the next line is reworded too', [...EXCHANGE, ...OTHERS.with(3, 'c->>a: bill again')]],
      ['it moves alone', OTHERS.toSpliced(1, 0, OK)],
      ['it moves beside a reworded line', OTHERS.with(0, 'a->>b: start').toSpliced(1, 0, OK)],
      ['it moves in a longer story', ['c->>b: hello', ...OTHERS.toSpliced(1, 0, OK)]],
      ['it moves with its request', ['c->>b: hello', ...LINES.slice(2, 4), ...LINES.toSpliced(2, 2)]],
      ['it gets new neighbours', LINES.toSpliced(3, 1, 'b->>c: check', OK, 'b->>c: log')],
    ])('has its note on the marked line, or on none, if %s', (_, after) => expectToFollow(LINES, after));
  });

  test('a note follows a line that changes places with a similar one', () => {
    expectToFollow(['*a->>b: x', 'a->>b: y', 'b->>a: ok'], ['a->>b: y', '*a->>b: x', 'b->>a: ok']);
  });

  test('a note does not stay at its position if an equal line moves there', () => {
    const first = ['a->>b: open', '*a->>b: charge', 'a->>b: ship'];
    const second = ['a->>b: retry', 'a->>b: charge', 'a->>b: refund'];
    expectToFollow(
      [...first, ...second],
      [...second, ...first].map((line) => line.replace('*', '')),
    );
  });

  test('a detached note keeps its text and its heading, and a link names the cause', () => {
    const [before, after] = [story(ROUND), story(ROUND.slice(1))];
    expect(pinned(headingAt(before, 0), after)).toMatchObject({
      text: 'My text',
      was: 'at “A step”',
      isDetached: true,
    });
    expect(linkedEvent(linkTo('file', before, 0), after)).toMatch(/^its line was deleted or changed/);
  });

  test('a note in another branch is not detached, and leads to its execution', () => {
    const branches = storyText(['a->>b: ask', 'alt yes', 'b->>a: reply', 'else no', 'b->>a: reply', 'end']);
    const second = open(branches, { execution: 2 }).trace;
    const rule = noteRuleFor(second, sendsOf(second)[1]!);
    const later = branches.replace('a->>b: ask', 'b->>a: reply\na->>b: ask');
    const [first, whole] = [open(later).trace, open(later, { isWhole: true }).trace];
    const { event, isDetached } = pinned(formatLocationHeading({ at: rule }), first);
    expect([event, isDetached, executionWith(first, rule), find(whole, rule)]).toEqual([
      -1,
      undefined,
      2,
      sendsOf(whole)[3],
    ]);
  });

  test('a remark has the address of its note, also after an edit', () => {
    const at = noteRuleFor(story(ROUND), 0);
    const after = story([...EARLIER, ...ROUND]);
    expect(addressOf(after, pinned(formatLocationHeading({ at }), after))).toBe(addressOfLocation({ at }));
  });

  test('a stored identity stays valid, and a damaged one detaches its note', () => {
    const stored =
      'At the first send of heartbeat from s1 to s2 with branches line-3.4.3.0.2.0.t0f4s5xa9l92hzrzhekalfx6.oygl7los7..0';
    const after = story([...EARLIER, ...ROUND]);
    const withPrefix = stored.replace(/0$/, '-xa9l921');
    const withLongHashes = stored.replace(
      /line-.*/,
      'line-3.4.3.0.2.0.t0f4s5xa9l92hzrzheir11jk4ijben.t5gvsz3uphcweioa9j..-xa9l921',
    );
    expect(headingAt(story(ROUND), 5)).toBe(withLongHashes);
    for (const each of [stored, withPrefix, withLongHashes])
      expect(pinned(each, after).event).toBe(sendsOf(after).at(-1));
    expect(pinned(stored.slice(0, -2), after)).toMatchObject({ event: -1, isDetached: true });
  });

  test('an older link counts the events', () => {
    const trace = story([...EARLIER, ...ROUND]);
    const second = sendsOf(trace)[3];
    expect(linkedEvent('file#event=send:2&type=RequestVote', trace)).toBe(second);
  });
});

describe('in a log', () => {
  const LOGIN = ['web {"web":2}', 'login password=Hunter2 for user7', 'auth {"web":2,"auth":2}', 'reads it'];
  const CHECK = ['web {"web":1}', 'health check', 'auth {"web":1,"auth":1}', 'reads it'];
  const renumbered = LOGIN.map((line) => line.replaceAll(':2', ':1'));
  const pings = (from: number, to: number, secondOf = (k: number): number => k): string[] =>
    Array.from({ length: to - from }, (_, k) => {
      const time = `10:00:${String(secondOf(from + k)).padStart(2, '0')}`;
      return `${time} ${(from + k) % 2 === 0 ? 'n1 sent Ping to n2' : 'n2 sent Pong to n1'}`;
    });

  test('a note follows its line below an earlier one, and stores none of its text', () => {
    const [before, after] = [log(renumbered), log([...CHECK, ...LOGIN])];
    expect(followed(before, 0, after)).toBe(sendsOf(after)[1]);
    const stored = [headingAt(before, 0), addressOf(before, { event: 0 }), linkTo('file', before, 0)];
    expect(stored.filter((text) => /login|Hunter2|user7/.test(text))).toEqual([]);
  });

  test('a note stays on a line that a later line turns into a message', () => {
    const round = (n: number): string[] => [`a {"a":${n}}`, 'ping', `b {"a":${n},"b":${n}}`, 'pong'];
    const lines = [1, 2, 3].flatMap(round);
    const [before, after] = [log(lines.slice(0, -2)), log([...lines, ...round(4)])];
    expect(followed(before, before.length - 1, after)).toBe(sendsOf(after)[2]);
  });

  test('the time tells repeated lines apart when the start is cut off', () => {
    const [before, after] = [log(pings(0, 40)), log(pings(10, 50))];
    expect([4, 30].map((line) => followed(before, sendsOf(before)[line]!, after))).toEqual([-1, sendsOf(after)[20]]);
  });

  test('a note survives an insertion that renumbers the times', () => {
    const lines = ['Join', 'Vote', 'Commit', 'Leave'];
    const timed = (types: string[]): Trace => log(types.map((type, k) => `10:00:0${k} n1 sent ${type} to n2`));
    const [before, after] = [timed(lines), timed(lines.toSpliced(1, 0, 'Hello'))];
    expect(followed(before, sendsOf(before)[2]!, after)).toBe(sendsOf(after)[3]);
  });

  test('a reworded line leaves its note to no later repetition', () => {
    const timed = (types: string): Trace => log([...types].map((type, k) => `10:00:${10 + k} n1 sent Op${type} to n2`));
    const [before, after] = [timed('abcdec'), timed('abcfegabcdeh')];
    expect([-1, sendsOf(after)[3]]).toContain(followed(before, sendsOf(before)[3]!, after));
  });

  test('without times, a line that is cut off leaves its note to no later repetition', () => {
    const puts = (from: number): Trace =>
      log(Array.from({ length: 20 }, (_, k) => [`n1 sent Put${from + k} to n2`, 'n2 sent Ack to n1']).flat());
    const [before, after] = [puts(0), puts(12)];
    const found = [2, 3, 31].map((line) => followed(before, sendsOf(before)[line]!, after));
    expect(found).toEqual([-1, -1, sendsOf(after)[7]]);
  });
});

const FILES = [
  'executions/guards.mmd',
  'histories/shop.puml',
  'histories/maelstrom.jsonl',
  'histories/etcd.ndjson',
  'cluster-inputs/e-cat.log',
  'reported/a-time-first.log',
  'reported/e-json-lines.jsonl',
  'reported/g-etcd-raft.log',
  'reported/g-request-ids.jsonl',
  'reported/h-no-index.trace.jsonl',
  'reported/i-history.edn',
  'responses/playwright.har',
];

test.each(FILES)('each event of %s keeps its note in the unchanged file, and in its shared copy', (path) => {
  const [trace, reread] = [open(fixture(path)).trace, open(fixture(path)).trace];
  const events = [...Array(Math.min(trace.length, 60)).keys()];
  const headings = events.map((event) => headingAt(trace, event));
  for (const each of [reread, sharedCopy(reread)])
    expect(headings.map((heading) => pinned(heading, each).event)).toEqual(events);
});

/** Git, an editor or PowerShell can store the same text in each of these forms. */
const STORED: Record<string, (text: string) => Uint8Array> = {
  LF: (text) => Buffer.from(text),
  CRLF: (text) => Buffer.from(text.replaceAll('\n', '\r\n')),
  'a byte order mark': (text) => Buffer.from(`\uFEFF${text}`),
  'UTF-16 and CRLF': (text) => Buffer.from(`\uFEFF${text.replaceAll('\n', '\r\n')}`, 'utf16le'),
};

function headingsOf(trace: Trace): string[] {
  return Array.from({ length: Math.min(trace.length, 40) }, (_, event) => headingAt(trace, event));
}

describe('the encoding of a file', () => {
  const RUSSIAN = ['a->>b: оплати', 'b-->>a: да', 'Note over a: тайм-аут', 'a->>b: оплати', 'b-->>a: не', 'a->>b: ok'];
  const TEXTS: Record<string, string> = {
    ...Object.fromEntries(FILES.map((path) => [path, new TextDecoder().decode(fixture(path))])),
    'a Russian story': storyText(RUSSIAN),
    'a story in Markdown': `# Повтор\n\n\`\`\`mermaid\n${storyText(RUSSIAN)}\`\`\`\n`,
    'a log with vector clocks': 'a {"a":1}\nпривет\nb {"a":1,"b":1}\nпривет\n',
  };

  test.each(Object.entries(TEXTS))('is no part of the identities in %s', (_, text) => {
    const [first, ...others] = Object.values(STORED).map((stored) => headingsOf(open(stored(text)).trace));
    expect(first).not.toEqual([]);
    for (const other of others) expect(other).toEqual(first);
  });

  test.each(Object.entries(STORED))('changes to %s with an edit, and each note follows', (_, stored) => {
    const [before, after] = [story(RUSSIAN), open(stored(storyText(['c->>a: начни', ...RUSSIAN]))).trace];
    const sends = sendsOf(before).map((event) => followed(before, event, after));
    expect(sends).toEqual(sendsOf(after).slice(1));
  });

  test.each([
    ['a story', storyText(RUSSIAN)],
    ['a log', ['привет', 'да', 'не', 'ok'].map((text, k) => `a {"a":${k + 1}}\n${text}\n`).join('')],
    ['a log with times', ['да', 'не', 'ok'].map((text, k) => `10:00:0${k} n1 sent Put to n2 (${text})\n`).join('')],
  ])('changes from Windows-1251 to UTF-8, and each note stays in %s', (_, text) => {
    const [utf8, legacy] = [open(text).trace, open(legacyBytes(text, 'windows-1251')).trace];
    const events = [...Array(utf8.length).keys()];
    expect(events.map((event) => followed(legacy, event, utf8))).toEqual(events);
    for (const event of events) expect([event, -1]).toContain(followed(utf8, event, legacy));
  });

  test('is no part of a location in a notes file', () => {
    const notes = `\uFEFF# Notes\r\n\r\n## Шаг <!-- ${headingAt(story(ROUND), 5)} -->\r\n\r\nТекст\r\n`;
    const after = story([...EARLIER, ...ROUND]);
    expect(pinReaderNotes(parseNotesFile(notes).notes, after, [])).toMatchObject([
      { text: 'Текст', event: sendsOf(after).at(-1) },
    ]);
  });
});
