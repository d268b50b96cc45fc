import { describe, expect, it } from 'vitest';
import { outputLines, splitLoggerPrefix } from '../../../src/formats/io/line-prefix';

describe('container prefixes', () => {
  const NANOS = '2026-03-02T10:00:00.000000001Z';
  it.each([
    ['web-1  |   "a": 1', 'web-1', undefined, '  "a": 1'],
    ['\u001b[36mshop_web_1  |\u001b[0m ready', 'shop_web_1', undefined, 'ready'],
    [`web-1  | ${NANOS} ready`, 'web-1', NANOS, 'ready'],
    ['web-1  |', 'web-1', undefined, ''],
    [`[pod/web-0/app] ${NANOS}   ready`, 'web-0', NANOS, '  ready'],
    ['2026-03-02T10:00:00.5Z stdout F ready', undefined, '2026-03-02T10:00:00.5Z', 'ready'],
    ['INFO | a\u00a0b', undefined, undefined, 'INFO | a b'],
  ])('splits %j', (line, source, time, text) => {
    expect([...outputLines(line)]).toMatchObject([{ number: 1, source, time, text }]);
  });

  it('keeps a table row among other lines', () => {
    expect([...outputLines('a\nb\nc\nkey | value\n')].at(-1)).toMatchObject({ number: 4, text: 'key | value' });
  });
});

describe('logger prefixes', () => {
  it.each([
    ['INFO:node1:sent x', undefined, ['node1']],
    ['2026-03-02 10:00:00,000 - node1 - INFO - sent x', '2026-03-02 10:00:00,000', ['node1']],
    ['2026-03-02 10:00:00,000:INFO:node1:sent x', '2026-03-02 10:00:00,000', ['node1']],
    ['2026/03/02 10:00:00.000100 raft.go:88: sent x', '2026/03/02 10:00:00.000100', []],
    ['10:00:00.000 [main] INFO  a.b.Server - sent x', '10:00:00.000', ['main', 'a.b.Server']],
    ['[2026-03-02T11:00:00+01:00] [info] [Node 2] sent x', '2026-03-02T11:00:00+01:00', ['Node 2']],
    ['I0302 10:00:00.000100       7 raft.go:88] sent x', '0302 10:00:00.000100', []],
    ['Mar  2 10:00:00 east raft[71]: sent x', 'Mar  2 10:00:00', ['east', 'raft']],
    ['1772445600123 | WARN | sent x', '1772445600123', []],
  ])('splits %j', (line, time, tags) => {
    expect(splitLoggerPrefix(line)).toEqual({ time, tags, rest: 'sent x' });
  });

  it.each(['  "name": "GET",', 'Activity.TraceId:   4bf9', '[a] -> [b]: hello', 'error in line 3', '[1, 2]'])(
    'finds none in %j',
    (line) => expect(splitLoggerPrefix(line)).toEqual({ time: undefined, tags: [], rest: line }),
  );
});
