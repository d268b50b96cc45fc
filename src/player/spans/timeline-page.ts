/**
 * Builds the page of a span trace: its timeline or tree, then a step for each finding and each large row of the time
 * table. A sequence diagram has the steps of the editor instead.
 */
import { countText } from '../../base/wording/count';
import { describeSpan } from '../../diagram/timeline/annotations';
import { TIMELINE_LAYERS } from '../../diagram/timeline/frame';
import { highlightOf, mainRowOf } from '../../diagram/timeline/highlight';
import { rowExtent } from '../../diagram/timeline/lane-layout';
import { criticalPathLegend } from '../../diagram/timeline/legend';
import { buildTimeline } from '../../diagram/timeline/timeline';
import type { Timeline } from '../../diagram/timeline/timeline';
import { prefersTree } from '../../diagram/tree/default-view';
import { formatDuration } from '../../base/wording/duration';
import { opensAsSequence } from '../../trace/incident/opening';
import type { Explanation } from '../../trace/span-report/explanation';
import { focusOn, isEventInFocus } from '../../trace/span-report/focus';
import { reportLines } from '../../trace/span-report/report';
import { findingSelection, rowSelection } from '../../trace/span-report/selection';
import { findingText, rowText, shareText } from '../../trace/span-report/text';
import { timeSectionsOf } from '../../trace/span-report/time-sections';
import { noteBadges } from '../../formats/svg/notes';
import { MAX_SVG_NODES } from '../../formats/svg/options';
import { drawTimelineLayers, omissionsOf, staticWindow } from '../../formats/svg/timeline';
import type { Trace } from '../../trace/trace';
import type { Note, Page, TimelineStep } from '../deck';
import type { PictureKind } from '../../notes/user/inserted-picture';
import type { LoadedRun } from '../../workspace/environment';
import { paragraphHtml, reportHtml } from '../html/html';
import { noteNumberHtml } from '../html/note-html';
import { hiddenLaneIds, hiddenLanesOmission } from '../../sharing/hidden-lanes';
import { currentStepSvg } from './span-pictures';
import type { SpanPictures, Topic } from './span-pictures';
import { sequencePictures } from './sequence-pictures';
import { treePictures } from './tree-steps';
import type { SharedExplanation, SharedTrace } from '../../trace/shared-trace';

/** The width at which the labels have 16.5 px in a window of 1,280 px. */
const PAGE_PX = 925;
const MAX_FINDING_STEPS = 20;
const MAX_TIME_STEPS = 5;

export function* timelinePage(
  trace: SharedTrace,
  whole: SharedExplanation,
  allNotes: readonly Note[],
  view: LoadedRun['spanView'],
): Generator<void, Omit<Page, 'id'> & Pick<SpanPictures, 'events'>> {
  const explanation = yield* focusOn(whole, view?.focusSpan ?? whole.root);
  const notes = allNotes.filter(({ event }) => isEventInFocus(explanation, event)).sort((a, b) => a.event - b.event);
  const badges = noteBadges(notes.map(({ event }) => ({ event, text: '' })));
  const [title, facts, ...report] = reportLines(explanation);
  const { term, definition } = criticalPathLegend(explanation);
  const isSequence =
    explanation.together !== undefined ||
    (view === undefined ? opensAsSequence(explanation) : view.kind === 'sequence');
  const legend = isSequence || explanation.path.length === 0 ? '' : term + definition;
  const noteHtml = ({ event, html }: Note): string =>
    `<div class="p-note" role="note">${badges.has(event) ? `<p>${noteNumberHtml(badges.get(event)!)}</p>` : ''}${html}</div>`;
  const numbered = notes.map((note) => ({ ...note, html: noteHtml(note) }));
  const overview = { heading: '', caption: facts! };
  const pictures = yield* isSequence
    ? sequencePictures(trace, overview, numbered, {
        focusSpan: view?.focusSpan,
        incidentChoice: view?.incidentChoice,
        pagePx: PAGE_PX,
      })
    : requestPictures(trace, explanation, [overview, ...topicsOf(explanation)], badges, view?.kind);
  const { length: findings } = explanation.findings;
  return {
    title: title!,
    html: numbered.map(({ html }) => html).join('') + reportHtml(report) + paragraphHtml(legend),
    omissions: [
      ...hiddenLanesOmission(trace),
      ...pictures.omissions,
      !isSequence && findings > MAX_FINDING_STEPS
        ? `Only the first ${MAX_FINDING_STEPS} of ${findings} findings have a step.`
        : '',
    ].filter((each) => each !== ''),
    timeline: pictures.timeline,
    events: pictures.events,
  };
}

