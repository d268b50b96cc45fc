/**
 * Checks a user-written protocol in the background after every edit, and shows the smallest failing run in place of the
 * scenario's own. After a fix, it shows a replay of the last counterexample. A what-if that changes parameters on either
 * run is checked in the same way. Independent of VS Code.
 */
import type { PlainObject } from '../../../base/plain';
import type { LimitEdit } from '../../../explore/report/limit-warnings';
import type { VerdictStatus } from '../../../rpc/protocol-status';
import type { Scenario } from '../../../scenario/scenario';
import { asSentence } from '../../../trace/labels/wording';
import { differsOnlyInParams, firstReplayable } from './counterexample-replay';
import type { Counterexample } from './counterexample-replay';
import type { OpenScenario } from './open-scenario';
import { isReplay, runInPlaceOf, triedParameters } from './tried-parameters';
import { editedFailures } from '../what-if/edited-failures';
import { runLive } from '../run/scenario-run';
import type { Cancellation } from '../../slices';
import type { LiveRun } from '../../view/feed';
import type { DisplayedFeed } from '../run/displayed-feed';

interface Failure extends Counterexample {
  /** The event that violates the rule, or the error in the code. */
  readonly event: number;
  readonly rule?: string | undefined;
}

export interface CheckResult extends VerdictStatus {
  readonly failure?: Failure | undefined;
  /** The regression test for a failure of the scenario's own run. It replaces `failure`. */
  readonly ownRunTest?: Pick<Failure, 'text' | 'event'> | undefined;
  readonly edit?: LimitEdit | undefined;
  /** Resolves to the verdicts of the other rules. It is called once the failure is shown. */
  readonly checkOthers?: (cancellation: Cancellation) => Promise<Pick<VerdictStatus, 'alerts' | 'holding' | 'details'>>;
}

export interface CheckControl {
  /** A cancelled check resolves to `stopped`, with what it has tried. */
  readonly cancellation: Cancellation;
  /** The values that replace those of the scenario. */
  readonly params?: PlainObject | undefined;
  onProgress(text: string, count?: string): void;
  /** Reports that the check waits at its time limit, until `resume` is called. */
  onLimit(status: Omit<VerdictStatus, 'state'>, resume: () => void): void;
}

export type Check = (control: CheckControl) => Promise<CheckResult>;

export interface LiveVerdictOptions {
  /** Returns the check of the current text, or undefined if it has none. */
  checkOf(scenario: Scenario): Check | undefined;
  /** False if the check ignores `params`, as the judge of a puzzle does. */
  takesParams?(): boolean;
  onChange(): void;
  onError(error: unknown): void;
}

export interface LiveVerdict {
  readonly verdict: VerdictStatus | undefined;
  /** The edit that the verdict offers. */
  readonly edit: LimitEdit | undefined;
  readonly failing: { readonly run: LiveRun; readonly event: number; readonly rule: string | undefined } | undefined;
  readonly ownRunTest: CheckResult['ownRunTest'];
  /** The last counterexample with the current code, while the search has found no new one. */
  readonly replay: LiveRun | undefined;
  /** Selects the failing run or the scenario's own. The choice applies to later edits of the code too. */
  showFailingRun(shouldShow: boolean): void;
  /** Shows the scenario's own run until the code changes. */
  showOwnRunOnce(): void;
  stop(): void;
  /** Continues a check that is paused at its time limit. */
  resume(): void;
  restart(): void;
  /** Resolves when the current check has ended. */
  settled(): Promise<void>;
  dispose(): void;
}

/** After an edit, the old failing run stays this long, so that the view does not alternate between two runs. */
const HOLD_MS = 800;
const PROGRESS_INTERVAL_MS = 250;
const MAX_COUNTEREXAMPLES = 5;
const STARTING: VerdictStatus = { state: 'checking', text: 'Checking…' };

