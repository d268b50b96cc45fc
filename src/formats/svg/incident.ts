/** The options that draw the sequence diagram of a span trace as the editor selects it. */
import { runToEnd } from '../../base/job';
import { isIncident } from '../../diagram/content/sequence/selection';
import { incidentOfPart } from '../../diagram/content/sequence/spans/incident-part';
import { sharedBatchText } from '../../trace/queues/batch-text';
import { explainedOf } from '../../trace/span-report/explained';
import { focusOn } from '../../trace/span-report/focus';
import { titleOf } from '../../trace/span-report/report';
import { startFacts } from '../../trace/span-report/text';
import type { Trace } from '../../trace/trace';
import type { SvgOptions } from './options';

/** Returns any other options unchanged. An incident is drawn as a whole, with the events of its notes and letters. */
export function withIncident(trace: Trace, options: SvgOptions): SvgOptions {
  const explanation = explainedOf(trace)?.explanation;
  if (options.view !== 'sequence' || explanation === undefined || !isIncident(explanation, options)) return options;
  const { focusSpan = explanation.root, letters = [], notes = [] } = options;
  const incident = incidentOfPart(trace, trace.header, explanation, { ...options, notes: [...notes, ...letters] });
  const title = options.title ?? titleOf(runToEnd(focusOn(explanation, focusSpan)));
  const { summary, together } = explanation;
  const traces = together
    ? `Traces ${together.requests.map(({ trace: id }) => id.slice(0, 8)).join(', ')}`
    : `Trace ${summary.trace}`;
  const facts = [traces, ...startFacts(summary)].join(' · ');
  return {
    ...options,
    incident,
    title,
    subtitle: [`${facts}.`, sharedBatchText(explanation)].filter(Boolean).join(' '),
    events: incident.events,
    folds: [],
    isExcerpt: false,
  };
}
