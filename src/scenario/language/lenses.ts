/** The results of a file's expectations: their positions, and their texts for a code lens or an inlay hint. */
import { expectationText } from '../run/expect';
import type { Expectation } from '../scenario';
import { valueAt } from '../parse/yaml-tree';
import type { AnalyzedText } from './draft';

/** Returns the offsets of the expectations in this text. Inherited expectations precede them and are not included. */
export function expectationOffsets({ root }: AnalyzedText): readonly number[] {
  return [valueAt(root, 'expect'), valueAt(valueAt(root, 'also'), 'expect')].flatMap((list) =>
    list?.kind === 'list' ? list.items.map(({ span }) => span.start) : [],
  );
}

/** Returns the offset of the `extend` path if the text inherits its expectations, or undefined. */
export function inheritingOffset({ root }: AnalyzedText): number | undefined {
  const path = valueAt(root, 'extend');
  return valueAt(root, 'expect') === undefined ? path?.span.start : undefined;
}

/** Returns the lens title for inherited expectations: `✗ 1 of 3 not as expected there: holds: no-gap`. */
export function inheritedTitle(outcomes: readonly Outcome[], isCurrent: boolean): string {
  const failed = outcomes.filter(({ ok }) => !ok);
  const [first] = failed;
  const undecided = outcomes.filter((outcome) => outcome.undecided).length;
  const title =
    first === undefined
      ? undecided > 0
        ? `? ${outcomes.length - undecided} of ${outcomes.length} as expected there, ${undecided} not checked`
        : `✓ all ${outcomes.length} as expected there`
      : `✗ ${failed.length} of ${outcomes.length} not as expected there: ${first.text}${failed.length > 1 ? ', …' : ''}`;
  return isCurrent ? title : `${title} (before the last edit)`;
}

export interface Outcome {
  readonly ok: boolean;
  readonly undecided?: true;
  readonly text: string;
  /** Set if the scenario's own run meets the expectation, but the run that the diagram reports does not. */
  readonly failsIn?: 'the failing run' | 'the what-if';
}

interface JudgedRun {
  readonly scenario?: { readonly expect: readonly Expectation[] } | undefined;
  readonly verdicts: readonly Outcome[];
}

/** Returns the outcomes of a run. An expectation is not met if the what-if fails it, or a search has broken its rule. */
export function outcomesOf(run: JudgedRun, whatIf: JudgedRun | undefined, brokenRule: string | undefined): Outcome[] {
  const failedInWhatIf = whatIf?.scenario?.expect
    .filter((_, i) => whatIf.verdicts[i]?.ok === false)
    .map(expectationText);
  return run.verdicts.map((outcome, i) => {
    const expectation = run.scenario?.expect[i];
    if (!outcome.ok || expectation === undefined) return outcome;
    if (failedInWhatIf?.includes(expectationText(expectation)))
      return { ...outcome, ok: false, failsIn: 'the what-if' };
    return ruleOf(expectation) === brokenRule ? { ...outcome, ok: false, failsIn: 'the failing run' } : outcome;
  });
}

/** Returns the id of the search goal that checks an expectation. */
function ruleOf(expectation: Expectation): string {
  switch (expectation.kind) {
    case 'holds':
      return expectation.invariant;
    case 'everywhere':
      return expectation.when === 'holds' ? expectation.invariant : expectationText(expectation);
    case 'linearizable':
      return expectation.specification;
    case 'isolation':
      return expectation.level;
    case 'session':
      return expectation.guarantee;
    default:
      return expectationText(expectation);
  }
}

/** Returns the result of one expectation, such as `✓ as expected`. */
export function outcomeTitle({ ok, undecided, text, failsIn }: Outcome): string {
  if (failsIn !== undefined) return `✗ not met in ${failsIn}`;
  // The details of a check follow the expectation in parentheses.
  const detail =
    /^(?:linearizable: \S+|notLinearizable: \S+|session: \S+|notSession: \S+|isolation: \S+|notIsolation: \S+|holds: \S+|violated: \S+|atEnd: .* \}) \((.*)\)$/s.exec(
      text,
    )?.[1];
  if (undecided) return '? not checked: this needs many runs';
  return `${ok ? '✓ as expected' : '✗ not as expected'}${detail === undefined ? '' : `: ${detail}`}`;
}
