/** Checks the contents and the size of faultline.vsix, which `npm run package` must have built. */
import { expect, test } from 'vitest';
import { vsix } from '../../scripts/package.mjs';
import { zipEntries } from '../../scripts/zip.mjs';

const entries = zipEntries(vsix);
const names = entries.map(({ name }) => name.replace(/^extension\//, ''));

/** Files that must be present exactly once. */
const required = [
  'package.json',
  'readme.md',
  'changelog.md',
  'LICENSE.txt',
  'dist/extension.js',
  'dist/core.js',
  'dist/extension-web.js',
  'dist/receiver.js',
  'dist/cli.js',
  'dist/code-worker.js',
  'dist/engine.js',
  'dist/engine.wasm',
  'media/api/faultline.d.ts',
  'media/starters/webhook.ts',
  'samples/own/raft.ts',
  'samples/own/raft.scenario.yaml',
  'dist/webview.js',
  'dist/webview.css',
  'dist/mermaid.js',
  'dist/preview.js',
  'dist/player.js',
  'dist/player.css',
  'dist/player-worker.js',
  'dist/gallery.json',
  'dist/lessons/reply-lost.json',
  'dist/third-party-notices.txt',
  'media/schema/log-patterns.schema.json',
  'media/schema/scenario.schema.json',
  'media/skills/faultline/SKILL.md',
];

/** Patterns of other files that may be present. */
const allowed = [
  /^\[Content_Types\]\.xml$/,
  /^extension\.vsixmanifest$/,
  /^dist\/lessons\/[\w-]+\.json$/,
  /^dist\/codicon[\w-]*\.ttf$/,
  /^media\/scenarios\/[\w-]+\/[\w-]+\.scenario\.yaml$/,
  /^media\/traces\/[\w-]+\/([\w-]+\.(log|otlp\.jsonl)|README\.md)$/,
  /^media\/notes\/[\w-]+\/[\w-]+\.md$/,
  /^docs\/[\w-]+\.md$/,
  /^media\/notes\/glossary\.md$/,
  /^media\/puzzles\/[\w-]+\/[\w.-]+\.(ts|scenario\.yaml)$/,
  /^media\/starters\/[\w-]+\.(ts|mmd|scenario\.yaml)$/,
  /^samples\/own\/[\w.-]+\.(ts|scenario\.yaml)$/,
  /^media\/log-patterns\/[\w.-]+\.yaml$/,
  /^media\/preview\/[\w-]+\.css$/,
  /^media\/screenshots\/[\w-]+\.(svg|png)$/,
  /^media\/icons\/[\w-]+\.(svg|png)$/,
];

test('contains each required file once', () => {
  expect(required.map((name) => [name, names.filter((other) => other === name).length])).toEqual(
    required.map((name) => [name, 1]),
  );
});

test('contains no sources, tests, source maps or tools', () => {
  expect(names.filter((name) => !required.includes(name) && !allowed.some((pattern) => pattern.test(name)))).toEqual(
    [],
  );
});

test('contains every file that the manifest references', () => {
  const manifest = String(entries.find(({ name }) => name === 'extension/package.json')!.read());
  const files = [...manifest.matchAll(/"(?:\.\/)?((?:media|dist)\/[^"*]+\.\w+)"/g)].map(([, file]) => file!);
  expect(files).toContain('media/schema/scenario.schema.json');
  expect(files.filter((file) => !names.includes(file))).toEqual([]);
});

test('contains exactly the pictures of the manual and the walkthrough', () => {
  const pages = entries.filter(({ name }) => /^extension\/(docs\/.*|package\.json)$/.test(name));
  const shown = new Set(pages.flatMap((page) => String(page.read()).match(/media\/screenshots\/[\w-]+\.\w+/g) ?? []));
  expect(shown).toContain('media/screenshots/question.png');
  expect(new Set(names.filter((name) => name.startsWith('media/screenshots/')))).toEqual(shown);
});

test('contains each sample, scenario and pattern file that a guide links to', () => {
  const guides = entries.filter(({ name }) => /^extension\/docs\/(?!architecture|contributing|performance)/.test(name));
  const linked = guides.flatMap((page) => String(page.read()).match(/(?<=\]\(\.\.\/)(?:media|samples)\/[^)#]+/g) ?? []);
  expect(linked).toContain('samples/own/register.ts');
  expect(linked.filter((path) => !names.some((name) => name === path || name.startsWith(`${path}/`)))).toEqual([]);
});

test('states the origin of each sample log', () => {
  const logs = names.filter((name) => name.endsWith('.log'));
  expect(logs.length).toBeGreaterThan(0);
  for (const log of logs) {
    const [folder, name] = [log.slice(0, log.lastIndexOf('/')), log.slice(log.lastIndexOf('/') + 1)];
    const readme = entries
      .find((entry) => entry.name === `extension/${folder}/README.md`)!
      .read()
      .toString('utf8');
    expect(readme).toContain(`\`${name}\``);
  }
});

test('has a copyright line for every bundled package', () => {
  const notices = String(entries.find(({ name }) => name.endsWith('third-party-notices.txt'))!.read());
  const sections = notices.split(/^(?=\S+ \d+\.\d+\.\d+\S*\n-+\n)/m).slice(1);
  expect(sections.length).toBeGreaterThan(20);
  expect(sections.filter((section) => !/copyright|public domain/i.test(section))).toEqual([]);
});

test('starts the script of an exported page with the licences of its code', () => {
  const script = String(entries.find(({ name }) => name === 'extension/dist/player.js')!.read());
  const comment = /^\/\*![^]*?\*\//.exec(script)![0];
  const packages = comment.match(/^\S+(?= \d+\.\d+\.\d+\S*\n-+\n)/gm);
  // Only the worker contains `yaml`.
  expect(packages).toEqual(expect.arrayContaining(['lit-html', 'yaml']));
  expect(packages).not.toContain('mermaid');
  for (const text of ['Faultline\n', 'BSD 3-Clause License', 'Copyright Eemeli Aro']) expect(comment).toContain(text);
  expect(comment).not.toContain('\r');
});

test('has no source map references in its bundles', () => {
  const bundles = entries.filter(({ name }) => /^extension\/dist\/.*\.(js|css)$/.test(name));
  expect(bundles.length).toBeGreaterThan(4);
  expect(bundles.filter((entry) => entry.read().includes('sourceMappingURL=')).map(({ name }) => name)).toEqual([]);
});

test('keeps the activation bundle small, without models or parsers', () => {
  const [start, core] = ['extension', 'core'].map((name) =>
    entries
      .find((entry) => entry.name === `extension/dist/${name}.js`)!
      .read()
      .toString('utf8'),
  );
  expect(start!.length).toBeLessThan(420_000);
  // Strings from Raft, the YAML parser and the OTLP reader.
  const markers = ['AppendEntries', 'BAD_INDENT', 'instrumentationLibrarySpans'];
  expect(markers.map((marker) => [marker, start!.includes(marker), core!.includes(marker)])).toEqual(
    markers.map((marker) => [marker, false, true]),
  );
});

test('has a core that loads in a browser', () => {
  const core = String(entries.find(({ name }) => name === 'extension/dist/core.js')!.read());
  const modules = new Set([...core.matchAll(/\brequire\("([^".][^"]*)"\)/g)].map(([, name]) => name));
  expect([...modules]).toEqual(['vscode']);
});

test('contains the engine for user-written protocols once, with its licences', () => {
  const bundles = entries.filter(({ name }) => /^extension\/dist\/.*\.js$/.test(name));
  // Strings from QuickJS's bindings, sucrase and acorn.
  for (const marker of ['QTS_NewRuntime', 'disableESTransforms', 'preserveParens'])
    expect(bundles.filter((entry) => entry.read().includes(marker)).map(({ name }) => name)).toEqual([
      'extension/dist/engine.js',
    ]);
  const notices = String(entries.find(({ name }) => name.endsWith('third-party-notices.txt'))!.read());
  for (const name of ['quickjs-emscripten-core', 'Fabrice Bellard', 'sucrase', 'acorn'])
    expect(notices).toContain(name);
});

test('is smaller than 7.5 MB', () => {
  const packedBytes = entries.reduce((sum, entry) => sum + entry.packedBytes, 0);
  expect(packedBytes).toBeGreaterThan(0);
  expect(packedBytes).toBeLessThan(7_500_000);
});

test('contains the entry points that the manifest names', () => {
  const manifest = JSON.parse(
    entries
      .find(({ name }) => name === 'extension/package.json')!
      .read()
      .toString('utf8'),
  ) as {
    main: string;
    browser: string;
    icon: string;
    bin: Record<string, string>;
  };
  const entryPoints = [manifest.main, manifest.browser, manifest.icon, ...Object.values(manifest.bin)].map((path) =>
    path.replace(/^\.\//, ''),
  );
  expect(entryPoints.filter((path) => !names.includes(path))).toEqual([]);
});
