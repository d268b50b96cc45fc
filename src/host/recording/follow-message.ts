/** Says why following an identifier has opened no diagram of several requests. */
import { window } from 'vscode';
import type { FollowedTraces } from '../../trace/identifier';
import { withoutLinks } from '../literal-text';

export function showFollowMessage({ message }: FollowedTraces): void {
  if (message !== undefined) void window.showInformationMessage(withoutLinks(message));
}
