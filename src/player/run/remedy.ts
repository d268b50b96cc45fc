/** Finds and embeds the run that a page shows beside its failure. */
import { deepEqual } from '../../base/plain';
import type { Plain } from '../../base/plain';
import { isOnPath, pathOf } from '../../notes/course/paths';
import type { Gallery, GalleryScenario } from '../../notes/course/gallery';
import type { DesignChange } from '../../rpc/why';
import type { Draft } from '../../scenario/edit/draft';
import type { Scenario } from '../../scenario/scenario';
import { titleOf } from '../../trace/trace';
import type { Remedy } from '../deck';
import type { ResultCache } from '../results/result-cache';
import { changedRemedy, cachedStepsOf } from './scenario-experiments';
import type { WhyResult } from './scenario-experiments';
import { PageError } from '../../workspace/page-error';
import { embedRun } from './embed-run';
import type { Environment } from '../../workspace/environment';
import { sharedSimulation } from '../../trace/shared-trace';

/** Returns the changes that prevent the failure of a run. A run without a failure has none. */
export function remediesOf({ lines, changes }: WhyResult): readonly DesignChange[] {
  return lines ? changes : changes.filter(({ isRemedy }) => isRemedy);
}

/** Resolves to undefined if no remedy can be run. `bundled` is the failure, if it is a bundled scenario. */
export async function remedyOf(
  draft: Draft,
  changes: readonly DesignChange[],
  bundled: GalleryScenario | undefined,
  environment: Environment,
  experiments: ResultCache,
): Promise<Remedy | undefined> {
  const written = bundled && (await bundledRemedy(bundled, draft, changes, environment, experiments));
  return written ?? environment.complete(changedRemedy(draft, changes, experiments));
}

/** A bundled remedy has a written sentence and a short story, so it has priority over a changed run. */
async function bundledRemedy(
  failure: GalleryScenario,
  { scenario: failing }: Draft,
  changes: readonly DesignChange[],
  environment: Environment,
  experiments: ResultCache,
): Promise<Remedy | undefined> {
  const { gallery } = environment;
  const [change] = changes;
  const named = gallery.scenarios.find(({ chapter, id }) => `${chapter}/${id}` === change?.scenario);
  const scenario = change === undefined ? nextWithSameModel(failure, gallery) : named;
  if (scenario === undefined) return undefined;
  try {
    const { trace, draft } = await environment.loadRun(environment.bundled(scenario.path), 'without-notes-files');
    const other = draft?.scenario;
    if (other?.verdict === undefined) return undefined;
    const isTradeOff = failing.verdict?.isNeutral === true && other.verdict.isNeutral === true;
    if (other.verdict.isFailure && !isTradeOff) return undefined;
    if (isOnPath(failure.id) && !hasSameWorkloadAndFaults(failing, other)) return undefined;
    return {
      title: titleOf(trace),
      run: embedRun(sharedSimulation(trace), cachedStepsOf(draft, trace, [], experiments)).run,
      condition: change?.condition,
    };
  } catch (error) {
    if (error instanceof PageError) return undefined;
    throw error;
  }
}

/** A remedy may add a node, such as a fourth general, so the nodes of the faults are not compared. */
function hasSameWorkloadAndFaults(a: Scenario, b: Scenario): boolean {
  const inputOf = ({ world }: Scenario): unknown => [world.workload, world.faults.map(({ kind }) => kind)];
  return deepEqual(inputOf(a) as Plain, inputOf(b) as Plain);
}

/** On a path, a failure is followed by its remedy. */
function nextWithSameModel({ id, chapter, model }: GalleryScenario, gallery: Gallery): GalleryScenario | undefined {
  const path = pathOf(gallery, chapter);
  const at = path.findIndex((each) => each.id === id);
  return at >= 0 && path[at + 1]?.model === model ? path[at + 1] : undefined;
}
