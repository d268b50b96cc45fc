/**
 * Implements `extend: other.scenario.yaml`, with which a scenario specifies only its differences from another.
 *
 * The YAML trees are merged before they are interpreted, so a key means the same in every file. A key replaces the
 * whole value in the base file, except `params` and `network`, which are merged key by key. Items under `also` are
 * appended to the inherited lists, so one extra fault takes one extra line.
 *
 * The texts of base files share one offset space with the main text, each after the previous one. An offset therefore
 * identifies its file, and other code need not know that there are several.
 */
import type { ProtocolLoader } from '../../kernel/api/user-code';
import { candidatesText, foundText, notFoundText } from '../../base/files/moved-file';
import type { NotesEvidence } from '../../base/files/moved-file';
import { baseName, resolvePath } from '../../base/files/relative-path';
import { nearest } from '../../base/wording/suggest';
import { basePaths, bundledIdOf, isBaseName, movedBase, withExtension, withoutExtension } from './base-path';
import type { Report } from './report';
import type { Span } from '../scenario';
import { entryAt, readYaml, abbreviate } from './yaml-tree';
import type { Entry, MapTree, Tree } from './yaml-tree';

/** File access for a scenario. Paths use `/` and are relative to the readable root: `ch8/one.scenario.yaml`. */
export interface Files {
  /** Path of the scenario itself. */
  readonly at: string;
  /** Returns the text of a file or of a `bundledBasePath`, or undefined if it does not exist. */
  read(path: string): string | undefined;
  /** Known paths, for "did you mean" suggestions. */
  readonly known?: readonly string[];
  /** Returns at least the paths with this file name, to find a moved base. */
  readonly pathsNamed?: ((name: string) => readonly string[]) | undefined;
  readonly notesEvidence?: NotesEvidence | undefined;
  /** Present only where user code may run. Without it, a scenario with `model: ./file.ts` is an error. */
  readonly loadProtocol?: ProtocolLoader;
}

/** Pattern for `answer`, and for a `model` that is user code. */
export const CODE_PATH_PATTERN = '^[^*?"<>|\\x00-\\x1f]+\\.[jt]s$';

export function isCodePath(value: unknown): value is string {
  return typeof value === 'string' && new RegExp(CODE_PATH_PATTERN, 'u').test(value);
}

/** The code of the warning about a base that was found in another folder. */
export const MOVED_FILE = 'moved-file';
/** Maximum length of an `extend` chain. */
export const MAX_EXTENDED = 8;
/** Sections that are merged key by key. */
export const MERGED_SECTIONS: ReadonlySet<string> = new Set(['params', 'network']);

/** Keys that a variant does not inherit if it has one of the listed keys, because they describe the other run. */
const INVALIDATED_BY: ReadonlyMap<string, readonly string[]> = new Map([
  ['about', ['title']],
  ['controls', ['topics']],
  ['groups', ['nodes', 'model']],
  ['icons', ['nodes', 'model']],
  ['labels', ['model']],
  ['lanes', ['nodes', 'model']],
  ['panels', ['title', 'expect', 'model']],
]);

/** A variant inherits `verdict` only if it has no other keys than these, also under `also`: they keep the run. */
const KEEPS_VERDICT = [
  'faultline',
  'extend',
  'about',
  'topics',
  'covers',
  'notes',
  'story',
  'lanes',
  'icons',
  'groups',
  'panels',
  'controls',
  'labels',
  'explore',
  'foundBy',
  'vary',
  'compare',
];

/** Keys that keep the run of a variant, but not its verdict. */
const ABOUT_THE_RUN = ['title', 'expect', 'verdict'];

/** Lists that `also` can append to. */
export const APPENDABLE_SECTIONS: ReadonlySet<string> = new Set(['workload', 'faults', 'expect', 'notes']);

/** Returns the `basePaths` of a file, or none if it has no valid `extend`. */
export function extendedPaths(currentPath: string, root: Tree | undefined): string[] {
  const value = entryAt(root, 'extend')?.value;
  return value?.kind === 'scalar' && isBaseName(value.value) ? basePaths(currentPath, value.value) : [];
}

