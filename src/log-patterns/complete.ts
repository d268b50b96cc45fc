/** Completion in a pattern file: keys, and the groups of a rule after `$`. */
import { readLoosely } from '../scenario/language/loose-tree';
import { valueAt } from '../scenario/parse/yaml-tree';
import type { Tree } from '../scenario/parse/yaml-tree';
import type { ShapeData } from '../scenario/schema/shape';
import { patternFile } from './shape';

export interface PatternCompletion {
  readonly label: string;
  readonly insert: string;
  readonly summary: string;
  /** Offset of the text that the completion replaces, up to the cursor. */
  readonly start: number;
}

/** A private-use character that stands for the word at the cursor while the text is parsed. */
const MARK = '\uE0F1';

export function completePatterns(text: string, offset: number): PatternCompletion[] {
  const typed = /\$?\w*$/.exec(text.slice(Math.max(0, offset - 100), offset))![0];
  const start = offset - typed.length;
  const root = readLoosely(text.slice(0, start) + MARK + text.slice(offset));
  const hasMark = ({ span }: Tree): boolean => span.start <= start && start < span.end;
  if (typed.startsWith('$')) {
    const rules = valueAt(root, 'rules');
    const match = valueAt(rules?.kind === 'list' ? rules.items.find(hasMark) : undefined, 'match');
    const source = match?.kind === 'scalar' && !hasMark(match) ? String(match.value) : '';
    return [...source.matchAll(/\(\?P?<(\w+)>/g)].map(([, name]) => ({
      label: `$${name}`,
      insert: `$${name}`,
      summary: 'The text of this group.',
      start,
    }));
  }
  return root === undefined ? [] : keysAtMark(root, patternFile, start);
}

function keysAtMark(tree: Tree, shape: ShapeData, start: number): PatternCompletion[] {
  if (shape.type === 'list' && tree.kind === 'list')
    return tree.items.flatMap((item) => keysAtMark(item, shape.of, start));
  if (shape.type !== 'record') return [];
  const entries = tree.kind === 'map' ? tree.entries : [];
  if (entries.some(({ key }) => key === MARK) || (tree.kind === 'scalar' && tree.value === MARK))
    return Object.entries(shape.fields)
      .filter(([name]) => !entries.some(({ key }) => key === name))
      .map(([label, { summary }]) => ({ label, insert: `${label}: `, summary, start }));
  return entries.flatMap(({ key, value }) =>
    Object.hasOwn(shape.fields, key) ? keysAtMark(value, shape.fields[key]!.shape, start) : [],
  );
}
