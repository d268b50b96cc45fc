/**
 * Reads and replaces the seed in a text, to compare a scenario with itself under another seed. The text may have errors
 * elsewhere. Edits of the document itself go through src/scenario/edit.
 */
import { SILENT } from '../../../scenario/parse/report';
import { entryAt, readYaml } from '../../../scenario/parse/yaml-tree';

/** Returns the text's seed: 1 if it has none, and undefined if it cannot be parsed. */
export function seedOf(text: string): number | undefined {
  const { root, brokenAt } = readYaml(text, SILENT);
  if (brokenAt !== undefined) return undefined;
  const seed = entryAt(root, 'seed')?.value;
  if (seed === undefined) return 1;
  return seed.kind === 'scalar' && typeof seed.value === 'number' ? seed.value : undefined;
}

/** Returns the text with another seed, or unchanged if the seed cannot be set. */
export function withSeed(text: string, seed: number): string {
  const { root, brokenAt } = readYaml(text, SILENT);
  if (brokenAt !== undefined) return text;
  const old = entryAt(root, 'seed')?.value;
  if (old) {
    if (old.kind !== 'scalar' || typeof old.value !== 'number') return text;
    return `${text.slice(0, old.span.start)}${seed}${text.slice(old.span.end)}`;
  }
  // A variant may inherit its model.
  const model = (entryAt(root, 'model') ?? entryAt(root, 'extend'))?.value;
  if (model?.kind !== 'scalar') return text;
  const lineEnd = text.indexOf('\n', model.span.end);
  return lineEnd < 0
    ? `${text}\nseed: ${seed}\n`
    : `${text.slice(0, lineEnd + 1)}seed: ${seed}\n${text.slice(lineEnd + 1)}`;
}
