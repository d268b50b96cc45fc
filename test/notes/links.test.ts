import { describe, expect, test } from 'vitest';
import { pathOfPage, resolveLink } from '../../src/notes/markdown/links';
import { readPage } from '../../src/notes/markdown/pages';
import { linkedScenarioPaths } from './linked-scenarios';

const BASE = 'ch8/unreliable-networks';

describe('link resolution', () => {
  test('resolves a web link', () => {
    expect(resolveLink('https://example.org/a?b#c', BASE)).toEqual({ kind: 'web', url: 'https://example.org/a?b#c' });
  });

  test('resolves anchors on the same page and links to other pages', () => {
    expect(resolveLink('#lost-reply', BASE)).toEqual({ kind: 'page', page: BASE, anchor: 'lost-reply' });
    expect(resolveLink('clocks.md', BASE)).toEqual({ kind: 'page', page: 'ch8/clocks', anchor: '' });
    expect(resolveLink('./clocks.md#drift', BASE)).toEqual({ kind: 'page', page: 'ch8/clocks', anchor: 'drift' });
    expect(resolveLink('../ch5/replication.md#w--r--n', BASE)).toEqual({
      kind: 'page',
      page: 'ch5/replication',
      anchor: 'w--r--n',
    });
    expect(resolveLink('clocks.md#gr%C3%B6%C3%9Fe', BASE)).toEqual({
      kind: 'page',
      page: 'ch8/clocks',
      anchor: 'größe',
    });
  });

  test('resolves a link to a bundled scenario', () => {
    expect(resolveLink('../../scenarios/ch8/reply-lost.scenario.yaml', BASE)).toEqual({
      kind: 'scenario',
      path: 'media/scenarios/ch8/reply-lost.scenario.yaml',
      place: '',
    });
    expect(
      resolveLink('../../scenarios/ch8/reply-lost.scenario.yaml#event=timer:1&name=slow%20part', BASE),
    ).toMatchObject({ place: 'event=timer:1&name=slow%20part' });
  });

  test('resolves a link to the main scenario of a puzzle, and to no other file of it', () => {
    expect(resolveLink('../../puzzles/list/list.scenario.yaml', BASE)).toEqual({ kind: 'puzzle', id: 'list' });
    expect(resolveLink('../../puzzles/list/list.solution.ts', BASE)).toBeUndefined();
  });

  test('resolves a link to a bundled log, and to no other file beside it', () => {
    expect(resolveLink('../../traces/clusters/redis-split-brain.log', BASE)).toEqual({
      kind: 'log',
      path: 'media/traces/clusters/redis-split-brain.log',
      place: '',
    });
    expect(resolveLink('../../traces/clusters/README.md', BASE)).toBeUndefined();
  });

  test.each([
    '../../../package.json',
    '../../../../../etc/passwd.md',
    '../../icons/faultline.svg',
    '../../scenarios/ch8/notes.txt',
    '../../scenarios/../notes-of-others/x.md',
    '..%2F..%2F..%2Fpackage.json',
    '%2e%2e/%2e%2e/%2e%2e/src/x.md',
    '..\\..\\x.md',
    '..%5c..%5cx.md',
    'clocks.md%00',
    'clocks.md?query',
    '%',
    'javascript:alert(1)',
    'javascript%3Aalert(1).md',
    'command:x.md',
    'http://example.org',
    '//example.org/x.md',
    '/media/notes/ch8/clocks.md',
    'deeper/down/clocks.md',
    '',
  ])('rejects %j', (href) => {
    expect(resolveLink(href, BASE)).toBeUndefined();
  });

  test('rejects links from an invalid page id', () => {
    expect(resolveLink('clocks.md', '../secret')).toBeUndefined();
    expect(resolveLink('clocks.md', 'a/b/c')).toBeUndefined();
  });
});

test('returns the path of a page', () => {
  expect(pathOfPage('ch8/clocks')).toBe('media/notes/ch8/clocks.md');
});

test('finds the scenarios that a page links to', () => {
  const networks = readPage(
    BASE,
    '[a](../../scenarios/ch8/a.scenario.yaml)\n\n- > [b](../../scenarios/ch8/b.scenario.yaml) and **[a](../../scenarios/ch8/a.scenario.yaml)**\n\n| x |\n|--|\n| [c](../../scenarios/ch5/c.scenario.yaml) |\n\n`[d](../../scenarios/ch8/d.scenario.yaml)`',
  );
  const clocks = readPage('ch8/clocks', '[b](../../scenarios/ch8/b.scenario.yaml) [out](../../../a.scenario.yaml)');
  expect(linkedScenarioPaths(networks)).toEqual([
    'media/scenarios/ch8/a.scenario.yaml',
    'media/scenarios/ch8/b.scenario.yaml',
    'media/scenarios/ch5/c.scenario.yaml',
  ]);
  expect(linkedScenarioPaths(clocks)).toEqual(['media/scenarios/ch8/b.scenario.yaml']);
});

test('resolves a link to the manual', () =>
  expect(resolveLink('../../docs/performance.md#checked-on-real-systems', 'glossary')).toEqual({
    kind: 'manual',
    path: 'docs/performance.md',
    anchor: 'checked-on-real-systems',
  }));
