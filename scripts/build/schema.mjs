// Generates media/schema/scenario.schema.json from the definition of the scenario language and all models.
//   node scripts/build/schema.mjs [--check]     --check writes nothing and exits 1 if the file is out of date
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { ensureDependencies } from '../ensure-dependencies.mjs';
import { fail, root, say } from '../shell.mjs';

ensureDependencies();
const { importSource } = await import('./import-source.mjs');
const { scenarioSchema, MODELS } = await importSource(
  "export { scenarioSchema } from './src/scenario/schema/json-schema'; export { MODELS } from './src/models/registry';",
);
const target = join(root, 'media', 'schema', 'scenario.schema.json');
const generated = `${JSON.stringify(scenarioSchema(MODELS), null, 1)}\n`;

if (existsSync(target) && readFileSync(target, 'utf8') === generated)
  say('media/schema/scenario.schema.json is up to date.');
else if (process.argv.includes('--check'))
  fail('media/schema/scenario.schema.json is out of date: run `npm run schema`.');
else {
  mkdirSync(dirname(target), { recursive: true });
  writeFileSync(target, generated);
  say('Wrote media/schema/scenario.schema.json.');
}
await import('./log-patterns.mjs');