/** Returns the relative path from one file to another: the inverse of `resolvePath`. */
export function pathFrom(currentPath: string, target: string): string {
  const from = currentPath.split('/').slice(0, -1);
  const to = target.split('/');
  let common = 0;
  while (common < from.length && common < to.length - 1 && from[common] === to[common]) common++;
  return [...from.slice(common).map(() => '..'), ...to.slice(common)].join('/');
}

interface MergedLayers {
  readonly root: Tree;
  readonly complete: boolean;
  readonly isTitleStale?: boolean;
  /** Set if a moved base was identified only by its name. It reports that base as missing. */
  readonly rejectGuess?: (() => void) | undefined;
  /** The offset from which the extended files describe another run. */
  readonly otherRunFrom?: number | undefined;
  /** The merged tree of the base whose controls the file inherits. `root` has only its own controls. */
  readonly controlsBase?: Tree | undefined;
}

/**
 * Merges a tree with all files that it extends, and reports errors in `extend` and syntax errors in those files. After
 * such an error, `complete` is false: anything that seems to be missing may be in a file that could not be read.
 * `isTitleStale` is set if the title is inherited from a file with another run.
 */
export function mergeLayers(root: Tree, files: Files | undefined, report: Report): MergedLayers {
  const own = entryAt(root, 'extend');
  if (root.kind !== 'map' || own === undefined)
    return { root: root.kind === 'map' ? applyAlso(root) : root, complete: true };
  const layers: MapTree[] = [root];
  let currentPath = files?.at ?? '';
  const seen = [currentPath];
  let complete = true;
  let rejectGuess: MergedLayers['rejectGuess'];
  for (let value: Tree | undefined = own.value; value !== undefined; value = entryAt(layers.at(-1), 'extend')?.value) {
    // A malformed path is reported later, when the key is validated.
    const next =
      value.kind === 'scalar' && isBaseName(value.value)
        ? nextLayer(value.value, value.span, seen, files, report)
        : undefined;
    complete = next !== undefined;
    if (next === undefined) break;
    rejectGuess ??= next.rejectGuess;
    currentPath = next.path;
    seen.push(currentPath);
    const start = report.include(currentPath, next.text, own.value.span);
    const { root: base, brokenAt } = readYaml(next.text, report.withOffset(start));
    if (brokenAt === undefined && base?.kind !== 'map')
      report.error('wrong-type', { start, end: start }, 'the file is empty or has no keys');
    complete = base?.kind === 'map' && brokenAt === undefined;
    if (base?.kind !== 'map' || !complete) break;
    layers.push(withCodePathsFrom(seen[0]!, currentPath, shiftSpans(base, start) as MapTree));
  }
  const untitled = layers.slice(
    0,
    layers.findIndex((layer) => entryAt(layer, 'title') !== undefined),
  );
  return {
    isTitleStale: untitled.some(changesRun),
    otherRunFrom: layers.find((_, k) => k > 0 && changesRun(layers[k - 1]!))?.span.start,
    root: mergeAll(layers),
    controlsBase: controlsBaseOf(layers),
    complete,
    rejectGuess,
  };
}

function changesRun(variant: MapTree): boolean {
  return keysOf(variant).some((key) => !KEEPS_VERDICT.includes(key) && !ABOUT_THE_RUN.includes(key));
}

function mergeAll(layers: readonly MapTree[]): MapTree {
  const empty: MapTree = { kind: 'map', span: layers[0]!.span, entries: [] };
  return layers.reduceRight((base, override) => applyAlso(mergeRoots(base, override)), empty);
}

function controlsBaseOf(layers: readonly MapTree[]): MapTree | undefined {
  const owner = layers.findIndex((layer) => entryAt(layer, 'controls') !== undefined);
  if (owner <= 0 || !layers.slice(0, owner).every((layer) => isInherited('controls', layer))) return undefined;
  return mergeAll(layers.slice(owner));
}

