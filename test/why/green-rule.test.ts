/** Adds seeded faults to the green lessons. harmless-faults.test.ts checks the converse. */
import { expect, test } from 'vitest';
import { bundledFiles, idOf } from '../bundled';
import { sharedParse } from '../bundled-runs';
import { catalogueSample, scaled, withinBudget } from '../sampling';
import { errorCount, workOf } from './run-facts';
import { menuFaults, openBundled, pathScenarios, tryWhatIf } from './what-if-trials';

const GREEN_LESSONS = pathScenarios().filter((id) => {
  const { text, files } = bundledFiles('.scenario.yaml').find(({ path }) => idOf(path) === id)!;
  const { isFailure, isNeutral } = sharedParse(text, files).scenario!.verdict!;
  return !isFailure && !isNeutral;
});

test.for(catalogueSample(GREEN_LESSONS))(
  '%s stays green only without a new error or missing work',
  { timeout: 300_000 },
  async (id) => {
    const original = await openBundled(id);
    const work = workOf(original);
    const faults = (await menuFaults(original)).filter((each) => ['lose', 'crash', 'partition'].includes(each.do));
    expect(faults).not.toEqual([]);
    for (const gesture of withinBudget(faults, scaled(20, 4))) {
      const changed = await tryWhatIf(original, gesture);
      if (changed?.bar?.kind !== 'remedy') continue;
      const where = `${changed.words}: ${changed.bar.text}`;
      expect.soft(errorCount(changed.run.trace), where).toBeLessThanOrEqual(errorCount(original.run.trace));
      expect.soft(workOf(changed), where).toEqual(expect.arrayContaining(work));
    }
  },
);
