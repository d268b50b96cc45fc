/** Names the original of a what-if for a reader, who knows a bundled scenario by its name and not by its id. */
import { shortNameOf } from '../../notes/course/contents';
import type { Gallery } from '../../notes/course/gallery';
import { runName, whatIfAbout } from '../../notes/user/run-name';

/** Returns undefined unless the file has the name of a bundled scenario. A title's second half states the outcome. */
export function bundledNameOf({ scenarios }: Gallery, path: string): string | undefined {
  const id = runName(path);
  const bundled = scenarios.find((each) => each.id === id);
  return bundled && (shortNameOf(id) ?? bundled.title.split(': ')[0]!);
}

export function originalName(gallery: Gallery, path: string): string {
  const name = bundledNameOf(gallery, path);
  return name === undefined ? runName(path) : `“${name}”`;
}

/** Returns the text for the `about` that *Keep* writes for a bundled original, and undefined for any other `about`. */
export function shownWhatIfAbout(gallery: Gallery, about: string | undefined): string | undefined {
  const original = gallery.scenarios.find(({ path }) => whatIfAbout(path) === about);
  return original && `A what-if of ${originalName(gallery, original.path)}.`;
}
