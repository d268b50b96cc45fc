/** The violations that the slider and the minimap mark: all but those that a longer run resolves. */
import { createIntList } from '../../../src/base/structures/int-list';
import type { IntList } from '../../../src/base/structures/int-list';
import type { Run } from '../store';

export function unresolvedViolations({ columns: { violations }, resolved }: Run): IntList {
  if (resolved === undefined) return violations;
  const unresolved = createIntList();
  for (let k = 0; k < violations.length; k++)
    if (!resolved.includes(violations.at(k))) unresolved.push(violations.at(k));
  return unresolved;
}
