/** Finds the violations of the four rules of a story, from its geometry and its trace alone. */
import { isBroadcast } from '../../../src/trace/responses';
import { storyEvents } from '../../../src/trace/story/story';
import { KIND, labelOf } from '../../../src/trace/trace';
import type { EventDetails, Trace } from '../../../src/trace/trace';
import type { Drawing, DrawnShape, DrawnText } from './drawing';
import { distance, intersect } from './geometry';
import type { Edge, Point } from './geometry';
import type { Story } from './stories';

/** The max distance from the glyphs of a label to the centre of its dot, or to its arrow. */
const TOUCH_PX = 20;
const UNITS_US: { readonly [unit: string]: number } = { µs: 1, ms: 1e3, s: 1e6, min: 6e7, h: 36e8, d: 864e8 };

const is = ({ classes }: DrawnShape | DrawnText, ...names: string[]): boolean =>
  names.some((name) => classes.includes(name));
const gap = ([x1, y1]: Point, [x2, y2]: Point): number => Math.hypot(x2 - x1, y2 - y1);
const lengthOf = (text: string): number =>
  [...text.matchAll(/([\d.,]+)\s(µs|ms|s|min|h|d)\b/g)].reduce(
    (sum, [, amount, unit]) => sum + Number(amount!.replaceAll(',', '')) * UNITS_US[unit!]!,
    0,
  );

/** Returns the delivery that a node handles when an event happens, or -1. */
function handled({ kind, node, t, cause }: Trace, event: number): number {
  let i = event;
  while (kind[i] !== KIND.deliver && node[cause[i]!] === node[event] && t[cause[i]!] === t[event]) i = cause[i]!;
  return kind[i] === KIND.deliver ? i : -1;
}

/**
 * Rule 1: a story has at most two breaks, and a pause has bands instead. Each wait of more than 20 typical steps has a break with
 * its length, unless a block states at least about that length, or two waits with a break are as long.
 */
export function unstatedWaits({ trace }: Story, { rows, shapes, texts }: Drawing): string[] {
  const positive = (list: number[]): number[] => list.filter((us) => us > 5).sort((a, b) => a - b);
  const intervals = rows.slice(1).map((row, k) => row.us - rows[k]!.us);
  const latencies = positive(
    shapes
      .filter(
        (shape) => is(shape, 'message') && trace.kind[shape.event] === KIND.deliver && trace.partner[shape.event]! >= 0,
      )
      .map(({ event }) => trace.t[event]! - trace.t[trace.partner[event]!]!),
  );
  // The slowest message and the median interval are upper bounds of any reasonable “typical step”.
  const stepUs = Math.max(latencies.at(-1) ?? 0, positive(intervals)[positive(intervals).length >> 1] ?? Infinity);
  const breaks = texts.filter((text) => is(text, 'later') && !is(text, 'banded')).map(({ text }) => lengthOf(text));
  if (breaks.length > 2) return [`${breaks.length} breaks`];
  const pauses = rows.flatMap(({ events }) => events).filter((event) => trace.kind[event] === KIND.pause);
  return intervals.flatMap((us, k) => {
    const isBetween = (y: number): boolean => rows[k]!.y < y && y < rows[k + 1]!.y;
    const label = texts.find((text) => is(text, 'later') && isBetween(text.edges[0]![0][1] + 4));
    const hasBreak = shapes.some((shape) => is(shape, 'wait') && isBetween(shape.at[1]));
    const isPaused = pauses.some((i) => trace.t[i]! <= rows[k]!.us && trace.t[trace.partner[i]!]! >= rows[k + 1]!.us);
    if (hasBreak && isPaused) return [`${label?.text} cuts a pause`];
    const hasBand = shapes.some((shape) => is(shape, 'wait-band') && isBetween(shape.at[1]));
    if (hasBreak || hasBand)
      return Math.abs(lengthOf(label?.text ?? '') / us - 1) < 0.02 ? [] : [`${label?.text} for ${us} µs`];
    const isStated = texts.some((text) => is(text, 'duration') && lengthOf(text.text) > 0.78 * us);
    const isMinor = breaks.filter((each) => each > 0.98 * us).length === 2;
    return us > 20 * stepUs && !isStated && !isMinor ? [`${us} µs after ${rows[k]!.us} µs`] : [];
  });
}

