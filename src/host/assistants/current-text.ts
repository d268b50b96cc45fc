/** The result of `faultline_current`: the text that `faultline explain` would print for the open diagram. */
import { workspace } from 'vscode';
import { originalsOf } from '../../notes/course/namesake';
import { sectionOfStep } from '../../rpc/note-section';
import { titleOf } from '../../trace/trace';
import { explainedOf } from '../../trace/span-report/explained';
import { ownerReportMarkdown } from '../../trace/span-report/report';
import { clusterLogsOf, clusterReportLines } from '../../trace/cluster/report';
import { statedSeed } from '../../trace/origin';
import { runSections } from '../../why/run-sections';
import { stepReport, stepReportLines } from '../../why/step-report';
import { stepsOf } from '../../why/steps';
import { isBundled } from '../bundled-files';
import { publicNotes } from '../export/publication';
import type { Host } from '../host';
import { resultOf } from '../slices';
import type { Cancellation } from '../slices';
import type { LiveRun } from '../view/feed';
import type { View } from '../view/views';
import { runName } from '../../notes/user/run-name';

/** A longer run has no step text, because counting its steps would block the editor. */
const MAX_EVENTS = 50_000;
const MAX_CHARS = 8_000;

export async function currentText(
  host: Host,
  view: View | undefined,
  step: number | undefined,
  launcher: string | undefined,
  cancellation: Cancellation,
): Promise<string> {
  const command = `Command: ${launcher ?? 'not available in this workspace'}`;
  if (view === undefined) return `${command}\nNo Faultline diagram is open.`;
  const { run } = view.feed;
  const body =
    run?.over === true
      ? await explanationOf(host, view, run, step, cancellation)
      : 'The diagram has no finished run yet.';
  const text = [command, sourceLine(view), ...searchLines(view), '', body].join('\n');
  return text.length > MAX_CHARS ? `${text.slice(0, MAX_CHARS)}\n… The rest is omitted.` : text;
}

function searchLines({ feed: { verdict } }: View): string[] {
  if (verdict === undefined) return [];
  const { state, text, alerts = '', details = '' } = verdict;
  return [`Search for failures (${state}): ${text}`, alerts, details].filter(Boolean);
}

function sourceLine({ uri, feed: { run } }: View): string {
  const isOnDisk = uri.scheme === 'file' || workspace.getWorkspaceFolder(uri) !== undefined;
  const source = isBundled(uri)
    ? `Bundled: ${runName(uri.path)}`
    : isOnDisk
      ? `File: ${uri.fsPath}`
      : 'The diagram is in no file.';
  return run?.scenario === undefined
    ? source
    : `${source}\nThe text below is for the run on screen, which may have unsaved changes or a what-if.`;
}

async function explanationOf(
  host: Host,
  view: View,
  run: LiveRun,
  requested: number | undefined,
  cancellation: Cancellation,
): Promise<string> {
  const { trace, scenario, notes } = run;
  const [spans, cluster] = [explainedOf(trace), clusterLogsOf(trace)];
  if (spans !== undefined) return ownerReportMarkdown(spans.explanation);
  if (cluster !== undefined && requested === undefined) return clusterReportLines(cluster.report).join('\n');
  if (run.compared !== undefined) return 'The diagram compares two runs. `faultline diff` lists their differences.';
  if (trace.length > MAX_EVENTS) return `The run has more than ${MAX_EVENTS} events. Use the command to explain it.`;
  const steps = stepsOf(
    trace,
    notes.map(({ event }) => event),
  );
  const step = requested ?? steps.stepOf(view.step?.event ?? 0);
  if (!Number.isInteger(step) || step < 1 || step > steps.count)
    return `There is no step ${step}. The run has ${steps.count}.`;
  // The run may use a trial seed.
  const shown = scenario && {
    ...scenario,
    world: { ...scenario.world, seed: statedSeed(trace.header) ?? scenario.world.seed },
  };
  const stepped = { scenario: shown, trace, steps, notes: await publicNotes(host, view.uri, run) };
  const report = await resultOf(stepReport(stepped, step), cancellation);
  if (report === undefined) return 'Cancelled.';
  const sections = scenario && runSections(scenario, trace, originalsOf(await host.gallery(), view.uri.path, scenario));
  const see = sectionOfStep(notes, sections, steps.eventsOf(step));
  return [`${titleOf(trace)}, step ${step} of ${steps.count}`, ...stepReportLines(stepped, report, see)].join('\n');
}
