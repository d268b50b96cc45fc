/** Styles of the value tree. A change has a gutter marker, a border and an underline, never only a colour. */
import { css } from 'lit';

export const valueTreeStyles = css`
  .fieldless {
    padding: 2px 6px 2px 20px;
  }
  .tree {
    padding: 2px 0;
    font-family: var(--mono);
    font-size: 0.95em;
  }
  .item {
    position: relative;
    padding-inline-end: 6px;
    cursor: default;
    border: 1px solid transparent;
  }
  .item[aria-expanded],
  .gap {
    cursor: pointer;
  }
  .item:hover {
    background: var(--vscode-list-hoverBackground);
  }
  /* Space for the marker and the twistie is always reserved, so that nothing shifts when they appear. */
  .line {
    --gutter: 16px;
    position: relative;
    display: flex;
    align-items: baseline;
    min-height: 20px;
    padding-inline-start: calc(var(--gutter) + 16px + var(--depth) * 14px);
  }
  :host([plain]) .line {
    --gutter: 0px;
  }
  .breaks {
    margin-inline-start: 5px;
    color: var(--vscode-errorForeground);
  }
  .pin {
    flex: none;
    align-self: center;
    width: 20px;
    min-height: 18px;
    text-align: center;
    color: transparent;
  }
  .item:hover .pin,
  .item:focus .pin,
  .pin.pinned {
    color: inherit;
  }
  .pin.pinned svg {
    fill: currentColor;
  }
  .mark,
  .twist {
    position: absolute;
    inset-inline-start: 0;
    width: 16px;
    text-align: center;
  }
  .twist {
    inset-inline-start: calc(var(--gutter) + var(--depth) * 14px);
  }
  :host([plain]) .mark {
    display: none;
  }
  .mark svg {
    width: 11px;
    height: 11px;
  }
  .text {
    min-width: 0;
    flex: 1;
    overflow: hidden;
    white-space: nowrap;
    text-overflow: ellipsis;
  }
  .name,
  .tone-name {
    color: var(--vscode-debugTokenExpression-name, var(--vscode-foreground));
  }
  .tone-string {
    color: var(--vscode-debugTokenExpression-string, var(--vscode-foreground));
  }
  .tone-number {
    color: var(--vscode-debugTokenExpression-number, var(--vscode-foreground));
  }
  .tone-boolean,
  .tone-null {
    color: var(--vscode-debugTokenExpression-boolean, var(--vscode-foreground));
  }
  .tone-sign,
  .was,
  .gap .text {
    color: var(--vscode-descriptionForeground);
  }
  .gap .text {
    text-decoration: underline dotted;
    text-underline-offset: 3px;
  }
  .changed,
  .added,
  .inside {
    background: color-mix(in srgb, var(--mark) 18%, transparent);
    border-inline-start: 2px solid var(--mark);
    border-color: var(--vscode-contrastActiveBorder, transparent);
    border-inline-start-color: var(--mark);
  }
  .changed .line,
  .added .line,
  .inside .line {
    margin-inline-start: -1px;
  }
  /* Syntax colours are guaranteed to be readable only on the plain background. */
  .changed .text *,
  .added .text *,
  .text .hot {
    color: inherit;
  }
  .inside {
    background: none;
  }
  .hot {
    background: color-mix(in srgb, var(--mark) 26%, transparent);
    text-decoration: underline;
    text-decoration-thickness: 1px;
    text-underline-offset: 3px;
    border-radius: 2px;
  }
  .full {
    display: block;
    max-height: 240px;
    overflow: auto;
    margin: 2px 0 4px calc(32px + var(--depth) * 14px);
    padding: 4px 6px;
    white-space: pre-wrap;
    overflow-wrap: anywhere;
    background: var(--vscode-textCodeBlock-background);
    border: 1px solid var(--line);
    color: var(--vscode-foreground);
  }
`;
