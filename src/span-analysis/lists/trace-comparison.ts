/** Compares a trace with others: by their times, their numbers of calls and their findings. */
import { subtractTimeTables } from '../../trace/span-report/comparison';
import { SPAN_FLAG } from '../../trace/span-report/explanation';
import type {
  ChangedFinding,
  ComparedCalls,
  Explanation,
  Finding,
  TimeComparison,
} from '../../trace/span-report/explanation';
import { TRACE_STATUSES, findingKind, isProblem, presentationOf } from '../../trace/span-report/finding-kinds';
import { shortName } from '../../trace/span-report/text';
import { hasMessage } from './error-pattern';
import { errorOfFinding, problemKeyOf } from './problem';
import { errorMessageText } from './problem-text';

type NamedFinding = Omit<ChangedFinding, 'change'>;

/** What a comparison needs of a trace. */
export interface ComparedTrace extends Pick<Explanation, 'summary' | 'time'> {
  readonly calls: Readonly<Record<ComparedCalls['kind'], number>>;
  /** The first finding of each cause, by the key of its problem. */
  readonly findings: ReadonlyMap<string, NamedFinding>;
}

const NO_REQUEST = SPAN_FLAG.poolWait | SPAN_FLAG.setup | SPAN_FLAG.duplicate;

export function comparedTraceOf(explanation: Explanation): ComparedTrace {
  const { summary, time, spans } = explanation;
  const calls = { query: 0, call: 0 };
  for (const flags of spans.flags)
    if ((flags & (SPAN_FLAG.call | NO_REQUEST)) === SPAN_FLAG.call)
      calls[(flags & SPAN_FLAG.query) === 0 ? 'call' : 'query']++;
  const findings = new Map<string, NamedFinding>();
  for (const finding of explanation.findings) {
    const key = isProblem(presentationOf(finding).status) ? problemKeyOf(finding, explanation) : undefined;
    if (key !== undefined && !findings.has(key)) findings.set(key, namedFinding(finding));
  }
  return { summary, time, calls, findings };
}

/** Several `others` are sorted by duration. Of two medians, the comparison has the lower one. */
export function compareTimes(explanation: Explanation, ...others: readonly ComparedTrace[]): TimeComparison {
  const own = comparedTraceOf(explanation);
  const middle = (others.length - 1) >> 1;
  const calls = (['query', 'call'] as const).map((kind) => {
    const otherCount = others.map((other) => other.calls[kind]).sort((a, b) => a - b)[middle]!;
    return { kind, count: own.calls[kind], otherCount };
  });
  const tables = others.map((other) => other.time);
  return {
    other: others[middle]!.summary,
    time: subtractTimeTables(own.time, tables),
    calls: calls.filter(({ count, otherCount }) => count !== otherCount),
    findings: changedFindings(own, others),
    ...(others.length > 1 && { medianOf: others.length }),
  };
}

/** A finding is gone if most of the others have it, and new if none has it. */
function changedFindings(own: ComparedTrace, others: readonly ComparedTrace[]): ChangedFinding[] {
  const theirs = new Map(others.flatMap(({ findings }) => [...findings]));
  const isUsual = (key: string): boolean =>
    2 * others.filter(({ findings }) => findings.has(key)).length > others.length;
  const gone = [...theirs].filter(([key]) => !own.findings.has(key) && isUsual(key));
  const added = [...own.findings].filter(([key]) => !theirs.has(key));
  return [
    ...gone.map(([, finding]): ChangedFinding => ({ change: 'gone', ...finding })),
    ...added.map(([, finding]): ChangedFinding => ({ change: 'new', ...finding })),
  ];
}

function namedFinding(finding: Finding): NamedFinding {
  const error = errorOfFinding(finding);
  const subject =
    error !== undefined && hasMessage(error) ? errorMessageText(error) : shortName(finding.label ?? finding.name);
  return { kind: kindOf(finding), subject };
}

function kindOf(finding: Finding): string {
  return findingKind(finding).term ?? TRACE_STATUSES[presentationOf(finding).status!].text;
}
