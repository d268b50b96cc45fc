/**
 * Encodes the two sides of a comparison in a URI, so that it is an ordinary document whose tab survives a reload.
 * Independent of VS Code.
 */
import { baseName } from '../../base/files/relative-path';

/** A scenario or recording, optionally with another seed or at an earlier version. */
export interface SideAddress {
  readonly uri: string;
  readonly seed?: number;
  /** `head` is the last commit and `saved` the file on disk. If absent, the editor's current text is used. */
  readonly at?: 'head' | 'saved';
  /** Id of the scenario text before a change (see previous-texts.ts). */
  readonly before?: number;
  /** Set if that text is a what-if in memory, and so the one after the change. */
  readonly isWhatIf?: true;
  /** The steps of that what-if, in words. */
  readonly change?: string;
  /** Id of the text against which the single view judges this run. */
  readonly original?: number;
}
export interface ComparisonAddress {
  readonly left: SideAddress;
  readonly right: SideAddress;
}

export function queryOf(address: ComparisonAddress): string {
  return JSON.stringify(address);
}

/** Parses a query written by `queryOf`. Returns undefined for anything else. */
export function readQuery(query: string): ComparisonAddress | undefined {
  try {
    const { left, right } = JSON.parse(query) as { readonly left?: unknown; readonly right?: unknown };
    return isSide(left) && isSide(right) ? { left, right } : undefined;
  } catch {
    return undefined;
  }
}

export function swapped({ left, right }: ComparisonAddress): ComparisonAddress {
  return { left: right, right: left };
}

/** Returns the shortest display names that distinguish the two sides. */
export function namesOf({ left, right }: ComparisonAddress): { readonly left: string; readonly right: string } {
  const [one, other] = [nameOf(left), nameOf(right)];
  if (one !== other) return { left: one, right: other };
  const [a, b] = [nameOf(left, folderOf(left)), nameOf(right, folderOf(right))];
  return a === b ? { left: `${a} (1)`, right: `${b} (2)` } : { left: a, right: b };
}

function nameOf({ uri, seed, at, before, isWhatIf }: SideAddress, folder = ''): string {
  const file = decoded(baseName(uri)).replace(/\.(scenario\.ya?ml|trace\.jsonl)$/, '');
  const version = at === 'head' ? ' in git' : at === 'saved' ? ' as saved' : '';
  const change = before === undefined ? '' : isWhatIf ? ', what-if' : ' before the change';
  return `${folder}${file}${version}${change}${seed === undefined ? '' : `, seed ${seed}`}`;
}

/** Returns the parent folder's name, such as `ch8/`. */
function folderOf({ uri }: SideAddress): string {
  const folders = uri.slice(0, uri.lastIndexOf('/'));
  return `${decoded(baseName(folders))}/`;
}

function decoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

function isSide(value: unknown): value is SideAddress {
  if (value === null || typeof value !== 'object') return false;
  const { uri, seed, at, before, change, original } = value as { readonly [K in keyof SideAddress]?: unknown };
  return (
    typeof uri === 'string' &&
    (seed === undefined || Number.isSafeInteger(seed)) &&
    (at === undefined || at === 'head' || at === 'saved') &&
    (change === undefined || typeof change === 'string') &&
    (original === undefined || Number.isSafeInteger(original)) &&
    (before === undefined || Number.isSafeInteger(before))
  );
}
