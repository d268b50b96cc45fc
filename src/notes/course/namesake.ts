/** Finds the bundled scenario that a file is named after, or derives from. */
import { bundledIdOf } from '../../scenario/parse/base-path';
import type { Scenario } from '../../scenario/scenario';
import type { Gallery, GalleryScenario } from './gallery';
import { runName } from '../user/run-name';

/** A copy has the name of its original, and a variant adds words to it. The longest id wins. */
export function namesakeOf({ scenarios }: Pick<Gallery, 'scenarios'>, path: string): GalleryScenario | undefined {
  const name = `${runName(path)}-`;
  return scenarios.filter(({ id }) => name.startsWith(`${id}-`)).sort((a, b) => b.id.length - a.id.length)[0];
}

/** Returns the bundled scenarios that the file at `path` is, extends, or is a copy or a variant of. */
export function originalsOf(
  gallery: Pick<Gallery, 'scenarios'>,
  path: string,
  { extended = [], title, world }: Scenario,
): GalleryScenario[] {
  const { scenarios } = gallery;
  const candidates = [
    ...extended.map(({ file }) => scenarios.find(({ id }) => id === bundledIdOf(file)) ?? namesakeOf(gallery, file)),
    // A what-if changes the displayed title only.
    scenarios.find((each) => each.title === title) ?? scenarios.find((each) => each.title === world.title),
    namesakeOf(gallery, path),
  ];
  return candidates.filter((each): each is GalleryScenario => each?.model === world.model.id);
}
