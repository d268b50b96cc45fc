/** Parses the text of a scenario file into a runnable scenario or a list of all its problems. */
import type { Model } from '../../kernel/api/model';
import type { WorldSpec } from '../../kernel/api/spec';
import { aboutOf } from '../about';
import * as describe from '../schema/scenario';
import { withCopiedSections } from './copied-sections';
import { mergeLayers } from './extend';
import type { Files } from './extend';
import { searchedTree } from './found-by';
import { withoutObsoleteFaults, withoutObsoleteRoles } from './obsolete-faults';
import { ownDefaults } from './own-defaults';
import { withOwnProtocol } from './protocol';
import { readShape } from './read-shape';
import { createReport, SILENT } from './report';
import type { Report } from './report';
import { resolveNodes } from './nodes';
import { resolve } from './resolve';
import type { ParsedScenario, Scenario, Span } from '../scenario';
import type { Scope } from '../schema/scope';
import type { Shape } from '../schema/shape';
import { nearest } from '../../base/wording/suggest';
import { withVariantTexts } from './variant-texts';
import { entryAt, readYaml, valueAt } from './yaml-tree';
import type { MapTree, Tree } from './yaml-tree';
import { inheritControls, resolveControls } from './controls';
import type { InheritedControl } from './controls';
import { withoutStaleHighlights } from './highlight';

/** A runnable scenario together with its source representation, which editing needs. */
export interface ScenarioSource {
  readonly scenario: Scenario;
  /** The value as written in this file and its bases, without defaults. */
  readonly value: describe.ScenarioValue;
  /** The tree of this file only, without its bases. */
  readonly root: Tree;
  /** The controls of a base that apply to this file. `value` omits them. */
  readonly inheritedControls: NonNullable<describe.ScenarioValue['controls']>;
}

/**
 * Parses a scenario. Never throws, and reports all problems in text order. Warnings do not prevent a run. `extend`
 * requires `files`.
 */
export function parseScenario(text: string, models: readonly Model[], files?: Files): ParsedScenario {
  const { source, problems } = parseSource(text, models, files);
  return source === undefined ? { problems } : { scenario: source.scenario, problems };
}

/** Like `parseScenario`, but also returns the tree. `source` is present if and only if there are no errors. */
export function parseSource(
  text: string,
  models: readonly Model[],
  files?: Files,
): { readonly source?: ScenarioSource; readonly problems: ParsedScenario['problems'] } {
  const report = createReport(text);
  const { root: ownRoot, brokenAt } = readYaml(text, report);
  const merged = ownRoot && mergeLayers(ownRoot, files, report);
  const written = merged?.root;
  const available = withOwnProtocol(written, models, files, report);
  if (available === undefined) return { problems: report.problems() };
  const { root, scope, obsoleteFaults } = applicableTree(written, available, report);
  const start: Span = { start: 0, end: 0 };
  const value =
    root === undefined
      ? undefined
      : readShape(describe.scenario, root, 'a scenario', firstKey(ownRoot!) ?? start, { scope, report });
  if (brokenAt !== undefined) report.discardSemanticProblems(brokenAt);
  else if (merged?.complete === false) report.discardSemanticProblems(Infinity);
  else if (root === undefined)
    report.error('empty-scenario', start, 'the file is empty; a scenario needs at least "faultline" and "model"');
  if (
    report.hasErrors ||
    value === undefined ||
    ownRoot === undefined ||
    root === undefined ||
    scope.model === undefined ||
    scope.nodes === undefined
  ) {
    return { problems: report.problems() };
  }
  const { included } = report;
  const { about: writtenAbout, ...resolved } = resolve(value, root, scope.model, scope.nodes);
  const inherited = controlsOfBase(merged?.controlsBase, value, resolved.world);
  const controls = [
    ...inherited.map(({ control }) => control),
    ...resolveControls(value, root, resolved.world, { scope, report }),
  ];
  const foundBy = resolveSearch(root as MapTree, available, report);
  checkGuessedBase(resolved, merged);
  if (report.hasErrors) return { problems: report.problems() };
  const { isTitleStale, otherRunFrom } = merged ?? {};
  const isAboutStale = isTitleStale && entryAt(ownRoot, 'about') === undefined;
  const about = isAboutStale ? aboutOf(text, []) : (writtenAbout ?? aboutOf(text, resolved.notes));
  const scenario = {
    ...resolved,
    notes: withoutStaleHighlights(resolved.notes, otherRunFrom),
    ...((isTitleStale || value.title === undefined) && { title: fileNameOf(files) ?? scope.model.title }),
    ...ownDefaults(value, resolved.world),
    ...(controls.length > 0 && { controls }),
    ...(foundBy && { foundBy }),
    ...descriptionOf(about, obsoleteFaults),
    ...(included.length === 0
      ? {}
      : { extended: withVariantTexts(included, { text, root, notes: resolved.notes, otherRunFrom }) }),
  };
  const inheritedControls = inherited.map(({ item }) => item);
  return {
    source: { scenario: withCopiedSections(scenario, text), value, root: ownRoot, inheritedControls },
    problems: report.problems(),
  };
}

