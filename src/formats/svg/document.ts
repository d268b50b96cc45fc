/**
 * Writes the root of an SVG file, and gives each element its style as presentation attributes. Office programs and
 * converters resolve no CSS variables, so the file's style sheet has only what a browser adds.
 */
import type { SvgTheme } from './options';
import { FONT_PX } from './page';
import { elementStyleOf } from './style';
import type { ElementStyle } from './style';
import { px, xmlText } from './xml';

interface SvgDocument {
  readonly width: number;
  readonly height: number;
  readonly title: string;
  readonly facts: string;
  /** Without a theme, the picture is light, and a browser follows its colour scheme. */
  readonly theme: SvgTheme | undefined;
}

/** The highlight has an outline in print. A dark one would cross the labels. */
const PRINTED_HIGHLIGHT = '@media print {\n.highlight-edge { stroke: #a88400; stroke-opacity: 0.5 }\n}\n';
const FONT = `font-family="system-ui, -apple-system, 'Segoe UI', sans-serif" font-size="${FONT_PX}"`;
/** A start tag without its end. Texts are escaped, so they never match. */
const START_TAG = /<(\w+) class="([^"]*)"[^/>]*/g;

/** Each chunk of `content` has whole tags, in which `class` is the first attribute. */
export function* writeDocument(
  { width, height, title, facts, theme }: SvgDocument,
  content: Iterable<string>,
): Generator<string> {
  const used = new Set<ElementStyle>();
  const styled = (chunk: string): string =>
    chunk.replace(START_TAG, (start, tag: string, className: string) => {
      const style = elementStyleOf(tag, className, theme ?? 'light');
      used.add(style);
      return start + style.attributes;
    });
  const size = `width="${px(width)}" height="${px(height)}"`;
  yield `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${px(width)} ${px(height)}" ${size} role="img" aria-labelledby="title desc" fill="none" ${FONT}>\n`;
  yield `<title id="title">${xmlText(title)}</title>\n<desc id="desc">${xmlText(facts)}</desc>\n`;
  yield styled('<rect class="page" width="100%" height="100%"/>\n');
  for (const chunk of content) yield styled(chunk);
  const browserRules = [...used].map(({ browserRule }) => browserRule).join('');
  const darkRules = [...used].map(({ darkRule }) => darkRule).join('');
  const dark = theme === undefined ? `@media (prefers-color-scheme: dark) {\n${darkRules}}\n` : '';
  const hasHighlight = theme !== 'dark' && used.has(elementStyleOf('g', 'highlight-edge', theme ?? 'light'));
  yield `<style>\n@supports (paint-order: stroke) {\n${browserRules}}\n${dark}${hasHighlight ? PRINTED_HIGHLIGHT : ''}</style>\n</svg>\n`;
}
