/**
 * Entry point of the Mermaid bundle. It is large, so a script element loads it on first use. It has only the sequence
 * diagram of Mermaid's diagram types, and only defines `globalThis.faultlineMermaid`.
 */
import { sequence } from '@mermaid-js/diagram-sequence';
import mermaid from 'mermaid/slim';
import { SEQUENCE_LAYOUT } from '../../../src/diagram/sequence-layout';

/** The font, which Mermaid needs for measuring text. Colours come from the page's style sheet. */
export interface SequenceTheme {
  readonly fontFamily: string;
}

export interface MermaidBundle {
  /** Renders a sequence diagram to SVG text. Rejects with Mermaid's error message if the source is invalid. */
  render(source: string, theme: SequenceTheme): Promise<string>;
}

/** Maximum source length in characters. This is Mermaid's default, set explicitly because our limit must match it. */
const MAX_SOURCE_CHARS = 50_000;

const registered = mermaid.registerPlugins([sequence]);
let renderCount = 0;

const bundle: MermaidBundle = {
  async render(source, theme) {
    await registered;
    mermaid.initialize(config(theme));
    renderCount += 1;
    const { svg } = await mermaid.render(`faultline-sequence-${renderCount}`, source);
    return svg;
  },
};

function config({ fontFamily }: SequenceTheme): Parameters<typeof mermaid.initialize>[0] {
  const { fontSize: fontSizePx, ...layout } = SEQUENCE_LAYOUT;
  return {
    startOnLoad: false,
    securityLevel: 'strict',
    suppressErrorRendering: true,
    maxTextSize: MAX_SOURCE_CHARS,
    theme: 'base',
    look: 'classic',
    fontFamily,
    fontSize: fontSizePx,
    // Directives in the source must not override any of these options.
    secure: [
      'secure',
      'securityLevel',
      'startOnLoad',
      'suppressErrorRendering',
      'maxTextSize',
      'maxEdges',
      'theme',
      'themeCSS',
      'themeVariables',
      'fontFamily',
      'fontSize',
      'htmlLabels',
      'sequence',
      'dompurifyConfig',
      'logLevel',
      'look',
      'layout',
      'wrap',
    ],
    sequence: {
      useMaxWidth: false,
      mirrorActors: false,
      ...layout,
      showSequenceNumbers: false,
      messageFontFamily: fontFamily,
      messageFontSize: fontSizePx,
      actorFontFamily: fontFamily,
      actorFontSize: fontSizePx,
      noteFontFamily: fontFamily,
      noteFontSize: fontSizePx,
    },
  };
}

(globalThis as { faultlineMermaid?: MermaidBundle }).faultlineMermaid = bundle;
