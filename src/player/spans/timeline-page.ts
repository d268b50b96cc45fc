/** Builds the page of a span trace: its timeline or tree, then a step for each finding and each large row of the time table. */
import { countText } from '../../base/wording/count';
import { timelineNameLines } from '../../diagram/content/heads/lane-names';
import { fitsIn, textWidthPx } from '../../diagram/layout/labels';
import { lanesOfPart } from '../../diagram/structure/part';
import { BOLD_WIDTH_FACTOR } from '../../diagram/frame/ruler';
import { describeSpan } from '../../diagram/timeline/annotations';
import { highlightOf } from '../../diagram/timeline/draw';
import { FONT_PX, TIMELINE_LAYERS } from '../../diagram/timeline/frame';
import { layOutLanes } from '../../diagram/timeline/lane-layout';
import { opensCompressed, timeScaleOf } from '../../diagram/timeline/time-scale';
import { buildTimeline, criticalPathLegend, omittedText, overlapText } from '../../diagram/timeline/timeline';
import type { Timeline } from '../../diagram/timeline/timeline';
import { prefersTree } from '../../diagram/tree/default-view';
import { formatDuration } from '../../base/wording/duration';
import type { Explanation } from '../../trace/span-report/explanation';
import { reportLines } from '../../trace/span-report/report';
import { findingSelection, rowSelection } from '../../trace/span-report/selection';
import { findingText, rowText, shareText } from '../../trace/span-report/text';
import { timeSectionsOf } from '../../trace/span-report/time-sections';
import { noteBadges } from '../../formats/svg/notes';
import { MAX_SVG_NODES } from '../../formats/svg/options';
import { drawTimelineLayers } from '../../formats/svg/timeline';
import { px, xmlText } from '../../formats/svg/xml';
import type { Trace } from '../../trace/trace';
import type { Note, Page, TimelineStep } from '../deck';
import { paragraphHtml, reportHtml } from '../html/html';
import { noteNumberHtml } from '../html/note-html';
import { currentStepSvg } from './span-pictures';
import type { SpanPictures, Topic } from './span-pictures';
import { treePictures } from './tree-steps';
import { displayName } from '../../trace/names';

/** The width at which the labels have 16.5 px in a window of 1,280 px. */
const PAGE_PX = 925;
const LANE_PX = 48;
const NAME_LINE_PX = 14;
const MAX_HEADS_PX = 120;
const PAD_PX = 8;
const MAX_FINDING_STEPS = 20;
const MAX_TIME_STEPS = 5;

export function* timelinePage(
  trace: Trace,
  explanation: Explanation,
  allNotes: readonly Note[],
): Generator<void, Omit<Page, 'id'>> {
  const timeline = yield* buildTimeline(trace, trace.header.nodes.length, explanation, false);
  const notes = allNotes.toSorted((a, b) => a.event - b.event);
  const badges = noteBadges(notes.map(({ event }) => ({ event, text: '' })));
  const [title, facts, ...report] = reportLines(explanation);
  const topics = [{ heading: '', caption: facts! }, ...topicsOf(explanation)];
  const pictures = yield* prefersTree(timeline)
    ? treePictures(explanation, topics, badges, PAGE_PX)
    : timelinePictures(trace, timeline, topics, badges);
  const { term, definition } = criticalPathLegend(explanation);
  const legend = explanation.path.length === 0 ? '' : term + definition;
  const noteHtml = ({ event, html }: Note): string =>
    `<div class="p-note" role="note">${badges.has(event) ? `<p>${noteNumberHtml(badges.get(event)!)}</p>` : ''}${html}</div>`;
  const { length: findings } = explanation.findings;
  return {
    title: title!,
    html: notes.map(noteHtml).join('') + reportHtml(report) + paragraphHtml(legend),
    omissions: [
      ...pictures.omissions,
      findings > MAX_FINDING_STEPS ? `Only the first ${MAX_FINDING_STEPS} of ${findings} findings have a step.` : '',
    ].filter((each) => each !== ''),
    timeline: pictures.timeline,
  };
}

function* timelinePictures(
  trace: Trace,
  timeline: Timeline,
  topics: readonly Topic[],
  badges: ReadonlyMap<number, string>,
): Generator<void, SpanPictures> {
  const { nodes } = trace.header;
  const { explanation } = timeline;
  const order = lanesOfPart(trace, {}, nodes.length);
  const lanes = layOutLanes(timeline, order, nodes.length * LANE_PX, 1, LANE_PX / 3, MAX_SVG_NODES);
  const boxes = lanes.boxes.slice(0, MAX_SVG_NODES);
  const namesPx = Math.max(
    0,
    ...boxes.map(({ node }) => textWidthPx(displayName(nodes[node]), FONT_PX) * BOLD_WIDTH_FACTOR),
  );
  const headsPx = Math.ceil(Math.min(MAX_HEADS_PX, namesPx + 2 * PAD_PX));
  const [widthPx, heightPx] = [PAGE_PX - headsPx, boxes.at(-1)?.bottom ?? 0];
  const scale = timeScaleOf(timeline, opensCompressed(timeline, widthPx), widthPx, 1);
  const steps: TimelineStep[] = [];
  let isCrowded = false;
  for (const { selection, ...text } of topics) {
    const highlight = selection && highlightOf(timeline, selection);
    const { layers, frame, crowded } = drawTimelineLayers(
      trace,
      { timeline, scale, lanes, left: 0, widthPx, heightPx, notes: badges, highlight },
      (target) =>
        target && 'span' in target && (target.count ?? 1) === 1
          ? describeSpan(explanation, target.span, timeline.annotations)
          : '',
    );
    isCrowded ||= crowded;
    const bar = frame.regions.find(({ target }) => 'span' in target && selection?.spans.includes(target.span) === true);
    const { left, top, right, bottom } = bar ?? { left: 0, top: 0, right: 1, bottom: 1 };
    const svgOf = (layer: keyof typeof layers): string => [...layers[layer].svg()].join('');
    steps.push({
      ...text,
      svg: TIMELINE_LAYERS.map((layer) => (layer === 'highlight' ? currentStepSvg(svgOf(layer)) : svgOf(layer))).join(
        '',
      ),
      focus: { x: left, y: top, width: right - left, height: bottom - top },
    });
    yield;
  }

  const names = timelineNameLines(
    boxes.map(({ node }) => nodes[node]!),
    fitsIn((headsPx - PAD_PX) / BOLD_WIDTH_FACTOR, FONT_PX),
  );
  const heads = boxes.flatMap(({ y }, k) =>
    names[k]!.map(
      (line, n) =>
        `<text class="head-name" x="${PAD_PX}" y="${px(y + 4.5 + n * NAME_LINE_PX)}">${xmlText(line)}</text>`,
    ),
  );
  return {
    omissions: [
      overlapText(timeline),
      isCrowded ? 'Dense spans are merged.' : '',
      omittedText(timeline).replace(/.$/, '$&.'),
      boxes.length < lanes.boxes.length ? `Not drawn: ${countText(lanes.boxes.length - boxes.length, 'lane')}.` : '',
    ],
    timeline: { headsPx, widthPx, heightPx, heads: heads.join(''), steps },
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
