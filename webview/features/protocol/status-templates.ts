/** Templates of the status line and of the hints below it. */
import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import type { ProtocolAction, ProtocolStatus, PuzzleStatus, VerdictStatus } from '../../../src/rpc/protocol-status';
import { icon } from '../../ui/icon';
import { withInlineCode } from '../../ui/text/inline-code';

type Send = (action: ProtocolAction) => void;
type Template = TemplateResult | typeof nothing;

/** The folded lines about what the search has tried. */
export interface ScopeFold {
  readonly isOpen: boolean;
  toggle(): void;
}

const VERDICT_ICONS: { readonly [State in VerdictStatus['state']]: string } = {
  checking: 'search',
  paused: 'debug-pause',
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
export function statusTemplate(status: ProtocolStatus, hasRun: boolean, scope: ScopeFold, send: Send): Template {
  const { blocked, error, verdict, puzzle } = status;
  if (blocked !== undefined) {
    const { text, button } = BLOCKED[blocked.reason];
    return html`<div class="banner stale blocked" role="alert">
      ${icon('workspace-untrusted')}<span class="text"><strong><bdi>${blocked.message}</bdi>.</strong> ${text}</span>
      ${textButton(button, 'unblock', send)}
    </div>`;
  }
  const hintButton = puzzle?.hints.length === 0 ? textButton('Hint', 'nextHint', send) : nothing;
  const shown = error === undefined ? verdict : undefined;
  const details = scope.isOpen ? shown?.details : undefined;
  const content = error === undefined ? verdictContent(verdict) : errorContent(error, hasRun, send);
  return html`<div class="banner ${error === undefined ? `verdict ${verdict?.state ?? ''}` : 'stale code-error'}">
    ${content}<span class="buttons ${puzzle === undefined && shown !== undefined ? 'of-search' : ''}"
      >${shown && scopeContent(shown, scope)}${shown && searchButton(shown, send)}${runButtons(status, send)}${hintButton}</span>
    ${details ? html`<span class="scope"><bdi>${withInlineCode(details)}</bdi></span>` : nothing}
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

function verdictContent(verdict: VerdictStatus | undefined): Template {
  if (verdict === undefined) return html`<span class="text"></span>`;
  const { state, text, alerts } = verdict;
  return html`${icon(VERDICT_ICONS[state])}<span class="text"><bdi>${withInlineCode(text)}</bdi
    >${alerts ? html`<bdi class="alerts">${withInlineCode(alerts)}</bdi>` : nothing}</span>`;
}

/** Returns the count of a running search, or the button that unfolds the scope of a finished one. */
function scopeContent({ count, details, holding = [] }: VerdictStatus, { isOpen, toggle }: ScopeFold): Template {
  if (count !== undefined) return html`<span class="search-count" title=${count}>${count}</span>`;
  if (!details) return nothing;
  return html`<button class="scope-toggle" aria-expanded=${isOpen} title="What the search has tried and not tried"
    @click=${toggle}>${icon(isOpen ? 'chevron-down' : 'chevron-right')}${scopeLabel(holding)}</button>`;
}

/** Beside a failure, the scope is that of the invariants that hold. A short row truncates their names, not the verb. */
function scopeLabel(holding: readonly string[]): Template | string {
  if (holding.length === 0) return 'Search scope';
  const names = holding.join(', ');
  return html`<bdi class="holding" title=${names}>${names}</bdi> ${holding.length === 1 ? 'holds' : 'hold'}`;
}

function searchButton({ state, offer }: VerdictStatus, send: Send): Template {
  if (state === 'checking') return iconButton('Stop the search', 'debug-stop', 'stop', send);
  if (state === 'paused') return textButton('Continue', 'continue', send, 'Continue the search where it paused');
  const offerButton =
    offer === undefined ? nothing : textButton(offer, 'widenSearch', send, 'Edit the scenario and search again');
  return html`${offerButton}${state === 'stopped' ? iconButton('Search again', 'debug-restart', 'restart', send) : nothing}`;
}

function runButtons(status: ProtocolStatus, send: Send): Template {
  return status.error?.phase === 'load' ? nothing : html`${saveButton(status, send)}${otherRunButton(status, send)}`;
}

/** The failing run of a puzzle expects its failure, so it is no test. */
function saveButton({ canSaveTest, failingRun, puzzle }: ProtocolStatus, send: Send): Template {
  if (canSaveTest) return textButton('Save as Test', 'saveFailingRun', send, 'Save this run as a regression test');
  if (puzzle === undefined || failingRun === undefined) return nothing;
  return iconButton('Save the failing run as a scenario', 'save-as', 'saveFailingRun', send);
}

function otherRunButton({ failingRun, replay }: ProtocolStatus, send: Send): Template {
  if ((failingRun ?? replay) === 'shown')
    return textButton('Scenario’s Run', 'showOwnRun', send, 'Show the run that the scenario file specifies');
  if (failingRun !== undefined)
    return textButton('Failing Run', 'showFailingRun', send, 'Show the smallest failing run');
  if (replay === undefined) return nothing;
  return textButton('Last Counterexample', 'showFailingRun', send, 'Replay its faults with the current code');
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
