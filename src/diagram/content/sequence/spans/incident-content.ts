/** The content of an incident's diagram. The view, a saved picture and Mermaid text all draw these lines. */
import { grouped, groupedCountText } from '../../../../base/wording/count';
import { formatDuration } from '../../../../base/wording/duration';
import { listText } from '../../../../base/wording/list';
import type { IncidentResult } from '../../../../trace/incident/incident';
import type { Explanation } from '../../../../trace/span-report/explanation';
import type { Scene } from '../../../scene/scene';
import { SENTENCE_SIGNS } from '../notes/margin-notes';
import type { Bar, ResultLook } from '../rows';
import { isMarker } from '../statements';
import type { Arrow, Note } from '../statements';
import { callLines } from './call-lines';
import { incidentOfPart } from './incident-part';
import type { IncidentPart } from './incident-part';
import { createLineContext, shortLabel } from './line-context';
import type { LineContext } from './line-context';
import type { Party } from './parties';
import { onLanes, partyOrder } from './party-lanes';
import { inLaneOrder } from './placed-lines';
import type { PlacedLine } from './placed-lines';
import { withRepeats } from './repeat-lines';
import { eventLines, missingHandlerLines, workLines } from './work-lines';

export interface IncidentContent {
  readonly parties: readonly Party[];
  readonly lines: readonly (Arrow | Note)[];
  readonly bars: readonly Bar[];
  /** `line` has the ring, and the next line is its label. It is -1 if the marked span is on a hidden lane. */
  readonly result: { readonly line: number; readonly look: ResultLook; readonly sentence: string } | undefined;
  /** Set if it has too many lines. The text starts with “only”. */
  readonly part: string | undefined;
}

const LOOKS = { problem: 'failure', statement: 'statement', neutral: 'outcome' } as const;
/** Deeper bars would reach the labels. */
const MAX_BAR_DEPTH = 3;
const MAX_NAMED_LANES = 5;
/** A reader can open a fold of any size. More lines than this take too long to lay out. */
const MAX_LINES = 1_000;

export function incidentContent(
  scene: Scene,
  explanation: Explanation,
  part: IncidentPart,
  maxLines = MAX_LINES,
): IncidentContent {
  const { laneOrder } = part;
  const incident = incidentOfPart(scene.columns, scene.info.header, explanation, part);
  const context = createLineContext(scene, explanation, incident);
  const { parties } = context;
  const own = [
    ...incident.work.flatMap((work) => workLines(context, work)),
    ...incident.calls.flatMap((call) => callLines(context, call)),
    ...missingHandlerLines(context),
  ];
  const all = inLaneOrder(
    withRepeats(incident, [...own, ...eventLines(context, own)]),
    (party) => parties.at(party).name,
  );
  const { result } = incident;
  const first = Math.max(0, Math.min(all.length - maxLines, (result ? markedLine(all, result) : 0) - (maxLines >> 1)));
  const sorted = all.slice(first, first + maxLines);
  const marked = result === undefined ? -1 : markedLine(sorted, result);
  const placed = marked < 0 ? sorted : sorted.toSpliced(marked + 1, 0, resultLabel(sorted[marked]!, result!));
  const lines = withTimes(placed, explanation.spans.start[explanation.root]!);
  const order = partyOrder(scene.info, parties, lines, laneOrder);
  const lanes = new Map(order.map((party, lane) => [party, lane]));
  const laneOf = (party: number): number => lanes.get(party)!;
  const drawnParties = order.map(parties.at);
  return {
    parties: drawnParties,
    lines: [...lines.map((line) => onLanes(line, laneOf) as Arrow | Note), ...footerOf(context, drawnParties)],
    bars: handlerBars(placed, laneOf),
    result: result && { line: marked, look: LOOKS[result.tone], sentence: result.sentence },
    part: sorted.length < all.length ? `only ${grouped(sorted.length)} of its ${grouped(all.length)} rows.` : undefined,
  };
}

function markedLine(lines: readonly PlacedLine[], { event, span }: IncidentResult): number {
  const own = lines.findLastIndex(({ line }) => !isMarker(line) && line.events.includes(event));
  return own >= 0 ? own : lines.findLastIndex((each) => !isMarker(each.line) && each.span === span);
}

function resultLabel({ line, rank, span }: PlacedLine, { label, tone }: IncidentResult): PlacedLine {
  const note: Note = {
    is: 'note',
    isResult: true,
    lane: line.is === 'arrow' ? (line.fate === 'lost' ? line.from : line.to) : line.lane,
    at: line.at,
    events: line.events.slice(0, 1),
    paragraphs: [SENTENCE_SIGNS[LOOKS[tone]] + shortLabel(label)],
    ...(line.loop !== undefined && { loop: line.loop }),
  };
  return { line: note, rank, span, us: undefined };
}

/** A row has its time, unless that would repeat the previous one. */
function withTimes(lines: readonly PlacedLine[], rootUs: number): (Arrow | Note)[] {
  const zeroUs = lines.reduce((min, { us = Infinity }) => Math.min(min, us), rootUs);
  let previous = '';
  return lines.map(({ line, us }) => {
    const time = us === undefined ? previous : formatDuration(us - zeroUs);
    if (time === previous) return line;
    previous = time;
    return { ...line, signs: { ...line.signs, time } };
  });
}

function handlerBars(lines: readonly PlacedLine[], laneOf: (party: number) => number): Bar[] {
  const bars: Bar[] = [];
  let open: Bar[] = [];
  for (const [row, { bars: starts = [] }] of lines.entries())
    for (const { colour, look, party, until } of starts) {
      let to = row + 1;
      while (to < lines.length && lines[to]!.rank <= until) to++;
      // The label of the result is no part of the work.
      while (to > row + 1 && (lines[to - 1]!.line as Note).isResult === true) to--;
      const lane = laneOf(party);
      open = open.filter((bar) => bar.to > row);
      const taken = new Set(open.flatMap((bar) => (bar.lane === lane ? bar.depth : [])));
      let depth = 0;
      while (taken.has(depth) && depth < MAX_BAR_DEPTH) depth++;
      bars.push({ lane, depth, from: row + 1, to, colour, look });
      open.push(bars.at(-1)!);
    }
  return bars;
}

function footerOf({ incident, parties }: LineContext, drawn: readonly Party[]): Note[] {
  const count = incident.callCount - incident.calls.length;
  if (count <= 0 || drawn.length === 0) return [];
  const drawnNames = new Set(drawn.map(({ name }) => name));
  const names = incident.foldedLanes.map((lane) => parties.at(lane).name).filter((name) => !drawnNames.has(name));
  const calls = `Folded: ${groupedCountText(count, 'call')}`;
  const lanes = `and the ${names.length === 1 ? 'node' : 'nodes'} ${listText(names, MAX_NAMED_LANES)}`;
  const parts = names.length === 0 ? [calls] : [`${calls},`, lanes];
  const text = parts.join(' ');
  const fold = { id: 'all', text, name: `Show all ${groupedCountText(incident.callCount, 'call')}` } as const;
  return [{ is: 'note', lane: 'all', at: Infinity, events: [], paragraphs: [text], signs: { counted: fold, parts } }];
}
