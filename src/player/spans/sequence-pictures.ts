/** Draws the sequence diagram of an incident or of several requests. After an overview, it has the steps of the editor. */
import { drawSequence } from '../../diagram/sequence/draw/picture';
import { rowsOfStep } from '../../diagram/sequence/highlight';
import { unionOf } from '../../diagram/sequence/layout/metrics';
import { highlightBox } from '../../diagram/sequence/layout/row-boxes';
import { rect } from '../../diagram/sequence/draw/svg-node';
import { withIncident } from '../../formats/svg/incident';
import type { SvgOptions } from '../../formats/svg/options';
import { svgTextOf } from '../../formats/svg/node-text';
import { badgesOf, layOutSequencePage } from '../../formats/svg/sequence';
import { storyEvents } from '../../trace/story/story';
import type { Trace } from '../../trace/trace';
import type { Note, TimelineStep } from '../deck';
import { hiddenLaneIds } from '../../sharing/hidden-lanes';
import { currentStepSvg } from './span-pictures';
import type { SpanPictures, Topic } from './span-pictures';

/** Each note has its number in its `html`. */
export function* sequencePictures(
  trace: Trace,
  overview: Topic,
  notes: readonly Note[],
  view: Pick<SvgOptions, 'focusSpan' | 'incidentChoice' | 'pagePx'>,
): Generator<void, SpanPictures> {
  const marks = notes.map(({ event }) => ({ event, text: '' }));
  const noted = marks.map(({ event }) => event);
  const options = withIncident(trace, {
    ...view,
    view: 'sequence',
    story: true,
    events: storyEvents(trace, noted),
    hiddenLanes: hiddenLaneIds(trace),
    notes: marks,
  });
  const { incident } = options;
  const job = layOutSequencePage(trace, options);
  let progress = job.next();
  for (; progress.done !== true; progress = job.next()) yield;
  const { story, layout } = progress.value;
  const { boxes, diagram, headsPx, heightPx, widthPx } = layout;
  const steps = incident!.steps.flatMap(({ events, caption }): TimelineStep | [] => {
    const own = boxes.filter(
      (_, row) => row !== diagram.result?.label && diagram.rows[row]!.events.some((event) => events.includes(event)),
    );
    if (boxes.length === 0) return [];
    if (own.length === 0 && diagram.omission !== undefined) return [];
    // The end of a request has no row.
    const { top, bottom } = own.length > 0 ? unionOf(own) : boxes[rowsOfStep(story, diagram.rows, events[0]!)[0] ?? 0]!;
    return {
      heading: '',
      caption,
      notes: notes.flatMap(({ event, html }) => (events.includes(event) ? html : [])).join(''),
      svg: currentStepSvg(svgTextOf(own.map((box) => rect('seq-highlight', highlightBox(box), 6)))),
      focus: { y: top, height: bottom - top },
    };
  });
  // The page opens at the result, and states it.
  const result = boxes[diagram.result?.label ?? -1];
  const opening = {
    ...overview,
    ...(diagram.sentence && { caption: diagram.sentence.text }),
    svg: '',
    focus: { y: result?.top ?? 0, height: result ? result.bottom - result.top : 1 },
  };
  const layers = drawSequence(layout, { badges: badgesOf(story, diagram.rows, marks) });
  return {
    timeline: {
      widthPx,
      heightPx,
      steps: [opening, ...steps],
      sequence: { headsPx, heads: svgTextOf(layers.slice(-1)), rows: svgTextOf(layers.slice(0, -1)) },
    },
    events: incident?.events,
    omissions: diagram.omission === undefined ? [] : [diagram.omission],
  };
}