function* requestPictures(
  trace: Trace,
  explanation: Explanation,
  topics: readonly Topic[],
  badges: ReadonlyMap<number, string>,
  kind: PictureKind | undefined,
): Generator<void, SpanPictures> {
  const timeline = yield* buildTimeline(trace, trace.header.nodes.length, explanation, false);
  const isTree = kind === undefined ? prefersTree(timeline) : kind === 'tree';
  return yield* isTree
    ? treePictures(explanation, topics, badges, PAGE_PX)
    : timelinePictures(trace, timeline, topics, badges);
}

function* timelinePictures(
  trace: Trace,
  timeline: Timeline,
  topics: readonly Topic[],
  badges: ReadonlyMap<number, string>,
): Generator<void, SpanPictures> {
  const { explanation } = timeline;
  const window = staticWindow(trace, timeline, { hiddenLanes: hiddenLaneIds(trace) }, PAGE_PX);
  const { lanes, widthPx, heightPx } = window;
  const steps: TimelineStep[] = [];
  let omissions: string[] = [];
  for (const { selection, ...text } of topics) {
    const highlight = selection && highlightOf(timeline, selection);
    const drawn = drawTimelineLayers({ ...window, notes: badges, highlight }, (target) =>
      target && 'span' in target ? describeSpan(explanation, target.span, timeline.annotations) : '',
    );
    omissions = omissionsOf(drawn);
    const { top, bottom } = rowExtent(timeline, lanes, selection ? mainRowOf(timeline, selection) : -1) ?? {
      top: 0,
      bottom: 1,
    };
    const svgOf = (layer: (typeof TIMELINE_LAYERS)[number]): string => [...drawn.layers[layer].svg()].join('');
    steps.push({
      ...text,
      svg: TIMELINE_LAYERS.map((layer) => (layer === 'highlight' ? currentStepSvg(svgOf(layer)) : svgOf(layer))).join(
        '',
      ),
      focus: { y: Math.max(0, top - window.top), height: bottom - top },
    });
    yield;
  }
  const excessLanes = lanes.boxes.length - MAX_SVG_NODES;
  return {
    omissions: [
      ...omissions.map((text) => (text.endsWith('.') ? text : `${text}.`)),
      excessLanes > 0 ? `Not drawn: ${countText(excessLanes, 'lifeline')}.` : '',
    ],
    timeline: { widthPx, heightPx, steps },
  };
}

function topicsOf(explanation: Explanation): Topic[] {
  const { findings } = explanation;
  const duringRequest = timeSectionsOf(explanation).filter(({ id }) => id === 'time' || id === 'concurrent');
  return [
    ...findings.slice(0, MAX_FINDING_STEPS).map((finding, k) => ({
      heading: `Finding ${k + 1} of ${findings.length}`,
      caption: findingText(finding),
      selection: findingSelection(explanation, k),
    })),
    ...duringRequest.flatMap(({ heading, rows, shownCount, totalUs, firstIndex }) =>
      rows.slice(0, Math.min(shownCount, MAX_TIME_STEPS)).map((row, k) => ({
        heading,
        caption: `${rowText(row)}: ${formatDuration(row.us)} (${shareText(row.us, totalUs)})`,
        selection: rowSelection(explanation, firstIndex + k),
      })),
    ),
  ];
}