interface Layer extends Pick<MergedLayers, 'rejectGuess'> {
  readonly path: string;
  readonly text: string;
}

/** Loads the file that a path refers to. On failure, reports an error and returns undefined. */
function nextLayer(
  rawPath: string,
  span: Span,
  seen: readonly string[],
  files: Files | undefined,
  report: Report,
): Layer | undefined {
  const fail = (code: string, message: string, suggestion?: string): undefined => {
    report.error(code, span, message, suggestion);
    return undefined;
  };
  const quotedPath = `"${abbreviate(rawPath)}"`;
  if (files === undefined)
    return fail('missing-file', `${quotedPath} cannot be read, because this text is not saved as a file`);
  const currentPath = seen.at(-1)!;
  const candidates = basePaths(currentPath, rawPath);
  // A file may have the name of the bundled scenario that it extends.
  const path = candidates.find((each) => each !== currentPath && files.read(each) !== undefined) ?? candidates[0];
  if (path === undefined)
    return fail('outside', `${quotedPath} is outside the open folder; a scenario can only extend files in it`);
  if (path === currentPath) return fail('cycle', 'the scenario extends itself');
  if (seen.includes(path))
    return fail('cycle', `${quotedPath} extends itself: ${[...seen.slice(seen.indexOf(path)), path].join(' → ')}`);
  if (seen.length > MAX_EXTENDED) return fail('too-deep', `more than ${MAX_EXTENDED} files extend one another here`);
  const text = files.read(path);
  if (text !== undefined) return { path, text };
  const move = movedBase(path, files.pathsNamed?.(baseName(path)) ?? [], seen, files.notesEvidence);
  const relative = (other: string): string => pathFrom(currentPath, other);
  const failWithCandidates = (): undefined =>
    fail(
      'missing-file',
      `there is no file ${quotedPath} (${path}); check whether it is now ${candidatesText(move, relative)}`,
    );
  const movedText = move.found === undefined ? undefined : files.read(move.found);
  if (move.found !== undefined && movedText !== undefined) {
    report.warn(MOVED_FILE, span, foundText(quotedPath, relative(move.found)), relative(move.found));
    return { path: move.found, text: movedText, rejectGuess: move.isGuess && failWithCandidates };
  }
  if (move.isAmbiguous) return fail('missing-file', `${quotedPath} ${notFoundText(move, relative)}`);
  if (move.candidates.length > 0) return failWithCandidates();
  const others = (files.known ?? []).filter((each) => !seen.includes(each));
  const paths = others.filter((each) => bundledIdOf(each) === undefined).map((each) => pathFrom(currentPath, each));
  const ids = others.flatMap((each) => bundledIdOf(each) ?? []);
  const id = withoutExtension(rawPath);
  if (id !== rawPath)
    return fail(
      'missing-file',
      `there is no file ${quotedPath} (${path})`,
      nearest(rawPath, paths) ?? nearest(id, ids),
    );
  const namesake = paths.find((each) => withoutExtension(each) === id);
  if (namesake !== undefined) return fail('missing-file', 'a file that ends in .yml needs its full name', namesake);
  const message = `${quotedPath} is neither a scenario in this folder nor a bundled one`;
  return fail('missing-file', message, nearest(id, [...paths.map(shortestName), ...ids]));
}

function shortestName(path: string): string {
  return withExtension(withoutExtension(path)) === path ? withoutExtension(path) : path;
}

/** Rewrites `model` and `answer` of the file at `basePath` so that they are relative to the file at `currentPath`. */
function withCodePathsFrom(currentPath: string, basePath: string, base: MapTree): MapTree {
  const entries = base.entries.map((entry): Entry => {
    const { key, value } = entry;
    if ((key !== 'model' && key !== 'answer') || value.kind !== 'scalar') return entry;
    if (!isCodePath(value.value) || value.value.startsWith('/')) return entry;
    const target = resolvePath(basePath, value.value);
    // A path that escapes the root must still do so from the other file.
    const path =
      target === undefined
        ? pathFrom(currentPath, basePath).replace(/[^/]*$/, '') + value.value
        : pathFrom(currentPath, target);
    return { ...entry, value: { ...value, value: path.startsWith('../') ? path : `./${path}` } };
  });
  return { ...base, entries };
}