/** Rule 2: the lines of a label, taken together, touch its dot or arrow, and reach no block or wall of another lane. */
export function strayLabels({ trace }: Story, { shapes, texts, laneXs, rows }: Drawing): string[] {
  const labels = new Map<string, DrawnText[]>();
  const keyOf = (text: DrawnText): string =>
    is(text, 'type', 'lose', 'cut', 'lease') || trace.kind[text.event] === KIND.lose
      ? `${text.event} ${text.classes.join()}`
      : `${laneXs[trace.node[text.event]!]} ${rows.findIndex(({ events }) => events.includes(text.event))} mark`;
  for (const text of texts.filter((each) => is(each, 'label') && !is(each, 'later', 'folded')))
    labels.set(keyOf(text), [...(labels.get(keyOf(text)) ?? []), text]);
  const blocks = shapes.filter((shape) => is(shape, 'strip', 'strip-block') && !is(shape, 'hatch'));
  return [...labels.values()].flatMap((lines) => {
    const [{ event }] = lines as [DrawnText];
    const edges = lines.flatMap((line) => line.edges);
    const toPoint = (point: Point): number => Math.min(...edges.map((edge) => distance(edge, point)));
    const toEdge = (other: Edge): number =>
      Math.min(...other.map(toPoint), ...edges.map((edge) => (intersect(edge, other) ? 0 : distance(other, edge[0]))));
    const toShapes = (list: DrawnShape[]): number => Math.min(...list.flatMap((shape) => shape.edges.map(toEdge)));
    const name = `“${lines.map(({ text }) => text).join(' ')}” of #${event}`;
    // The event of an expiry is the grant of the lease, but its label belongs to the line at the end.
    if (is(lines[0]!, 'lease'))
      return toShapes(shapes.filter((shape) => is(shape, 'lease-end'))) > TOUCH_PX ? [`${name} is off its line`] : [];
    // The caption of the linearization points belongs to any one of them.
    if (is(lines[0]!, 'order'))
      return toShapes(shapes.filter((shape) => is(shape, 'operation-place'))) > TOUCH_PX
        ? [`${name} is off its point`]
        : [];
    if (
      is(lines[0]!, 'type') ||
      trace.kind[event] === KIND.lose ||
      is(lines[0]!, 'cut') ||
      trace.kind[event] === KIND.send
    ) {
      // Equal arrows share a label, which may end in the boxes of a figure.
      const own = shapes.filter((shape) =>
        is(lines[0]!, 'cut')
          ? is(shape, 'wall', 'bracket')
          : is(shape, 'message') && trace.label[shape.event] === trace.label[event],
      );
      edges.push(
        ...shapes
          .filter((shape) => is(shape, 'figure-box') && shape.event === trace.partner[event])
          .flatMap((box) => box.edges),
      );
      return toShapes(own) > TOUCH_PX ? [`${name} is ${Math.round(toShapes(own))} px from its line`] : [];
    }
    const x = laneXs[trace.node[event]!]!;
    const xOf = ({ edges: outline }: DrawnShape): number =>
      outline.flat().reduce((sum, [each]) => sum + each, 0) / (2 * outline.length);
    const isOwn = (shapeX: number): boolean =>
      laneXs.every((other) => Math.abs(shapeX - x) <= Math.abs(shapeX - other));
    const y = rows.find(({ events }) => events.includes(event))?.y;
    const dots = shapes.filter(
      (shape) => is(shape, 'dot', 'tick') && isOwn(shape.at[0]) && Math.abs(shape.at[1] - (y ?? NaN)) < 1,
    );
    // The outline of two quorums, and the edge of a block, have no dot.
    const outlines = [...blocks, ...shapes.filter((shape) => is(shape, 'lane'))].filter((shape) => isOwn(xOf(shape)));
    if (lines.every((line) => is(line, 'overlap')))
      return toShapes(shapes.filter((shape) => is(shape, 'quorum-overlap'))) > TOUCH_PX
        ? [`${name} is off its outline`]
        : [];
    const isOnEdge = dots.some(({ at }) => Math.abs(at[0] - x) > 1);
    const px = Math.min(...dots.map(({ at }) => toPoint(at)), isOnEdge ? Infinity : toShapes(outlines));
    if (px > TOUCH_PX) return [`${name} is ${Math.round(px)} px from its dot`];
    const own = lines.filter((line) => !is(line, 'overlap')).flatMap((line) => line.edges);
    const foreign = [...blocks.filter((block) => !isOwn(xOf(block))), ...shapes.filter((shape) => is(shape, 'wall'))];
    const isCrossed = foreign.some((shape) => shape.edges.some((edge) => own.some((each) => intersect(each, edge))));
    return isCrossed ? [`${name} reaches another block or a wall`] : [];
  });
}

