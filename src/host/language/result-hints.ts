/**
 * Shows the result of each request, fault and expectation as an inlay hint. The hints read the run of the open
 * scenario, which its diagrams share. A visible text keeps that run current without a diagram.
 */
import { Disposable, EventEmitter, InlayHint, languages, window } from 'vscode';
import type { Range, TextDocument } from 'vscode';
import { outcomesOf } from '../../scenario/language/lenses';
import { lineResultsOf } from '../../scenario/results/line-results';
import type { LineResult } from '../../scenario/results/line-results';
import { SCENARIO_FILES } from '../documents/scenario-files';
import { TYPING_PAUSE_MS } from '../scenario/open/open-scenario';
import type { OpenScenario } from '../scenario/open/open-scenario';
import type { ScenarioStore } from '../scenario/open/scenario-store';

/** VS Code keeps the previous hints until it gets new ones. That avoids a flicker, but a long run must not keep them. */
const MAX_WAIT_MS = TYPING_PAUSE_MS + 300;
const tooltips = new WeakMap<InlayHint, () => string>();

export function registerResultHints(store: ScenarioStore, onError: (error: unknown) => void): Disposable {
  const changed = new EventEmitter<void>();
  const watched = new Map<TextDocument, Disposable>();
  /** The unanswered requests. They get the latest results, so VS Code need not ask again. */
  const waiting = new Set<{ readonly open: OpenScenario }>();
  const releaseHidden = (): void => {
    for (const [document, subscription] of watched) {
      if (window.visibleTextEditors.some((editor) => editor.document === document)) continue;
      subscription.dispose();
      watched.delete(document);
    }
  };
  const provider = languages.registerInlayHintsProvider(SCENARIO_FILES, {
    onDidChangeInlayHints: changed.event,
    async provideInlayHints(document, range, token) {
      const open = store.find(document.uri);
      if (open === undefined) return [];
      if (!watched.has(document)) watched.set(document, watch(open));
      const request = { open };
      waiting.add(request);
      const isSettled = await settlesSoon(open);
      waiting.delete(request);
      // A later edit has cancelled the request, and has its own.
      if (token.isCancellationRequested) return [];
      if (!isSettled) open.settled().then(() => changed.fire(), onError);
      return hintsIn(document, range, open);
    },
    // A tooltip that is a string is plain text, so a user's names and values cannot become links or markup.
    resolveInlayHint: (hint) => Object.assign(hint, { tooltip: tooltips.get(hint)?.() }),
  });
  return Disposable.from(
    provider,
    changed,
    window.onDidChangeVisibleTextEditors(releaseHidden),
    new Disposable(() => Disposable.from(...watched.values()).dispose()),
  );

  /** An extended file, a seed or a search can change the results without an edit of this text. */
  function watch(open: OpenScenario): Disposable {
    return Disposable.from(
      open.show('text'),
      open.changed((change) => {
        const changesHints = change === 'problems' || change === 'run' || change === 'verdicts';
        if (changesHints && ![...waiting].some((request) => request.open === open)) changed.fire();
      }),
    );
  }
}

function settlesSoon(open: OpenScenario): Promise<boolean> {
  return new Promise((resolve) => {
    const timer = setTimeout(() => resolve(false), MAX_WAIT_MS);
    void open.settled().then(() => {
      clearTimeout(timer);
      resolve(true);
    });
  });
}

function hintsIn(document: TextDocument, range: Range, open: OpenScenario): InlayHint[] {
  const suffix = open.trialSeed === undefined || open.whatIf.length > 0 ? '' : ` (seed ${open.trialSeed})`;
  return currentResults(open, document.getText()).flatMap(({ span, text, details }) => {
    const [start, end] = [document.positionAt(span.start), document.positionAt(span.end)];
    if (start.line < range.start.line || start.line > range.end.line) return [];
    const label = text + suffix;
    const hint = new InlayHint(end.line === start.line ? end : document.lineAt(start.line).range.end, label);
    tooltips.set(hint, () => [label, ...details()].join('\n'));
    return Object.assign(hint, { paddingLeft: true });
  });
}

/** The hints are about the document. A what-if only adds the expectations that it fails. */
function currentResults(open: OpenScenario, text: string): LineResult[] {
  const scenario = open.written?.text === text ? open.written.scenario : undefined;
  const whatIf = open.whatIf.length === 0 ? undefined : open.run;
  const run = open.whatIf.length === 0 ? open.run : open.original?.run;
  if (scenario === undefined || run?.over !== true || run.scenario?.world !== scenario.world) return [];
  const outcomes = outcomesOf(run, whatIf, open.brokenRule);
  return lineResultsOf(scenario, { trace: run.trace, outcomes, hasError: run.code?.error !== undefined });
}
