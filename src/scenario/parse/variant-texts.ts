/** Separates the texts that a variant has written for its own run from those that it inherits from another run. */
import { aboutOf } from '../about';
import type { Included, ScenarioNote } from '../scenario';
import { entryAt } from './yaml-tree';
import type { Tree } from './yaml-tree';

interface MergedText {
  /** The text of the variant itself. */
  readonly text: string;
  readonly root: Tree;
  readonly notes: readonly ScenarioNote[];
  /** The offset from which the extended files describe another run. */
  readonly otherRunFrom: number | undefined;
}

/** Sets `variantTexts` on the nearest base that has another run. */
export function withVariantTexts(bases: readonly Included[], merged: MergedText): readonly Included[] {
  const { text, root, notes, otherRunFrom } = merged;
  if (otherRunFrom === undefined) return bases;
  const ownValue = (key: string): string | undefined => {
    const value = entryAt(root, key)?.value;
    return value?.kind === 'scalar' && value.span.start < otherRunFrom ? String(value.value).trim() : undefined;
  };
  const ownNotes = notes.filter(({ span }) => span.start < otherRunFrom);
  const texts = [ownValue('title'), ownValue('about'), aboutOf(text, []), ...ownNotes.map((note) => note.text?.trim())];
  const variantTexts = texts.filter((each) => each !== undefined);
  const otherRun = bases.findLast(({ start }) => start <= otherRunFrom);
  return bases.map((base) => (base === otherRun ? { ...base, variantTexts } : base));
}
