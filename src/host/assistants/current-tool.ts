/** `faultline_current`, the read-only tool that tells an AI assistant what the open diagram shows. */
import { Disposable, LanguageModelTextPart, LanguageModelToolResult, lm } from 'vscode';
import type { Host } from '../host';
import { SCENARIO_EDITOR } from '../open';
import type { View } from '../view/views';
import type { TerminalCommand } from './terminal-command';

/** The web host has no `command`. */
export function registerCurrentTool(host: Host, command?: TerminalCommand): Disposable {
  // Some editors that are based on VS Code lack this API.
  if ((lm as Partial<typeof lm> | undefined)?.registerTool === undefined) return Disposable.from();
  // A click into the chat leaves the diagram visible, but it may no longer be the active editor.
  const currentView = (): View | undefined =>
    host.views.active() ?? [...host.views.all].find(({ panel }) => panel.visible);
  /** The recording that the user was last asked about. The open diagram can change while the question is shown. */
  let offered: View | undefined;
  return lm.registerTool<{ readonly step?: number }>('faultline_current', {
    prepareInvocation() {
      const invocationMessage = 'Reading the Faultline diagram';
      const view = currentView();
      offered = view && isRecording(view) ? view : undefined;
      if (offered === undefined) return { invocationMessage };
      const message =
        'The assistant gets the explanation of this trace. It can contain names, queries, error messages and other recorded values.';
      return { invocationMessage, confirmationMessages: { title: 'Share the open trace?', message } };
    },
    async invoke({ input }, token) {
      const view = currentView();
      const { currentText } = await import('./current-text');
      const isPermitted = view === undefined || !isRecording(view) || view === offered;
      const text = isPermitted
        ? await currentText(host, view, input.step, await command?.path(), token)
        : 'Another trace was opened in the meantime. Call the tool again.';
      return new LanguageModelToolResult([new LanguageModelTextPart(text)]);
    },
  });
}

function isRecording({ viewType }: View): boolean {
  return viewType !== SCENARIO_EDITOR;
}
