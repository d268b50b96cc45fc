// Runs the bundled scenarios for the tables of verdicts and remedies. tables.mjs writes them. The result of each model is
// cached, so an edit of a scenario or a model repeats only the runs of that model.
import { cached, hashOf, readInput } from './table-files.mjs';
import { bundleCompiler } from './table-source.mjs';

const SHARED_CODE = `
  export { remedyTablesOf } from './src/why/tables/remedy-tables';
  export { parseScenario } from './src/scenario/parse/parse';
  export { ruleFor } from './src/notes/user/event-rule';`;
const COMPILER = `${SHARED_CODE}
  export { isOnPath } from './src/notes/course/paths';
  export { MODELS } from './src/models/registry';`;
const REGISTRY = 'src/models/registry.ts';

export async function compileRemedyTables(paths) {
  const [shared, { sources, imports, load }] = await Promise.all([SHARED_CODE, COMPILER].map(bundleCompiler));
  const compiler = await load();
  const sharedHash = hashOf([], shared.code);
  const scenarios = paths.flatMap((path) => (path.endsWith('.scenario.yaml') ? parseBundled(path, compiler) : []));
  const results = compiler.MODELS.map((model) => {
    const own = scenarios.filter(({ scenario }) => scenario.world.model === model);
    const code = importedFiles(entryOf(model, imports), imports);
    const lessons = own.filter(({ isLesson }) => isLesson).map(({ id }) => id);
    const key = hashOf([...code, ...own.flatMap(({ inputs }) => inputs)], [sharedHash, ...lessons].join());
    return [model.id, cached(`models/${model.id}`, key, () => compiler.remedyTablesOf(own, compiler.ruleFor))];
  });
  const byModel = (name) => Object.fromEntries(results.map(([id, tables]) => [id, tables[name]]));
  const merged = (name) => Object.assign({}, ...Object.values(byModel(name)));
  const tables = {
    'src/scenario/generated/remedy-runs.json': byModel('remedyRuns'),
    'src/scenario/generated/bundled-verdicts.json': byModel('verdicts'),
    'src/scenario/generated/bundled-texts.json': byModel('texts'),
    'src/scenario/generated/partial-remedies.json': byModel('partialRemedies'),
    'src/why/generated/original-causes.json': merged('causes'),
    'src/why/generated/remedy-fixes.json': merged('fixes'),
  };
  return { sources, tables };
}

/** `inputs` has the file and those that it extends. An invalid scenario is skipped, so that its test can report it. */
function parseBundled(path, { parseScenario, isOnPath, MODELS }) {
  const inputs = [];
  const read = (file) => {
    inputs.push(file);
    return readInput(file)?.toString();
  };
  const { scenario } = parseScenario(read(path), MODELS, { at: path, read });
  const id = path.replace(/^media\/scenarios\/|\.scenario\.yaml$/g, '');
  return scenario === undefined ? [] : [{ id, scenario, isLesson: isOnPath(id.split('/')[1]), inputs }];
}

/** The file of a model has the name of its id. For any other name, the registry stands for all models. */
function entryOf({ id }, imports) {
  const isEntry = (path) => path.endsWith(`/${id}.ts`) || path.endsWith(`/${id}/model.ts`);
  return imports.get(REGISTRY).find(isEntry) ?? REGISTRY;
}

/** Returns a file with its transitive imports. */
function importedFiles(entry, imports) {
  const files = new Set([entry]);
  for (const file of files) for (const each of imports.get(file) ?? []) files.add(each);
  return [...files];
}