export function startLiveVerdict(open: OpenScenario, feed: DisplayedFeed, options: LiveVerdictOptions): LiveVerdict {
  const { checkOf, onChange, onError } = options;
  let verdict: VerdictStatus | undefined;
  let offeredEdit: LimitEdit | undefined;
  let failing: LiveVerdict['failing'];
  let offeredTest: LiveVerdict['ownRunTest'];
  let job: { isCancellationRequested: boolean } | undefined;
  let pending: Promise<void> = Promise.resolve();
  let holdTimer: ReturnType<typeof setTimeout> | undefined;
  let checkedText: string | undefined;
  let prefersOwnRun = false;
  /** A what-if or a cell of the table asks for the scenario's own run. */
  let isOwnRunRequested = false;
  /** The what-if whose parameters the verdict is about. Undefined for those of the scenario. */
  let tried: LiveRun | undefined;
  /** The failing run of the scenario's own parameters. */
  let ownFailing: LiveVerdict['failing'];
  let replay: LiveRun | undefined;
  /** The failures that were found in this scenario, the latest first. */
  let counterexamples: readonly Counterexample[] = [];
  let searchedText = '';
  let resume: (() => void) | undefined;
  /** The finished checks of the current text and code, by their parameters. */
  const results = new Map<string, CheckResult>();

  const subscription = open.changed((change) => {
    if (change === 'problems') start();
  });
  const feedSubscription = feed.changed((change) => {
    if (change === 'run' && options.takesParams?.() !== false) followWhatIf();
  });
  start();

  return {
    get verdict() {
      return verdict;
    },
    get edit() {
      return offeredEdit;
    },
    get failing() {
      return failing;
    },
    get ownRunTest() {
      return verdict?.state === 'failed' ? offeredTest : undefined;
    },
    get replay() {
      return replay;
    },
    showFailingRun(shouldShow) {
      prefersOwnRun = !shouldShow;
      isOwnRunRequested = false;
      display();
    },
    showOwnRunOnce() {
      isOwnRunRequested = true;
      display();
    },
    stop() {
      if (job) job.isCancellationRequested = true;
    },
    resume: () => resume?.(),
    restart: () => (tried === undefined ? start() : checkParameters()),
    settled: () => pending,
    dispose() {
      cancel();
      subscription.dispose();
      feedSubscription.dispose();
      open.setBrokenRule(undefined);
    },
  };

  function cancel(): void {
    if (job) job.isCancellationRequested = true;
    [job, resume] = [undefined, undefined];
    clearTimeout(holdTimer);
  }

  function start(): void {
    cancel();
    results.clear();
    [tried, ownFailing, replay] = [undefined, undefined, undefined];
    const scenario = open.parsed?.scenario;
    isOwnRunRequested = checkedText !== undefined && open.text !== checkedText && open.whatIf.length > 0;
    offeredEdit = undefined;
    checkedText = open.parsed && open.text;
    const check = scenario && checkOf(scenario);
    verdict = check && STARTING;
    // If the text has errors, the last good run stays, whichever it is.
    if (scenario !== undefined) pending = run(check).catch(onCheckError);
    onChange();
  }

  async function run(check: Check | undefined): Promise<void> {
    const cancellation = (job = { isCancellationRequested: false });
    await open.settled();
    if (job !== cancellation) return;
    // An error in the scenario's own run needs no search.
    if (check === undefined || open.run?.code?.error !== undefined) return finish(undefined);
    if (counterexamples.length > 0 && !differsOnlyInParams(searchedText, open.text, open.files)) counterexamples = [];
    searchedText = open.text;
    const { world, notes } = open.parsed!.scenario!;
    const last = await firstReplayable(counterexamples, world.params, open.files, cancellation);
    const replayed = last && (await runCounterexample(last, 'Replay of the last counterexample', notes));
    if (job !== cancellation) return;
    replay = replayed;
    holdTimer = setTimeout(dropFailingRun, isOwnRunRequested ? 0 : HOLD_MS);
    await showOwnResult(await check(controlOf(cancellation)), cancellation);
  }

  async function showOwnResult(result: CheckResult, cancellation: Cancellation): Promise<void> {
    if (job !== cancellation) return;
    const found = result.failure && (await runFailure(result.failure, open.parsed?.scenario?.notes));
    if (job !== cancellation) return;
    clearTimeout(holdTimer);
    ownFailing = found;
    if (result.state === 'failed') replay = undefined;
    accept(result, found);
    // The user may have changed the replay during the search.
    if (replay !== undefined && isWhatIfOn(feed.pinned, replay)) onChange();
    else display();
    await checkOtherRules(result, cancellation);
  }

  function followWhatIf(): void {
    const { pinned } = feed;
    const original = ownFailing?.run ?? replay;
    // The failing run of an older text is about to be replaced.
    if (original === undefined) return;
    if (pinned !== undefined && pinned === failing?.run) return;
    const isTrial = triedParameters(pinned) !== undefined && isWhatIfOn(pinned, original);
    const next = isTrial ? pinned : undefined;
    if (next === tried) return;
    tried = next;
    checkParameters();
  }

  function checkParameters(): void {
    cancel();
    [verdict, offeredEdit, failing] = [STARTING, undefined, undefined];
    pending = runWithParameters().catch(onCheckError);
    onChange();
  }

  async function runWithParameters(): Promise<void> {
    const cancellation = (job = { isCancellationRequested: false });
    const cached = results.get(keyOf(tried));
    if (tried !== undefined && isReplay(tried) && cached?.failure === undefined)
      await showLatestFaults(tried, cancellation);
    if (job !== cancellation) return;
    const whatIf = tried;
    const control = { ...controlOf(cancellation), params: triedParameters(whatIf) };
    const result = cached ?? (await checkOf(open.parsed!.scenario!)!(control));
    if (job !== cancellation) return;
    if (whatIf === undefined && ownFailing === undefined) return showOwnResult(result, cancellation);
    const { failure } = result;
    const found =
      whatIf === undefined ? ownFailing : failure && failingOf(await runInPlaceOf(whatIf, failure), failure);
    if (job !== cancellation) return;
    accept(result, found);
    if (whatIf !== undefined && found !== undefined && isReplay(whatIf)) feed.pin(found.run);
    onChange();
    await checkOtherRules(result, cancellation);
  }

  /** A what-if starts from the first counterexample, which an incomplete fix may already prevent. */
  async function showLatestFaults(whatIf: LiveRun, cancellation: Cancellation): Promise<void> {
    const { world } = whatIf.scenario!;
    const latest = await firstReplayable(counterexamples, world.params, open.files, cancellation);
    if (latest === undefined || scheduleKey(latest.scenario) === scheduleKey(whatIf.scenario!)) return;
    const replaced = await runInPlaceOf(whatIf, latest);
    if (job !== cancellation) return;
    tried = replaced;
    feed.pin(replaced);
  }

  function accept(result: CheckResult, found: LiveVerdict['failing']): void {
    const { failure, ownRunTest, edit, checkOthers, ...status } = result;
    if (status.state !== 'stopped' && !job!.isCancellationRequested) results.set(keyOf(tried), result);
    if (failure !== undefined && options.takesParams?.() !== false) {
      const earlier = counterexamples.filter(({ text }) => text !== failure.text);
      counterexamples = [failure, ...earlier].slice(0, MAX_COUNTEREXAMPLES);
    }
    verdict = checkOthers === undefined ? status : { ...status, details: 'Checking the other invariants…' };
    [offeredEdit, offeredTest, failing] = [edit, ownRunTest, found];
  }

  /** The user may have changed the failing run by the end, so the displayed run stays. */
  async function checkOtherRules({ checkOthers, ...result }: CheckResult, cancellation: Cancellation): Promise<void> {
    const others = await checkOthers?.(cancellation);
    if (others === undefined || job !== cancellation) return;
    accept({ ...result, ...others }, failing);
    onChange();
  }

  function controlOf(cancellation: Cancellation): CheckControl {
    let reportedMs = performance.now();
    const report = (status: VerdictStatus): void => {
      if (job !== cancellation || JSON.stringify(status) === JSON.stringify(verdict)) return;
      reportedMs = performance.now();
      verdict = status;
      onChange();
    };
    return {
      cancellation,
      onProgress(text, count) {
        if (performance.now() - reportedMs < PROGRESS_INTERVAL_MS) return;
        report({ state: 'checking', text, ...(count !== undefined && { count }) });
      },
      onLimit(status, resumeCheck) {
        if (job === cancellation) resume = resumeCheck;
        report({ ...status, state: 'paused' });
      },
    };
  }

  function finish(result: VerdictStatus | undefined): void {
    cancel();
    [verdict, tried, ownFailing, replay] = [result, undefined, undefined, undefined];
    dropFailingRun();
  }

  function onCheckError(error: unknown): void {
    onError(error);
    finish({ state: 'stopped', text: 'The check ended with an internal error. See the Faultline output.' });
  }

  function dropFailingRun(): void {
    failing = undefined;
    display();
  }

  function display(): void {
    feed.pin(prefersOwnRun || isOwnRunRequested ? undefined : (failing?.run ?? replay));
    open.setBrokenRule((ownFailing ?? failing)?.rule);
    onChange();
  }
}

