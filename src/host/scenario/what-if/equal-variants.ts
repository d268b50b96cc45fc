/** Finds the stored variants that have the run of a what-if, and notes on it. */
import type { Uri } from 'vscode';
import { canonicalText } from '../../../base/plain';
import type { Plain } from '../../../base/plain';
import type { WorldSpec } from '../../../kernel/api/spec';
import { setupHash } from '../../../scenario/same-outcome';
import { quickHash } from '../../../trace/hash';
import type { Trace } from '../../../trace/trace';
import { addressOfUri, notesIndex, uriAt } from '../../documents/notes-index';
import { notesByRun, workspaceVariants } from '../../documents/variants';
import { NEVER, yieldToEventLoop } from '../../slices';
import type { Cancellation } from '../../slices';
import type { LiveRun } from '../../view/feed';
import { storedScenario } from '../run/stored-scenario';
import { runOf } from './kept-what-if';

/**
 * `run` is a finished what-if of the scenario `source`. File names are not compared, because the user can choose them,
 * and their hash depends on a wording that can change.
 */
export async function equalVariants(source: Uri, run: LiveRun, cancellation: Cancellation = NEVER): Promise<Uri[]> {
  if (run.info.isWhatIf !== true || run.info.tried !== undefined || run.scenario === undefined) return [];
  const variants = await workspaceVariants();
  const own = addressOfUri(await notesIndex().respelled(source));
  const relatives = variants.variantsOf(variants.rootOf(own)).filter((address) => address !== own);
  if (relatives.length === 0) return [];
  const [notes, setup] = [await notesByRun(), setupKey(run.scenario.world)];
  const equal: Uri[] = [];
  for (const address of relatives.filter((each) => notes.has(each))) {
    await yieldToEventLoop();
    if (cancellation.isCancellationRequested) return [];
    const { scenario } = await storedScenario(variants, address);
    if (scenario === undefined || setupKey(scenario.world) !== setup) continue;
    const stored = await runOf(scenario, cancellation);
    if (stored !== undefined && eventsKey(stored.trace) === eventsKey(run.trace)) equal.push(uriAt(address));
  }
  return equal;
}

/** Ignores what *Keep* normalizes: the end of the run, and the order of the lists. */
function setupKey(world: WorldSpec): string {
  const sorted = (items: readonly unknown[]): string[] => items.map((item) => canonicalText(item as Plain)).sort();
  return [
    setupHash({ ...world, untilUs: 0, faults: [], workload: [] }),
    sorted(world.faults),
    sorted(world.workload),
  ].join();
}

/** A run that is too long to hash is compared by its length, which suffices after an equal setup. */
function eventsKey(trace: Trace): string | number {
  return quickHash({ ...trace, header: { ...trace.header, title: '' } }) ?? trace.length;
}
