/** The style sheet of an SVG export: the view's diagram rules, plus those for the page around the diagram. */
import { DARK, LIGHT, RULES } from '../../diagram/style';
import type { SvgTheme } from './options';

/** Returns the style sheet. Without a theme, it follows the viewer's colour scheme. */
export function styleOf(theme?: SvgTheme): string {
  const auto = theme === undefined ? `@media (prefers-color-scheme: dark) { svg { ${DARK} } }\n` : '';
  return `\nsvg { ${theme === 'dark' ? DARK : LIGHT}; font: 11px system-ui, -apple-system, "Segoe UI", sans-serif; }\n${auto}${RULES}\n${PAGE}`;
}

const PAGE = `.page { fill: var(--paper); }
.page-title { font-size: 16px; font-weight: 600; }
.page-facts, .page-role { fill: var(--quiet); }
.page-box { fill: var(--paper); stroke: var(--lane); }
.page-name { font-size: 12px; font-weight: 600; text-anchor: middle; }
.page-name.narrow { font-size: 11px; }
.page-role { text-anchor: middle; }
.page-now { fill: var(--yellow); fill-opacity: 0.16; }
.page-note, .page-number { font-size: 12px; }
.page-number { font-weight: 600; text-anchor: end; }
.page-bar { fill: var(--hue); fill-opacity: 0.12; }
.page-sentence { fill: var(--hue); font-size: 12px; font-weight: 700; text-anchor: middle; }
.page-figure { font-size: 12px; }
.page-told { pointer-events: all; }
.mark.send { pointer-events: none; }
.badge-number { font-size: 9.5px; font-weight: 600; }
`;
