/** Renders Mermaid source to a sanitized SVG in the font of `host`, or returns an error message. */
import { loadMermaid } from './mermaid-loader';
import { safeSvg } from './safe-svg';

export async function renderMermaid(
  source: string,
  host: HTMLElement,
): Promise<{ readonly picture: SVGSVGElement } | { readonly failure: string }> {
  try {
    const mermaid = await loadMermaid();
    const svg = safeSvg(await mermaid.render(source, { fontFamily: getComputedStyle(host).fontFamily }));
    if (!svg) return { failure: 'Mermaid’s picture could not be read.' };
    svg.setAttribute('role', 'presentation');
    return { picture: svg };
  } catch (error) {
    return { failure: error instanceof Error ? error.message : String(error) };
  }
}