/** Rule 2: a label has at most three lines, and so has a stack of the labels of one mark. */
export function tallLabels({ trace }: Story, { texts, rows }: Drawing): string[] {
  const lines = texts.filter((text) => is(text, 'label'));
  const subjectOf = (text: DrawnText): string =>
    is(text, 'type', 'lose', 'cut', 'overlap')
      ? `${text.event} ${text.classes.join()}`
      : `${trace.node[text.event]} ${rows.findIndex(({ events }) => events.includes(text.event))}`;
  const isBelow = ({ edges: [upper] }: DrawnText, { edges: [lower] }: DrawnText): boolean =>
    lower![0][1] > upper![0][1] &&
    lower![0][1] - upper![0][1] < 20 &&
    lower![0][0] < upper![1][0] &&
    upper![0][0] < lower![1][0];
  const stackFrom = (line: DrawnText): string[] => {
    const next = lines.find((other) => isBelow(line, other) && subjectOf(other) === subjectOf(line));
    return [line.text, ...(next === undefined ? [] : stackFrom(next))];
  };
  return lines.map(stackFrom).flatMap((stack) => (stack.length > 3 ? stack.join(' / ') : []));
}

/** Rule 3: if a loss of a broadcast or an immediate response to it is in the story, each request in it has its response. */
export function silentReceivers({ trace, noted }: Story): string[] {
  const { kind, label, length, node, partner, t } = trace;
  const shown = new Set(storyEvents(trace, noted));
  const exchanges = Array.from({ length }, (_, send) => ({
    send,
    request: kind[send] === KIND.send ? handled(trace, send) : -1,
  }))
    .filter(
      ({ send, request }) =>
        shown.has(request) && node[partner[send]!] === node[partner[request]!] && !isBroadcast(trace, send),
    )
    .filter(({ request }, k, all) => request !== all[k - 1]?.request);
  const broadcastOf = (end: number): string => [node, t, label].map((column) => column[partner[end]!]).join();
  const answered = exchanges.filter(({ send }) => shown.has(send)).map(({ request }) => request);
  const losses = [...shown].filter((event) => kind[event] === KIND.lose);
  return exchanges
    .filter(
      ({ send, request }) =>
        !shown.has(send) &&
        [...answered, ...losses].some((end) => node[end] !== node[send] && broadcastOf(end) === broadcastOf(request)),
    )
    .map(({ send }) => `the response #${send} ${labelOf(trace, send)}`);
}

