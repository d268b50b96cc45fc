/** Computes one model's part of the tables of verdicts and remedies. The build runs it, and caches the result. */
import { runToEnd } from '../../base/job';
import type { BundledRemedy, RemedyName } from '../../scenario/bundled-remedy';
import { textsOfSetups } from '../../scenario/bundled-texts';
import type { TextsOfSetups } from '../../scenario/bundled-texts';
import type { BundledVerdict } from '../../scenario/bundled-verdict';
import { createLab } from '../experiment';
import { causesKey, neededKinds } from '../original-causes';
import { runBundled } from './bundled-runs';
import type { BundledRun, BundledScenario } from './bundled-runs';
import { fixesOf, partialRemediesOf, remedyRunsOf } from './remedies';
import { verdictsOf } from './verdicts';
import type { RuleFinder } from './verdicts';

interface RemedyTables {
  readonly remedyRuns: Record<string, BundledRemedy>;
  readonly verdicts: Record<string, BundledVerdict>;
  readonly texts: TextsOfSetups;
  readonly partialRemedies: Record<string, RemedyName>;
  readonly causes: Record<string, string[][]>;
  readonly fixes: Record<string, string[]>;
}

/** `scenarios` has all bundled scenarios of the model, sorted by id. */
export function remedyTablesOf(scenarios: readonly BundledScenario[], ruleFor: RuleFinder): RemedyTables {
  const runs = scenarios.map(runBundled);
  const remedyRuns = remedyRunsOf(runs);
  return {
    remedyRuns,
    verdicts: verdictsOf(runs, remedyRuns, ruleFor),
    texts: textsOfSetups(scenarios.map(({ scenario }) => scenario)),
    partialRemedies: partialRemediesOf(runs),
    causes: causesOf(runs),
    fixes: fixesOf(runs),
  };
}

/** By `causesKey`: the distinct lists of the kinds of suspect that a bundled violation needs. */
function causesOf(runs: readonly BundledRun[]): Record<string, string[][]> {
  const causes: Record<string, string[][]> = {};
  for (const { scenario, trace, violations } of runs) {
    const lab = createLab(scenario, trace);
    for (const violation of violations) {
      const kinds = runToEnd(neededKinds(lab, violation));
      const known = (causes[causesKey(lab, violation)] ??= []);
      if (known.every((each) => each.join() !== kinds.join())) known.push(kinds);
    }
  }
  return causes;
}
