/**
 * <fl-note-diagram>: renders the Mermaid block in `source`. Only sequence diagrams are supported. The source is shown
 * as text while the diagram loads, and with the reason if it is unsupported or invalid.
 */
import { LitElement, css, html, nothing } from 'lit';
import type { PropertyValues, TemplateResult } from 'lit';
import { renderMermaid } from '../../ui/mermaid/mermaid-picture';
import { panelStyles } from '../../ui/styles/panel-styles';
import { truncatedLine } from '../../../src/base/wording/text';
import { sequenceStyles } from '../../ui/mermaid/sequence-styles';

/** Matches a sequence diagram. Front matter and comments may precede the diagram type. */
const SEQUENCE = /^\s*(?:---\n(?:[^]*?\n)?---\s*\n)?(?:\s|%%[^\n]*\n)*sequenceDiagram\b/;
/** The bundle omits the other diagram types because of their size; see mermaid-bundle.ts. */
const ONLY_SEQUENCES = 'Only Mermaid sequence diagrams are drawn here. This one stays text.';

export class NoteDiagram extends LitElement {
  static override properties = { source: {}, svg: { state: true }, failure: { state: true } };
  declare source: string;
  declare svg: SVGSVGElement | undefined;
  declare failure: string;

  constructor() {
    super();
    this.source = '';
    this.svg = undefined;
    this.failure = '';
  }

  protected override updated(changed: PropertyValues<this>): void {
    if (changed.has('source')) void this.#draw(this.source);
  }

  async #draw(source: string): Promise<void> {
    if (!SEQUENCE.test(source)) {
      this.svg = undefined;
      this.failure = ONLY_SEQUENCES;
      return;
    }
    const result = await renderMermaid(source, this);
    // The source has changed in the meantime, and a newer call draws it.
    if (source !== this.source) return;
    this.svg = 'picture' in result ? result.picture : undefined;
    this.failure =
      'failure' in result ? `This diagram cannot be drawn: ${result.failure.split('\n', 1)[0]!.replace(/:$/, '')}` : '';
  }

  protected override render(): TemplateResult {
    if (this.svg !== undefined)
      return html`<div class="scroller" tabindex="0" role="img" aria-label=${`Sequence diagram: ${truncatedLine(this.source.replace(/\s+/g, ' '), 400)}`}>${this.svg}</div>`;
    return html`<pre tabindex="0" role="group" aria-label="Code, mermaid"><code>${this.source}</code></pre>
      ${this.failure === '' ? nothing : html`<p class="quiet" role="note">${truncatedLine(this.failure, 230)}</p>`}`;
  }

  static override styles = [
    panelStyles,
    sequenceStyles,
    css`
      :host {
        display: block;
        height: auto;
        margin: 0.8em 0;
      }
      .scroller {
        padding: 4px 0;
      }
      pre {
        margin: 0;
        padding: 8px 10px;
        overflow: auto;
        font-family: var(--mono);
        background: var(--vscode-textCodeBlock-background);
      }
    `,
  ];
}

if (!customElements.get('fl-note-diagram')) customElements.define('fl-note-diagram', NoteDiagram);

declare global {
  interface HTMLElementTagNameMap {
    'fl-note-diagram': NoteDiagram;
  }
}
