/**
 * In the full copy of a variant, every statement counts as the file's own. An inherited expectation that fails would
 * fold the variant's texts, and without that expectation the inherited texts would count as true. So both are omitted.
 */
import type { Draft } from '../../../scenario/edit/draft';
import { baseWithOtherRun, isNarration } from '../../../scenario/narration';
import type { Scenario, Span } from '../../../scenario/scenario';
import type { ScenarioValue } from '../../../scenario/schema/scenario';
import { valueAt } from '../../../scenario/parse/yaml-tree';
import type { LiveRun } from '../../view/feed';
import type { ExpectationValue } from './kept-expectations';
import { draftWith } from './kept-what-if';

/** `copy` has the variant and its bases in one text. `run` is the run of the variant. */
export function withoutRefutedInheritance({ scenario, doc }: Draft, copy: Draft, { verdicts }: LiveRun): Draft {
  const base = baseWithOtherRun(scenario);
  if (base === undefined) return copy;
  const isInherited = ({ span }: { readonly span: Span }): boolean => span.start >= base.start;
  const isRefuted = (index: number): boolean =>
    isInherited(scenario.expect[index]!) && !verdicts[index]!.ok && !verdicts[index]!.undecided;
  const isAnyRefuted = scenario.expect.some((_, index) => isRefuted(index));
  if (!isAnyRefuted && scenario.title === scenario.world.title) return copy;

  const { about, panels, notes = [], expect = [], ...rest } = copy.value;
  const ownNotes = notes.flatMap((note, index) => {
    const parsed = scenario.notes[index]!;
    if (!isInherited(parsed)) return [note];
    const { text, highlight: _highlight, ...link } = note;
    if (!isAnyRefuted || !isNarration(parsed)) return [{ ...link, ...(text !== undefined && { text }) }];
    return link.see === undefined || parsed.isOfOtherMethod ? [] : [link];
  });
  const hasPanels = !isAnyRefuted || valueAt(doc.root, 'panels') !== undefined;
  const value: ScenarioValue = {
    ...rest,
    title: scenario.title,
    ...(about !== undefined && base.variantTexts!.includes(about.trim()) && { about }),
    ...(panels !== undefined && hasPanels && { panels }),
    expect: expect.flatMap((item, index) => (isRefuted(index) ? keptCheck(scenario, index, verdicts) : [item])),
    notes: ownNotes,
  };
  return draftWith(copy, value);
}

/** Some invariants are checked only if an expectation names them, and the copy must show the same violations. */
function keptCheck({ expect, world }: Scenario, index: number, verdicts: LiveRun['verdicts']): ExpectationValue[] {
  const expectation = expect[index]!;
  const isViolated = expectation.kind === 'holds' && verdicts[index]!.event >= 0;
  return isViolated && world.optIns?.includes(expectation.invariant) ? [{ violated: expectation.invariant }] : [];
}
