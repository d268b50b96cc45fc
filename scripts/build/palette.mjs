// The colours of all pictures. `light` and `dark` apply to the player and an SVG, and `light` also to print. The editor
// follows the theme of VS Code where a colour has an `editor` value. Run `npm run registry` after a change.
export const PALETTE = {
  paper: { light: '#ffffff', dark: '#0d1117', editor: 'var(--vscode-editor-background)' },
  ink: { light: '#1f2328', dark: '#e6edf3', editor: 'var(--vscode-foreground)' },
  quiet: { light: '#656d76', dark: '#9198a1', editor: 'var(--vscode-descriptionForeground)' },
  message: {
    light: '#0969da',
    dark: '#58a6ff',
    editor: 'var(--vscode-charts-blue, var(--vscode-textLink-foreground))',
  },
  lost: { light: '#cf222e', dark: '#ff7b72', editor: 'var(--vscode-charts-red, var(--vscode-errorForeground))' },
  warn: {
    light: '#9a6700',
    dark: '#d29922',
    editor: 'var(--vscode-charts-yellow, var(--vscode-editorWarning-foreground))',
  },
  good: { light: '#1a7f37', dark: '#56d364', editor: 'var(--vscode-charts-green, var(--ink))' },
  work: { light: '#8250df', dark: '#bc8cff', editor: 'var(--vscode-charts-purple, var(--ink))' },
  timer: { light: '#bc4c00', dark: '#f0883e', editor: 'var(--orange)' },
  bad: {
    light: '#cf222e',
    dark: '#ff7b72',
    editor: 'var(--vscode-editorError-foreground, var(--vscode-errorForeground))',
  },
  time: { light: '#8250df', dark: '#bc8cff', editor: 'var(--vscode-charts-purple, var(--ink))' },
  accent: { light: '#0969da', dark: '#58a6ff', editor: 'var(--vscode-focusBorder)' },
  yellow: { light: '#bf8803', dark: '#d29922', editor: 'var(--vscode-charts-yellow, var(--ink))' },
  cyan: { light: '#1b7c83', dark: '#39c5cf', editor: 'var(--vscode-terminal-ansiCyan, #0598bc)' },
  'of-left': {
    light: '#cf222e',
    dark: '#ff7b72',
    editor: 'var(--vscode-gitDecoration-deletedResourceForeground, var(--vscode-charts-red, var(--ink)))',
  },
  'of-right': {
    light: '#1a7f37',
    dark: '#56d364',
    editor: 'var(--vscode-gitDecoration-addedResourceForeground, var(--vscode-charts-green, var(--ink)))',
  },
  'of-changed': {
    light: '#9a6700',
    dark: '#d29922',
    editor: 'var(--vscode-charts-yellow, var(--vscode-gitDecoration-modifiedResourceForeground, var(--ink)))',
  },
  'row-left': {
    light: '#ffebe9',
    dark: '#3c1518',
    editor: 'var(--vscode-diffEditor-removedLineBackground, color-mix(in srgb, var(--of-left) 14%, transparent))',
  },
  'row-right': {
    light: '#dafbe1',
    dark: '#12301c',
    editor: 'var(--vscode-diffEditor-insertedLineBackground, color-mix(in srgb, var(--of-right) 14%, transparent))',
  },
  highlight: { light: '#ffe97a', dark: '#4a3e00' },
  // A dark fill that keeps its text legible resembles the tint of a strip, so it needs an outline.
  'highlight-edge': { light: 'none', dark: '#d9b430' },
};

export const LANE_COLOUR = 'color-mix(in srgb, var(--ink) 42%, transparent)';
