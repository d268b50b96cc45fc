/**
 * The line of a summary that names the real systems on which a run was repeated. `npm run golden` generates
 * checked-lessons.json from the records in test/real.
 */
import { createDigest } from '../base/hash';
import { canonicalText } from '../base/plain';
import type { Plain } from '../base/plain';
import type { WorldSpec } from '../kernel/api/spec';
import checkedLessons from './checked-lessons.json';
import type { Scenario } from './scenario';

interface CheckedLesson {
  /** The result of `setupHash`. */
  readonly setup: string;
  readonly line: string;
}

const CHECKED_LESSONS: { readonly [scenarioId: string]: CheckedLesson } = checkedLessons;

/**
 * Returns a line such as “Same outcome on PostgreSQL 15.”, or undefined if this run was not checked. The lookup is by
 * the input of the run, so a what-if, another seed or parameter, and an edited copy have no line.
 */
export function sameOutcomeOf({ world }: Pick<Scenario, 'world'>): string | undefined {
  if (world.model.sources !== undefined) return undefined;
  const hash = setupHash(world);
  return Object.values(CHECKED_LESSONS).find(({ setup }) => setup === hash)?.line;
}

/** Hashes all input that determines the events of a bundled model. It omits defaults, so a new parameter keeps it. */
export function setupHash({ title: _title, model, ...setup }: WorldSpec): string {
  const changed = Object.entries(setup.params).filter(([name, value]) => value !== model.params[name]?.default);
  const digest = createDigest();
  digest.update(canonicalText({ model: model.id, ...setup, params: Object.fromEntries(changed) } as unknown as Plain));
  return digest.hex();
}
