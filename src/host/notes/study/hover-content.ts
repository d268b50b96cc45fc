/** The parts of a hover in study notes. */
import { ColorThemeKind, Hover, MarkdownString, window } from 'vscode';
import type { Range, Uri } from 'vscode';
import type { Host } from '../../host';
import { diagramName } from '../../../base/diagram-view';
import type { DiagramView } from '../../../base/diagram-view';

/** VS Code truncates a hover at 100,000 characters. */
const MAX_PICTURE_CHARS = 95_000;

/** Returns undefined if all texts are empty. */
export function trustedHover(texts: readonly string[], enabledCommands: string[], range: Range): Hover | undefined {
  const contents = texts
    .filter((text) => text !== '')
    .map((text) => Object.assign(new MarkdownString(text), { isTrusted: { enabledCommands } }));
  return contents.length === 0 ? undefined : new Hover(contents, range);
}

export function commandLink(title: string, command: string, ...args: unknown[]): string {
  const query = encodeURIComponent(JSON.stringify(args)).replaceAll('(', '%28').replaceAll(')', '%29');
  return `[${title}](command:${command}?${query})`;
}

/** `image` is the Markdown of a picture of the decisive steps, or '' if the picture is too large for a hover. */
export async function thumbnail(
  host: Host,
  scenario: Uri,
  view?: DiagramView,
): Promise<{ title: string; image: string }> {
  const [{ drawThumbnail }, { svgDataUrl }] = await Promise.all([
    import('../../export/story-picture'),
    import('../../export/picture'),
  ]);
  const isLight = [ColorThemeKind.Light, ColorThemeKind.HighContrastLight].includes(window.activeColorTheme.kind);
  const { svg, title } = await drawThumbnail(scenario, host, view, { theme: isLight ? 'light' : 'dark' });
  const url = svgDataUrl(svg);
  return { title, image: url.length > MAX_PICTURE_CHARS ? '' : `![${diagramName(view)}](${url})` };
}
