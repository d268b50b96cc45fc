/** Templates of the status line and of the hints below it. */
import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import type { ProtocolAction, ProtocolStatus, PuzzleStatus, VerdictStatus } from '../../../src/rpc/protocol-status';
import { icon } from '../../ui/icon';
import { withInlineCode } from '../../ui/inline-code';

type Send = (action: ProtocolAction) => void;
type Template = TemplateResult | typeof nothing;

const VERDICT_ICONS: { readonly [State in VerdictStatus['state']]: string } = {
  checking: 'search',
  stopped: 'question',
  failed: 'error',
  passed: 'pass',
  warning: 'warning',
  solved: 'pass-filled',
  modified: 'warning',
};

const BLOCKED = {
  'restricted-mode': { text: 'This window is in Restricted Mode.', button: 'Manage Workspace Trust' },
  'outside-workspace': { text: 'This scenario is not in an open folder.', button: 'Open Folder…' },
} as const;

/** An error replaces the verdict in the same banner, so that the diagram does not move while the user types. */
export function statusTemplate(status: ProtocolStatus, hasRun: boolean, send: Send): Template {
  const { blocked, error, verdict, puzzle } = status;
  if (blocked !== undefined) {
    const { text, button } = BLOCKED[blocked.reason];
    return html`<div class="banner stale blocked" role="alert">
      ${icon('workspace-untrusted')}<span class="text"><strong><bdi>${blocked.message}</bdi>.</strong> ${text}</span>
      ${textButton(button, 'unblock', send)}
    </div>`;
  }
  const hintButton = puzzle?.hints.length === 0 ? textButton('Hint', 'nextHint', send) : nothing;
  const details = error === undefined ? verdict?.details : undefined;
  const content = error === undefined ? verdictContent(verdict, send) : errorContent(error, hasRun, send);
  return html`<div class="banner ${error === undefined ? `verdict ${verdict?.state ?? ''}` : 'stale code-error'}">
    ${content}<span class="buttons">${failingRunButtons(status, send)}${hintButton}</span>
    ${details ? html`<span class="scope" title=${details}><bdi>${withInlineCode(details)}</bdi></span>` : nothing}
  </div>`;
}

function errorContent(
  { file, line, message, phase }: NonNullable<ProtocolStatus['error']>,
  hasRun: boolean,
  send: Send,
): Template {
  const effect = phase === 'run' ? 'The run ends here.' : hasRun ? 'This is the previous run.' : 'Nothing to show yet.';
  return html`${icon('warning')}<span class="text" role="alert" title=${message}
    ><button class="location" title="Go to the error" @click=${() => send('showError')}
      ><bdi>${file}</bdi>, line ${line}</button>:
    <bdi>${message.replace(/\.$/, '')}</bdi>. <strong>${effect}</strong></span
  >`;
}

function verdictContent(verdict: VerdictStatus | undefined, send: Send): Template {
  if (verdict === undefined) return html`<span class="text"></span>`;
  const { state, text, offer } = verdict;
  const button =
    state === 'checking'
      ? iconButton('Stop the search', 'debug-stop', 'stop', send)
      : state === 'stopped'
        ? iconButton('Search without a time limit', 'debug-restart', 'restart', send)
        : nothing;
  const offerButton =
    offer === undefined ? nothing : textButton(offer, 'widenSearch', send, 'Edit the scenario and search again');
  return html`${icon(VERDICT_ICONS[state])}<span class="text" title=${text}><bdi>${withInlineCode(text)}</bdi></span>${offerButton}${button}`;
}

function failingRunButtons({ failingRun, error }: ProtocolStatus, send: Send): Template {
  if (failingRun === undefined || error?.phase === 'load') return nothing;
  const isShown = failingRun === 'shown';
  return html`${iconButton('Save the failing run as a scenario', 'save-as', 'saveFailingRun', send)}${textButton(
    isShown ? 'Scenario’s Run' : 'Failing Run',
    isShown ? 'showOwnRun' : 'showFailingRun',
    send,
    isShown ? 'Show the run that the scenario file specifies' : 'Show the smallest failing run',
  )}`;
}

export function hintsTemplate(puzzle: PuzzleStatus | undefined, send: Send): Template {
  if (puzzle === undefined || puzzle.hints.length === 0) return nothing;
  const { hints, hintCount } = puzzle;
  const hasMore = hints.length < hintCount;
  // One button serves all hints and the solution, so that it keeps the keyboard focus.
  const nextLabel = hasMore ? `Hint ${hints.length + 1} of ${hintCount}` : 'Show Solution';
  return html`<div class="banner hints">
    ${icon('lightbulb')}
    <div class="text">
      <ol aria-label="Hints">${hints.map((hint) => html`<li>${withInlineCode(hint)}</li>`)}</ol>
      <div class="buttons">
        ${textButton(nextLabel, hasMore ? 'nextHint' : 'showSolution', send)}
        ${hasMore ? nothing : textButton('Copy and Change', 'copySolution', send, 'Run a copy of the solution')}
      </div>
    </div>
    ${iconButton('Close the hints', 'close', 'closeHints', send)}
  </div>`;
}

function textButton(label: string, action: ProtocolAction, send: Send, title?: string): TemplateResult {
  return html`<vscode-button appearance="secondary" data-action=${action} title=${title ?? nothing}
    @click=${() => send(action)}>${label}</vscode-button>`;
}

function iconButton(label: string, name: string, action: ProtocolAction, send: Send): TemplateResult {
  return html`<vscode-button appearance="icon" aria-label=${label} title=${label} @click=${() => send(action)}
    >${icon(name)}</vscode-button>`;
}