/** Rule 3: a drawn request for a vote has its response, and a drawn value has the message that brought it. */
export function missingMessages({ trace, noted }: Story, { shapes, texts, laneXs, rows }: Drawing): string[] {
  const { kind, node, partner, length } = trace;
  const shown = new Set(storyEvents(trace, noted));
  const arrows = shapes.filter((shape) => is(shape, 'message'));
  // A shared lane draws one arrow for all of its nodes.
  const isDrawn = (end: number): boolean =>
    shown.has(end) &&
    arrows.some(({ event }) => trace.label[event] === trace.label[end] && laneXs[node[event]!] === laneXs[node[end]!]);
  const all = Array.from({ length }, (_, i) => i);
  const voted = new Set(all.filter((i) => kind[i] === KIND.vote).map((i) => handled(trace, i)));
  const responses = all.filter((send) => {
    const request = kind[send] === KIND.send && partner[send]! >= 0 ? handled(trace, send) : -1;
    if (request < 0 || partner[request]! < 0 || node[partner[send]!] !== node[partner[request]!]) return false;
    const isVote = voted.has(request) || trace.header.show?.voteRequests?.includes(labelOf(trace, request)) === true;
    return isVote && isDrawn(request) && !isDrawn(partner[send]!);
  });
  const values = texts.filter((text) => {
    if (!is(text, 'strip-text', 'figure-text') || is(text, 'duration') || kind[text.event] !== KIND.state) return false;
    const delivery = handled(trace, text.event);
    // What a lane has before the first row is its initial state.
    return delivery >= rows[0]!.events[0]! && partner[delivery]! >= 0 && !isDrawn(delivery);
  });
  return [
    ...responses.map((send) => `the response #${send} ${labelOf(trace, send)}`),
    ...values.map(({ text, event }) => `the message that brings “${text}” at #${event}`),
  ];
}

/** Rule 4: a story with a sentence has one ring, on something that is drawn, and a final check has no row. */
export function wrongRings({ trace }: Story, { shapes, rows, hasSentence }: Drawing): string[] {
  const rings = shapes.filter((shape) => is(shape, 'decisive'));
  const isAtEvent = ({ at }: DrawnShape): boolean =>
    shapes.some((shape) =>
      is(shape, 'mark', 'tick', 'stub', 'envelope')
        ? gap(shape.at, at) < 1
        : is(shape, 'strip-block', 'chip', 'strip-card', 'wall', 'bracket') &&
          shape.edges.some((edge) => distance(edge, at) < 8),
    );
  const checks = new Set(trace.header.show?.finalChecks);
  const isCheck = (event: number): boolean =>
    trace.kind[event] === KIND.violation && checks.has((trace.detail(event) as EventDetails['violation']).invariant);
  return [
    ...(rings.length === Number(hasSentence) ? [] : [`${rings.length} rings`]),
    ...rings
      .filter((ring) => isCheck(ring.event) || !isAtEvent(ring))
      .map(({ event }) => `a ring around nothing at #${event}`),
    ...rows.filter(({ events }) => events.every(isCheck)).map(({ us }) => `a row for a final check at ${us} µs`),
  ];
}

/** Rule 2: the label of a fault, of a noted event or of the ring is never omitted. */
export function omittedEssentials({ trace, noted }: Story, { shapes, omitted }: Drawing): string[] {
  const faults: readonly number[] = [KIND.lose, KIND.crash, KIND.pause, KIND.partition, KIND['clock-set']];
  const marked = [...noted, ...shapes.filter((shape) => is(shape, 'decisive')).map(({ event }) => event)];
  return omitted
    .filter(({ event }) => faults.includes(trace.kind[event]!) || marked.includes(event))
    .map(({ event, text }) => `“${text}” of #${event}`);
}

/** “ignored” is never drawn alone, and a node that has such labels draws each of their reasons at least once. */
export function unexplainedIgnores({ trace }: Story, { omitted, texts }: Drawing): string[] {
  const reasonOf = (event: number): string | undefined => {
    const detail = trace.kind[event] === KIND.deliver ? (trace.detail(event) as { ignored?: string }) : {};
    return detail.ignored === undefined
      ? undefined
      : `${trace.header.nodes[trace.node[event]!]!.id}: ${detail.ignored}`;
  };
  const drawn = new Set(texts.filter(({ text }) => text.includes('ignored:')).map(({ event }) => reasonOf(event)));
  const lost = omitted.filter(({ event, text }) => text.includes('ignored:') && !drawn.has(reasonOf(event)));
  const bare = texts.filter(({ text }) => text === 'ignored');
  return [...lost, ...bare].map(({ event, text }) => `“${text}” of #${event}`);
}
