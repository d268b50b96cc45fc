/**
 * Sanitizes Mermaid's SVG output, which contains names and message bodies from untrusted files. The text is parsed as
 * XML in a separate, inert document, and copied through allowlists of elements and attributes. This drops scripts,
 * foreign HTML, event handlers, links, styles and URLs.
 */

const SVG_NS = 'http://www.w3.org/2000/svg';

const ELEMENTS: ReadonlySet<string> = new Set(
  'svg g title desc rect line path circle ellipse polygon polyline text tspan'.split(' '),
);
const ATTRIBUTES: ReadonlySet<string> = new Set(
  (
    'id class x y x1 y1 x2 y2 cx cy r rx ry dx dy d points width height viewBox transform text-anchor dominant-baseline ' +
    'alignment-baseline stroke-dasharray data-id'
  ).split(' '),
);
/** The only colour that is kept: a translucent background, which suits every theme. */
const TINT = /^rgba\((?:\d{1,3}, ?){3}0?\.[0-3]\d*\)$/;
const MAX_DEPTH = 64;

/** Returns a sanitized copy, or undefined if the text is not an SVG. */
export function safeSvg(text: string): SVGSVGElement | undefined {
  const parsed = new DOMParser().parseFromString(text, 'image/svg+xml').documentElement;
  if (parsed.namespaceURI !== SVG_NS || parsed.localName !== 'svg') return undefined;
  return copy(parsed, 0) as SVGSVGElement | undefined;
}

function copy(element: Element, depth: number): SVGElement | undefined {
  if (element.namespaceURI !== SVG_NS || !ELEMENTS.has(element.localName) || depth > MAX_DEPTH) return undefined;
  const clone = document.createElementNS(SVG_NS, element.localName);
  for (const { name, value } of element.attributes) {
    const isTint = name === 'fill' && TINT.test(value);
    if (ATTRIBUTES.has(name) || isTint) clone.setAttribute(name, value);
  }
  for (const child of element.childNodes) {
    if (child.nodeType === Node.TEXT_NODE) clone.append(child.nodeValue ?? '');
    else if (child.nodeType === Node.ELEMENT_NODE) clone.append(copy(child as Element, depth + 1) ?? '');
  }
  return clone;
}
