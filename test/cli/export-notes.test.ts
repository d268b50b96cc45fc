// @module-tag slow
import { readFileSync, rmSync, symlinkSync, truncateSync } from 'node:fs';
import { expect, test } from 'vitest';
import { faultline, file, installProgram, pathOf } from './program';

installProgram();

test('an export has the notes from every folder of the repository, and warns of a missing run', async () => {
  const notes = (link: string, text: string): string => `# [Run](${link}.scenario.yaml)\n\n## Lane shop\n\n${text}\n`;
  file('club/.git/HEAD', '');
  file('club/runs/own.scenario.yaml', 'faultline: 1\nmodel: request-reply\n');
  file('club/anna/week.notes.md', notes('../runs/own', 'Note-linked'));
  file('club/boris/own.boris.notes.md', notes('own', 'Note-moved'));
  file('club/boris/lost.notes.md', notes('faultline:/scenarios/ch8/reply-lost', 'Note-bundled'));
  file('club/old.notes.md', notes('deleted', 'Note-orphan'));
  for (const [input, expected] of [
    ['club/runs/own.scenario.yaml', ['Note-linked', 'Note-moved']],
    ['reply-lost', ['Note-bundled']],
    ['club/boris', ['Note-bundled', 'Note-linked', 'Note-moved']],
  ] as const) {
    const result = await faultline('export', input, '--out', 'out.html');
    expect(result.err).toContain(
      'club/old.notes.md are not included, because its run deleted.scenario.yaml is missing',
    );
    expect(new Set(readFileSync(pathOf('out.html'), 'utf8').match(/Note-\w+/g))).toEqual(new Set(expected));
  }
});

test('an export has each note once after other tools, and warns of the files beyond a limit', async () => {
  const notes = (text: string): string => `\uFEFF# [Run](сбой.scenario.yaml)\n\n## Lane shop\n\n_— Kim_\n\n${text}\n`;
  file('tools/.git/HEAD', '');
  file('tools/сбой.scenario.yaml'.normalize('NFD'), 'faultline: 1\nmodel: request-reply\n');
  for (const folder of ['tools', 'tools/_site']) file(`${folder}/сбой.kim.notes.md`, notes('Note-copied'));
  file('tools/.local/share/Trash/files/сбой.kim.notes.md', notes('Note-deleted'));
  file('tools/week.notes.md', notes('Note-single'));
  file('elsewhere/week.notes.md', notes('Note-linked'));
  symlinkSync(pathOf('elsewhere'), pathOf('tools/linked'), 'junction');
  const exported = async (): Promise<[string, string[]]> => {
    const { err } = await faultline('export', 'tools', '--out', 'out.html');
    return [err, readFileSync(pathOf('out.html'), 'utf8').match(/Note-\w+/g)!];
  };
  const [warnings, found] = await exported();
  expect(warnings).toBe(
    'faultline: warning: Not included, because it links to a place outside the folder: tools/linked/.\n',
  );
  expect(new Set(found)).toEqual(new Set(['Note-copied', 'Note-single']));
  expect(found.filter((text) => text === 'Note-copied')).toHaveLength(found.length / 2);

  file('tools/long.notes.md', notes(`${'QUJD'.repeat(260_000)}\n\n## Lane shop\n\nLater.`));
  file('tools/huge.notes.md', '');
  truncateSync(pathOf('tools/huge.notes.md'), 17 * 1024 * 1024);
  const [limits] = await exported();
  expect(limits).toContain('tools/long.notes.md are shown, because the file has more than 1,000,000 characters');
  expect(limits).toContain('tools/huge.notes.md are shown, because the file is larger than 16 MB');
  for (const folder of ['tools', 'elsewhere']) rmSync(pathOf(folder), { recursive: true });
});

test('the placeholder of a missing run names its file without its folders', async () => {
  file('home-of-kim/plan.md', '# Plan\n\n[Homework](gone.scenario.yaml)\n');
  const { status } = await faultline('export', pathOf('home-of-kim/plan.md'), '--out', 'plan.html');
  const html = readFileSync(pathOf('plan.html'), 'utf8');
  expect([status, html.includes('gone.scenario.yaml'), html.includes('home-of-kim')]).toEqual([0, true, false]);
});

test('an export warns that it omits the notes on a diagram inside a Markdown file', async () => {
  file('design/.git/HEAD', '');
  file('design/flows.md', '# Flows\n\n```mermaid\nsequenceDiagram\nA->>B: pay\n```\n');
  file('design/flows.md.anna.notes.md', '# Notes on [flows.md](flows.md)\n\n## Lane A\n\nWhy?\n');
  for (const input of ['design', 'design/flows.md']) {
    const { err } = await faultline('export', input, '--out', 'flows.html');
    expect(err).toContain('flows.md.anna.notes.md are not included, because their diagram is inside a Markdown file.');
  }
});

test('a folder of logs is one run, and a log with notes also has its own page', async () => {
  file('logs/.git/HEAD', '');
  file('logs/first.log', 'n1 sent Vote to n2\nn2 sent Ack to n1\n');
  file('logs/second.log', 'n3 sent Probe to n4\nn4 sent Ack to n3\n');
  file('logs/first.kim.notes.md', '# [Run](first.log)\n\n## The whole run\n\nNote-on-log\n');
  const { err } = await faultline('export', 'logs', '--out', 'out.html');
  expect(err).not.toContain('Not included');
  const html = readFileSync(pathOf('out.html'), 'utf8');
  expect(html).toContain('Note-on-log');
  expect(html).toContain('Probe');
});
