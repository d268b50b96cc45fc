/** Creates and updates SVG elements. */
import { isolateRtl } from '../../../src/base/wording/bidi';
import { LINE_PX } from './layout/metrics';
import type { Box } from './layout/metrics';

type Attributes = Readonly<Record<string, string | number>>;

const SVG_NS = 'http://www.w3.org/2000/svg';
/** The distance from the top of a line of text to its baseline. */
const BASELINE_PX = 11;
const SPACE_PX = 3.5;

export function element(tag: string, attributes: Attributes): SVGElement {
  const created = document.createElementNS(SVG_NS, tag);
  setAttributes(created, attributes);
  return created;
}

export function setAttributes(target: Element, attributes: Attributes): void {
  for (const [name, value] of Object.entries(attributes)) target.setAttribute(name, String(value));
}

export function rectAttributes({ left, right, top, bottom }: Box): Attributes {
  return { x: left, y: top, width: right - left, height: Math.max(0, bottom - top) };
}

export function rect(className: string, box: Box, rx = 0): SVGElement {
  return element('rect', { class: className, ...rectAttributes(box), rx });
}

export function glyphAt(className: string, d: string, x: number, y: number): SVGElement {
  return element('path', { class: className, d, transform: `translate(${x} ${y})` });
}

/** Gives a sign its name for screen readers. */
export function named(sign: SVGElement, name: string): SVGElement {
  setAttributes(sign, { role: 'img', 'aria-label': name });
  return sign;
}

export function textAt(className: string, text: string, x: number, top: number): SVGElement {
  const created = element('text', { class: className });
  setText(created, [text], x, top);
  return created;
}

/** The lines are centred at `x`. A trailing space separates their words for screen readers. */
export function setText(text: Element, lines: readonly string[], x: number, top: number): void {
  setAttributes(text, { x, y: top + BASELINE_PX });
  if (lines.length === 1) return text.replaceChildren(isolateRtl(lines[0]!));
  const spans = lines.map((line, k) => {
    const isLast = k === lines.length - 1;
    const span = element('tspan', { x: isLast ? x : x + SPACE_PX / 2, y: top + BASELINE_PX + k * LINE_PX });
    span.textContent = isolateRtl(line) + (isLast ? '' : ' ');
    return span;
  });
  text.replaceChildren(...spans);
}
