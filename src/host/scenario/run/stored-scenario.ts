/** Parses and runs a scenario of the workspace that has no editor. */
import { truncatedLine } from '../../../base/wording/text';
import type { VariantOutcome } from '../../../rpc/variants';
import type { Scenario } from '../../../scenario/scenario';
import { eventCaption } from '../../../trace/labels/caption';
import { sentenceOf } from '../../../trace/lesson';
import { KIND } from '../../../trace/trace';
import type { Trace } from '../../../trace/trace';
import { loadScenarioFiles } from '../../code/protocol-files';
import { isCodeFile } from '../../documents/code-problems';
import { currentText } from '../../documents/extended-files';
import { addressOfUri } from '../../documents/notes-index';
import { scenarioFileAt } from '../../documents/variants';
import type { WorkspaceVariants } from '../../documents/variants';
import type { Cancellation } from '../../slices';
import { readScenario, runLive } from './scenario-run';

/** `problem` is a clause that says why the scenario does not run. */
type Stored =
  | { readonly scenario: Scenario; readonly problem?: undefined }
  | { readonly scenario?: undefined; readonly problem: string };

const MAX_PROBLEM_CHARS = 200;
/** A scenario depends on those that it extends, so a result is valid for one snapshot. */
const parsed = new WeakMap<WorkspaceVariants, Map<string, Stored>>();

export async function storedScenario(variants: WorkspaceVariants, address: string): Promise<Stored> {
  const cache = parsed.get(variants) ?? new Map<string, Stored>();
  parsed.set(variants, cache);
  const cached = cache.get(address);
  if (cached !== undefined) return cached;
  const { uri, text } = (await scenarioFileAt(variants, address)) ?? {};
  if (uri === undefined || text === undefined) return { problem: 'it cannot be read' };
  const loaded = await loadScenarioFiles(
    uri,
    text,
    async (base) => variants.files.get(addressOfUri(base))?.text ?? currentText(base),
  );
  const { scenario, problems } = readScenario(text, loaded?.files);
  const error = problems.find(({ severity }) => severity === 'error');
  const stored = scenario ? { scenario } : { problem: doesNotRun(error?.message ?? '') };
  // The snapshot does not follow the code of a protocol.
  if (![...(loaded?.texts.keys() ?? [])].some(isCodeFile)) cache.set(address, stored);
  return stored;
}

/** Runs a scenario, because its `verdict` can be missing or stale. Resolves to undefined if cancelled. */
export async function storedOutcome(
  variants: WorkspaceVariants,
  address: string,
  cancellation: Cancellation,
): Promise<VariantOutcome | undefined> {
  const { scenario, problem } = await storedScenario(variants, address);
  if (scenario === undefined) return { kind: 'problem', text: problem };
  const run = (await runLive(scenario, { bundled: false, readOnly: true }, cancellation, () => {}))?.run;
  if (run === undefined) return undefined;
  if (run.code?.error !== undefined) return { kind: 'problem', text: doesNotRun(run.code.error.message) };
  return outcomeOf(run.trace);
}

/** As below the diagram, a run without a sentence has its first violation instead. */
function outcomeOf(trace: Trace): VariantOutcome {
  const sentence = sentenceOf(trace);
  if (sentence !== undefined) return { kind: sentence.kind, text: sentence.text };
  const violation = trace.kind.subarray(0, trace.length).indexOf(KIND.violation);
  if (violation < 0) return { kind: 'neutral', text: 'The run has no violation.' };
  return { kind: 'failure', text: eventCaption(trace, violation) };
}

function doesNotRun(message: string): string {
  return `it does not run: ${truncatedLine(message, MAX_PROBLEM_CHARS)}`;
}
