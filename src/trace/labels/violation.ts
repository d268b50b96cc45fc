/** Display text of violations. Their stored text is part of the trace hash, so `show.violations` rewords it. */
import { KIND } from '../../kernel/event';
import type { EventDetail, EventDetails } from '../../kernel/event';
import type { Trace } from '../trace';
import { withoutHiddenFields } from './hidden-fields';
import { displayedIgnoreReason } from './ignore-reasons';

const MAX_REWORDED_CHARS = 2_000;

/**
 * Returns the detail of an event for display. A violation or the reason for ignoring a message is reworded, and a change
 * of state omits the hidden fields.
 */
export function displayedDetail(trace: Trace, i: number, isTranscript = false): EventDetail {
  const detail = trace.detail(i);
  if (trace.kind[i] === KIND.state)
    return withoutHiddenFields(trace.header, trace.node[i]!, detail as EventDetails['state']);
  const { violations: rewordings = {}, violationCaptions } = trace.header.show ?? {};
  if (trace.kind[i] === KIND.deliver) {
    const delivery = detail as EventDetails['deliver'];
    const { ignored } = delivery;
    if (ignored === undefined) return detail;
    const isReworded = Object.hasOwn(rewordings, ignored);
    return { ...delivery, ignored: isReworded ? rewordings[ignored]! : displayedIgnoreReason(ignored) };
  }
  if (trace.kind[i] !== KIND.violation) return detail;
  const violation = detail as EventDetails['violation'];
  // The ^ lets a key match the start of the text.
  let text = `^${violation.detail}`;
  for (const [stored, displayed] of Object.entries(
    isTranscript ? rewordings : { ...violationCaptions, ...rewordings },
  )) {
    const reworded = stored === '' ? text : text.split(stored).join(displayed);
    // A trace file can supply rewordings that multiply the text.
    if (reworded.length <= MAX_REWORDED_CHARS) text = reworded;
  }
  return { ...violation, detail: text.replace(/^\^/, '') };
}
