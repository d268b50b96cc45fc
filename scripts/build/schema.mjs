// Writes media/schema/scenario.schema.json from the definition of the scenario language and all models. Each build of
// the extension does this, so the file is not committed.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../shell.mjs';
import { importSource } from './import-source.mjs';

export async function writeScenarioSchema() {
  const { scenarioSchema, MODELS } = await importSource(
    "export { scenarioSchema } from './src/scenario/schema/json-schema'; export { MODELS } from './src/models/registry';",
  );
  writeFileSync(join(root, 'media', 'schema', 'scenario.schema.json'), `${JSON.stringify(scenarioSchema(MODELS))}\n`);
}
