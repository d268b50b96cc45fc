/** Implements `Prompter` with VS Code's input box and quick pick. */
import { window } from 'vscode';
import type { Prompter } from './scenario/gestures/change-gesture';

export const vscodePrompter: Prompter = {
  async line({ title, prompt, value, check }) {
    return window.showInputBox({ title, prompt, value, validateInput: check });
  },
  async pick({ title, placeHolder }, items) {
    const chosen = await window.showQuickPick(
      items.map(({ label, description, value }) => ({
        label,
        ...(description === undefined ? {} : { description }),
        value,
      })),
      { title, placeHolder, matchOnDescription: true },
    );
    return chosen?.value;
  },
};
