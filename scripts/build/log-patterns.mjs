// Generates the schema of pattern files, and src/formats/cluster/bundled.json from the files in media/log-patterns.
//   node scripts/build/log-patterns.mjs [--check]     --check writes nothing and exits 1 if a file is out of date
import { existsSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ensureDependencies } from '../ensure-dependencies.mjs';
import { fail, root, say } from '../shell.mjs';

ensureDependencies();
const { importSource } = await import('./import-source.mjs');
const { parsePatterns, patternFile, schemaOf } = await importSource(
  "export { parsePatterns } from './src/log-patterns/parse'; export { patternFile } from './src/log-patterns/shape';" +
    "export { schemaOf } from './src/scenario/schema/json-schema';",
);
const folder = join(root, 'media', 'log-patterns');
const bundled = readdirSync(folder)
  .sort()
  .map((name) => {
    const { patterns, problems } = parsePatterns(name, readFileSync(join(folder, name), 'utf8'));
    if (problems.length > 0) fail(problems.map(({ line, message }) => `${name}:${line}: ${message}`).join('\n'));
    return patterns;
  });

write('src/formats/cluster/bundled.json', bundled);
write('media/schema/log-patterns.schema.json', {
  $schema: 'http://json-schema.org/draft-07/schema#',
  title: 'Faultline log patterns',
  ...schemaOf(patternFile, []),
});

function write(path, value) {
  const [target, generated] = [join(root, path), `${JSON.stringify(value, null, 1)}\n`];
  if (existsSync(target) && readFileSync(target, 'utf8') === generated) say(`${path} is up to date.`);
  else if (process.argv.includes('--check')) fail(`${path} is out of date: run \`npm run registry\`.`);
  else {
    writeFileSync(target, generated);
    say(`Wrote ${path}.`);
  }
}
