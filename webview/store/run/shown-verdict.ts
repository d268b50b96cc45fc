/** The complete verdict of a what-if, for the result bar and for a screen reader. */
import { truncatedLine } from '../../../src/base/wording/text';
import type { ExperimentRef } from '../../../src/rpc/lesson';
import type { Ghost } from '../../../src/trace/compare/ghost';
import type { ResultBar } from '../../../src/trace/compare/stated-outcome';

/** The text of a user's invariant can have any length. */
const MAX_HEADLINE_CHARS = 400;

export function shownVerdict({ first, outcome }: Ghost, experiment?: ExperimentRef): ResultBar | undefined {
  if (outcome?.bar === undefined) return undefined;
  const { bar } = outcome;
  const headline = truncatedLine(bar.headline, MAX_HEADLINE_CHARS);
  // The reader of a summary's cell has seen no earlier run.
  const isRepeated = first < 0 && experiment?.of !== 'cell';
  const details = isRepeated ? ' The run is the same as before.' : bar.text.slice(bar.headline.length);
  return { ...bar, headline, text: [headline + details, ...(bar.assumptions ?? [])].join(' ') };
}
