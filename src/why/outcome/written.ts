/** Finds the written outcome of a run: a position of a lesson's controls, or the run of its task or of a choice. */
import { remedyKey } from '../../scenario/bundled-remedy';
import type { OutcomeTable, WrittenOutcome } from '../../scenario/experiment';
import table from '../../scenario/generated/outcomes.json';
import { findHighlight } from '../../scenario/run/highlight';
import { find } from '../../trace/match';
import type { Sentence } from '../../trace/sentence';
import { consequenceUs, endsAtMilestone } from './consequence';
import type { Facts } from './generated';

const TABLE = table as OutcomeTable;

export interface WrittenWords {
  readonly sentence: Sentence;
  /** Whether the generated results follow the sentence. */
  readonly appends: boolean;
}

export function writtenOutcomeOf(facts: Facts, kind: Sentence['kind']): WrittenWords | undefined {
  const { scenario, trace } = facts.run;
  if (scenario.world.model.sources !== undefined) return undefined;
  const outcome = TABLE.outcomes[TABLE.runs[remedyKey(scenario.world)] ?? -1];
  if (outcome === undefined || !hasDescribedLength(facts, outcome)) return undefined;

  const { text, result, at, appends } = outcome;
  const event = at === undefined ? (facts.violation?.event ?? -1) : find(trace, at);
  const highlight = outcome.highlight && findHighlight(outcome.highlight, trace, event, trace.length - 1);
  const lacksCause = outcome.highlight !== undefined && highlight === undefined;
  if (event < 0 || lacksCause) return undefined;
  const marks = { event, ...(result !== undefined && { result }), ...(highlight && { highlight }) };
  return { sentence: { text, kind, ...marks }, appends };
}

/** The key omits `until`, because a what-if extends it to the consequence of its change. Any other is the user's. */
function hasDescribedLength({ run: { scenario, longer }, baseline }: Facts, { untilsUs }: WrittenOutcome): boolean {
  const { untilUs } = scenario.world;
  if (untilsUs.includes(untilUs) && consequenceUs(longer, baseline.longer) <= untilUs) return true;
  return untilUs > Math.min(...untilsUs) && longer !== undefined && endsAtMilestone(longer, untilUs);
}
