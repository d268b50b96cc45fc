/** Finds the labels of a story that say no more than the arrows at their mark, such as “write: ok” at “Written: ok”. */
import { KIND } from '../../trace/trace';
import { labelAt } from '../frame';
import type { Frame } from '../frame';
import { isHidden } from '../layout/rows';
import { arrowText } from './arrow-text';
import { markAt } from './calls';

/** Words that an arrow implies. */
const IMPLIED = new Set(['the', 'its', 'and', 'to', 'of', 'on', 'from', 'for', 'gets', 'accepts', 'receives', 'sends']);
/** Words with this many equal first letters count as one, such as “grants” and “Granted”. */
const STEM_CHARS = 4;

export function repeatsArrows(frame: Frame, event: number, label: string): boolean {
  const stems = stemsOf(label);
  if (stems.length === 0) return false;
  const { kind, node, nodes, partner } = frame.scene.columns;
  const texts = markAt(frame, event).flatMap((each) => {
    const other = partner[each]!;
    if ((kind[each] !== KIND.send && kind[each] !== KIND.deliver) || other < 0) return [];
    if (isHidden(frame.axis.rows, other) || frame.emphasis(other) === 'fog') return [];
    const [send, end] = kind[each] === KIND.send ? [each, other] : [other, each];
    const { name, suffix } = arrowText(frame, { send, end });
    return [name, suffix, nodes[node[other]!]!.id];
  });
  if (texts.length === 0) return false;
  // The request has named the operation that returns.
  const said = new Set(stemsOf([...texts, kind[event] === KIND.return ? labelAt(frame, event) : ''].join(' ')));
  return stems.every((stem) => said.has(stem));
}

function stemsOf(text: string): string[] {
  return text
    .toLowerCase()
    .split(/[\s,:;·()“”"]+/)
    .filter((word) => word !== '' && !IMPLIED.has(word))
    .map((word) => (/^[a-z]+$/.test(word) ? word.slice(0, STEM_CHARS) : word));
}
