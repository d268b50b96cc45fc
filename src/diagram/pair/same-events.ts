/**
 * Finds the events of the second story that the first story draws too: in the same shared row, on the same lanes and
 * with the same texts. Fields that neither story draws, such as a transaction id, are no difference.
 */
import { addTo } from '../../base/structures/collections';
import { mapPair } from '../../base/pair';
import type { Pair } from '../../base/pair';
import { isMessageEvent } from '../../trace/kinds';
import { KIND } from '../../trace/trace';
import { arrowText } from '../content/labels/arrow-text';
import { sendStandingFor } from '../content/labels/calls';
import { markLabel } from '../content/labels/mark-label';
import { detailIn } from '../content/text-frame';
import type { Frame } from '../frame/frame';
import type { SharedRow } from './rows';

/** A description of each thing that an event draws. */
type Drawings = Map<number, string[]>;

export function sameEvents(frames: Pair<Frame>, shared: readonly SharedRow[]): Set<number> {
  const [first, second] = mapPair(frames, (frame, side) => {
    const sharedRows = [...shared.keys()].filter((k) => shared[k]![side] !== undefined);
    return drawingsOf(frame, (event) => sharedRows[frame.axis.moments!.rowAt(event)] ?? -1);
  });
  const known = new Set([...first.values()].flat());
  const isKnown = (event: number): boolean => second.get(event)?.every((each) => known.has(each)) === true;
  return new Set(
    [...second.keys()].filter((event) => isKnown(event) && labellingSends(frames[1], event).every(isKnown)),
  );
}

/** Returns the send whose arrow has the text of a call or a return, if there is one. */
function labellingSends(frame: Frame, event: number): number[] {
  return [sendStandingFor(frame, event)].filter((send) => send >= 0);
}

function drawingsOf(frame: Frame, sharedRowOf: (event: number) => number): Drawings {
  const { kind, node, nodes, partner } = frame.scene.columns;
  const drawings: Drawings = new Map();
  const add = (event: number, ...facts: unknown[]): void => void addTo(drawings, event, JSON.stringify(facts));
  const placeOf = (event: number): unknown => event >= 0 && [nodes[node[event]!]?.id, sharedRowOf(event)];

  for (const event of frame.axis.moments!.all.flatMap(({ events }) => events)) {
    // A fold stands for events that are not compared.
    if (frame.axis.foldOf?.(event) !== undefined) continue;
    if (isMessageEvent(kind[event]!)) {
      const [send, end] = kind[event] === KIND.send ? [event, partner[event]!] : [partner[event]!, event];
      add(event, placeOf(send), placeOf(end), kind[end], messageFacts(frame, send, end));
    } else add(event, placeOf(event), kind[event], markFacts(frame, event));
  }
  for (const { node: owner, segments, captions, cards } of frame.lanes.strips?.lanes ?? []) {
    const lane = nodes[owner]!.id;
    for (const { event, isBlock, className } of segments)
      if (!isBlock) add(event, lane, sharedRowOf(event), lookOf(className));
    for (const { event, typeset } of [...captions, ...cards]) {
      // A strip of another width wraps the same text at other places.
      const text = typeset.pieces.map((piece) => ('text' in piece ? piece.text.replaceAll(/\s/g, '') : '')).join('');
      add(event, lane, sharedRowOf(event), text, [
        ...new Set(typeset.pieces.map(({ className }) => lookOf(className))),
      ]);
    }
  }
  return drawings;
}

/** The look says whether a value is pending, durable or lost. Colours are numbered by each run, so they are ignored. */
function lookOf(className: string): string {
  return className.replaceAll(/\d+/g, '');
}

function messageFacts(frame: Frame, send: number, end: number): unknown {
  const { name, suffix } = arrowText(frame, { send, end });
  const sent = send < 0 ? undefined : detailIn(frame, send);
  const payload = frame.arrowInsets.has(send) ? sent?.['body'] : undefined;
  const fate = end < 0 ? undefined : markLabel(frame, end, () => [])?.text;
  return [sent?.['to'], name + suffix, payload, fate];
}

/** The ticks of a count show its voters. */
function markFacts(frame: Frame, event: number): unknown {
  const isCount = frame.scene.columns.kind[event] === KIND.quorum;
  return [markLabel(frame, event, () => [])?.text, isCount && detailIn(frame, event)];
}
