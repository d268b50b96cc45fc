import { expect, test } from 'vitest';
import { areNotesOf, areNotesOfOriginal, retitleEdit, sideTitle, withOwner } from '../../../src/notes/own/side-owner';

const titled = (target: string): string =>
  `<!-- ours -->\n# Notes on [The reply is lost](${target})\n\n## The whole\n\nSee [another](other.scenario.yaml).\n`;

test.each([
  ['lost.scenario.yaml', 'lost.scenario.yaml', true],
  ['./lost.scenario.yaml', 'lost.scenario.yaml', true],
  ['my%20run.trace.jsonl', 'my run.trace.jsonl', true],
  ['<my run.trace.jsonl>', 'my run.trace.jsonl', true],
  ['lost.scenario.yaml', 'lost.trace.jsonl', false],
  ['faultline:/scenarios/ch8/lost.scenario.yaml', 'lost.scenario.yaml', false],
  ['lost.scenario.yaml', 'faultline:/scenarios/ch8/lost.scenario.yaml', false],
  ['faultline:/scenarios/ch8/lost.scenario.yaml', 'faultline:/scenarios/ch8/lost.scenario.yaml', true],
  // The run was renamed without updating the notes.
  ['before.scenario.yaml', 'lost.scenario.yaml', undefined],
  ['%zz', 'lost.scenario.yaml', undefined],
])('decides whether notes whose title links to %s belong to %s', (target, run, expected) =>
  expect(areNotesOf(titled(target), run)).toBe(expected),
);

test('cannot determine the run of a file without a linked title', () => {
  expect(
    ['', '# Notes\n\n[x](lost.scenario.yaml)\n', '## At [x](lost.scenario.yaml)\n'].map((text) =>
      areNotesOf(text, 'lost.scenario.yaml'),
    ),
  ).toEqual([undefined, undefined, undefined]);
});

test('updates a generated title when the run is renamed and leaves other titles unchanged', () => {
  const retitle = (source: string): string => {
    const edit = retitleEdit(source, 'my run.scenario.yaml', 'their (run).scenario.yaml');
    return edit === undefined ? 'as it was' : source.slice(0, edit.start) + edit.text + source.slice(edit.end);
  };
  expect(retitle(titled('my%20run.scenario.yaml'))).toBe(titled('their%20%28run%29.scenario.yaml'));
  expect(retitle('# Notes on [my run.scenario.yaml](my%20run.scenario.yaml)\n')).toBe(
    '# Notes on [their (run).scenario.yaml](their%20%28run%29.scenario.yaml)\n',
  );
  expect(
    [
      titled('<my run.scenario.yaml>'),
      titled('other.scenario.yaml'),
      '# Mine\n\n[x](my%20run.scenario.yaml)\n',
      '',
    ].map(retitle),
  ).toEqual(Array(4).fill('as it was'));
});

test.each([
  sideTitle('The reply is lost', 'faultline:/scenarios/ch8/lost.scenario.yaml'),
  titled('faultline:/scenarios/ch8/lost.scenario.yaml'),
])('notes on a bundled scenario follow its copies (%#)', (notes) => {
  expect(areNotesOf(notes, 'faultline:/scenarios/ch8/lost.scenario.yaml')).toBe(true);
  expect(
    ['lost.scenario.yaml', 'lost.trace.jsonl', 't.scenario.yaml'].map((name) => areNotesOfOriginal(notes, name)),
  ).toEqual([true, false, false]);
  expect(withOwner(notes, 'lost-2.scenario.yaml')).toContain('# Notes on [The reply is lost](lost-2.scenario.yaml)');
});
