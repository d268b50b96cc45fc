/**
 * The run of an open scenario. The latest valid text wins, and the run of an older text is cancelled at the end of its
 * slice. An invalid text cancels nothing, so the last good run stays complete. Independent of VS Code.
 */
import type { Scenario } from '../../../scenario/scenario';
import type { Cancellation } from '../../slices';
import type { FeedChange, LiveRun } from '../../view/feed';
import type { Finished, Writability } from '../run/scenario-run';
import { changesRun, describeSteps } from '../what-if/what-if';
import type { Parse, ParsedText } from './parsed-text';
import type { PreviousRun } from './previous-run';
import type { FinishedRun, ScenarioSource } from './scenario-source';

/** A valid text to run, with its what-if and its trial seed applied. */
export interface RunTarget {
  readonly scenario: Scenario;
  readonly parse: Parse;
  readonly trialSeed: number | undefined;
  /** How the run differs from the one that the scenario's title and notes describe. */
  readonly change?: string;
}

export interface CurrentRun {
  /** The latest run, which may still grow, and its text. */
  readonly shown: { readonly run: LiveRun; readonly text: string } | undefined;
  /** The latest finished run of the document's own text. */
  readonly original: FinishedRun | undefined;
  readonly isBusy: boolean;
  /** Does nothing if this target has already run, or is running. */
  start(target: RunTarget): void;
  cancel(): void;
}

/** Returns undefined if the text has errors. */
export function runTargetOf(
  parse: Parse,
  trialSeed: number | undefined,
  earlierChanges: readonly string[] = [],
): RunTarget | undefined {
  const { scenario } = parse.shown;
  if (scenario === undefined) return undefined;
  const changes = [
    ...earlierChanges,
    ...(changesRun(parse.steps) ? [describeSteps(parse.steps)] : []),
    ...(trialSeed === undefined ? [] : [`seed ${trialSeed}`]),
  ];
  if (changes.length === 0) return { scenario, parse, trialSeed };
  const world = { ...scenario.world, seed: trialSeed ?? scenario.world.seed };
  const originalFaults = parse.written.scenario?.world.faults;
  return { scenario: { ...scenario, world, originalFaults }, parse, trialSeed, change: changes.join('; ') };
}

/** Removes the written sentences from a changed run. That needs the list of remedies, which activation must not load. */
export async function scenarioToRun({ scenario, change }: RunTarget): Promise<Scenario> {
  if (change === undefined) return scenario;
  const { asChangedRun } = await import('../../../scenario/changed-run');
  return asChangedRun(scenario, change);
}

export function trackCurrentRun(
  source: ScenarioSource,
  text: ParsedText,
  previous: PreviousRun,
  needsGhost: () => boolean,
  onChange: (change: FeedChange) => void,
  onEnded: () => void,
): CurrentRun {
  let shown: CurrentRun['shown'];
  let original: FinishedRun | undefined;
  let running: { isCancellationRequested: boolean; readonly scenario: Scenario } | undefined;
  /** The scenario of the latest finished run. */
  let finished: Scenario | undefined;

  return {
    get shown() {
      return shown;
    },
    get original() {
      return original;
    },
    get isBusy() {
      return running !== undefined;
    },
    start(target) {
      const { scenario } = target;
      if (scenario === finished || (scenario === running?.scenario && !running.isCancellationRequested)) return;
      cancel();
      finished = undefined;
      const job = (running = { isCancellationRequested: false, scenario });
      execute(target, job)
        .catch(source.onError)
        .finally(() => {
          if (running === job) running = undefined;
          onEnded();
        });
    },
    cancel,
  };

  function cancel(): void {
    if (running) running.isCancellationRequested = true;
  }

  async function execute(target: RunTarget, cancellation: Cancellation): Promise<void> {
    const { parse, trialSeed } = target;
    const scenario = await scenarioToRun(target);
    const done = await runAndShow({ ...target, scenario }, cancellation);
    if (done === undefined || cancellation.isCancellationRequested) return;
    finished = target.scenario;
    // A run with a trial seed is not an edit and gets no ghost.
    if (trialSeed !== undefined) return;
    const result = { run: done.run, text: parse.shown.text, scenario };
    if (parse.steps.length === 0) {
      previous.afterEdit(result);
      await reportOriginal(result, done);
      if (!needsGhost()) return;
    } else {
      await runOriginal(parse, cancellation);
      if (cancellation.isCancellationRequested) return;
      previous.afterWhatIf(original);
    }
    const compared = await previous.ghostOf(result, cancellation);
    if (compared === undefined || cancellation.isCancellationRequested) return;
    Object.assign(done.run, compared);
    onChange('ghost');
  }

  async function runAndShow(target: RunTarget, cancellation: Cancellation): Promise<Finished | undefined> {
    const { scenario, parse, trialSeed } = target;
    const { world } = parse.shown.scenario!;
    const experiment = trialSeed === undefined ? parse.steps.at(-1)?.experiment : undefined;
    const writability: Writability = {
      ...source.writability,
      ...(trialSeed !== undefined && { tried: { seed: trialSeed, written: world.seed } }),
      ...(changesRun(parse.steps) && { isWhatIf: true }),
      ...(experiment && { experiment }),
    };
    return (await import('../run/scenario-run')).runLive(scenario, writability, cancellation, (run) => {
      if (cancellation.isCancellationRequested) return;
      const isNew = run !== shown?.run;
      run.scenario = { ...scenario, world };
      if (writability.isWhatIf) run.whatIfText = parse.shown.text;
      shown = { run, text: parse.shown.text };
      onChange(isNew ? 'run' : 'grown');
    });
  }

  /** Runs the document's own text without showing it, unless it has errors or has already run. */
  async function runOriginal({ written }: Parse, cancellation: Cancellation): Promise<void> {
    const { scenario } = written;
    if (scenario === undefined || scenario === original?.scenario) return;
    const { runLive } = await import('../run/scenario-run');
    const done = await runLive(scenario, source.writability, cancellation, (run) => (run.scenario = scenario));
    if (done) await reportOriginal({ run: done.run, text: written.text, scenario }, done);
  }

  async function reportOriginal(next: FinishedRun, done: Finished): Promise<void> {
    original = next;
    const { problemsOf } = await import('../run/scenario-run');
    const written = text.latest?.written;
    if (written?.scenario === next.scenario)
      source.onProblems([...written.problems, ...problemsOf(done, next.scenario, next.text)], done.run.code);
  }
}