function keyOf(whatIf: LiveRun | undefined): string {
  return JSON.stringify(triedParameters(whatIf) ?? {});
}

function scheduleKey({ world: { faults, workload, seed } }: Scenario): string {
  return JSON.stringify([faults, workload, seed]);
}

function isWhatIfOn(run: LiveRun | undefined, original: LiveRun): boolean {
  return run !== undefined && editedFailures.get(run)?.original === original;
}

function failingOf(run: LiveRun, { event, rule }: Failure): LiveVerdict['failing'] {
  return { run, event, rule };
}

async function runFailure(failure: Failure, notes: Scenario['notes'] = []): Promise<LiveVerdict['failing']> {
  const { scenario, event, rule } = failure;
  const title = rule === undefined ? 'Smallest failing run' : `Smallest failing run: ${rule}`;
  const run = await runCounterexample(failure, title, notes);
  // The scenario of a failure expects the violation, but the view must not report it as a success.
  const isInvariant = scenario.world.model.invariants.some(({ id }) => id === rule);
  run.verdicts = rule === undefined ? [] : [{ text: isInvariant ? `holds: ${rule}` : rule, ok: false, event }];
  return failingOf(run, failure);
}

/** `notes` are those of the checked scenario. They describe another run, so only their first chapter link is kept. */
async function runCounterexample(
  { scenario, text, faults }: Counterexample,
  title: string,
  notes: Scenario['notes'],
): Promise<LiveRun> {
  const injected = faults.length === 0 ? 'No further fault is needed' : faults.join('; ');
  const described: Scenario = {
    ...scenario,
    title,
    about: asSentence(injected),
    notes: notes.flatMap(({ see, span }) => (see === undefined ? [] : [{ see, span }])).slice(0, 1),
  };
  const writability = { readOnly: false, bundled: false, isFailingRun: true } as const;
  const { run } = (await runLive(described, writability, { isCancellationRequested: false }, () => {}))!;
  run.scenario = described;
  run.code = { ...run.code!, scenarioText: text };
  return run;
}
