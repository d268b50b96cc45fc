/** Finds an unused file name, so that a copy never overwrites an existing file. */
import { portableName } from '../base/files/file-names';

/**
 * Returns `name`, or adds `-2`, `-3`… before its extension: `reply-lost.scenario.yaml` → `reply-lost-2.scenario.yaml`.
 * The result is a name that every system accepts.
 */
export async function freeName(name: string, isTaken: (name: string) => Promise<boolean>): Promise<string> {
  const dot = name.indexOf('.', 1);
  const [stem, extension] = dot < 0 ? [name, ''] : [name.slice(0, dot), name.slice(dot)];
  let candidate = portableName(name);
  for (let n = 2; await isTaken(candidate); n++) candidate = portableName(`${stem}-${n}${extension}`);
  return candidate;
}
