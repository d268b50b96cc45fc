// @module-tag slow
/** Adds the faults of the menu to each lesson. Each what-if is computed once, and several oracles check it. */
import { expect, test } from 'vitest';
import type { Gesture } from '../../src/scenario/edit/gesture';
import { IS_FULL, catalogueSample, sampleOf, scaled, withinBudget } from '../sampling';
import { checkGreenRuns, checkHarmlessFaults } from './oracles/colour';
import { endedFaultErrors } from './oracles/ended-faults';
import { longerRunErrors } from './oracles/longer-run';
import { menuFaults, openBundled, pathScenarios, tryWhatIf } from './what-if-trials';
import type { Opened, Trial } from './what-if-trials';

const COUNTS = IS_FULL
  ? { losses: 8, permanent: 10, others: 8, longer: 4 }
  : { losses: 2, permanent: 2, others: 2, longer: 1 };

const isLoss = (gesture: Gesture): boolean => gesture.do === 'lose';
const isPermanent = (gesture: Gesture): boolean => gesture.do === 'crash' || gesture.do === 'partition';

async function tryAll(original: Opened, gestures: readonly Gesture[]): Promise<Trial[]> {
  const trials: (Trial | undefined)[] = [];
  for (const gesture of gestures) trials.push(await tryWhatIf(original, gesture));
  return trials.filter((trial) => trial !== undefined);
}

test.for(catalogueSample(pathScenarios(), (id) => id === 'two-centres-siblings'))(
  'the outcomes and colours of the faults in %s agree with plain runs',
  async (id) => {
    const original = await openBundled(id);
    const faults = await menuFaults(original);
    const losses = await tryAll(original, sampleOf(faults.filter(isLoss), COUNTS.losses));
    const permanent = await tryAll(original, sampleOf(faults.filter(isPermanent), COUNTS.permanent));
    const rest = sampleOf(
      faults.filter((each) => !isLoss(each) && !isPermanent(each)),
      COUNTS.others,
    );
    const others = await tryAll(
      original,
      rest.filter((each) => each.do !== 'undo'),
    );
    const removals = await tryAll(
      original,
      rest.filter((each) => each.do === 'undo'),
    );
    // A late clock drift is almost always harmless, so each lesson has a case.
    const drift = await tryAll(original, faults.filter((each) => each.do === 'clock-drift').slice(-1));
    const severe = [...losses, ...permanent];

    expect(permanent).not.toEqual([]);
    expect.soft(permanent.flatMap(endedFaultErrors)).toEqual([]);
    expect
      .soft(longerRunErrors(original, [...withinBudget(severe, COUNTS.longer), ...others, ...removals]))
      .toEqual([]);
    checkGreenRuns(original, withinBudget(severe, scaled(20, 4)));
    const added = [...drift, ...withinBudget([...severe, ...others], scaled(80, 2))];
    expect(checkHarmlessFaults(id, original, added)).toBeGreaterThan(0);
  },
);
