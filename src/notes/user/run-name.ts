import { baseName } from '../../base/files/relative-path';

/** Returns the name of a run, without folder or extension: `ch8/reply-lost.scenario.yaml` → `reply-lost`. */
export function runName(path: string): string {
  return baseName(path).replace(/\.(?:scenario\.ya?ml|trace\.jsonl|jsonl|log|txt|shiviz)$/, '');
}

/** Returns the folder of a path, with its final slash. */
export function folderOf(path: string): string {
  return path.slice(0, path.lastIndexOf('/') + 1);
}

/** Returns the `about` that a variant gets when a what-if is kept. */
export function whatIfAbout(originalPath: string): string {
  return `A what-if of ${runName(originalPath).normalize()}.`;
}
