/** What a reader sees of a failure and its remedies: *Why*, *Try it*, *Compare* and the kept variant. */
import { runToEnd } from '../../src/base/job';
import { remedyScenarios } from '../../src/host/compare/remedy-scenarios';
import { prepareStoryPair } from '../../src/host/compare/story-pair';
import { keptWhatIf } from '../../src/host/scenario/what-if/kept-what-if';
import { NEVER } from '../../src/host/slices';
import type { DesignChange } from '../../src/rpc/why';
import { runScenario } from '../../src/scenario/run/run';
import { startCompareJob } from '../../src/trace/compare/compare';
import { eventCaption } from '../../src/trace/labels/caption';
import { sentenceOf } from '../../src/trace/lesson';
import { titleOf } from '../../src/trace/trace';
import type { Trace } from '../../src/trace/trace';
import { gestureOf } from '../../src/why/gesture';
import { hasParams } from '../../src/why/parameters';
import { reportOf, whyLines } from '../../src/why/report';
import { stepsOf } from '../../src/why/steps';
import { bundledGallery } from '../bundled';
import { openBundled, tryWhatIf } from './what-if-trials';
import type { Opened, Trial } from './what-if-trials';

/** Returns no lines for a scenario that shows no failure. */
export async function remedyLines(id: string): Promise<string[]> {
  const original = await openBundled(id);
  const { scenario } = original.draft;
  const { trace } = original.run;
  if (sentenceOf(trace)?.kind !== 'failure' && scenario.verdict?.isFailure !== true) return [];
  const steps = stepsOf(trace);
  const report = runToEnd(reportOf(scenario, trace, steps));
  const remedies = report.violation ? report.remedies.changes : report.safeguards.filter(({ isRemedy }) => isRemedy);
  const offered = remedyScenarios(scenario, bundledGallery()).map((each) => each.id);
  const lines = [`# ${id}`, ...viewLines(trace), ...whyLines(report, steps).filter((line) => line !== '')];
  lines.push(`Remedies in Compare with…: ${offered.join(', ') || 'none'}`);
  for (const remedy of remedies) lines.push(...(await changeLines(original, remedy)));
  return [...lines, ''];
}

async function changeLines(original: Opened, remedy: DesignChange): Promise<string[]> {
  const heading = `## ${remedy.lead} Opens ${remedy.scenario ?? remedy.see}`;
  if (!hasParams(remedy)) return [heading];
  const trial = (await tryWhatIf(original, gestureOf(remedy)))!;
  const tried = viewLines(trial.run.trace);
  const unlessSame = (name: string, trace: Trace | undefined): string[] => {
    const lines = trace === undefined ? ['one diagram'] : viewLines(trace);
    return lines.join() === tried.join() ? [`${name}: the same`] : lines.map((line) => `${name}: ${line}`);
  };
  const kept = (await keptWhatIf(original.draft, trial.draft))!;
  return [
    heading,
    `Outcome: ${[trial.text, ...trial.assumptions].join(' ')}`,
    ...tried.map((line) => `Try it: ${line}`),
    ...unlessSame('Compare', await comparedTrace(original, trial)),
    ...unlessSame('Keep', runScenario(kept.draft.scenario).trace),
  ];
}

/** *Compare* runs the text of the what-if again, so its trace has no sentence from the outcome yet. */
export async function comparedTrace({ run: left }: Opened, { run }: Trial): Promise<Trace | undefined> {
  const right = { ...run, trace: runScenario(run.scenario!).trace };
  const job = startCompareJob(left.trace, right.trace);
  while (!job.advance(10_000));
  return (await prepareStoryPair([left, right], [undefined, left], ['left', 'right'], job.result!, NEVER))?.runs[1]
    .trace;
}

function viewLines(trace: Trace): string[] {
  const sentence = sentenceOf(trace);
  if (sentence === undefined) return [titleOf(trace)];
  const { event, text, kind } = sentence;
  const colour = { neutral: 'gray', failure: 'red', remedy: 'green' }[kind];
  return [titleOf(trace), `${text} (${colour} ring: ${eventCaption(trace, event)})`];
}
