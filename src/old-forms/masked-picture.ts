/**
 * The picture of a recording whose settings have no list `quoted`. It shows all texts, with masked values.
 *
 *     {"part":{"reference":"trace “4bf92f”"},"laneOrder":[],"hiddenLanes":[]}
 */
import { xmlText } from '../formats/svg/xml';
import type { Quotation } from '../sharing/quotations';

const TEXT_ELEMENT = /<text\b.*?<\/text>/gs;

/** Returns the keys of those of `offered` that the picture shows whole and unchanged. */
export function drawnQuotations(svg: string, offered: readonly Quotation[]): string[] {
  const drawn = withoutSpaces((svg.match(TEXT_ELEMENT) ?? []).join('').replace(/<[^>]*>/g, ''));
  return offered
    .filter(({ text }) => text.length <= svg.length && drawn.includes(withoutSpaces(xmlText(text))))
    .map(({ key }) => key);
}

/** A picture wraps a text at any space. */
function withoutSpaces(text: string): string {
  return text.replace(/\s+/g, '');
}
