/** Styles of dropdowns, matching VS Code's own. */
import { css } from 'lit';

export const selectStyles = css`
  select {
    min-width: 0;
    min-height: 26px;
    padding: 1px 4px;
    font: inherit;
    color: var(--vscode-dropdown-foreground, var(--vscode-foreground));
    background: var(--vscode-dropdown-background);
    border: 1px solid var(--vscode-dropdown-border, var(--line));
    border-radius: 2px;
  }
`;
