// @module-tag slow
/** Tests reading a folder or a selection of files as one run. */
import { gzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { joinFiles, logsIn } from '../../../src/formats/files/folder';
import type { Files } from '../../../src/formats/files/folder';
import type { TraceReader } from '../../../src/formats/format';
import { encodeUtf8 } from '../../../src/base/files/utf8';
import { arrows, fixture, lanes, messages, open } from '../drawn';

type Tree = { readonly [path: string]: string | Uint8Array };

function filesOf(tree: Tree): Files {
  const bytes = (path: string): Uint8Array => (typeof tree[path] === 'string' ? encodeUtf8(tree[path]) : tree[path]!);
  return {
    isFolder: async (path) => !(path in tree),
    list: async (folder) => {
      const below = Object.keys(tree).filter((path) => path.startsWith(`${folder}/`));
      const names = new Set(below.map((path) => path.slice(folder.length + 1).split('/')[0]!));
      return [...names].map((name) => ({ name, isFolder: !(`${folder}/${name}` in tree) }));
    },
    size: async (path) => bytes(path).length,
    read: async (path) => bytes(path),
  };
}

async function openTree(tree: Tree, selection = ['run']): Promise<TraceReader> {
  const files = filesOf(tree);
  return open(Buffer.concat(await joinFiles(await logsIn(selection, files), files)));
}

const N1 = '10:00:00.000 sent Ping to n2\n10:00:00.020 received Pong from n2\n';
const N2 = '10:00:00.010 received Ping from n1\n10:00:00.012 sent Pong to n1';
const PING = '{"src":"n1","dest":"n2","body":{"type":"ping"}}';
const PONG = '{"src":"n2","dest":"n1","body":{"type":"pong"}}';

describe('one log per node', () => {
  it('reads the folders of the pods beside the lists of a Kubernetes dump', async () => {
    const tree = { 'run/events.json': '{}', 'run/n1/logs.txt': N1, 'run/n2/logs.txt': N2 };
    expect(await logsIn(['run'], filesOf(tree))).toEqual(Object.keys(tree));
  });

  it.each<[string, Tree]>([
    ['text', { 'run/n2.log': N2, 'run/n1.log': N1, 'run/README.md': 'Notes', 'run/.hidden': 'x', 'run/n3.log': '' }],
    [
      'compressed and in UTF-16',
      { 'run/n1.log.gz': gzipSync(N1), 'run/n2.txt': Buffer.from(`\ufeff${N2}`, 'utf16le') },
    ],
    [
      'rotated',
      { 'run/n1.log': 'got Pong from n2', 'run/n1.log.1': 'sent Ping to n2', 'run/n2.log': N2.replace(/^\S+ /gm, '') },
    ],
    ['one folder per node', { 'run/n1/stdout.log': N1, 'run/n2/stdout.log': N2 }],
    ['with a prefix in the file names', { 'run/raft-n1.log': N1, 'run/raft-n2.log': N2 }],
    [
      'in different formats',
      {
        'run/n1.jsonl': '{"event":"send","peer":"n2","type":"Ping"}\n{"event":"recv","peer":"n2","type":"Pong"}',
        'run/n2.log': N2.replace(/^\S+ /gm, ''),
      },
    ],
    ['CSV', { 'run/n1.csv': 'event,peer\nsend,n2\nrecv,n2\n', 'run/n2.csv': 'peer;event\nn1;recv\nn1;send\n' }],
    [
      'the results of Maelstrom',
      {
        'run/jepsen.log': 'INFO Everything looks good!',
        'run/node-logs/n1.log': `Sent ${PING}\nReceived ${PONG}\n`,
        'run/node-logs/n2.log': `Online\nReceived ${PING}\nSent ${PONG}\n`,
      },
    ],
    [
      'vector clocks',
      {
        'run/n1-Log.txt': 'n1 {"n1":1}\nasks\nn1 {"n1":2, "n2":2}\nis done\n',
        'run/n2-Log.txt': 'n2 {"n1":1, "n2":1}\nworks\nn2 {"n1":1, "n2":2}\nreplies\n',
      },
    ],
  ])('%s', async (_, tree) => {
    const reader = await openTree(tree);
    expect([lanes(reader), arrows(reader), reader.problems, reader.missing]).toEqual([
      ['n1', 'n2'],
      ['n1 → n2', 'n2 → n1'],
      [],
      [],
    ]);
  });
});

it('joins the spans of several files', async () => {
  const lines = new TextDecoder().decode(fixture('spans/batch.otlp.jsonl')).trimEnd().split('\n');
  const reader = await openTree({ 'run/a.jsonl': lines[0]!, 'run/b.jsonl': lines.slice(1).join('\n') });
  expect(messages(reader)).toEqual(messages(open(fixture('spans/batch.otlp.jsonl'))));
});

it('reports a position by file and line, and names the files that it omits', async () => {
  const tree = {
    'a.log': `Sent ${PING}\n`,
    'b.png': Uint8Array.of(1, 0, 2),
    'c.log': `Received ${PING}\nSent {"src":`,
  };
  const { problems, missing } = await openTree(tree, Object.keys(tree));
  expect([problems.map(({ inFile }) => `${inFile?.file}:${inFile?.line}`), missing]).toEqual([
    ['c.log:2'],
    ['1 line was not understood and is not drawn: c.log:2.', '1 file in another format is not drawn: b.png.'],
  ]);
});

it.each<[string, Tree]>([
  ['one log without messages', { 'run/a.log': 'started' }],
  [
    'a line that only reads like a message',
    { 'run/a.log': `${'idle\n'.repeat(9)}received TERM from systemd`, 'run/b.log': 'idle' },
  ],
  ['a silent node beside others', { 'run/n1.log': N1, 'run/n2.log': N2, 'run/n3.log': '10:00:00.005 idle' }],
])('has one lane per file: %s', async (_, tree) =>
  expect(lanes(await openTree(tree)).sort()).toEqual(Object.keys(tree).map((path) => path.slice(4, -4))),
);

it('names the cause of a refusal', async () => {
  const errorOf = async (tree: Tree): Promise<string | undefined> => (await openTree(tree)).problems[0]?.message;
  const profile = fixture('vendors/chrome.json');
  expect(await errorOf({ 'run/a.json': profile, 'run/b.json': profile })).toContain(
    'each of these files is a whole run',
  );
  expect(await errorOf({ 'run/a.log': '', 'run/b.log': '\n' })).toBe('the files are empty');
  await expect(errorOf({ 'run/a.png': '' })).rejects.toThrow('run contains no logs');
});
