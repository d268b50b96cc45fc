/** Marks the lines that stand for several equal rounds: one line says “12 ×”, and several lines get a frame. */
import { addTo } from '../../../../base/structures/collections';
import { grouped, groupedCountText } from '../../../../base/wording/count';
import type { Incident, RepeatFold } from '../../../../trace/incident/incident';
import type { FoldTarget } from '../rows';
import type { Arrow, Note } from '../statements';
import type { PlacedLine } from './placed-lines';

export function withRepeats(incident: Incident, lines: readonly PlacedLine[]): PlacedLine[] {
  const repeats = incident.folds.filter((fold) => fold.kind === 'repeat');
  const result = [...lines];
  const rowOfEvent = new Map(lines.flatMap(({ line }, k) => line.events.map((event) => [event, k])));
  const sendsOfDelivery = new Map<number, number[]>();
  for (const { kind, request, span } of incident.calls)
    if (kind === 'delivery' && lines[rowOfEvent.get(request) ?? -1]?.span !== span)
      addTo(sendsOfDelivery, span, request);
  // An outer frame comes last, so that its label can follow that of an inner one.
  for (const fold of repeats.toSorted((a, b) => a.events.length - b.events.length)) {
    // A publish has the send of its first delivery, but the deliveries can repeat without it.
    const deliveries = fold.rounds[0]!.flatMap((span) => sendsOfDelivery.get(span) ?? []);
    const rows = new Set(
      fold.events.flatMap((event) => (deliveries.includes(event) ? [] : (rowOfEvent.get(event) ?? []))),
    );
    const mark = rows.size === 1 ? countedLine : framedLine;
    for (const k of rows) result[k] = { ...result[k]!, line: mark(result[k]!.line, fold) };
  }
  return result;
}

function targetOf({ calls, id }: RepeatFold, text: string): FoldTarget {
  return { id, text, name: `Show ${groupedCountText(calls, 'repeated call')}` };
}

function countedLine(line: Arrow | Note, fold: RepeatFold): Arrow | Note {
  const count = `${grouped(fold.rounds.length)} ×`;
  const [first = '', ...rest] = line.paragraphs;
  return {
    ...line,
    paragraphs: [`${count} ${first}`, ...rest, ...(fold.isInterleaved ? ['(among other calls)'] : [])],
    signs: {
      ...line.signs,
      parts: line.signs?.parts?.map((text, k) => (k === 0 ? `${count} ${text}` : text)),
      counted: targetOf(fold, count),
    },
  };
}

function framedLine(line: Arrow | Note, fold: RepeatFold): Arrow | Note {
  const count = grouped(fold.rounds.length);
  if (line.loop !== undefined) return { ...line, loop: `${line.loop}, in each of ${count} rounds` };
  const loop = `${count} times${fold.isInterleaved ? ', among other calls' : ''}`;
  return { ...line, loop, signs: { ...line.signs, loop: targetOf(fold, loop) } };
}
