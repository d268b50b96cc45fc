/** The problems that the receiver reports to the host, and the timer that reports a new error early. */
import { listedProblem, newestFirst } from '../span-analysis/lists/problem-groups';
import type { ListedProblem, ProblemGroup } from '../span-analysis/lists/problem-groups';
import { sitesOf } from '../span-analysis/lists/problem-sites';
import { isErrorNote } from '../spans/error-notes';
import { hasFailed } from '../spans/span-error';
import { LOG_WAIT_MS } from './fix-evidence';
import type { ReceivedProblem, ReceivedProblems } from './receiving';
import type { Records } from './records';
import type { AfterAnalysis } from './sliced-analysis';
import type { ReceivedGroup } from './trace-index';

interface ProblemReporter {
  /** Reports the problems, unless they are unchanged. */
  report(): void;
  /** Reports soon if the records have an error. Other changes can wait for the next snapshot. */
  onRecords(records: Records): void;
}

interface Groups {
  readonly problems: readonly ReceivedGroup[];
  readonly clientErrors: readonly ProblemGroup[];
}

const MAX_PROBLEMS = 300;
const MAX_SITES = 40;
const MIN_INTERVAL_MS = 100;
/** Under a steady stream of errors, the pause after a report is this many times as long as the report took. */
const PAUSE_FACTOR = 9;

export function createProblemReporter(
  groupsOf: () => Groups,
  emit: (problems: ReceivedProblems) => void,
  afterAnalysis: AfterAnalysis,
): ProblemReporter {
  let reported = signatureOf([], []);
  let logTimer: ReturnType<typeof setTimeout> | undefined;
  let timer: ReturnType<typeof setTimeout> | undefined;
  let nextAt = 0;

  function report(): void {
    const { problems: groups, clientErrors } = groupsOf();
    const problems = newestOf(groups).map(receivedProblemOf);
    clearTimeout(logTimer);
    if (problems.some(awaitsLogs)) logTimer = setTimeout(afterAnalysis, LOG_WAIT_MS / 4, report);
    const signature = signatureOf([...groups, ...clientErrors], problems);
    if (signature === reported) return;
    reported = signature;
    emit({
      problems,
      omitted: Math.max(0, groups.length - MAX_PROBLEMS),
      clientErrors: newestOf(clientErrors).map(listedProblem),
    });
  }

  function reportEarly(): void {
    timer = undefined;
    const startMs = performance.now();
    report();
    const endMs = performance.now();
    nextAt = endMs + Math.max(MIN_INTERVAL_MS, (endMs - startMs) * PAUSE_FACTOR);
  }

  return {
    report,
    onRecords({ spans, logs }) {
      if (timer !== undefined) return;
      if (spans.some((span) => hasFailed(span) || span.notes.some(isErrorNote)) || logs.some(isErrorNote))
        timer = setTimeout(afterAnalysis, Math.max(0, nextAt - performance.now()), reportEarly);
    },
  };
}

function newestOf<T extends ProblemGroup>(groups: readonly T[]): T[] {
  return groups.toSorted((a, b) => newestFirst(a.last, b.last)).slice(0, MAX_PROBLEMS);
}

function receivedProblemOf(group: ReceivedGroup): ReceivedProblem {
  const all = sitesOf(group);
  // An error without frames cannot pass.
  const canPass = group.problem.category === 'loop' || all.some(({ recorded }) => recorded?.frames.length);
  const sites = all.slice(0, MAX_SITES).map((site) => {
    const { recorded, count, last, processes } = site;
    return { recorded, count, last, processes, evidence: canPass ? group.evidenceOf(site) : undefined };
  });
  return { ...listedProblem(group), sites, omitsSites: all.length > MAX_SITES };
}

function awaitsLogs({ sites }: ReceivedProblem): boolean {
  return sites.some(({ evidence }) => evidence?.repeats.some((repeat) => repeat.awaitsLogs));
}

function signatureOf(groups: readonly ListedProblem[], problems: readonly ReceivedProblem[]): string {
  return JSON.stringify([
    groups.map(({ problem, count, keptCount, okSince, last }) => [
      problem.key,
      count,
      keptCount,
      okSince,
      last.trace,
      last.spans,
    ]),
    problems.map(({ sites }) => sites.map(({ evidence }) => evidence)),
  ]);
}
