/** Draws the sequence diagram of several requests. After an overview, it has the steps of the editor. */
import { drawSequence } from '../../diagram/sequence/draw/picture';
import { rowsOfStep } from '../../diagram/sequence/highlight';
import { unionOf } from '../../diagram/sequence/layout/metrics';
import { highlightBox } from '../../diagram/sequence/layout/row-boxes';
import { rect } from '../../diagram/sequence/draw/svg-node';
import { svgTextOf } from '../../formats/svg/node-text';
import { badgesOf, layOutSequencePage } from '../../formats/svg/sequence';
import type { Together } from '../../trace/span-report/together';
import { storyEvents } from '../../trace/story/story';
import type { Trace } from '../../trace/trace';
import type { Note, TimelineStep } from '../deck';
import { hiddenLaneIds } from '../run/hidden-lanes';
import { currentStepSvg } from './span-pictures';
import type { SpanPictures, Topic } from './span-pictures';

/** Each note has its number in its `html`. */
export function* togetherPictures(
  trace: Trace,
  together: Together,
  overview: Topic,
  notes: readonly Note[],
  pagePx: number,
): Generator<void, SpanPictures> {
  const marks = notes.map(({ event }) => ({ event, text: '' }));
  const job = layOutSequencePage(trace, {
    story: true,
    events: storyEvents(
      trace,
      marks.map(({ event }) => event),
    ),
    hiddenLanes: hiddenLaneIds(trace),
    notes: marks,
    pagePx,
  });
  let progress = job.next();
  for (; progress.done !== true; progress = job.next()) yield;
  const { story, layout } = progress.value;
  const { boxes, diagram, headsPx, heightPx, widthPx } = layout;
  const steps = together.steps.flatMap(({ events, foldedEvents = [], caption }): TimelineStep | [] => {
    const own = boxes.filter((_, row) => diagram.rows[row]!.events.some((event) => events.includes(event)));
    if (own.length === 0 && diagram.omission !== undefined) return [];
    // The end of a request has no row.
    const { top, bottom } = own.length > 0 ? unionOf(own) : boxes[rowsOfStep(story, diagram.rows, events[0]!)[0] ?? 0]!;
    return {
      heading: '',
      caption,
      notes: notes
        .flatMap(({ event, html }) => (events.includes(event) || foldedEvents.includes(event) ? html : []))
        .join(''),
      svg: currentStepSvg(svgTextOf(own.map((box) => rect('seq-highlight', highlightBox(box), 6)))),
      focus: { y: top, height: bottom - top },
    };
  });
  const layers = drawSequence(layout, { badges: badgesOf(story, diagram.rows, marks) });
  return {
    timeline: {
      widthPx,
      heightPx,
      steps: [{ ...overview, svg: '', focus: { y: 0, height: 1 } }, ...steps],
      sequence: { headsPx, heads: svgTextOf(layers.slice(-1)), rows: svgTextOf(layers.slice(0, -1)) },
    },
    omissions: diagram.omission === undefined ? [] : [diagram.omission],
  };
}
