import { expect, test } from 'vitest';
import { previewLocationLink, parseLocationFileName } from '../../../src/notes/user/location-name';

/** Resolves a link as VS Code would from a file in `/club`. */
const follow = (href: string): ReturnType<typeof parseLocationFileName> =>
  parseLocationFileName(
    new URL(previewLocationLink(href)!, 'file:///club/').pathname.split('/').map(decodeURIComponent).join('/'),
  );

test.each([
  [
    'lost.scenario.yaml#event=lose:1&type=Reply',
    { bundled: false, path: '/club/lost.scenario.yaml', fragment: 'event=lose:1&type=Reply' },
  ],
  ['../ch8/my%20run.scenario.yaml#step=12', { bundled: false, path: '/ch8/my run.scenario.yaml', fragment: 'step=12' }],
  ['/ch8/a%23b.trace.jsonl#time=1.5s', { bundled: false, path: '/ch8/a#b.trace.jsonl', fragment: 'time=1.5s' }],
  [
    'faultline:/scenarios/ch8/lost.scenario.yaml#step=3',
    { bundled: true, path: '/scenarios/ch8/lost.scenario.yaml', fragment: 'step=3' },
  ],
  [
    'faultline:/scenarios/ch8/lost.scenario.yaml',
    { bundled: true, path: '/scenarios/ch8/lost.scenario.yaml', fragment: '' },
  ],
  [
    'lost.scenario.yaml#event=send:1&from=a%2Fb',
    { bundled: false, path: '/club/lost.scenario.yaml', fragment: 'event=send:1&from=a%2Fb' },
  ],
])('resolves %s to its run and location', (href, location) => expect(follow(href)).toEqual(location));

test('leaves links to whole files and to other targets to the Markdown preview', () => {
  expect(
    [
      'lost.scenario.yaml',
      'notes.md#step=1',
      'https://example.org/x.scenario.yaml#step=1',
      'command:x.scenario.yaml#step=1',
      '#step=1',
      '',
    ].map((href) => previewLocationLink(href)),
  ).toEqual(Array(6).fill(undefined));
  expect(['/club/lost.scenario.yaml', '/club/#.md', '/x.faultline-place'].map(parseLocationFileName)).toEqual([
    undefined,
    undefined,
    undefined,
  ]);
});