/** A file name alone does not identify a moved original. The hash that a kept variant stores must confirm it. */
function checkGuessedBase({ verdict }: Pick<Scenario, 'verdict'>, merged?: ReturnType<typeof mergeLayers>): void {
  if (verdict?.hasSetupHash !== true) merged?.rejectGuess?.();
}

/** Removes the roles and faults of a saved test that its code no longer has. */
function applicableTree(
  written: Tree | undefined,
  models: readonly Model[],
  report: Report,
): { readonly root?: Tree; readonly scope: Scope; readonly obsoleteFaults: readonly string[] } {
  if (written === undefined) return { scope: { models }, obsoleteFaults: [] };
  const withKnownRoles = withoutObsoleteRoles(written, modelOf(valueAt(written, 'model'), models), report);
  const scope = scopeOf(withKnownRoles, models, report);
  const { root, reasons } = withoutObsoleteFaults(withKnownRoles, scope, report);
  return { root, scope, obsoleteFaults: reasons };
}

/** The `about` of a saved test lists its faults, so it is omitted if one of them is obsolete. */
function descriptionOf(
  about: string | undefined,
  obsoleteFaults: readonly string[],
): Pick<Scenario, 'about' | 'obsoleteFaults'> {
  if (obsoleteFaults.length > 0) return { obsoleteFaults };
  return about === undefined ? {} : { about };
}

/** A base with another model or with errors has no controls to inherit. */
function controlsOfBase(root: Tree | undefined, variant: describe.ScenarioValue, world: WorldSpec): InheritedControl[] {
  if (root === undefined) return [];
  const value = readAhead(describe.scenario, root, scopeOf(root, [world.model], SILENT));
  return value?.model === variant.model ? inheritControls({ value, root }, variant, world) : [];
}

/** Parses the scenario that `foundBy` describes. Its warnings would repeat those of the shared keys. */
function resolveSearch(root: MapTree, models: readonly Model[], fileReport: Report): Scenario['foundBy'] {
  if (valueAt(root, 'foundBy')?.kind !== 'map') return undefined;
  const report: Report = { ...SILENT, error: (...problem) => fileReport.error(...problem) };
  const searched = searchedTree(root);
  const scope = scopeOf(searched, models, report);
  const value = readShape(describe.scenario, searched, 'a scenario', searched.span, { scope, report });
  if (fileReport.hasErrors || value === undefined) return undefined;
  const { model: _, ...setup } = resolve(value, searched, scope.model!, scope.nodes!).world;
  return { setup, explore: value.explore! };
}

/**
 * Resolves the names that the rest of the file can refer to. This is a separate pass, because a file may use a node
 * before declaring it. It reports only what the main pass cannot see: duplicate names and invalid counts.
 */
function scopeOf(root: Tree, models: readonly Model[], report: Report): Scope {
  const model = modelOf(valueAt(root, 'model'), models);
  const untilUs = readAhead(describe.until, valueAt(root, 'until'), { models });
  const known = { models, ...(model === undefined ? {} : { model }), ...(untilUs === undefined ? {} : { untilUs }) };
  if (model === undefined) return known;
  const tree = valueAt(root, 'nodes');
  const empty = tree === undefined || (tree.kind === 'scalar' && tree.value === null);
  const given = empty ? {} : readAhead(describe.nodes, tree, known);
  const nodes = given === undefined ? undefined : resolveNodes(given, tree, model, report);
  const regions = readAhead(describe.regions, valueAt(root, 'regions'), known);
  return { ...known, ...(nodes === undefined ? {} : { nodes }), ...(regions === undefined ? {} : { regions }) };
}

/**
 * Returns the model that the file names. A misspelt name resolves to the closest model, so that other errors are found
 * in the same pass. The name is still reported as an error, so the scenario does not run.
 */
function modelOf(tree: Tree | undefined, models: readonly Model[]): Model | undefined {
  const name = tree?.kind === 'scalar' && typeof tree.value === 'string' ? tree.value : '';
  const named = models.find((model) => model.id === name);
  if (named !== undefined) return named;
  const id = nearest(
    name,
    models.map((model) => model.id),
  );
  return models.find((model) => model.id === id);
}

function readAhead<T>(shape: Shape<T>, tree: Tree | undefined, scope: Scope): T | undefined {
  return tree === undefined ? undefined : readShape(shape, tree, '', tree.span, { scope, report: SILENT });
}

function fileNameOf(files: Files | undefined): string | undefined {
  return files?.at.replace(/^.*\/|(?:\.scenario)?\.ya?ml$/g, '') || undefined;
}

function firstKey(root: Tree): Span | undefined {
  return entryAt(root, root.kind === 'map' && root.entries[0] !== undefined ? root.entries[0].key : '')?.keySpan;
}
