/** A vector clock in the phrase of a message becomes a row of boxes: one for each node, in the order of the lanes. */
import { isRecord } from '../../../base/plain';
import { colourCode } from '../../../trace/figures/data';
import type { Box } from '../../../trace/figures/data';
import { formatValue } from '../../../trace/labels/phrases';
import type { Plain, PlainObject } from '../../../trace/trace';
import { detailIn, nodesIn } from '../text-frame';
import type { TextFrame } from '../text-frame';

const VECTOR_FIELD = /vector|version|clock/i;
const MAX_ENTRIES = 6;

/** Returns the boxes of the vector that a story's arrow names, and the arrow's phrase without it. */
export function vectorOn(
  frame: TextFrame,
  send: number,
): { readonly boxes: readonly Box[]; readonly phrase: string } | undefined {
  const { columns, details } = frame.scene;
  const phrase = frame.whole ? details.description(send) : undefined;
  const vector = phrase ? vectorIn(detailIn(frame, send)?.['body'] as Plain, 2) : undefined;
  if (vector === undefined || !phrase!.includes(formatValue(vector))) return undefined;
  const named = Object.keys(vector).map((name) => columns.nodeIndex(name));
  const roles = new Set(named.map((node) => columns.nodes[node]?.role));
  const nodes = nodesIn(frame).filter((node) => roles.has(columns.nodes[node]!.role));
  if (nodes.length > MAX_ENTRIES || !named.every((node) => nodes.includes(node))) return undefined;
  const boxes = nodes.map((node): Box => {
    const count = named.includes(node) ? vector[columns.nodes[node]!.id] : 0;
    return { text: String(count), look: 'pending', colour: colourCode('client', node) };
  });
  return { boxes, phrase: phrase!.replace(formatValue(vector), '').replace(/ ?\(\)|,? $/, '') };
}

function vectorIn(value: Plain | undefined, depth: number): PlainObject | undefined {
  if (!isRecord(value) || depth === 0) return undefined;
  for (const [field, each] of Object.entries(value)) {
    const counts = VECTOR_FIELD.test(field) && isRecord(each) ? Object.values(each) : [];
    const vector =
      counts.length > 0 && counts.every(Number.isInteger) ? (each as PlainObject) : vectorIn(each, depth - 1);
    if (vector !== undefined) return vector;
  }
  return undefined;
}
