/** Finds the labels of a story that say no more than the arrows at their mark, such as “write: ok” at “Written: ok”. */
import { KIND } from '../../../trace/trace';
import { labelAt } from '../text-frame';
import type { TextFrame } from '../text-frame';

/** Words that an arrow implies. */
const IMPLIED = new Set(['the', 'its', 'and', 'to', 'of', 'on', 'from', 'for', 'gets', 'accepts', 'receives', 'sends']);
/** Words with this many equal first letters count as one, such as “grants” and “Granted”. */
const STEM_CHARS = 4;

export function repeatsArrows(frame: TextFrame, event: number, label: string, arrowTexts: readonly string[]): boolean {
  // The request has named the operation that returns.
  const operation = frame.scene.columns.kind[event] === KIND.return ? labelAt(frame, event) : '';
  return arrowTexts.length > 0 && isRepeatedIn(label, [...arrowTexts, operation]);
}

/** Whether the texts have every word of a label. */
export function isRepeatedIn(label: string, texts: readonly string[]): boolean {
  const [stems, said] = [stemsOf(label), new Set(stemsOf(texts.join(' ')))];
  return stems.length > 0 && stems.every((stem) => said.has(stem));
}

function stemsOf(text: string): string[] {
  return text
    .toLowerCase()
    .split(/[\s,:;·()“”"]+/)
    .filter((word) => word !== '' && !IMPLIED.has(word))
    .map((word) => (/^[a-z]+$/.test(word) ? word.slice(0, STEM_CHARS) : word));
}
