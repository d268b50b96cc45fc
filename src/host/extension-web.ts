// Entry point for the web extension host. Both hosts run the same code; only the bundle differs.
import type { ExtensionContext } from 'vscode';
import { registerCurrentTool } from './assistants/current-tool';
import { activate as start } from './activate';

export const activate = (context: ExtensionContext): ReturnType<typeof start> =>
  start(context, { registerExtras: (host) => [registerCurrentTool(host)] });