function mergeRoots(base: MapTree, override: MapTree): MapTree {
  const entries: Entry[] = base.entries.flatMap((entry) => {
    if (entry.key === 'extend' || entry.key === 'faultline') return [];
    const own = entryAt(override, entry.key);
    // A variant may lack the value that a control sets, so `inheritControls` checks each control.
    if (own === undefined && entry.key === 'controls') return [];
    if (own === undefined) return isInherited(entry.key, override) ? [entry] : [];
    const isMerged = MERGED_SECTIONS.has(entry.key) && own.value.kind === 'map' && entry.value.kind === 'map';
    return [isMerged ? { ...own, value: mergeEntries(entry.value as MapTree, own.value as MapTree) } : own];
  });
  return {
    kind: 'map',
    span: override.span,
    entries: [...entries, ...override.entries.filter(({ key }) => !entries.some((entry) => entry.key === key))],
  };
}

function isInherited(key: string, variant: MapTree): boolean {
  if (key === 'verdict') return keysOf(variant).every((each) => KEEPS_VERDICT.includes(each));
  return !variant.entries.some((entry) => INVALIDATED_BY.get(key)?.includes(entry.key));
}

/** Returns the keys of a file, with those under `also` in its place. */
function keysOf({ entries }: MapTree): readonly string[] {
  return entries
    .flatMap((entry) => (entry.key === 'also' && entry.value.kind === 'map' ? entry.value.entries : entry))
    .map(({ key }) => key);
}

/** Appends the items under `also` to their lists. Invalid entries stay under `also`, where validation rejects them. */
function applyAlso(tree: MapTree): MapTree {
  const also = entryAt(tree, 'also');
  if (also?.value.kind !== 'map') return tree;
  const entries = tree.entries.filter((entry) => entry !== also);
  const invalid = also.value.entries.filter(({ key, keySpan, value }) => {
    // An empty list, e.g. one whose items are all commented out, adds nothing.
    if (APPENDABLE_SECTIONS.has(key) && value.kind === 'scalar' && value.value === null) return false;
    if (!APPENDABLE_SECTIONS.has(key) || value.kind !== 'list') return true;
    const currentPath = entries.findIndex((entry) => entry.key === key);
    const before = entries[currentPath]?.value;
    if (before === undefined) entries.push({ key, keySpan, value });
    else if (before.kind === 'list')
      entries[currentPath] = {
        ...entries[currentPath]!,
        value: { ...before, items: [...before.items, ...value.items] },
      };
    else if (before.kind === 'scalar' && before.value === null)
      entries[currentPath] = { ...entries[currentPath]!, value };
    return false;
  });
  return {
    ...tree,
    entries: invalid.length === 0 ? entries : [...entries, { ...also, value: { ...also.value, entries: invalid } }],
  };
}

function mergeEntries(base: MapTree, override: MapTree): MapTree {
  const kept = base.entries.filter(({ key }) => entryAt(override, key) === undefined);
  return { kind: 'map', span: override.span, entries: [...kept, ...override.entries] };
}

function shiftSpans(tree: Tree, delta: number): Tree {
  const span = { start: tree.span.start + delta, end: tree.span.end + delta };
  switch (tree.kind) {
    case 'scalar':
      return { ...tree, span };
    case 'list':
      return { ...tree, span, items: tree.items.map((item) => shiftSpans(item, delta)) };
    case 'map':
      return {
        ...tree,
        span,
        entries: tree.entries.map(({ key, keySpan, value }) => ({
          key,
          keySpan: { start: keySpan.start + delta, end: keySpan.end + delta },
          value: shiftSpans(value, delta),
        })),
      };
  }
}
